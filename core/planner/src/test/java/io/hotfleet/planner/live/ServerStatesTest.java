package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.Protection;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.ServerStates;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The state that pages show for each server, and its first cause.
class ServerStatesTest extends FleetStory {
    private static final String NAMED_RINGS = """
            'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120},
              {'name': 'early', 'machines': ['early-*'], 'soakMinutes': 120},
              {'name': 'late', 'sharePercent': 100}]""";

    private void createRings(String... settings) {
        create(Stream.concat(Stream.of(NAMED_RINGS), Stream.of(settings)).toArray(String[]::new));
        servers("test", 1);
        servers("early", 2);
        servers("late", 1);
        settle();
    }

    @Test
    void aServerIsPlannedThenInstallingThenProtected() {
        createRings();
        assertThat(states()).containsOnly("PLANNED");

        slot("test-1", "agent");
        assertThat(states()).containsExactly("INSTALLING", "PLANNED", "PLANNED", "PLANNED");

        finish("test-1");
        fleet.releaseSlot(number("test-1"));
        settle();
        assertThat(states()).containsExactly("PROTECTED", "PLANNED", "PLANNED", "PLANNED");
    }

    @Test
    void aCrashedServerHasTheUpdateAndShowsItsHarmWhileTheOthersWaitForTheDecision() {
        createRings(GATE);
        work();
        crash("test-1");
        settle();

        assertThat(states()).containsExactly("PROTECTED", "WAITING", "WAITING", "WAITING");
        assertThat(of("test-1").harm()).isEqualTo("STOP_ERROR");
        assertThat(reason("late-1")).isEqualTo("waits for your decision on " + FEBRUARY);
        assertThat(of("late-1").rollout()).isEqualTo(FEBRUARY);

        steer(FEBRUARY).undo();
        settle();
        assertThat(of("test-1").cause()).isEqualTo("REMOVAL_DUE");

        work();
        assertThat(states()).containsOnly("WAITING");
        assertThat(of("test-1").harm()).isNull();
        assertThat(of("late-1").cause()).isEqualTo("LATER_UPDATE");
        assertThat(reason("late-1")).startsWith("waits for you to choose the cumulative update " + CUMULATIVE);
    }

    @Test
    void aServerOfAnotherProductWaitsFirstForTheDecisionAndThenForItsOwnResume() {
        createRings(AUTO);
        older("late-old", null);
        work();
        crash("test-1");
        settle();
        assertThat(reason("late-old")).isEqualTo("waits for your decision on " + FEBRUARY);

        steer(FEBRUARY).undo();
        work();
        assertThat(reason("late-old")).startsWith("waits for you to resume " + OLDER_FEBRUARY);
        assertThat(of("late-old").rollout()).isEqualTo(OLDER_FEBRUARY);
    }

    @Test
    void aServerOfAnotherProductStopsWaitingAsSoonAsTheDecisionIsMade() {
        createRings(AUTO);
        older("late-old", null);
        work();
        crash("test-1");
        settle();

        steer(FEBRUARY).resume();
        assertThat(reason("late-old")).doesNotContain("waits for you");
    }

    @Test
    void laterRingsWaitForAHoldBeforeTheRolloutHasReachedIt() {
        createRings();
        hold("early-1");
        settle();

        assertThat(states()).containsExactly("PLANNED", "WAITING", "PLANNED", "WAITING");
        assertThat(reason("early-1")).isEqualTo("waits for the hold “change freeze”");
        assertThat(reason("late-1")).isEqualTo("comes after early-1, which waits for the hold “change freeze”");
    }

    @Test
    void aHoldThatLetsRingsContinueDelaysOnlyItsServer() {
        createRings();
        fleet.hold(new FleetHold("audit", null, "early-1", null, "Audit", now, Instant.parse("2025-03-04T10:00:00Z"))
                .lettingRingsContinue(true));
        settle();

        assertThat(states()).containsExactly("PLANNED", "WAITING", "PLANNED", "PLANNED");
        assertThat(reason("early-1")).isEqualTo("waits for the hold “Audit” until 2025-03-04T10:00:00Z");
    }

    @Test
    void nothingIsPlannedWithoutAnApprovalOrWhileTheRolloutIsPaused() {
        createRings(APPROVAL);
        assertThat(reason("late-1")).isEqualTo("waits for you to approve " + FEBRUARY);

        fleet.approve(new RolloutId(FEBRUARY));
        settle();
        assertThat(states()).containsOnly("PLANNED");

        steer(FEBRUARY).pause();
        settle();
        assertThat(reason("late-1")).isEqualTo("waits for you to resume " + FEBRUARY);
    }

