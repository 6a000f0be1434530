package io.hotfleet.planner.registry;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps the windows that follow a named schedule equal to it. A unit stores the rules beside the name, so that
/// reading its window needs no policy.
@NullMarked
final class NamedSchedules {
    private final Policy policy;
    private final Map<String, MaintenanceWindow> byName = new HashMap<>();
    private final Map<String, String> byText = new HashMap<>();

    NamedSchedules(Policy policy) {
        this.policy = policy;
    }

    /// @throws InvalidInput if the policy lacks the schedule that the unit follows
    @Nullable
    MaintenanceWindow current(String unit, @Nullable MaintenanceWindow window) {
        String name = window == null ? null : window.name();
        if (name != null && policy.scheduleName(name).isEmpty()) {
            throw new InvalidInput("/schedules", "must keep '%s', which is the window of %s".formatted(name, unit));
        }
        return name == null
                ? window
                : byName.computeIfAbsent(name, known -> Window.parse(known).resolve(policy));
    }

    void requireCurrent(String unit, @Nullable MaintenanceWindow window) {
        if (!Objects.equals(window, current(unit, window))) {
            throw new InvalidInput(
                    "/schedules", "differ from the window of %s, which names one of them".formatted(unit));
        }
    }

    @Nullable
    String currentText(String unit, @Nullable String stored) {
        return stored == null
                ? null
                : byText.computeIfAbsent(stored, text -> String.valueOf(current(unit, MaintenanceWindow.parse(text))));
    }

    /// Moves the windows of some clusters and stand-alone machines.
    void move(Roster live, Set<String> clusters, Set<String> machines, Membership membership) {
        for (String name : clusters) {
            RegisteredCluster cluster = membership.cluster(name);
            MaintenanceWindow now = current(name, cluster.window());
            if (!Objects.equals(cluster.window(), now)) {
                membership.change(cluster.with(now));
            }
        }
        Set<String> nodes = live.clusterOfNode().keySet();
        for (RegisteredMachine machine : live.machines.values()) {
            if (machines.contains(machine.name()) && !nodes.contains(machine.name())) {
                String now = currentText(machine.name(), machine.window());
                if (!Objects.equals(machine.window(), now)) {
                    membership.change(machine.with(machine.roles(), now, machine.source()));
                }
            }
        }
    }
}
