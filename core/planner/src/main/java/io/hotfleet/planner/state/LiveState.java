package io.hotfleet.planner.state;

import io.hotfleet.planner.cluster.GroupLog;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.Reason.Due;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitStore;
import io.hotfleet.planner.wait.Obstacle;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The stored state of one live fleet, for one transaction. A caller that writes has the fleet to itself, except that
/// reports and heartbeats may arrive at any time.
///
/// A query that returns a supplier is sent at once and awaited by `get`, so that several share one round trip.
@NullMarked
public interface LiveState extends UnitStore, StateReader {
    @Override
    RolloutStore rollouts();

    @Override
    RestraintStore restraints();

    SlotStore slots();

    RequestStore requests();

    @Override
    StepStore steps();

    /// The machines that have a request, in order of number.
    List<Integer> requested();

    Withdrawals withdrawals();

    @Override
    Liveness liveness();

    @Override
    SignalBacklog backlog();

    /// The first minute in which a unit is due; 0 while a report or the answer to a step waits to be learned, and NEVER
    /// if no unit is due.
    long firstDue();

    /// Loads the units that are due before a minute, by due minute and then by number.
    Due loadOverdue(long before, Set<Integer> skipped, int limit);

    /// Stores the rings of the current topology, and wakes each unit whose ring has changed.
    void saveRings(long minute);

    /// Stores the rings of the topology's next revision, which the following rounds read.
    void reassign(Topology next, long minute);

    /// Stores what units wait for, by unit; null clears it.
    void saveObstacles(Map<Integer, @Nullable Obstacle> obstacles, long minute);

    /// Adds the new commands of saved units to the feed that agents read.
    void publish(List<Command> commands);

    /// The units whose unanswered command installs this update, in ascending order.
    List<Integer> installing(String kb);

    /// Stores a fingerprint of the inputs with which units are decided, and returns whether it has changed.
    boolean saveFingerprint(String fingerprint);

    /// Reads nodes by machine number, and keeps their reports out until the transaction ends.
    Map<Integer, Node> lockNodes(List<Integer> machines);

    record NodeChange(Node before, Node after) {}

    /// Stores nodes that [#lockNodes] has returned.
    void saveNodes(List<NodeChange> changes);

    /// Removes and returns reports that their units have yet to learn of, by machine and sequence number.
    List<NodeReport> takeReports(int limit);

    /// Returns all such reports, in any order, and leaves them stored.
    List<NodeReport> pendingReports();

    /// Those of some machines that have such a report.
    Supplier<List<Integer>> withPendingReports(List<Integer> machines);

    /// Whether such a report is a failure, or an event without a command on a machine that has marks.
    BooleanSupplier hasPendingFailure();

    /// The logs of those of the groups that have one, by name.
    Map<String, GroupLog> groupLogs(List<String> groups);

    void saveGroupLogs(Map<String, GroupLog> logs);

    /// Keeps the first incident of each report.
    void addIncidents(List<Incident> incidents);
}
