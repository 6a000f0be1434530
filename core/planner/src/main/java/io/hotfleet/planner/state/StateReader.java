package io.hotfleet.planner.state;

import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The part of [LiveState] that counts and views may use. None of it writes or locks.
@NullMarked
public interface StateReader {
    RolloutReader rollouts();

    RestraintReader restraints();

    LivenessReader liveness();

    BacklogReader backlog();

    StepReader steps();

    /// @param units distinct and in ascending order
    List<UnitSnapshot> load(int[] units);

    /// The last 20 incidents of each machine, the oldest first.
    Supplier<Map<Integer, List<Incident>>> incidents(List<Integer> machines);

    interface RolloutReader {
        /// Empty until a round has counted the rollout.
        Optional<RolloutProgress> kept(RolloutId id);

        /// In order of id.
        Supplier<List<Rollout>> all();
    }

    interface RestraintReader {
        /// Everything that may be in the way of some units.
        Supplier<Restraints> restraints(Collection<Integer> units);

        /// What a round last found in the way of some units, by unit.
        Supplier<Map<Integer, Obstacle>> held(Collection<Integer> units);
    }

    interface LivenessReader {
        /// Those of some machines that have no recent heartbeat, or none since an outage of the service.
        Supplier<List<Integer>> silent(List<Integer> machines, Instant real);

        /// Those of some machines that have sent no heartbeat and no report since they were registered. They are
        /// silent, but are never found to be down.
        Supplier<List<Integer>> neverSeen(List<Integer> machines);

        /// Those of some machines that were registered after the fleet's minute, and whose entitlements may still be on
        /// their way.
        List<Integer> awaitingEntitlement(Collection<Integer> machines, long minute);

        /// Whether any machine of the fleet has ever sent a report.
        boolean hasReports();
    }

    interface BacklogReader {
        /// NEVER if the backlog is empty.
        long oldest();
    }
}
