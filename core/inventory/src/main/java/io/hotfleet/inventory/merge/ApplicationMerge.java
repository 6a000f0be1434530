package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.application.NeedChains;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Gives each machine its application and its needs. A fleet file wins over a table, a later file over an earlier one,
/// and a node's entry over its cluster's. What would be an error in a fleet file is ignored with a warning in a table.
@NullMarked
final class ApplicationMerge {

    private record Needs(List<String> names, Location place, boolean ofFleetFile) {}

    private final MachineLookup lookup;
    private final Conflicts conflicts;
    private final Applications live;
    /// A table with only some of the servers may name others, which the live fleet has.
    private final NavigableSet<String> liveNames = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    private final TreeMap<String, List<String>> nodes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final TreeMap<String, List<String>> members = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> applicationOf = new HashMap<>();
    private final Map<String, Needs> needsOf = new TreeMap<>();
    private final Set<String> applicationLines = new TreeSet<>();

    ApplicationMerge(
            MachineLookup lookup, List<Cluster> clusters, List<MachineGroup> groups, Policy live, Conflicts conflicts) {
        this.lookup = lookup;
        this.conflicts = conflicts;
        this.live = Applications.of(live.allApplications());
        liveNames.addAll(live.assignedRings().keySet());
        for (ApplicationEntry entry : live.allApplications()) {
            liveNames.addAll(entry.machines());
            liveNames.addAll(entry.needs());
        }
        clusters.forEach(cluster -> nodes.put(cluster.name(), cluster.nodes()));
        groups.forEach(group -> members.put(group.name(), group.machines()));
    }

    /// Call it once.
    ///
    /// @throws FleetInvalid if a fleet file needs an unknown name, or has a faulty chain of needs
    Applications read(List<InventoryFile> files) {
        files.stream().filter(file -> !file.isFleetFile()).forEach(this::read);
        files.stream().filter(InventoryFile::isFleetFile).forEach(this::read);
        if (!needsOf.isEmpty()) {
            nodes.keySet().removeIf(name -> !lookup.find(name).isEmpty());
            members.keySet()
                    .removeIf(name ->
                            nodes.containsKey(name) || !lookup.find(name).isEmpty());
        }
        if (needsOf.values().stream().anyMatch(Needs::ofFleetFile)) {
            refuseFaultyChainsOfFleetFiles();
        }
        if (!needsOf.values().stream().allMatch(Needs::ofFleetFile)) {
            ignoreFaultyChainsOfTables();
        }
        return stated(/* withTables= */ true);
    }

    /// By field, the machines for which a fleet file states it; see [FleetFileLines].
    Map<String, Set<String>> lines() {
        Set<String> needLines = new TreeSet<>(needsOf.keySet());
        needLines.removeIf(machine -> !isOfFleetFile(machine));
        Map<String, Set<String>> lines = new TreeMap<>(
                Map.of(ApplicationEntry.APPLICATION, applicationLines, ApplicationEntry.NEEDS, needLines));
        lines.values().removeIf(Set::isEmpty);
        return lines;
    }

    private boolean isOfFleetFile(String machine) {
        Needs needs = needsOf.get(machine);
        return needs != null && needs.ofFleetFile();
    }

    private void read(InventoryFile file) {
        file.columns.labels(ColumnUse.APPLICATION).forEach((row, application) -> {
            List<String> machines = lookup.find(row);
            if (machines.size() == 1 && Names.isValid(application)) {
                applicationOf.put(machines.getFirst(), application);
            }
        });
        for (ApplicationRecord stated : file.applications) {
            List<String> machines = stated.machines().stream()
                    .map(name -> stated.ofCluster() ? nodes.getOrDefault(name, List.of()) : lookup.find(name))
                    .filter(found -> stated.ofCluster() || found.size() == 1)
                    .flatMap(List::stream)
                    .toList();
            String application = stated.application();
            if (application != null) {
                machines.forEach(machine -> applicationOf.put(machine, application));
                applicationLines.addAll(file.isFleetFile() ? machines : List.of());
            }
            if (stated.needs() != null && !machines.isEmpty()) {
                readNeeds(stated.needs(), machines, stated.place(), file.isFleetFile());
            }
        }
    }

