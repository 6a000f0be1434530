package io.hotfleet.planner.problem;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.state.LiveView;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the problems of a fleet's pause and rings.
@NullMarked
record FleetProblems(LiveView in, Restraints restraints) {

    List<Problem> all() {
        return Stream.of(restored(), emptyRings()).flatMap(some -> some).toList();
    }

    private Stream<Problem> restored() {
        return restraints.holds().stream()
                .filter(hold ->
                        hold.pausesFleet(HoldText.RESTORED_UNTIL_RESUMED) || hold.pausesFleet(HoldText.RESTORED))
                .map(pause -> Problem.of(
                                ProblemKind.RESTORED,
                                "",
                                ProblemText.CAUSE_RESTORED.of(),
                                ProblemText.DO_REVIEW_RESTORE.of())
                        .from(in.live().clock().minute(pause.since())));
    }

    /// The engine refills a ring once a freeze or hold has ended, but never with machines that have another window.
    /// Only the automatic gate appoints stand-ins for single roles.
    private Stream<Problem> emptyRings() {
        Policy policy = in.policy();
        MaintenanceWindow broad = in.topology().lacksPilots() ? policy.windowOfRing(policy.broadRing()) : null;
        return IntStream.range(0, policy.broadRing())
                .filter(ring -> broad != null && !policy.isTestRing(ring) && !broad.equals(policy.windowOfRing(ring)))
                .filter(ring -> isEmpty(ring) || (ring == policy.perRoleRing() && !policy.hasAutoGate()))
                .mapToObj(ring -> Problem.of(
                        ProblemKind.POLICY,
                        policy.ringName(ring),
                        (isEmpty(ring) ? ProblemText.CAUSE_RING_EMPTY : ProblemText.CAUSE_RING_LACKS_PILOTS)
                                .of(policy.ringName(ring)),
                        ProblemText.DO_CHOOSE_PILOTS.of()));
    }

    private boolean isEmpty(int ring) {
        return in.topology().products().stream()
                .allMatch(product -> in.topology().units(product, ring) == 0);
    }
}
