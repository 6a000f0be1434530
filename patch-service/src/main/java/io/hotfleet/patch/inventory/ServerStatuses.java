package io.hotfleet.patch.inventory;

import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.ServerStates;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.WorkingSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// Has the engine's [ServerStates] judge a live fleet's servers, with the monthly report's rule of who is protected.
public final class ServerStatuses {
    private ServerStatuses() {}

    public static ServerStates judge(LiveTransaction in, UnitReader reader, List<Rollout> rollouts) {
        return new ServerStates(reader, rollouts, new ReportedProtection(in, reader.plan()));
    }

    /// Reads the whole fleet.
    public static Map<Integer, ServerStatus> ofAll(LiveTransaction in) {
        return ofUnits(in, IntStream.rangeClosed(1, in.known().topology().lastUnit()));
    }

    /// By the number of each machine of these units.
    static Map<Integer, ServerStatus> ofUnits(LiveTransaction in, IntStream units) {
        LiveContext context = in.context();
        List<Rollout> rollouts = context.state().rollouts().all().get();
        UnitReader reader = new UnitReader(context, context.gates(rollouts));
        ServerStates judge = judge(in, reader, rollouts);
        Map<Integer, ServerStatus> found = new HashMap<>();
        units.distinct()
                .boxed()
                .gather(Gatherers.windowFixed(WorkingSet.UNITS_MAX))
                .forEach(some -> {
                    List<UnitReader.Facts> facts = reader.read(some.stream().mapToInt(Integer::intValue));
                    Set<Integer> unseen = Problems.neverSeen(context, facts);
                    for (UnitReader.Facts unit : facts) {
                        for (Member member : unit.snapshot().unit().members()) {
                            found.put(member.number(), judge.of(unit, member, unseen));
                        }
                    }
                });
        return found;
    }
}
