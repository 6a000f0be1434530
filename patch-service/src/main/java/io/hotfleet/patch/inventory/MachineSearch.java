package io.hotfleet.patch.inventory;

import io.hotfleet.api.MachineRow;
import io.hotfleet.domain.fleet.NamePatterns;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.topology.Topology;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds machines by a part of their own or their cluster's name, by a pattern for either, or by the name of their
/// host.
@NullMarked
final class MachineSearch implements Predicate<MachineRow> {

    private final String part;
    private final NamePatterns wholeName;
    private final Set<String> guests = new HashSet<>();

    MachineSearch(String typed, Topology topology) {
        part = typed.strip().toLowerCase(Locale.ROOT);
        wholeName = NamePatterns.of(List.of(part));
        Placements placements = topology.dependencies().serviceMap().placements();
        for (Placements.Domain domain : placements.domains()) {
            if (isNamed(domain.spec().host())) {
                domain.machines()
                        .forEach(guest ->
                                guests.add(topology.machine(guest.machine()).name()));
            }
        }
        for (Placements.Guest guest : placements.guests()) {
            if (isNamed(topology.machine(guest.host().machine()).name())) {
                guests.add(topology.machine(guest.place().machine()).name());
            }
        }
    }

    @Override
    public boolean test(MachineRow row) {
        return fits(row.machine()) || fits(row.cluster()) || guests.contains(row.machine());
    }

    private boolean fits(@Nullable String name) {
        return name != null && (name.toLowerCase(Locale.ROOT).contains(part) || isNamed(name));
    }

    private boolean isNamed(@Nullable String name) {
        return name != null && wholeName.matches(name);
    }
}
