package io.hotfleet.planner.registry;

import io.hotfleet.planner.action.Wakeups;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.MemberStore;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.TopologyChange;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Stores what machines have reported: roles, domains, claims, hardware ids and lists of guests.
///
/// The units that a report concerns wake in its own transaction, so no wake-up depends on a leader's memory. A report
/// that concerns the whole fleet is stored like an operator's change, with a new revision that wakes all units.
@NullMarked
record ReportedChanges(FleetTransaction in, Membership changes) {
    /// More at once are a fleet's first facts. Those come in many pages, and each would build the topology again.
    private static final int MACHINES_MAX = 200;

    /// @param change is asked only if the revision may stay
    void save(Supplier<TopologyChange> change) {
        List<RegisteredMachine> machines = changes.edit.changedMachines;
        if (machines.isEmpty()) {
            return;
        }
        MemberStore members = in.members();
        // Until a round has stored the rings, each reader assigns them from the reports as they are then.
        boolean hasRings = changes.definition().policy().rings().size() == 1 || members.hasStoredRings();
        TopologyChange narrow = hasRings && machines.size() <= MACHINES_MAX ? change.get() : null;
        if (narrow == null || narrow.needsRevision()) {
            changes.save(members, in.holds());
        } else {
            members.saveReports(machines, narrow.after());
            new Wakeups(in.holds(), members.extent().clock() - 1).reported(narrow);
        }
    }

    static TopologyChange of(Topology before, List<RegisteredMachine> changed) {
        return new TopologyChange(before, before.withReports(before.reports() + 1, changed));
    }
}
