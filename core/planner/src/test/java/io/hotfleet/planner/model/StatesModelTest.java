package io.hotfleet.planner.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Protection;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.ServerStates;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the servers' states with a plan, in the middle of seeded histories. The plan runs the engine without any
/// operator, so it shows which servers really get their update without help.
///
/// A plan also assumes that no machine ever comes back, whereas a state does not predict how long another machine's
/// outage lasts. So only the waits that an operator has caused or has to end are compared.
@Tag("seeds")
class StatesModelTest {
    private static final int SEEDS = Integer.getInteger("seeds", Boolean.getBoolean("thorough") ? 60 : 15);
    private static final int EVENTS_PER_COMPARISON = 5;

    /// A machine that defers its command keeps a plan busy for a year.
    private static final int PLAN_STEPS_MAX = 1_000;

    private static final Set<String> AWAITS_OPERATOR =
            Set.of("HOLD", "BLOCKED", "ROLLOUT_HALTED", "ROLLOUT_HELD", "SUSPECTED_UPDATE", "HOTPATCH_MISSING");

    private final List<String> wronglyPlanned = new ArrayList<>();
    private int compared;
    private int events;

    @Test
    void noPlannedServerWaitsForAnOperator() {
        int first = Integer.getInteger("from", 0);
        for (int seed = first; seed < first + SEEDS; seed++) {
            String history = "seed " + seed;
            events = seed;
            History.Run run = History.of(seed).run(MemoryFleetUnderTest::new, world -> {
                if (++events % EVENTS_PER_COMPARISON == 0 && world.policy.installer() != Policy.Installer.EXTERNAL) {
                    compare(history, world.fleet.with(StateCopy::of));
                }
            });
            assertThat(run.failure()).as(history).isNull();
        }

        assertThat(wronglyPlanned).isEmpty();
        assertThat(compared).isGreaterThan(SEEDS);
    }

    private void compare(String history, InMemoryLiveFleet copy) {
        copy.settle();
        Map<String, ServerStatus> planned = planned(copy.context());
        if (planned.isEmpty()) {
            return;
        }
        pauseUnapprovedFixes(copy);
        YearMonth month =
                PatchTuesday.nextMonth(Minutes.instant(copy.context().minute())).minusMonths(1);
        int[] steps = {0};
        UpdatePlan plan = RunAhead.plan(copy, new PlanScope.Through(month), () -> ++steps[0] > PLAN_STEPS_MAX);

        planned.forEach((name, status) -> {
            List<Entry> own = plan.machines().stream()
                    .filter(entry -> entry.name().equals(name))
                    .toList();
            boolean hasNight = own.stream().anyMatch(entry -> entry.start() != null && !entry.awaitsApproval());
            boolean awaitsOperator = own.stream()
                    .anyMatch(entry ->
                            entry.awaitsApproval() || (entry.held() != null && AWAITS_OPERATOR.contains(entry.held())));
            compared++;
            if (plan.paused() || (!hasNight && awaitsOperator)) {
                wronglyPlanned.add("%s, %s: %s, but %s"
                        .formatted(history, name, status.reason().text(), own));
            }
        });
    }

    /// A plan assumes every approval, so an out-of-band release would replace the month's update for which a server
    /// really has a night.
    private static void pauseUnapprovedFixes(InMemoryLiveFleet copy) {
        LiveContext in = copy.context();
        Restraints restraints = in.state().restraints().restraints(List.of(0)).get();
        copy.rollouts().stream()
                .filter(rollout -> !rollout.state().ended()
                        && !rollout.state().halted()
                        && !rollout.state().undoes())
                .filter(rollout -> rollout.offer(in.plan())
                        .filter(Offer.OutOfBand.class::isInstance)
                        .flatMap(fix -> restraints.missingApproval(fix, in.policy()))
                        .isPresent())
                .forEach(rollout -> copy.steer(rollout.key().id(), new Remark("operator", null))
                        .pause());
    }

    /// Every server counts as lacking the update, so that the engine's part of the rule is judged for all.
    private static Map<String, ServerStatus> planned(LiveContext in) {
        List<Rollout> rollouts = in.state().rollouts().all().get();
        UnitReader reader = new UnitReader(in, in.gates(rollouts));
        ServerStates judge = new ServerStates(reader, rollouts, (member, kb) -> Protection.WAITING);
        Map<String, ServerStatus> states = new TreeMap<>();
        reader.forEach(unit -> {
            Set<Integer> unseen = Problems.neverSeen(in, List.of(unit));
            for (Member member : unit.snapshot().unit().members()) {
                states.put(member.name(), judge.of(unit, member, unseen));
            }
        });
        states.values().removeIf(status -> !status.is(ServerState.PLANNED));
        return states;
    }
}
