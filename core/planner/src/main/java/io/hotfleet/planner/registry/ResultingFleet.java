package io.hotfleet.planner.registry;

import io.hotfleet.domain.apply.NextUpdate;
import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.decision.NextUpdates;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.TopologyBuilder;
import io.hotfleet.planner.unit.Unit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/// The fleet that a declaration leaves.
///
/// @param nodes by machine number
/// @param before the fleet as it is; for a new one, without machines
public record ResultingFleet(
        FleetPlan plan, Roster roster, Map<Integer, Node> nodes, FleetDeclaration declared, FleetModel before) {
    /// Registered machines and units keep their numbers. The declared statuses stand in for the entitlements, which may
    /// not have arrived yet.
    public FleetModel model() {
        Topology topology = topology(policy());
        return new FleetModel(plan, topology, NextUpdates.entitlements(candidates(topology)));
    }

    /// The earliest possible times, for a fleet that is not planned.
    public List<NextUpdate> nextUpdates(long minute) {
        return NextUpdates.of(plan, candidates(topology(policy())), minute);
    }

    RingAssignment rings(RingAssignment.Moves moves) {
        RingAssignment rings =
                RingAssignment.of(ringUnits(), policy(), plan.definition().seed(), moves);
        PolicyChange.requireNoConflict(rings, "/policy/order");
        return rings;
    }

    /// The machines whose ring has a window.
    List<String> withRingWindow(RingAssignment rings) {
        return IntStream.range(0, rings.units().size())
                .filter(unit -> policy().allRingWindows().containsKey(policy().ringName(rings.ring(unit))))
                .boxed()
                .flatMap(unit -> rings.units().get(unit).machines().stream())
                .toList();
    }

    private List<RingUnit> ringUnits() {
        IntUnaryOperator kept = keptRings();
        Topology topology = topology(Policy.DEFAULT
                .with(PolicySetting.RINGS, List.of(new Policy.Ring(null, 100, 0)))
                .with(PolicySetting.PLACEMENTS, policy().placements())
                .with(PolicySetting.ALLOW_OUTAGES, policy().allowOutages()));
        HostedMachines hosts = topology.dependencies().hosts();
        ControllerDomains controllers = topology.dependencies().controllerDomains();
        return topology.units()
                .map(unit -> new RingUnit(
                        unit.name(),
                        unit.cluster(),
                        servers(topology, unit),
                        unit.window(),
                        kept.applyAsInt(unit.number()),
                        unit.members().stream().anyMatch(member -> !hosts.isHeld(member.number()))))
                .map(unit -> unit.sparing(controllers))
                .toList();
    }

    private List<RingUnit.Server> servers(Topology topology, Unit unit) {
        return unit.members().stream()
                .sorted(Comparator.comparingInt(Member::number))
                .map(member ->
                        topology.server(member.number(), policy(), RingUnit.Takes.of(declared.status(member.name()))))
                .toList();
    }

    private List<NextUpdates.Candidate> candidates(Topology topology) {
        return topology.machines()
                .map(member -> new NextUpdates.Candidate(
                        member,
                        Objects.requireNonNull(nodes.get(member.number())),
                        declared.status(member.name()),
                        topology.unitOf(member.number()).window(),
                        topology.ring(topology.unitNumberOf(member.number()))))
                .toList();
    }

    /// @param policy the default one saves the assignment of rings
    private Topology topology(Policy policy) {
        TopologyBuilder builder = new TopologyBuilder(0, 0);
        roster.describeTo(builder);
        IntUnaryOperator kept = keptRings();
        before.topology().units().forEach(unit -> builder.ring(unit.number(), kept.applyAsInt(unit.number())));
        return builder.build(1, policy, plan.definition().seed());
    }

    private IntUnaryOperator keptRings() {
        long seed = plan.definition().seed();
        boolean same = RingAssignment.basis(before.plan().definition().policy(), seed)
                .equals(RingAssignment.basis(policy(), seed));
        return unit ->
                same && before.topology().hasUnit(unit) ? before.topology().keptRing(unit) : RingUnit.NEW;
    }

    private Policy policy() {
        return plan.definition().policy();
    }
}
