package io.hotfleet.planner.problem;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.state.LiveView;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the problems of a fleet's pause, rings and tables.
@NullMarked
record FleetProblems(LiveView in, Restraints restraints) {

    List<Problem> all() {
        return Stream.of(restored(), emptyRings(), questions())
                .flatMap(some -> some)
                .toList();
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
    private Stream<Problem> emptyRings() {
        Policy policy = in.policy();
        MaintenanceWindow broad = in.topology().lacksPilots() ? policy.windowOfRing(policy.broadRing()) : null;
        return IntStream.range(0, policy.broadRing())
                .filter(ring -> broad != null && !policy.isTestRing(ring) && !broad.equals(policy.windowOfRing(ring)))
                .filter(this::isEmpty)
                .mapToObj(ring -> Problem.of(
                        ProblemKind.POLICY,
                        policy.ringName(ring),
                        ProblemText.CAUSE_RING_EMPTY.of(policy.ringName(ring)),
                        ProblemText.DO_CHOOSE_PILOTS.of()));
    }

    private Stream<Problem> questions() {
        TableFindings found = TableFindings.of(in.policy().tables());
        return found.questions().stream()
                .filter(ColumnQuestion::canChangeRestart)
                .map(question -> {
                    List<Problem.Affected> held = in.topology()
                            .machines()
                            .filter(member -> found.questionHolding(member.name())
                                    .filter(question::equals)
                                    .isPresent())
                            .map(member -> new Problem.Affected(member.name(), null, 0))
                            .toList();
                    return Problem.of(
                                    ProblemKind.QUESTION,
                                    question.key(),
                                    question.withOptions(),
                                    ProblemText.DO_ANSWER_QUESTION.of())
                            .on(
                                    held.size(),
                                    held.stream().limit(Problem.MACHINES_MAX).toList());
                });
    }

    private boolean isEmpty(int ring) {
        return in.topology().products().stream()
                .allMatch(product -> in.topology().units(product, ring) == 0);
    }
}