    @Test
    void aFailedServerIsNotWaitingAndOneThatIsDownIsNotPlanned() {
        create();
        servers("web", 2);
        settle();
        answer("web-1", Outcome.FAILED, null);
        switchOff("web-2");

        assertThat(states()).containsExactly("FAILED", "WAITING");
        assertThat(of("web-2").cause()).isEqualTo("OFFLINE");
    }

    @Test
    void partnersStayPlannedDuringAnOrdinaryRestartButNotOnceItIsOverdue() {
        strategy = Strategy.CUMULATIVE;
        create();
        cluster("sql", 3);
        group("web", 2);
        settle();
        for (String machine : List.of("sql-1", "web-1")) {
            answer(machine, Outcome.PROGRESS, null);
            switchOff(machine);
        }
        settle();
        assertThat(states()).containsExactly("INSTALLING", "PLANNED", "PLANNED", "INSTALLING", "PLANNED");

        settle(Duration.ofHours(12));
        assertThat(states()).containsOnly("WAITING");
    }

    @Test
    void productWithoutAPilotWaitsForTheDecisionThatAnotherProductsPilotAwaits() {
        releases.removeIf(release -> release.kb().equals(HOTPATCH));
        release("2024-11-12", Release.Kind.HOTPATCH, "KB9000011");
        createRings();
        older("late-old", null);
        settle(Duration.ofDays(1));

        assertThat(of("test-1").cause()).isEqualTo("DECISION");
        assertThat(of("late-old").state()).isEqualTo("WAITING");
        assertThat(reason("late-old"))
                .isEqualTo("waits for the pilot test-1: the catalogue has no hotpatch for 2025-02");
        assertThat(Problems.of(fleet.context()))
                .filteredOn(problem -> problem.id().equals("HOTPATCH_MISSING"))
                .singleElement()
                .satisfies(problem -> assertThat(remedy(problem))
                        .contains("Until then " + OLDER_FEBRUARY + " waits too, because it has no pilots of its own."));

        release("2025-02-11", Release.Kind.HOTPATCH, HOTPATCH);
        workWithout(Duration.ofDays(10), machine -> {});
        assertThat(states()).containsOnly("PROTECTED");
    }

    @Test
    void productWithoutAPilotWaitsForTheDecisionOnAPilotThatHasStayedDown() {
        createRings(AUTO);
        older("late-old", null);
        work();
        switchOff("test-1");
        settle(Duration.ofHours(3));

        assertThat(status(FEBRUARY)).startsWith("HELD");
        assertThat(of("late-old").state()).isEqualTo("WAITING");
        assertThat(of("late-old").rollout()).isEqualTo(FEBRUARY);
        settle(Duration.ofDays(3));
        assertThat(open()).isEmpty();
    }

    @Test
    void aNodeThatCannotRestartIsWaitingWhileItsPeerCanStillBeHotpatched() {
        createRings();
        silent.add("sql-3");
        cluster("sql", 3);
        notEligible("sql-2");
        settle();

        assertThat(of("sql-1").state()).isEqualTo("PLANNED");
        assertThat(of("sql-2").state()).isEqualTo("WAITING");
        assertThat(reason("sql-2")).startsWith("sql-3 has never sent a heartbeat");
    }

    private List<String> states() {
        return fleet.context()
                .topology()
                .machines()
                .map(member -> of(member.name()).state())
                .toList();
    }

    @Test
    void neededServerWaitsForTheHoldOnAServerThatItWouldInterrupt() {
        createRings();
        notEligible("late-1");
        servers("app", 1);
        fleet.setPolicy(fleet.model()
                .plan()
                .definition()
                .policy()
                .with(
                        PolicySetting.APPLICATIONS,
                        List.of(new ApplicationEntry("erp", List.of("app-1"), List.of("late-1")))));
        hold("app-1");
        settle();

        assertThat(reason("late-1"))
                .isEqualTo("cannot restart without interrupting app-1, which waits for the hold “change freeze”");
    }

    private String reason(String machine) {
        return of(machine).reason().text();
    }

    private ServerStatus of(String machine) {
        UnitReader reader = new UnitReader(fleet.context(), fleet.context().gates(fleet.rollouts()));
        Member member = fleet.context().topology().machine(number(machine));
        UnitReader.Facts unit = reader.read(
                        IntStream.of(fleet.context().topology().unitNumberOf(member.number())))
                .getFirst();
        return new ServerStates(reader, fleet.rollouts(), ServerStatesTest::inFebruary)
                .of(unit, member, Problems.neverSeen(fleet.context(), List.of(unit)));
    }

    /// The monthly report's rule is in another module. patch-service's `MapTest` has both together.
    private static Protection inFebruary(Member member, String kb) {
        return Set.of(HOTPATCH, CUMULATIVE, OLDER_UPDATE).contains(kb) ? Protection.PROTECTED : Protection.WAITING;
    }
}
