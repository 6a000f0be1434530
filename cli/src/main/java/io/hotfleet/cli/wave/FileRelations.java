package io.hotfleet.cli.wave;

import io.hotfleet.assessment.InventoryView;
import io.hotfleet.assessment.InventoryView.InventoryCluster;
import io.hotfleet.assessment.InventoryView.InventoryMachine;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.cluster.ClusterLayout;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.topology.DeclaredTopology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// What the engine's model of the files means for waves.
@NullMarked
final class FileRelations {
    private final List<DeclaredTopology.Server> servers;
    private final Dependencies model;

    FileRelations(InventoryView inventory) {
        this.servers = inventory.machines().stream().map(FileRelations::server).toList();
        List<ClusterLayout> clusters = inventory.clusters().stream()
                .filter(cluster -> cluster.nodes().size() <= Quorum.NODES_MAX)
                .map(FileRelations::layout)
                .toList();
        Policy policy = Policy.DEFAULT
                .with(PolicySetting.PLACEMENTS, inventory.placements())
                .with(PolicySetting.ALLOW_OUTAGES, inventory.allowOutages());
        this.model = DeclaredTopology.of(
                        servers,
                        clusters,
                        inventory.groups().stream()
                                .map(InventoryView.MachineGroup::group)
                                .toList(),
                        policy)
                .dependencies();
    }

    /// The groups of the files, and each cluster with the host of its witness. The keys describe them.
    Map<String, List<String>> declared() {
        Map<String, List<String>> groups = new TreeMap<>();
        for (Service service : model.serviceMap().takingTurns()) {
            if (service.kind() != Service.Kind.CONTROLLERS_BY_ROLE) {
                put(describe(service), new Lanes(service, model.hosts()).members(), groups);
            }
        }
        return groups;
    }

    /// The controllers that are known by their role, each host with each guest that stays on it, and each service with
    /// its hosts.
    Map<String, List<String>> implied() {
        Map<String, List<String>> groups = new TreeMap<>();
        for (Service service : model.serviceMap().takingTurns()) {
            List<Set<Place>> lanes = new Lanes(service, model.hosts()).withHosts();
            if (!lanes.stream().allMatch(service.participants()::containsAll)) {
                put(describe(service) + " with its hosts", lanes, groups);
            } else if (service.kind() == Service.Kind.CONTROLLERS_BY_ROLE) {
                put(describe(service), lanes, groups);
            }
        }
        for (int host : model.hosts().hosts()) {
            for (HostedMachines.Carried carried : model.hosts().guestsOf(host)) {
                List<String> pair = names(List.of(carried.guest(), carried.host()));
                groups.put(String.join(" on ", pair), pair);
            }
        }
        return groups;
    }

    private void put(String description, List<? extends Collection<Place>> lanes, Map<String, List<String>> groups) {
        for (int i = 0; i < lanes.size(); i++) {
            groups.put(lanes.size() == 1 ? description : description + ", part " + (i + 1), names(lanes.get(i)));
        }
    }

    /// The most turns that a group needs which can spare several members; 0 if there is no such group.
    int turnsOfFarms() {
        return model.serviceMap().services().stream()
                .filter(service -> service.spare() > 1)
                .mapToInt(service -> Math.ceilDiv(service.members().size(), service.spare()))
                .max()
                .orElse(0);
    }

    /// Nodes that the scheduler would never restart, because their cluster or its storage pool would go offline.
    List<String> indispensableNodes() {
        List<Place> nodes = new ArrayList<>();
        for (Service service : model.serviceMap().services()) {
            Service.Votes votes = service.votes();
            for (int i = 0; votes != null && i < service.members().size(); i++) {
                if (!votes.quorum().mayDrain(votes.positions().get(i))) {
                    nodes.add(service.members().get(i));
                }
            }
        }
        return names(nodes);
    }

    /// The hosts whose restart stops a service.
    List<String> stoppingHosts() {
        return model.hosts().hosts().stream()
                .filter(host -> !model.hosts().stoppedBy(host).isEmpty())
                .map(this::name)
                .toList();
    }

    /// Those of them that the scheduler would not restart.
    List<String> heldHosts() {
        return model.hosts().hosts().stream()
                .filter(model.hosts()::isHeld)
                .map(this::name)
                .toList();
    }

    private static String describe(Service service) {
        if (service.kind() == Service.Kind.CONTROLLERS_BY_ROLE) {
            return "the role domain-controller";
        }
        Service.Votes votes = service.votes();
        if (votes == null) {
            return "group " + service.name();
        }
        return "cluster " + service.name() + (votes.witnessHosts().isEmpty() ? "" : " and its witness host");
    }

    private List<String> names(Collection<Place> places) {
        return places.stream().map(place -> name(place.machine())).toList();
    }

    private String name(int machine) {
        return servers.get(machine - 1).name();
    }

    /// The product decides only about rings.
    private static DeclaredTopology.Server server(InventoryMachine machine) {
        return new DeclaredTopology.Server(
                machine.name(),
                "",
                machine.facts() == null ? List.of() : machine.facts().roles(),
                machine.facts() == null ? null : machine.facts().domain());
    }

    private static ClusterLayout layout(InventoryCluster cluster) {
        return new ClusterLayout(
                cluster.name(),
                cluster.nodes(),
                cluster.withoutVote(),
                ClusterLayout.Witness.of(cluster.witness()),
                cluster.witnessHost(),
                new Quorum.Mode(cluster.dynamicQuorum(), cluster.storageSpacesDirect()),
                0);
    }
}
