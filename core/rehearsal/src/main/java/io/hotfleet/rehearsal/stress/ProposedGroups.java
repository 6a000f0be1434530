package io.hotfleet.rehearsal.stress;

import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.registry.PresentServices;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.report.stress.StressReport.ProposedGroup;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The groups that Hotfleet has guessed. They get no verdict, so only their hosts are looked at.
final class ProposedGroups {
    private ProposedGroups() {}

    /// Those that one host would stop come first.
    ///
    /// @param down the machines that are
    static List<ProposedGroup> of(Topology topology, Set<String> down) {
        List<Dependencies.Group> proposed = topology.dependencies().groups().stream()
                .filter(group -> group.spec().limits().isProposed())
                .toList();
        if (proposed.isEmpty()) {
            return List.of();
        }

        Set<Integer> downNumbers = down.stream()
                .flatMap(machine -> topology.find(machine).stream())
                .map(member -> member.number())
                .collect(Collectors.toSet());
        Map<String, List<String>> hosts = new HashMap<>();
        new PresentServices(topology, topology.dependencies().serviceMap(), downNumbers, Set.of())
                .stoppingHosts()
                .forEach((service, stopping) -> {
                    if (service.limits().isProposed()) {
                        hosts.put(service.name(), stopping);
                    }
                });
        return proposed.stream()
                .map(group -> new ProposedGroup(
                        group.name(), group.spec().machines(), hosts.getOrDefault(group.name(), List.of())))
                .sorted(Comparator.comparing(group -> group.stoppingHosts().isEmpty()))
                .toList();
    }
}
