package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.inventory.setup.FleetText;
import io.hotfleet.inventory.setup.PlacementText;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.StatedCluster;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Writes a live fleet as a fleet file. Unknown facts are written as such, because a file's omitted facts pass.
@NullMarked
final class FleetExport {
    private final FleetDefinition definition;
    private final String name;
    private final Roster roster;
    private final PlacementText placements;
    private final Applications applications;
    private final Map<String, Facts> machines = new LinkedHashMap<>();
    private final Map<String, Object> defaults = new LinkedHashMap<>();
    /// The machines, clusters and groups of the file. It would be refused if it needed any other.
    private final Set<String> named = new HashSet<>();

    /// @param facts of licensing-service, by machine
    FleetExport(FleetTransaction in, Map<String, Facts> facts) {
        this(in, facts, in.model().plan().definition().policy().allPlacements());
    }

    FleetExport(FleetTransaction in, Map<String, Facts> facts, List<Placement> placed) {
        definition = in.model().plan().definition();
        name = in.name();
        placements = new PlacementText(placed);
        roster = in.members().roster();
        applications = in.model().topology().applications();
        Map<Integer, Node> nodes = in.members()
                .nodes(roster.machines.values().stream()
                        .map(RegisteredMachine::number)
                        .toList());
        Map<Facts, Integer> distinct = new LinkedHashMap<>();
        for (RegisteredMachine machine : roster.machines.values()) {
            Facts known = facts.getOrDefault(machine.name(), new Facts(Map.of()))
                    .with(Map.of(
                            Fact.PRODUCT,
                            machine.product(),
                            Fact.ROLES,
                            machine.roles(),
                            Fact.UPDATE_SOURCE,
                            Objects.toString(machine.source(), Facts.UNKNOWN)))
                    .withKb(Objects.requireNonNull(nodes.get(machine.number())).kb());
            known = machine.domain() == null ? known : known.with(Fact.DOMAIN, machine.domain());
            machines.put(machine.name(), known);
            distinct.merge(known, 1, Integer::sum);
        }
        distinct.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .ifPresent(usual -> defaults.putAll(stated(usual.getKey())));
        // A machine of another product would not inherit these.
        FactSheet.OF_A_PRODUCT.forEach(fact -> defaults.remove(fact.json()));
        defaults.remove(Fact.PRODUCT.json());
        // A server that is added to the file later must not inherit the roles or the domain of others.
        defaults.remove(Fact.ROLES.json());
        defaults.remove(Fact.DOMAIN.json());
        // A machine cannot take back a default that it omits.
        distinct.keySet().forEach(one -> defaults.keySet().retainAll(stated(one).keySet()));
    }

    String text() {
        FleetText text = new FleetText();
        text.comment(
                "Exported from the live fleet, whose seed is %d. Holds, blocks, approvals and votes are not part of a fleet file."
                        .formatted(definition.seed()));
        text.comment(
                "A live fleet does not store the assumptions softRestart, storageResync and otherRestartsPerYear.");
        Set<String> listed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Set<String> withWitness = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Map<RegisteredCluster, List<String>> clusters = new LinkedHashMap<>();
        for (RegisteredCluster cluster : roster.clusters.values()) {
            List<String> nodes =
                    cluster.nodes().stream().filter(machines::containsKey).toList();
            if (nodes.size() > 1) {
                clusters.put(cluster, nodes);
                listed.addAll(nodes);
                if (!Set.of("none", StatedCluster.UNKNOWN_WITNESS).contains(cluster.witness())) {
                    withWitness.add(cluster.name());
                }
            } else {
                text.comment(
                        "Cluster %s %s is omitted, because a file's cluster needs two nodes. Apply this file without --prune."
                                .formatted(cluster.name(), nodes));
            }
        }
        Set<String> clustered = roster.clusterOfNode().keySet();
        List<RegisteredMachine> servers = roster.machines.values().stream()
                .filter(machine -> !clustered.contains(machine.name()))
                .toList();
        servers.forEach(server -> listed.add(server.name()));
        text.section("fleet", name);
        text.policy(definition.policy());
        text.assumptions(definition.assumptions());
        List<MachineGroup> groups = roster.groups.values().stream()
                .map(group -> group.withMachines(
                        group.machines().stream().filter(listed::contains).toList()))
                .filter(MachineGroup::hasEnoughMachines)
                .toList();
        named.addAll(listed);
        groups.forEach(group -> named.add(group.name()));
        clusters.keySet().forEach(cluster -> named.add(cluster.name()));
        text.groups(groups);
        text.section("failsTogether", placements.failsTogether(listed, withWitness));
        text.section("defaults", defaults);
        text.section(
                "clusters",
                clusters.entrySet().stream()
                        .map(one -> cluster(one.getKey(), one.getValue()))
                        .toList());
        text.servers(servers.stream()
                .map(server -> machine(server.name(), server.window()))
                .toList());
        return text.toString();
    }

    private Map<String, Object> cluster(RegisteredCluster cluster, List<String> nodes) {
        return FleetText.fields(
                "name",
                cluster.name(),
                "window",
                window(cluster.windowText()),
                "witness",
                cluster.witness().equals(StatedCluster.UNKNOWN_WITNESS) ? null : cluster.witness(),
                "witnessHost",
                cluster.witness().equals("file-share") ? cluster.witnessHost() : null,
                "storageSpacesDirect",
                cluster.mode().pool(),
                "dynamicQuorum",
                cluster.mode().dynamic(),
                "clusteredRoles",
                cluster.roles().stream()
                        .map(ClusteredRole::parse)
                        .filter(role -> role.count() > 0)
                        .map(role -> FleetText.fields("type", role.type(), "count", role.count()))
                        .toList(),
                "nodes",
                nodes.stream().map(node -> machine(node, null)).toList());
    }

    private Map<String, Object> machine(String machine, @Nullable String window) {
        Map<String, Object> fields = FleetText.fields("name", machine, "window", window(window));
        fields.putAll(placements.fieldsOf(machine));
        List<String> needs =
                applications.needsOf(machine).stream().filter(named::contains).toList();
        fields.putAll(FleetText.fields(
                ApplicationEntry.APPLICATION,
                applications.applicationOf(machine),
                ApplicationEntry.NEEDS,
                needs.isEmpty() ? null : needs));
        fields.putAll(stated(Objects.requireNonNull(machines.get(machine))));
        fields.entrySet().removeAll(defaults.entrySet());
        return fields;
    }

    private static @Nullable String window(@Nullable String stored) {
        return stored == null
                ? null
                : Window.of(MaintenanceWindow.parse(stored)).text();
    }

    private static Map<String, Object> stated(Facts facts) {
        Map<String, Object> stated = new LinkedHashMap<>();
        for (Fact fact : Fact.WRITTEN) {
            if (!facts.is(fact, "") && (!facts.isUnknown(fact) || fact.passing() != null || fact == Fact.KB)) {
                stated.put(fact.json(), fact.toJson(facts.value(fact)));
            }
        }
        if (!facts.isProductGuessed()) {
            stated.remove(Fact.PRODUCT_GUESSED.json());
        }
        return stated;
    }
}
