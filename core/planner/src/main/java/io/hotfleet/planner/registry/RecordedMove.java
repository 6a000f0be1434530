package io.hotfleet.planner.registry;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.cluster.PlacementLists;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Declares that guests now run on another host. It moves nothing.
@NullMarked
public record RecordedMove(FleetTransaction in) {

    /// A guest that was declared not to migrate keeps that property.
    ///
    /// @param host a machine or cluster of the fleet, or any other name
    /// @throws InvalidInput if a machine would run on itself
    public void record(List<String> guests, String host) {
        FleetDefinition before = in.model().plan().definition();
        List<Placement> declared = before.policy().allPlacements();
        Set<String> staying = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        declared.forEach(placement -> staying.addAll(placement.staying()));
        Placement moved = Placement.on(
                spelled(host, declared),
                guests,
                guests.stream().filter(staying::contains).toList());
        List<Placement> merged = PlacementLists.merged(declared, List.of(moved));
        PlacementLists.fault(merged).ifPresent(fault -> {
            throw new InvalidInput("/runsOn", fault);
        });
        Topology topology = in.model().topology();
        Map<String, List<String>> nodes = topology.clusters()
                .collect(Collectors.toMap(
                        Unit::name,
                        cluster -> cluster.members().stream().map(Member::name).toList()));
        PlacementLists.onOwnCluster(merged, guests, nodes).ifPresent(fault -> {
            throw new InvalidInput("/runsOn", fault);
        });
        PolicyChange.apply(in, before, before.policy().with(PolicySetting.PLACEMENTS, merged));
    }

    private String spelled(String host, List<Placement> declared) {
        Topology topology = in.model().topology();
        return Stream.concat(
                        topology.machines().map(Member::name),
                        topology.clusters().map(Unit::name))
                .filter(host::equalsIgnoreCase)
                .findFirst()
                .orElseGet(() -> PlacementLists.hostSpelling(declared).apply(host));
    }
}
