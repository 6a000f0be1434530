package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.round.FleetRound;
import io.hotfleet.planner.state.WorkingSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A fleet comes to rest although its pilots and their stand-ins cannot install, and although its due units do not fit
/// into one round.
class RoundProgressTest extends FleetStory {
    private static final String PER_ROLE =
            "'rings': [{'name': 'pilot', 'sharePercent': 1, 'perRole': 1, 'soakMinutes': 2880},"
                    + " {'name': 'broad', 'sharePercent': 100, 'batchPercent': 10, 'batchSoakMinutes': 60}]";
    private static final int ROUNDS_MAX = 300;

    RoundProgressTest() {
        window = MaintenanceWindow.parse("wednesday 12:00 6 UTC");
        create(AUTO, PER_ROLE);
        roles = List.of("web");
    }

    @Test
    void fleetAboveTheLimitOfOneRoundComesToRestWhileItsEligibilityIsUnknown() {
        entitled = false;
        servers("web", WorkingSet.UNITS_MAX + 100);

        passDays(2);
        releaseMarch();
        passDays(28);

        assertThat(issued).isEmpty();
        assertThat(rollout(MARCH).clearance().ahead()).isEmpty();
        assertThat(status(MARCH)).startsWith("HELD");
    }

    @Test
    void machineWithUnknownEligibilityIsNotChosenAsStandIn() {
        entitled = false;
        servers("web", 6);
        String known = ring(1).getLast();
        entitle(known);

        comeToRest(MINUTES);
        comeToRest(Duration.ofHours(3));

        assertThat(open()).containsExactly(known + " " + HOTPATCH);
    }

    @Test
    void standInsWhoseTroubleShowsOnlyWhileTheyGoAheadDoNotTakeTurnsForEver() {
        fleet.limitRounds(2);
        servers("web", 6);
        // No agent has been installed yet.
        silent.addAll(names("web", 6));
        passDays(20);
        releaseMarch();

        passDays(10);

        assertThat(issued).isEmpty();
        assertThat(status(MARCH)).startsWith("HELD");
    }

    @Test
    void searchForAStandInEndsInALargeFleetWithoutAgents() {
        create(AUTO, "'rings': [{'sharePercent': 1, 'soakMinutes': 120}, {'sharePercent': 100}]");
        servers("web", 400);
        silent.addAll(ring(1));
        work();
        passDays(20);
        steer(FEBRUARY).abort();
        ring(0).forEach(this::switchOff);
        releaseMarch();

        passDays(10);

        assertThat(rollout(MARCH).clearance().dismissed()).hasSize(100);
        assertThat(status(MARCH)).startsWith("HELD");
    }

    @Test
    void machinesThatHaveMissedTheirWindowSleepThroughTheNextOnes() {
        entitled = false;
        servers("web", 4);

        passDays(23);

        assertThat(fleet.nextDue()).isEqualTo(Minutes.NEVER);
    }

    @Test
    void relatedMachinesThatDoNotFitIntoOneRoundAllLoseALapsedChoiceOfTheCumulativeUpdate() {
        release("2025-03-11", Release.Kind.CUMULATIVE, MARCH_CUMULATIVE);
        now = Instant.parse("2025-03-13T12:00:00Z");
        installed = HOTPATCH;
        create();
        fleet.limitRounds(1);
        group("web", 3);
        comeToRest(MINUTES);
        new CumulativeSteering(steer(MARCH)).choose(List.of(), null);
        comeToRest(MINUTES);
        assertThat(names("web", 3)).allMatch(name -> node(name).marks().has(Mark.Kind.CUMULATIVE_CHOSEN));

        releaseMarch();
        comeToRest(MINUTES);

        assertThat(names("web", 3)).noneMatch(name -> node(name).marks().has(Mark.Kind.CUMULATIVE_CHOSEN));
    }

    @Test
    void planThatIsOutOfTimeEndsWithinAMinuteThatNeedsManyRounds() {
        create();
        servers("web", 100);
        advance(MINUTES);
        InMemoryLiveFleet copy = StateCopy.of(fleet.context());
        copy.limitRounds(1);

        UpdatePlan plan = RunAhead.plan(copy, new PlanScope.Next(false), () -> true);

        assertThat(plan.diagnostics()).extracting(Diagnostic::code).contains(DiagnosticCode.PLAN_INCOMPLETE);
        assertThat(plan.timed()).hasSizeBetween(1, 20);
    }

    /// Otherwise, every round of a simulation would count the whole fleet for that release.
    @Test
    void omittedRoundKeepsTheCountOfAReleaseThatConcernsNoMachine() {
        create();
        installed = CUMULATIVE;
        servers("web", 2);
        comeToRest(MINUTES);
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        comeToRest(Duration.ofDays(2));
        Offer offer = fleet.plan()
                .offerOf(fleet.model().topology().products().getFirst(), FIX)
                .orElseThrow();
        Rollout candidate = Rollout.begun(offer, new RolloutState.Running(), RingState.first(offer.appears()), 0);
        assertThat(fleet.rollouts()).noneMatch(rollout -> rollout.key().equals(candidate.key()));
        FleetRound.Turn turn = fleet.round();
        assertThat(turn.isRoutine()).isTrue();

        fleet.needsRoundAfter(turn);

        assertThat(turn.memory().counts().has(candidate)).isTrue();
    }

    private void passDays(int days) {
        for (int day = 0; day < days; day++) {
            comeToRest(Duration.ofDays(1));
        }
    }

    /// Runs rounds in one minute until one of them has nothing to do.
    private void comeToRest(Duration later) {
        advance(later);
        for (int round = 0; round < ROUNDS_MAX; round++) {
            FleetRound.Turn turn = fleet.round();
            issued.addAll(turn.result().commands());
            if (turn.isQuiet() && !turn.result().more()) {
                return;
            }
        }
        throw new AssertionError("The fleet is still changing at " + now);
    }
}
