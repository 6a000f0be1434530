package io.hotfleet.planner.topology;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The clusters, machines and groups of a fleet by name. The maps are modifiable, and the first two are in order of
/// number.
@NullMarked
public final class Roster {
    public final Map<String, RegisteredCluster> clusters = new LinkedHashMap<>();
    public final Map<String, RegisteredMachine> machines = new LinkedHashMap<>();
    public final Map<String, MachineGroup> groups = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    /// A new machine.
    ///
    /// @param listed whether its cluster had listed it before
    /// @param fingerprint of the request that registers it, so that a store can recognise a retry
    public record Arrival(
            RegisteredMachine machine, Registration.Start start, boolean listed, Supplier<String> fingerprint) {
        public Node node() {
            return start.node(machine.number());
        }
    }

    /// A machine that gets another unit or product, and keeps its number.
    ///
    /// @param node turns its state into the one afterwards
    public record Conversion(RegisteredMachine before, RegisteredMachine after, UnaryOperator<Node> node) {
        public boolean changesUnit() {
            return before.unit() != after.unit();
        }
    }

    /// Changes that are stored together.
    public static final class Edit {
        /// Each with the fingerprint of its request.
        public final Map<RegisteredCluster, String> newClusters = new LinkedHashMap<>();

        public final Map<String, RegisteredCluster> changedClusters = new LinkedHashMap<>();
        public final List<Arrival> newMachines = new ArrayList<>();
        public final List<RegisteredMachine> changedMachines = new ArrayList<>();

        /// Their machines are also among the changed ones.
        public final List<Conversion> conversions = new ArrayList<>();

        public final List<MachineGroup> groups = new ArrayList<>();
        public final List<String> removedGroups = new ArrayList<>();
        public final List<String> removedClusters = new ArrayList<>();
        public int newUnits;

        public List<RegisteredCluster> clusters() {
            return Stream.concat(newClusters.keySet().stream(), changedClusters.values().stream())
                    .toList();
        }
    }

    public Roster copy() {
        Roster copy = new Roster();
        copy.clusters.putAll(clusters);
        copy.machines.putAll(machines);
        copy.groups.putAll(groups);
        return copy;
    }

    public void apply(Edit edit) {
        edit.clusters().forEach(cluster -> clusters.put(cluster.name(), cluster));
        edit.removedClusters.forEach(clusters::remove);
        edit.newMachines.forEach(arrival -> machines.put(arrival.machine().name(), arrival.machine()));
        edit.changedMachines.forEach(machine -> machines.put(machine.name(), machine));
        edit.removedGroups.forEach(groups::remove);
        edit.groups.forEach(group -> groups.put(group.name(), group));
    }

    /// Includes the nodes that are listed but not registered.
    public Map<String, RegisteredCluster> clusterOfNode() {
        Map<String, RegisteredCluster> clusterOf = new HashMap<>();
        clusters.values().forEach(cluster -> cluster.nodes().forEach(node -> clusterOf.put(node, cluster)));
        return clusterOf;
    }

    /// The names that a machine's needs may have: of machines, listed nodes, clusters and groups. It is a copy.
    public Set<String> neededNames() {
        Set<String> names = new LinkedHashSet<>(machines.keySet());
        clusters.values().forEach(cluster -> names.addAll(cluster.nodes()));
        names.addAll(clusters.keySet());
        groups.values().forEach(group -> names.add(group.name()));
        return names;
    }

    public void describeTo(TopologyBuilder builder) {
        for (RegisteredMachine machine : machines.values()) {
            builder.machine(machine.number(), machine.name(), machine.unit(), machine.product(), machine.roles());
            builder.reported(machine);
            builder.window(machine.unit(), machine.window());
            builder.source(machine.number(), machine.source());
            if (machine.unknownSince() < Minutes.NEVER) {
                builder.unknownSince(machine.number(), (int) machine.unknownSince());
            }
        }
        for (RegisteredCluster cluster : clusters.values()) {
            String[] roles = cluster.roles().toArray(String[]::new);
            builder.cluster(cluster.unit(), cluster.name(), cluster.nodes().toArray(String[]::new), roles);
            // Without coordination, each node is a unit of its own.
            String window = cluster.windowText();
            cluster.nodes().stream()
                    .map(machines::get)
                    .filter(Objects::nonNull)
                    .forEach(node -> builder.window(node.unit(), window));
            builder.quorum(
                    cluster.unit(),
                    cluster.name(),
                    cluster.nodes(),
                    cluster.state().quorum(),
                    cluster.witnessHost(),
                    cluster.hasUnknownWitness());
        }
        groups.values().forEach(builder::group);
    }
}
