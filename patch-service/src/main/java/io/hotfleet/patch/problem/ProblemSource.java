package io.hotfleet.patch.problem;

import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import java.util.List;

/// Every bean of this type adds to the list of each live fleet, and thereby to the map, the plan, the metrics and the
/// messages. It is called every few seconds, so it must not read all machines or call another service.
/// [FleetRevisions] has to cover what it reads.
public interface ProblemSource {
    /// A problem without a start is dated from when it first appears.
    List<Problem> of(LiveTransaction in, LiveContext context, List<Rollout> rollouts);
}
