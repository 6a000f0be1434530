package io.hotfleet.patch.fleet.query;

import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.cluster.ServiceMap;
import io.hotfleet.planner.registry.ServiceRemedies;
import io.hotfleet.planner.registry.ServiceRisks;
import io.hotfleet.planner.registry.ServiceRisks.Risk;
import io.hotfleet.planner.registry.ServiceRisks.Verdict;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Every cluster, group and domain of a fleet once, also those that are too small to be a service of the engine.
@NullMarked
final class ServiceRows {
    private final ServiceRisks risks;
    private final List<Row> all;
    private final List<Row> endangered;
    private @Nullable ServiceRemedies remedies;

    /// @param groups the group itself, or those that only repeat the cluster
    record Row(Risk risk, List<Dependencies.Group> groups) {
        Service service() {
            return risk.service();
        }

        boolean has(String name) {
            return service().name().equalsIgnoreCase(name)
                    || groups.stream().anyMatch(group -> group.name().equalsIgnoreCase(name));
        }
    }

    private ServiceRows(ServiceRisks risks, List<Row> all) {
        this.risks = risks;
        this.all = List.copyOf(all);
        this.endangered = all.stream()
                .filter(row -> row.risk().verdict() == Verdict.ENDANGERED)
                .toList();
    }

    /// @param smallClusters by name, the nodes of the clusters that list fewer than two
    static ServiceRows of(ServiceRisks risks, Map<String, List<String>> smallClusters) {
        Topology topology = risks.services().topology();
        ServiceMap map = risks.services().map();
        Map<String, Dependencies.Group> withoutRow = new LinkedHashMap<>();
        topology.dependencies().groups().forEach(group -> withoutRow.put(group.name(), group));
        Map<Service, List<Dependencies.Group>> groups = new HashMap<>();
        for (Service service : map.services()) {
            Dependencies.Group group = withoutRow.get(service.name());
            if (group != null && isMadeOf(service, group)) {
                withoutRow.remove(service.name());
                groups.computeIfAbsent(map.originalOf(service).orElse(service), _ -> new ArrayList<>())
                        .add(group);
            }
        }

        List<Row> all = new ArrayList<>();
        risks.all().forEach(risk -> all.add(new Row(risk, groups.getOrDefault(risk.service(), List.of()))));
        for (Dependencies.Group group : withoutRow.values()) {
            Risk risk = noService(group.name(), kindOf(group), group.machines(), topology);
            all.add(new Row(risk, List.of(group)));
        }
        smallClusters.forEach((name, nodes) -> {
            List<Integer> machines = nodes.stream()
                    .map(topology::find)
                    .flatMap(Optional::stream)
                    .map(node -> node.number())
                    .toList();
            all.add(new Row(noService(name, Service.Kind.CLUSTER, machines, topology), List.of()));
        });
        return new ServiceRows(risks, all);
    }

    ServiceRisks risks() {
        return risks;
    }

    List<Row> all() {
        return all;
    }

    List<Row> endangered() {
        return endangered;
    }

    /// They are searched on demand, because the first page of a fleet does not show them.
    synchronized ServiceRemedies remedies() {
        if (remedies == null) {
            remedies = ServiceRemedies.of(risks);
        }
        return remedies;
    }

    /// A cluster, a role or a domain can have the name of a group by chance.
    private static boolean isMadeOf(Service service, Dependencies.Group group) {
        return service.votes() == null
                && service.members().stream().map(Place::machine).toList().equals(group.machines());
    }

    private static Risk noService(String name, Service.Kind kind, Collection<Integer> machines, Topology topology) {
        List<Place> members = machines.stream()
                .map(machine -> new Place(machine, topology.unitNumberOf(machine)))
                .toList();
        return new Risk(new Service(name, kind, members, null), Verdict.NO_SERVICE, List.of(), List.of());
    }

    private static Service.Kind kindOf(Dependencies.Group group) {
        return switch (group.spec().kind()) {
            case GENERAL -> Service.Kind.GENERAL_GROUP;
            case DOMAIN_CONTROLLERS -> Service.Kind.CONTROLLER_GROUP;
            case AVAILABILITY_GROUP -> Service.Kind.AVAILABILITY_GROUP;
        };
    }
}