    private void readNeeds(List<String> written, List<String> machines, Location place, boolean ofFleetFile) {
        List<String> found = new ArrayList<>();
        for (String name : written) {
            Optional<String> known = resolve(name).or(() -> ofFleetFile ? Optional.empty() : among(liveNames, name));
            known.ifPresent(found::add);
            if (known.isPresent()) {
                continue;
            }
            if (ofFleetFile && !lookup.isExcluded(name)) {
                throw place.invalid(unknown(name));
            }
            conflicts.add(Diagnostic.of(DiagnosticCode.NEED_UNKNOWN, name)
                    .about(machines)
                    .in(place.file()));
        }
        for (String machine : machines) {
            Needs earlier = needsOf.get(machine);
            // A table may have several columns of needs, or one row for each.
            boolean adds =
                    !ofFleetFile && earlier != null && earlier.place().file().equals(place.file());
            List<String> all = new ArrayList<>(adds && earlier != null ? earlier.names() : List.of());
            all.addAll(found);
            if (all.size() > ApplicationEntry.NEEDS_MAX) {
                throw place.invalid("gives %s more than %d needs; name a cluster or a group instead"
                        .formatted(machine, ApplicationEntry.NEEDS_MAX));
            }
            needsOf.put(machine, new Needs(all, place, ofFleetFile));
        }
    }

    private Optional<String> resolve(String name) {
        List<String> machines = lookup.find(name);
        if (!machines.isEmpty()) {
            return machines.size() == 1 ? Optional.of(machines.getFirst()) : Optional.empty();
        }
        return among(nodes.navigableKeySet(), name).or(() -> among(members.navigableKeySet(), name));
    }

    /// The name as the set spells it.
    private static Optional<String> among(NavigableSet<String> names, String name) {
        return Optional.ofNullable(names.ceiling(name)).filter(name::equalsIgnoreCase);
    }

    private String unknown(String name) {
        List<String> machines = lookup.find(name);
        if (!machines.isEmpty()) {
            return "\"%s\" may be %s; use the fully qualified name".formatted(name, String.join(" or ", machines));
        }
        List<String> known = Stream.of(lookup.names(), nodes.keySet(), members.keySet())
                .flatMap(names -> names.stream())
                .toList();
        String suggestion = Value.suggestion(name, known);
        return "\"%s\" is no machine, cluster or group of the fleet%s"
                .formatted(name, suggestion.isEmpty() ? "; add it under servers, or pass its export" : suggestion);
    }

    private void refuseFaultyChainsOfFleetFiles() {
        NeedChains chains = new NeedChains(stated(/* withTables= */ false), nodes, members);
        needsOf.forEach((machine, needs) -> {
            for (String need : needs.names()) {
                if (needs.ofFleetFile() && chains.isFaulty(machine, need)) {
                    throw needs.place().invalid(chains.error(machine, need));
                }
            }
        });
    }

    private void ignoreFaultyChainsOfTables() {
        NeedChains chains = new NeedChains(live.overlaid(stated(/* withTables= */ true)), nodes, members);
        List<String> ignored = new ArrayList<>();
        needsOf.forEach((machine, needs) -> {
            if (!needs.ofFleetFile() && needs.names().removeIf(need -> chains.isFaulty(machine, need))) {
                ignored.add(machine);
            }
        });
        if (!ignored.isEmpty()) {
            conflicts.add(Diagnostic.of(DiagnosticCode.NEED_CYCLE, NeedChains.TIERS_MAX)
                    .about(ignored));
        }
    }

    private Applications stated(boolean withTables) {
        Set<String> machines = new TreeSet<>(applicationOf.keySet());
        machines.addAll(needsOf.keySet());
        List<ApplicationEntry> entries = new ArrayList<>();
        for (String machine : machines) {
            Needs needs = needsOf.get(machine);
            List<String> names = needs != null && (withTables || needs.ofFleetFile()) ? needs.names() : List.of();
            entries.add(new ApplicationEntry(applicationOf.get(machine), List.of(machine), names));
        }
        return Applications.of(entries);
    }
}
