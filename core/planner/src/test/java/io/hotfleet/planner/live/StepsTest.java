package io.hotfleet.planner.live;

import static io.hotfleet.planner.machine.StepAnswer.Result.DONE;
import static io.hotfleet.planner.machine.StepAnswer.Result.FAILED;
import static io.hotfleet.planner.machine.StepAnswer.Result.NOT_YET;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.HealthVerdicts;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.model.MemoryStepRoutes;
import io.hotfleet.planner.model.StepRoutes;
import io.hotfleet.planner.model.StepRoutes.Item;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.step.StepItems.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// How steps meet the other rules. `StepContract` has their ordinary course.
class StepsTest extends HostStory {
    private static final String SNAPSHOT = "'steps': [{'name': 'snapshot', 'takesMinutes': 2, 'keepMinutes': 120}]";
    private static final String OPTIONAL = "'steps': [{'name': 'snapshot', 'ifUnanswered': 'continue'}]";

    @Override
    void create(Policy policy) {
        super.create(policy);
        fleet.awaitScripts();
    }

    @Test
    void aStepWithoutAnAnswerDefersTheCommandForGrowingPausesAndIsNoEvidence() {
        create(SNAPSHOT, GATE);
        servers("web", 1);
        settle();

        List<Long> pauses = new ArrayList<>();
        for (int attempt = 0; attempt < 6; attempt++) {
            settle(Duration.ofMinutes(17));
            assertThat(obstacle("web-1")).isEqualTo("STEP");
            long deferred = fleet.minute();
            do {
                settle(Duration.ofMinutes(1));
            } while (!obstacle("web-1").isEmpty());
            pauses.add(fleet.minute() - deferred);
        }

        assertThat(pauses).containsExactly(5L, 10L, 20L, 40L, 60L, 60L);
        assertThat(issued).isEmpty();
        assertThat(counts(FEBRUARY).failed() + counts(FEBRUARY).unhealthy()).isZero();
        assertThat(fetch())
                .as("what was never fetched is not owed")
                .extracting(Item::phase)
                .containsExactly(Phase.BEFORE);
    }

    @Test
    void aStepThatMayContinueDelaysTheCommandOnlyUntilItFailsOrItsDeadline() {
        create(OPTIONAL);
        servers("web", 2);
        settle();

        answer("web-1", FAILED);
        settle(Duration.ofMinutes(15));
        assertThat(open()).containsExactly("web-1 " + HOTPATCH);

        settle(Duration.ofMinutes(1));
        assertThat(open()).containsExactly("web-1 " + HOTPATCH, "web-2 " + HOTPATCH);
    }

    @Test
    void anOverdueVerdictDoesNotInterruptAStepButKeepsItsUpdateFromTheAgent() {
        create(SNAPSHOT, "'healthFindings': 'hold'");
        servers("web", 1);
        settle();
        Item offered = fetch().getFirst();

        new HealthVerdicts(fleet.context()).signalsArrived(true);
        fleet.context().state().restraints().wakeAll(fleet.minute());
        settle(Duration.ofMinutes(1));
        assertThat(fetch()).containsExactly(offered);

        answer("web-1", DONE);
        assertThat(issued).isEmpty();
        assertThat(fetch()).extracting(Item::phase).containsExactly(Phase.AFTERWARDS);
    }

    @Test
    void aStepThatMayContinueDoesNotCostTheWindow() {
        window = MaintenanceWindow.parse("wednesday 12:00 1 UTC");
        create(OPTIONAL);
        servers("web", 1);
        now = Instant.parse("2025-02-12T12:40:00Z");

        for (int minute = 0; minute < 20; minute++) {
            settle(Duration.ofMinutes(1));
        }

        assertThat(issued).hasSize(1);
    }

