package io.hotfleet.inventory.merge;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.fact.FactSheet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the values that fleet files state themselves, as opposed to tables and exports. Only those return to their
/// defaults in a live fleet when a later file omits them.
@NullMarked
final class FleetFileLines {

    private static final String EVERY_OWNER = "*";

    private final MachineLookup lookup;
    private final UnaryOperator<String> clusterName;
    private final Map<String, Set<String>> owners = new TreeMap<>();

    private FleetFileLines(MachineLookup lookup, UnaryOperator<String> clusterName) {
        this.lookup = lookup;
        this.clusterName = clusterName;
    }

    /// See [Provenance.Stated#lines].
    static Map<String, Set<String>> of(
            List<InventoryFile> files, MachineLookup lookup, UnaryOperator<String> clusterName) {
        FleetFileLines lines = new FleetFileLines(lookup, clusterName);
        files.stream().filter(InventoryFile::isFleetFile).forEach(lines::read);
        return lines.owners;
    }

    private void read(InventoryFile file) {
        readMachine(List.of(EVERY_OWNER), file.settings.defaults, file.settings.defaultWindow);
        file.machines.forEach(machine -> readMachine(lookup.find(machine.name()), machine.facts(), machine.window()));
        file.machines.stream()
                .filter(node -> node.cluster() != null)
                .forEach(node -> add("window", node.window(), List.of(clusterName.apply(node.cluster()))));
        file.clusters.forEach(this::readCluster);
        file.settings.ownRings.forEach((name, ring) -> {
            List<String> machines = lookup.find(name);
            add("ring", ring, machines.isEmpty() ? List.of(clusterName.apply(name)) : machines);
        });
        Stream.ofNullable(file.settings.policy.rings())
                .flatMap(List::stream)
                .forEach(ring -> add("ring", ring, Objects.requireNonNullElse(ring.assigned(), List.of())));
        for (PlacementRecord placement : file.placements) {
            List<String> machines = placement.machines().stream()
                    .flatMap(name -> lookup.find(name).stream())
                    .toList();
            add(placement.kind().field(), placement, machines);
            add("migrates", placement.migrates(), machines);
        }
        file.failureDomains.forEach(
                domain -> add(Placement.Kind.FAILS_TOGETHER.field(), domain, List.of(domain.name())));
        // No table states the limits of a group.
        Stream.of(GroupLimits.MAX_UNAVAILABLE, GroupLimits.MIN_AVAILABLE, GroupLimits.PROPOSED)
                .forEach(limit -> add(limit, limit, List.of(EVERY_OWNER)));
    }

    private void readMachine(List<String> names, FactSheet facts, @Nullable Window window) {
        add("window", window, names);
        add(Fact.ROLES.json(), facts.get(Fact.ROLES), names);
        add(Fact.UPDATE_SOURCE.json(), facts.get(Fact.UPDATE_SOURCE), names);
    }

    private void readCluster(ClusterRecord cluster) {
        List<String> name = List.of(clusterName.apply(cluster.name()));
        QuorumRecord quorum = cluster.quorum();
        add("window", cluster.window(), name);
        // A host alone means a file share.
        add("witness", quorum.witness() == null ? quorum.witnessHost() : quorum.witness(), name);
        add("witnessHost", quorum.witnessHost(), name);
        add("storageSpacesDirect", quorum.storageSpacesDirect(), name);
        add("dynamicQuorum", quorum.dynamicQuorum(), name);
        add("clusteredRoles", cluster.roles(), name);
    }

    private void add(String field, @Nullable Object stated, List<String> names) {
        if (stated != null && !names.isEmpty()) {
            owners.computeIfAbsent(field, absent -> new TreeSet<>()).addAll(names);
        }
    }
}
