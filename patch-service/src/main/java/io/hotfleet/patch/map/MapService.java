package io.hotfleet.patch.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.assessment.monthly.PatchMonth;
import io.hotfleet.domain.fleet.Audience;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.Audiences;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.StepTables;
import io.hotfleet.patch.inventory.FailingTargets;
import io.hotfleet.patch.inventory.ProtectionCounter;
import io.hotfleet.patch.planner.store.HoldTables;
import io.hotfleet.patch.planner.store.NodeTallies;
import io.hotfleet.patch.planner.store.PauseTables;
import io.hotfleet.patch.problem.ProblemLists;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.patch.rollout.RolloutViews;
import io.hotfleet.planner.month.MonthDecisions;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.rest.FleetId;
import jakarta.inject.Singleton;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// Assembles a fleet's map. Whatever grows with the fleet comes from stored counts, or is left out above a limit.
@Singleton
record MapService(LiveFleets fleets, CensusTable censuses, Tonights tonights, ProblemLists lists, Audiences audiences) {
    static final int TILES_MAX = 500;
    static final int PLANNED_MACHINES_MAX = 5_000;

    /// The condition is that of the index `agent_status_failing`.
    private static final String SELF_TEST_FAILED =
            "select from agent_status where fleet = $1 and status ~ '\"failed\":[1-9]' limit 1";

    /// @param planInputs what makes tonight's plan out of date when it changes
    private record Reading(FleetMap map, List<Object> planInputs) {}

    FleetMap map(FleetId fleet, boolean brief) {
        Reading reading = fleets.read(fleet, in -> read(in, brief));
        FleetMap map = reading.map();
        return brief || map.machines() > PLANNED_MACHINES_MAX
                ? map
                : tonights.of(fleet, reading.planInputs()).map(map::with).orElse(map);
    }

    private Reading read(LiveTransaction in, boolean brief) {
        FleetPlan plan = in.fleets().plan(in.sql(), in.row());
        List<Rollout> rollouts = PostgresLiveState.rolloutsOf(in);
        // No unit has the number 0, so these are the pause, the holds and the approvals.
        Restraints restraints =
                new HoldTables(in.sql(), in.fleet()).restraints(List.of(0)).get();
        Map<NodeTallies.Group, NodeTallies.Sums> tallies = NodeTallies.read(in.sql(), in.fleet());
        NodeTallies.Sums sums = tallies.values().stream().reduce(NodeTallies.Sums.NONE, NodeTallies.Sums::plus);
        boolean tiled = !brief && sums.machines() <= TILES_MAX;
        FleetMap.Census census;
        List<Problem> problems;
        if (tiled) {
            LiveContext context = PostgresLiveState.context(in, in.known());
            MachineCensus all = new MachineCensus(true);
            all.read(in, context, rollouts, Integer.MAX_VALUE);
            census = all.sum(context).orElseThrow();
            problems = lists.complete(in, context, rollouts, all.problems());
        } else {
            census = censuses.read(in).orElse(null);
            problems = census == null ? List.of() : lists.stored(in);
        }
        boolean simulated = LiveFleetTables.isSimulated(in.sql(), in.fleet());
        Audience audience = audiences.ofCaller(in.row().id());
        List<RolloutActions> counted =
                RolloutViews.kept(in, plan, rollouts, Rollout.ofInterest(rollouts, plan, in.minute()));
        FleetMap map = new FleetMap(
                in.row().id().value(),
                Minutes.instant(in.minute()),
                simulated,
                new PauseTables(in.sql(), in.fleet()).find().orElse(null),
                sums.machines(),
                census,
                RolloutViews.of(in, audience, counted),
                rollouts.stream()
                        .filter(rollout ->
                                !rollout.state().ended() && !rollout.state().halted())
                        .filter(rollout -> rollout.offer(plan)
                                .flatMap(offer -> restraints.missingApproval(
                                        offer, plan.definition().policy()))
                                .isPresent())
                        .map(rollout -> rollout.key().id().value())
                        .toList(),
                null,
                sums.restarts(),
                in.sql().rows(SELF_TEST_FAILED, in.fleet()).size() > 0,
                FailingTargets.count(in),
                problems.stream()
                        .map(problem -> problem.view(audience, FleetProblem.SHOWN_MAX))
                        .toList(),
                simulated && StepTables.end(in).isPresent(),
                ProtectionCounter.count(tallies, plan, in.minute()),
                FreezeCalendar.of(plan.definition().policy()).inForce(in.minute()),
                PatchMonth.at(Minutes.instant(in.row().started())).month(),
                MonthDecisions.among(counted, problems));
        return new Reading(
                map,
                List.of(
                        in.fleet(),
                        in.minute(),
                        in.row().topology(),
                        plan.definition(),
                        plan.blocks(),
                        restraints,
                        rollouts.stream()
                                .map(rollout -> Arrays.asList(
                                        rollout.state().name(), rollout.rings().expedites()))
                                .toList(),
                        // Only a small fleet is planned again after each command, result and list of guests.
                        tiled ? List.of(in.row().cursor(), in.row().reports(), sums) : List.of()));
    }
}