    @Test
    void aCommandThatNoLongerFitsItsWindowIsNotDeliveredAndItsSnapshotGoesAtOnce() {
        inJanuary();
        window = MaintenanceWindow.parse("wednesday 12:00 4 UTC");
        create("'steps': [{'name': 'snapshot', 'takesMinutes': 60, 'keepMinutes': 120}]");
        servers("web", 1);
        long longest = Math.ceilDiv(
                Assumptions.DEFAULTS.longestSeconds(Assumptions.DEFAULTS.cumulativeInstall(), true, 0), 60);
        settle(Duration.ofMinutes(240 - longest - 60));
        Item offered = fetch().getFirst();

        advance(Duration.ofMinutes(61));
        steps().answer(offered, DONE, "");
        settle(Duration.ZERO);

        assertThat(issued).isEmpty();
        assertThat(fetch()).extracting(Item::phase).containsExactly(Phase.AFTERWARDS);
    }

    @Test
    void noStepIsOfferedIfTheWindowHasNoTimeForIt() {
        window = MaintenanceWindow.parse("wednesday 12:00 1 UTC");
        create("'steps': [{'name': 'snapshot', 'takesMinutes': 60}]");
        servers("web", 1);
        settle();

        assertThat(obstacle("web-1")).isEqualTo("WINDOW_TOO_SHORT");
        assertThat(fetch()).isEmpty();
    }

    @Test
    void aBlockDuringTheStepEndsTheCommand() {
        inJanuary();
        create(SNAPSHOT);
        cluster("sql", 3);
        settle();
        Item offered = fetch().getFirst();

        fleet.block(BASELINE, new Blocks.Block("operator", "bad"));
        steps().answer(offered, DONE, "");
        settle();
        assertThat(issued).isEmpty();
        assertThat(answer("sql-1", DONE).phase()).isEqualTo(Phase.AFTERWARDS);

        fleet.unblock(BASELINE);
        fleet.context().state().restraints().wakeAll(fleet.minute());
        settle();
        assertThat(fetch())
                .as("no fence holds the cluster")
                .extracting(Item::phase)
                .containsExactly(Phase.BEFORE);
    }

    @Test
    void aWithheldRestartKeepsItsTurnInItsGroup() {
        inJanuary();
        create(SNAPSHOT);
        group("web", 2);
        settle();
        assertThat(fetch()).extracting(Item::machine).containsExactly("web-1");
        assertThat(slot("web-2", "cau")).isNotEqualTo("GRANTED");

        answer("web-1", NOT_YET);

        assertThat(fetch().getFirst()).extracting(Item::machine, Item::phase).containsExactly("web-2", Phase.BEFORE);
    }

    @Test
    void aHostThatIsNotReadyHoldsNeitherItsGuestsNorTheirPartners() {
        heartbeatSeconds = null;
        createReported("'steps': [{'name': 'snapshot', 'roles': ['hyper-v']}]");
        work();
        assertThat(fetch()).extracting(Item::machine).containsExactly("hv-1");

        answer("hv-1", NOT_YET);

        assertThat(node("dc-1").marks().hostOutage()).isNull();
        answer("hv-2", DONE);
        assertThat(open()).containsExactly(SECOND_HOST);
    }

    @Test
    void aHarmedMachineKeepsItsSnapshotAndItsUndoWaitsOnlyForTheUsualTime() {
        create(SNAPSHOT);
        servers("web", 1);
        settle();
        Item taken = answer("web-1", DONE);
        settle();
        finish("web-1");
        settle();
        crash("web-1");
        settle(Duration.ofDays(1));
        assertThat(fetch()).isEmpty();

        steer(FEBRUARY).undo();
        settle();
        assertThat(answer("web-1", NOT_YET).removes()).isTrue();
        settle(Duration.ofMinutes(1));
        assertThat(open()).isEmpty();
        settle(Duration.ofMinutes(1));
        assertThat(open()).containsExactly("web-1 uninstall " + HOTPATCH + " restart");

        settle();
        finish("web-1");
        settle(Duration.ofMinutes(15));
        assertThat(fetch()).extracting(Item::id).containsExactly(taken.id());
    }

