package io.hotfleet.planner.registry;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.planner.topology.StatedCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A table repeats a group's window in every row. In a fleet that is made from tables, a window that equals that of
/// the machine's ring is therefore not stored with the machine, so that a change of the ring's window moves it.
@NullMarked
final class RingWindows {
    private final Map<String, Integer> assigned = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final List<@Nullable MaintenanceWindow> windows;
    /// The ring of the machines that are assigned to none; -1 unless their window is certain.
    private final int rest;

    RingWindows(Policy policy) {
        windows = TableChoices.areStated(policy.tables()) ? new ArrayList<>(policy.windowsOfRings()) : List.of();
        for (int ring = 0; ring < windows.size(); ring++) {
            for (String name :
                    Objects.requireNonNullElse(policy.rings().get(ring).assigned(), List.<String>of())) {
                assigned.put(name, ring);
            }
        }
        boolean certain = policy.orders().isEmpty()
                && policy.rings().stream()
                        .allMatch(ring -> ring.sharePercent() % 100 == 0
                                && ring.perRole() == null
                                && ring.machines().isEmpty()
                                && ring.roles().isEmpty());
        boolean allAlike = windows.stream().distinct().count() == 1;
        rest = allAlike || (certain && !windows.isEmpty()) ? policy.broadRing() : -1;
    }

    /// Null if the machine follows its ring.
    @Nullable
    MaintenanceWindow own(String machine, @Nullable MaintenanceWindow stated) {
        int ring = assigned.getOrDefault(machine, rest);
        return ring >= 0 && Objects.equals(stated, windows.get(ring)) ? null : stated;
    }

    @Nullable
    MaintenanceWindow own(StatedCluster cluster, @Nullable MaintenanceWindow stated) {
        return own(
                cluster.nodes().stream().filter(assigned::containsKey).findAny().orElse(cluster.name()), stated);
    }
}
