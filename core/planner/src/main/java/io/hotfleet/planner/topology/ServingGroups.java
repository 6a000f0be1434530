package io.hotfleet.planner.topology;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Service;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The services that serve while enough members are up. Outage figures and stress tests treat all of them as groups.
@NullMarked
public final class ServingGroups {
    private ServingGroups() {}

    /// The declared groups, followed by the controllers that are known by their role unless a group has that name.
    public static List<Dependencies.Group> of(Topology topology) {
        List<Dependencies.Group> groups =
                new ArrayList<>(topology.dependencies().groups());
        List<Service> services = topology.dependencies().serviceMap().services();
        boolean hasControllers = !services.isEmpty() && services.getLast().kind() == Service.Kind.CONTROLLERS_BY_ROLE;
        if (hasControllers && groups.stream().noneMatch(group -> group.name().equalsIgnoreCase(Service.CONTROLLERS))) {
            List<Integer> machines = services.getLast().members().stream()
                    .map(Dependencies.Place::machine)
                    .toList();
            List<String> names = machines.stream()
                    .map(machine -> topology.machine(machine).name())
                    .toList();
            groups.add(new Dependencies.Group(
                    new MachineGroup(Service.CONTROLLERS, MachineGroup.Kind.DOMAIN_CONTROLLERS, names),
                    machines,
                    List.of()));
        }
        return groups;
    }
}