    @Test
    void aMachineThatGoesDownDuringItsStepLosesItsCommand() {
        create(SNAPSHOT);
        servers("web", 1);
        settle();
        Item offered = fetch().getFirst();

        switchOff("web-1");
        steps().answer(offered, DONE, "");
        settle();

        assertThat(issued).isEmpty();
        assertThat(fetch()).extracting(Item::phase).containsExactly(Phase.AFTERWARDS);
    }

    @Test
    void aWithheldCommandTakesAPlaceUnderTheLimitOfSlots() {
        create(SNAPSHOT, "'slotsMax': 2");
        servers("web", 5);
        settle();

        assertThat(fetch()).hasSize(2);
    }

    @Test
    void aPlanCountsTheUsualTimeOfEachStep() {
        inJanuary();
        create("'steps': [{'name': 'snapshot', 'takesMinutes': 7}, {'name': 'downtime', 'takesMinutes': 3}]");
        cluster("sql", 3);
        settle(Duration.ZERO);
        fetch();

        List<UpdatePlan.Entry> entries = RunAhead.plan(
                        StateCopy.of(fleet.context()), new PlanScope.Next(false), () -> false)
                .machines();

        assertThat(entries.getFirst().start()).isEqualTo(now.plus(Duration.ofMinutes(10)));
        assertThat(entries.get(1).start()).isEqualTo(entries.getFirst().end().plus(Duration.ofMinutes(10)));
    }

    @Test
    void aFailedStepIsAProblemUntilItPassesButABackupThatRunsIsNone() {
        create(SNAPSHOT);
        servers("web", 2);
        settle();

        answer("web-1", FAILED);
        answer("web-2", NOT_YET);
        assertThat(details(ProblemKind.STEP_FAILED)).containsExactly("web-1 failed: snapshot-of-web-1");
        settle(Duration.ofMinutes(5));
        assertThat(problems(ProblemKind.STEP_FAILED)).containsExactly("web-1");

        answer("web-1", DONE);
        assertThat(problems(ProblemKind.STEP_FAILED)).isEmpty();
    }

    @Test
    void aStepThatIsNotReadyForAWholeWindowIsAProblem() {
        window = MaintenanceWindow.parse("wednesday 12:00 1 UTC");
        create(SNAPSHOT);
        servers("web", 1);
        settle();
        answer("web-1", NOT_YET);

        settle(Duration.ofHours(1));

        assertThat(details(ProblemKind.STEP_FAILED)).containsExactly("web-1 not ready: snapshot-of-web-1");
    }

    @Test
    void aHarmedMachineNamesItsSnapshotWhoseCleanUpIsOverdueOnlyOnceTheHarmIsAccepted() {
        create(SNAPSHOT);
        servers("web", 1);
        settle();
        answer("web-1", DONE);
        settle();
        finish("web-1");
        settle();
        crash("web-1");
        settle(Duration.ofDays(1));

        assertThat(details(ProblemKind.STOP_ERROR))
                .containsExactly("web-1 " + HOTPATCH + "; kept from the step snapshot: snapshot-of-web-1");
        assertThat(problems(ProblemKind.STEP_OVERDUE)).isEmpty();

        steer(FEBRUARY).accept(List.of("web-1"));
        settle();
        assertThat(details(ProblemKind.STEP_OVERDUE)).containsExactly("web-1 snapshot-of-web-1 (no answer)");

        fleet.remove(number("web-1"));
        assertThat(problems(ProblemKind.STEP_OVERDUE)).containsExactly("web-1");
        steps().skip("web-1", "snapshot", Phase.AFTERWARDS);
        assertThat(problems(ProblemKind.STEP_OVERDUE)).isEmpty();
    }

