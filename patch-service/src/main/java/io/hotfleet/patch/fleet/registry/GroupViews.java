package io.hotfleet.patch.fleet.registry;

import io.hotfleet.api.GroupView;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.postgres.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Describes groups for the API, from the states of their members.
///
/// @param down the names of the machines that are
/// @param neverSeen the names of those that have no agent yet
@NullMarked
public record GroupViews(Topology topology, Set<String> down, Set<String> neverSeen) {

    /// @param machines the numbers of all that will be asked for
    public static GroupViews read(Transaction sql, int fleet, Topology topology, Stream<Integer> machines) {
        StateTables tables = new StateTables(sql, fleet);
        Map<Integer, Node> nodes =
                tables.byMachine(tables.nodes(machines.distinct().toList()));
        Set<String> down = nodes.values().stream()
                .filter(node -> !node.online())
                .map(node -> topology.machine(node.machine()).name())
                .collect(Collectors.toSet());
        Stream<String> names =
                nodes.keySet().stream().map(machine -> topology.machine(machine).name());
        return new GroupViews(topology, down, NeverSeen.among(sql, fleet, names));
    }

    public GroupView of(Dependencies.Group group) {
        List<String> names = group.machines().stream()
                .map(machine -> topology.machine(machine).name())
                .sorted()
                .toList();
        return new GroupView(
                group.spec().name(),
                group.spec().kind().word(),
                group.spec().machines(),
                names.stream().filter(down::contains).toList(),
                group.unregistered(),
                names.stream().filter(neverSeen::contains).toList(),
                MemberCount.written(group.spec().limits().maxUnavailable()),
                MemberCount.written(group.spec().limits().minAvailable()),
                group.spec().limits().proposed());
    }
}
