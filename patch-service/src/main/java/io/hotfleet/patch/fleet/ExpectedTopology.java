package io.hotfleet.patch.fleet;

import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Topology;
import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The topology that a report's transaction has built, so that the next one need not build it again. That transaction
/// may have been rolled back, and another report stored under its number, so it counts only if the stored rows agree.
@NullMarked
record ExpectedTopology(int fleet, Set<RegisteredMachine> changed, Topology topology) {
    /// @param stored the machines that have reported since `before`
    boolean follows(Topology before, FleetRow row, Collection<RegisteredMachine> stored) {
        return fleet == row.number()
                && topology.revision() == row.topology()
                && topology.reports() == row.reports()
                && topology.reports() == before.reports() + 1
                && changed.equals(Set.copyOf(stored));
    }
}
