package io.hotfleet.inventory.merge;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.document.Location;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Gives each machine one host, site and rack. A later file wins, but a running guest outranks a copy that is off,
/// and a node outranks its cluster.
@NullMarked
final class PlacementMerge {

    private record Stated(String name, @Nullable Boolean migrates, PlacementRecord source, boolean ofFleetFile) {}

    private final Hosts hosts;
    private final Conflicts conflicts;
    private final Map<Placement.Kind, Map<String, Stated>> byKind = new EnumMap<>(Placement.Kind.class);

    /// An export also lists virtual machines that are not part of the fleet, so a name must fit exactly one machine.
    PlacementMerge(List<InventoryFile> files, MachineLookup lookup, Hosts hosts, Conflicts conflicts) {
        this.hosts = hosts;
        this.conflicts = conflicts;
        for (InventoryFile file : files) {
            for (PlacementRecord source : file.placements) {
                String name = source.kind() == Placement.Kind.RUNS_ON
                        ? hosts.name(source.name(), source.place())
                        : source.name();
                Stated stated = new Stated(name, source.migrates(), source, file.isFleetFile());
                Map<String, Stated> byMachine = byKind.computeIfAbsent(source.kind(), absent -> new LinkedHashMap<>());
                for (String written : source.machines()) {
                    List<String> found = lookup.find(written);
                    if (found.size() == 1) {
                        byMachine.merge(
                                found.getFirst(),
                                stated,
                                (earlier, later) -> settled(found.getFirst(), earlier, later));
                    }
                }
            }
        }
    }

    private Stated settled(String machine, Stated earlier, Stated later) {
        if (earlier.name().equalsIgnoreCase(later.name())) {
            return Boolean.FALSE.equals(earlier.migrates()) || later.migrates() == null ? earlier : later;
        }
        if (earlier.source().running() != later.source().running()) {
            return earlier.source().running() ? earlier : later;
        }
        if (hosts.unit(earlier.name()).equals(later.name())) {
            return earlier;
        }
        if (!hosts.unit(earlier.name()).equals(hosts.unit(later.name())) || Boolean.FALSE.equals(earlier.migrates())) {
            conflicts.add(Diagnostic.of(
                            DiagnosticCode.FACT_OVERRIDDEN,
                            later.source().kind().field(),
                            later.name(),
                            later.source().place().file(),
                            earlier.name(),
                            earlier.source().place().file())
                    .about(machine));
        }
        return later;
    }

    /// @param live a guest that stays on its node there goes on doing so, unless a file says that it migrates
    /// @throws FleetInvalid if a fleet file makes a machine run on itself
    List<Placement> toList(List<Placement> live) {
        Set<String> stayed =
                live.stream().flatMap(placement -> placement.staying().stream()).collect(Collectors.toSet());
        List<Placement> placements = new ArrayList<>();
        byKind.forEach((kind, byMachine) -> {
            boolean ofHosts = kind == Placement.Kind.RUNS_ON;
            Map<String, List<String>> members = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
            Set<String> staying = new HashSet<>();
            byMachine.forEach((machine, stated) -> {
                if (!ofHosts || place(machine, stated)) {
                    members.computeIfAbsent(stated.name(), absent -> new ArrayList<>())
                            .add(machine);
                }
                if (ofHosts && !Objects.requireNonNullElse(stated.migrates(), !stayed.contains(machine))) {
                    staying.add(machine);
                }
            });
            members.forEach((name, machines) -> {
                List<String> sorted = machines.stream().sorted().toList();
                placements.add(new Placement(
                        kind,
                        name,
                        ofHosts ? name : null,
                        sorted,
                        List.of(),
                        sorted.stream().filter(staying::contains).toList()));
            });
        });
        return placements;
    }

    private boolean place(String guest, Stated host) {
        Location place = host.source().place();
        if (Boolean.FALSE.equals(host.migrates()) && hosts.isCluster(host.name())) {
            conflicts.add(Diagnostic.of(DiagnosticCode.HOST_NODE_UNKNOWN, host.name())
                    .about(guest)
                    .at(place.fileAndLine()));
        }
        if (hosts.place(guest, host.name())) {
            return true;
        }
        if (host.ofFleetFile()) {
            throw place.invalid("makes %s run on itself, through %s; correct the host of one of them"
                    .formatted(guest, host.name()));
        }
        conflicts.add(Diagnostic.of(DiagnosticCode.HOST_CYCLE, host.name())
                .about(guest)
                .at(place.fileAndLine()));
        return false;
    }
}
