package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Spelling;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.cluster.PlacementLists;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.FailureDomain;
import io.hotfleet.inventory.document.Location;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The entries of `failsTogether` of all files, and the other placements.
@NullMarked
final class FailureDomains {
    private final Map<String, FailureDomain> byName = new LinkedHashMap<>();

    private final List<Placement> placements = new ArrayList<>();

    /// @throws FleetInvalid if an entry has a member that the fleet lacks
    FailureDomains(
            List<InventoryFile> files, MachineLookup lookup, ClusterMerge clusters, Hosts hosts, Conflicts conflicts) {
        for (FailureDomainRecord entry :
                files.stream().flatMap(file -> file.failureDomains.stream()).toList()) {
            List<String> machines = entry.machines().stream()
                    .flatMap(member -> GroupMerge.requireKnown(member, lookup).stream())
                    .distinct()
                    .collect(Collectors.toCollection(ArrayList::new));
            List<String> witnesses = entry.witnesses().stream()
                    .map(cluster -> clusters.withWitness(cluster.name(), cluster.place()))
                    .distinct()
                    .toList();
            GroupRecord.Member written = entry.host();
            String host = written == null ? null : hosts.name(written.name(), written.place());
            if (host != null) {
                List<String> cyclic = machines.stream()
                        .filter(guest -> !hosts.place(guest, host))
                        .toList();
                if (machines.removeAll(cyclic)) {
                    conflicts.add(Diagnostic.of(DiagnosticCode.HOST_CYCLE, host)
                            .about(cyclic)
                            .at(entry.place().fileAndLine()));
                }
            }
            placements.add(new Placement(
                    Placement.Kind.FAILS_TOGETHER, entry.name(), host, List.copyOf(machines), witnesses, List.of()));
            if (byName.put(NameIndex.lower(entry.name()), domain(placements.getLast(), hosts)) != null) {
                throw entry.place().invalid("repeats the name \"" + entry.name() + "\"; each entry needs its own");
            }
        }
    }

    /// A single host, a site and a rack each fail like an entry of their name. A cluster does not fail as a whole.
    void add(List<Placement> ofMachines, Hosts hosts) {
        placements.addAll(ofMachines);
        ofMachines.stream()
                .filter(placement -> placement.host() != null && !hosts.isCluster(placement.name()))
                .forEach(placement -> byName.putIfAbsent(NameIndex.lower(placement.name()), domain(placement, hosts)));
        ofMachines.stream()
                .filter(placement -> placement.host() == null)
                .forEach(placement -> byName.putIfAbsent(NameIndex.lower(placement.name()), domain(placement, hosts)));
        joinForeignHosts(hosts);
    }

    /// A host outside the fleet takes all its guests down, whichever entries and spellings state them.
    private void joinForeignHosts(Hosts hosts) {
        List<Placement> foreign = placements.stream()
                .filter(one -> one.host() != null && !hosts.isMachine(one.host()) && !hosts.isCluster(one.host()))
                .toList();
        UnaryOperator<String> spelling = PlacementLists.hostSpelling(foreign);
        for (List<Placement> alike : foreign.stream()
                .collect(Collectors.groupingBy(one -> spelling.apply(Objects.requireNonNull(one.host()))))
                .values()) {
            List<String> machines = alike.stream()
                    .flatMap(one -> one.machines().stream())
                    .distinct()
                    .toList();
            List<String> witnesses = alike.stream()
                    .flatMap(one -> one.witnesses().stream())
                    .distinct()
                    .toList();
            alike.forEach(one -> byName.replace(
                    NameIndex.lower(one.name()),
                    domain(one, hosts),
                    new FailureDomain(one.name(), machines, witnesses, null)));
        }
    }

    private static FailureDomain domain(Placement placement, Hosts hosts) {
        String host = placement.host();
        return new FailureDomain(
                placement.name(),
                placement.machines(),
                placement.witnesses(),
                host != null && hosts.isMachine(host) ? host : null);
    }

    List<Placement> placements() {
        return placements.stream().filter(Placement::hasMembers).toList();
    }

    List<FailureDomain> toList() {
        return List.copyOf(byName.values());
    }

    FailureDomain require(String name, Location place) {
        FailureDomain found = byName.get(NameIndex.lower(name));
        if (found == null) {
            throw place.invalid("\"" + name + "\" is not an entry of failsTogether, a host, a site or a rack"
                    + Spelling.nearest(name, byName.keySet())
                            .map("; did you mean %s?"::formatted)
                            .orElse(""));
        }
        return found;
    }
}
