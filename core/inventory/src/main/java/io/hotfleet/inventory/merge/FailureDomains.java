package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Spelling;
import io.hotfleet.inventory.FailureDomain;
import io.hotfleet.inventory.document.Location;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The entries of `failsTogether` of all files.
@NullMarked
final class FailureDomains {
    private final Map<String, FailureDomain> byName = new LinkedHashMap<>();

    /// @throws FleetInvalid if an entry names something that the fleet lacks
    FailureDomains(List<InventoryFile> files, MachineLookup lookup, ClusterMerge clusters) {
        Set<String> hosts = new HashSet<>();
        Set<String> guests = new HashSet<>();
        for (FailureDomainRecord entry :
                files.stream().flatMap(file -> file.failureDomains.stream()).toList()) {
            List<String> machines = entry.machines().stream()
                    .flatMap(member -> GroupMerge.requireKnown(member, lookup).stream())
                    .distinct()
                    .toList();
            List<String> witnesses = entry.witnesses().stream()
                    .map(cluster -> clusters.withWitness(cluster.name(), cluster.place()))
                    .distinct()
                    .toList();
            String host = Optional.ofNullable(entry.host()).stream()
                    .flatMap(member -> GroupMerge.requireKnown(member, lookup).stream())
                    .findFirst()
                    .orElse(null);
            if (host != null) {
                hosts.add(host);
                guests.addAll(machines);
                Stream.concat(Stream.of(host), machines.stream())
                        .filter(one -> hosts.contains(one) && guests.contains(one))
                        .findFirst()
                        .ifPresent(both -> {
                            throw entry.place()
                                    .invalid(
                                            "makes " + both
                                                    + " both a host and a guest; list all guests under the outermost host, and not that host itself");
                        });
            }
            if (byName.put(NameIndex.lower(entry.name()), new FailureDomain(entry.name(), machines, witnesses, host))
                    != null) {
                throw entry.place().invalid("repeats the name \"" + entry.name() + "\"; each entry needs its own");
            }
        }
    }

    List<FailureDomain> toList() {
        return List.copyOf(byName.values());
    }

    FailureDomain require(String name, Location place) {
        FailureDomain found = byName.get(NameIndex.lower(name));
        if (found == null) {
            throw place.invalid("\"" + name + "\" is not an entry of failsTogether"
                    + Spelling.nearest(name, byName.keySet())
                            .map("; did you mean %s?"::formatted)
                            .orElse(""));
        }
        return found;
    }
}
