package io.hotfleet.planner.topology;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.cluster.ServiceMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The services that serve while enough members are up. Outage figures and stress tests treat all of them as groups.
@NullMarked
public final class ServingGroups {
    private ServingGroups() {}

    /// The declared groups, followed by the controllers that no group of one domain stands for. Neither a group that
    /// spans several domains nor the only known controller of a domain is among them.
    public static List<Dependencies.Group> of(Topology topology) {
        ServiceMap map = topology.dependencies().serviceMap();
        Set<String> spanning = map.acrossDomains().stream()
                .filter(service -> service.kind() == Service.Kind.CONTROLLER_GROUP)
                .map(Service::name)
                .collect(Collectors.toSet());
        List<Dependencies.Group> groups =
                new ArrayList<>(topology.dependencies().groups());
        groups.removeIf(group ->
                spanning.contains(group.name()) || group.spec().machines().size() == 1);
        for (Service service : map.services()) {
            boolean isUndeclared =
                    service.kind() == Service.Kind.CONTROLLERS_BY_ROLE || service.kind() == Service.Kind.DOMAIN;
            if (isUndeclared && groups.stream().noneMatch(group -> group.name().equalsIgnoreCase(service.name()))) {
                Dependencies.Group group = asGroup(service, topology);
                if (group.spec().machines().stream()
                        .noneMatch(topology.dependencies().controllerDomains()::isSole)) {
                    groups.add(group);
                }
            }
        }
        return groups;
    }

    private static Dependencies.Group asGroup(Service service, Topology topology) {
        List<Integer> machines =
                service.members().stream().map(Dependencies.Place::machine).toList();
        List<String> names = machines.stream()
                .map(machine -> topology.machine(machine).name())
                .toList();
        return new Dependencies.Group(
                new MachineGroup(service.name(), MachineGroup.Kind.DOMAIN_CONTROLLERS, names), machines, List.of());
    }
}
