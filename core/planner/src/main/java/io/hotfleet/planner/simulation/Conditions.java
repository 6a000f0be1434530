package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.memory.VirtualTime;
import java.util.Optional;

/// What one kind of simulation adds to its machines: their faults, and its own records.
public interface Conditions {
    /// The machine's own reason not to begin a command.
    default Optional<AgentAnswer> obstacle(SimulatedMachine machine, Command command) {
        return Optional.empty();
    }

    /// The same just before the restart, or before a hotpatch takes effect.
    default Optional<AgentAnswer> lastObstacle(SimulatedMachine machine, AgentJob job) {
        return Optional.empty();
    }

    default void began(SimulatedMachine machine, AgentJob job) {}

    /// The job was given up, and has changed nothing.
    default void abandoned(SimulatedMachine machine, AgentJob job, AgentAnswer why) {}

    /// The job's change is on the disk. Its restart, if it has one, begins now.
    default void changed(SimulatedMachine machine, AgentJob job) {}

    default void finished(SimulatedMachine machine, AgentJob job, NodeReport result) {}

    default void wentDown(SimulatedMachine machine, Downtime.Reason reason) {}

    /// The machine is about to come up, after a restart or after it was switched on. It may still be restarted.
    default void booting(SimulatedMachine machine) {}

    default void cameUp(SimulatedMachine machine) {}

    /// The machine has run its reconnect script.
    default void reconnected(SimulatedMachine machine) {}

    /// Takes a report to the fleet.
    default void deliver(NodeReport report, VirtualTime time) {
        time.report(report);
    }
}
