package io.hotfleet.planner.slot;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.decision.WindowCache;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A stand-alone server does not restart once its window is over, however long its installation has taken. A cluster's
/// node may finish, because it has been drained.
@NullMarked
public final class LateRestarts {
    private LateRestarts() {}

    /// Whether a restart of the usual length that begins in this minute would leave the machine's window. It reads no
    /// unit, and so knows nothing of requests and expedites.
    public static boolean leavesWindow(FleetModel fleet, int machine, long minute, WindowCache windows) {
        Topology topology = fleet.topology();
        MaintenanceWindow window = topology.window(topology.unitNumberOf(machine));
        if (window == null || isNode(topology, machine)) {
            return false;
        }
        MaintenanceWindow.Span span = windows.at(window, minute);
        long end = minute
                + Minutes.notBefore(
                        fleet.plan().definition().assumptions().restart().seconds());
        return span.start() > minute
                || (span.end() < end && window.at(span.end()).start() > span.end());
    }

    private static boolean isNode(Topology topology, int machine) {
        return topology.isClustered(machine)
                || topology.dependencies().serviceMap().servicesOf(machine).stream()
                        .filter(service -> service.votes() != null)
                        .flatMap(service -> Stream.concat(service.members().stream(), service.claimants().stream()))
                        .anyMatch(node -> node.machine() == machine);
    }

    /// Why the unit's open command may not restart its machine in this minute; empty if the window allows that.
    static Optional<Obstacle> refusal(FleetModel fleet, UnitDecider decider, UnitSnapshot unit, long minute) {
        Command open = unit.state().open();
        boolean isLate = open != null
                && open.restart()
                && leavesWindow(fleet, open.machine(), minute, new WindowCache())
                && decider.freeUntil(unit, open.at()) <= open.at()
                && decider.freeUntil(unit, minute) <= minute;
        return isLate
                ? Optional.of(new Obstacle(WaitCode.WINDOW_ENDED, WaitText.RESTART_AFTER_WINDOW.of()))
                : Optional.empty();
    }
}