    @Test
    void aMachineWhoseRequestHasEndedNoLongerWaitsForItsStep() {
        installed = HOTPATCH;
        create(SNAPSHOT);
        servers("web", 1);
        settle();
        submit("restart", RequestAction.RESTART, "web-1");
        settle();
        answer("web-1", FAILED);
        assertThat(problems(ProblemKind.STEP_FAILED)).containsExactly("web-1");

        requests().cancel("restart", "operator");
        settle();

        assertThat(problems(ProblemKind.STEP_FAILED)).isEmpty();
        assertThat(node("web-1").marks().troubledSince()).isEqualTo(Minutes.NEVER);
    }

    @Test
    void aCommandIsWithdrawnAsSoonAsItsStepHasMadeItTooLate() {
        window = MaintenanceWindow.parse("wednesday 12:00 1 UTC");
        create(SNAPSHOT);
        servers("web", 1);
        now = Instant.parse("2025-02-12T12:45:00Z");
        settle(Duration.ZERO);
        assertThat(fetch()).extracting(Item::phase).containsExactly(Phase.BEFORE);

        assertThat(Minutes.instant(fleet.nextDue())).isBefore("2025-02-12T13:00:00Z");
        settle(Duration.ofMinutes(fleet.nextDue() - fleet.minute()));

        assertThat(fetch()).extracting(Item::phase).containsExactly(Phase.AFTERWARDS);
    }

    @Test
    void aCommandThatPassesATroubledPilotDoesNotHideThatTrouble() {
        create(SNAPSHOT, """
                'rings': [{'name': 'pilot', 'sharePercent': 0, 'machines': ['old', 'first']},
                          {'name': 'dmz', 'sharePercent': 0, 'machines': ['web']},
                          {'name': 'broad', 'sharePercent': 100}]""");
        older("old", null);
        register(null, List.of("first", "web", "off"));
        notEligible("first");
        notEligible("web");
        fleet.register(new MachineGroup("one", MachineGroup.Kind.GENERAL, List.of("old", "web")));
        fleet.register(new MachineGroup("other", MachineGroup.Kind.GENERAL, List.of("old", "off")));
        switchOff("off");
        settle();
        answer("first", DONE);
        finish("first");
        settle();
        List<Item> offered = fetch();

        settle(Duration.ofMinutes(1));
        assertThat(obstacle("old")).isEqualTo("NODE_DOWN");
        assertThat(fetch()).isEqualTo(offered);

        answer("web", DONE);
        assertThat(open()).containsExactly("web " + CUMULATIVE + " restart");
    }

    @Test
    void anOmittedSoakShrinksByTheTimeOfTheSteps() {
        assertThat(nodesUpdatedInTheFirstWindow(20)).isEqualTo(4);
    }

    /// The window has time for four nodes with their steps, but not with full soaks as well.
    private long nodesUpdatedInTheFirstWindow(int takes) {
        inJanuary();
        window = MaintenanceWindow.parse("patch-tuesday+3 22:00 5 UTC");
        create("'clusterSoakMinutes': null", "'steps': [{'name': 'snapshot', 'takesMinutes': %d}]".formatted(takes));
        cluster("sql", 4);
        settle();
        return RunAhead.plan(StateCopy.of(fleet.context()), new PlanScope.Next(false), () -> false).machines().stream()
                .filter(entry -> entry.start() != null && entry.start().isBefore(now.plus(Duration.ofDays(7))))
                .count();
    }

    private List<String> details(ProblemKind kind) {
        return Problems.of(fleet.context()).stream()
                .filter(problem -> problem.kind() == kind)
                .flatMap(problem -> problem.machines().stream())
                .map(machine -> machine.name() + " " + machine.detail())
                .toList();
    }

    private StepRoutes steps() {
        return new MemoryStepRoutes(fleet);
    }

    private List<Item> fetch() {
        return steps().fetch("snapshot", 100);
    }

    private Item answer(String machine, StepAnswer.Result result) {
        Item item = fetch().stream()
                .filter(one -> one.machine().equals(machine))
                .findFirst()
                .orElseThrow();
        steps().answer(item, result, "snapshot-of-" + machine);
        settle(Duration.ZERO);
        return item;
    }
}
