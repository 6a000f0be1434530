package io.hotfleet.planner.registry;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.planner.action.NewFreezes;
import io.hotfleet.planner.action.Wakeups;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Replaces the policy of a live fleet.
public final class PolicyChange {
    private PolicyChange() {}

    /// @param before the fleet's present definition
    public static void apply(FleetTransaction in, FleetDefinition before, Policy policy) {
        // Whether the nodes of a cluster are one unit is settled when they are registered.
        if (before.policy().coordinated() != policy.coordinated()) {
            throw new ActionRefused(
                    ActionRefused.Why.FLEET_DIFFERS,
                    "The coordination of fleet '%s' cannot be changed.".formatted(in.name()));
        }
        if (!policy.orders().isEmpty() || policy.rings().stream().anyMatch(ring -> ring.assigned() != null)) {
            requireNoConflict(in.model().topology().assignment(before, policy), "/order");
        }
        requireHeldRings(in, before.policy(), policy, "/rings");
        if (!before.policy().allApplications().equals(policy.allApplications())) {
            ApplicationChange.requireValid(before.policy(), policy, in.members().roster(), Set.of(), "/applications");
        }
        NewFreezes.limitExceptions(in, before.policy(), policy);
        boolean rescheduled = !before.policy().allSchedules().equals(policy.allSchedules())
                || !Objects.equals(before.policy().zone(), policy.zone());
        List<Unit> exposed = losingWindow(in, before, policy);
        if (rescheduled || !exposed.isEmpty()) {
            Roster roster = in.members().roster();
            Membership membership =
                    new Membership(in.model().plan(), in.members().extent(), roster.clusters.values());
            NamedSchedules schedules = new NamedSchedules(policy);
            schedules.move(roster, roster.clusters.keySet(), roster.machines.keySet(), membership);
            keepWindows(exposed, schedules, roster, membership);
            membership.write(in.members());
        }
        in.members().define(before.with(policy));
        new Wakeups(in.holds(), in.members().extent().clock() - 1).fleetChanged();
    }

    /// The units that the policy would leave without any window, although it does not remove their ring's.
    private static List<Unit> losingWindow(FleetTransaction in, FleetDefinition before, Policy policy) {
        if (before.policy().allRingWindows().isEmpty()) {
            return List.of();
        }
        Topology topology = in.model().topology();
        RingAssignment after = topology.assignment(before, policy);
        Set<String> withoutWindow = policy.ringNames().stream()
                .filter(ring -> !policy.allRingWindows().containsKey(ring))
                .collect(Collectors.toSet());
        List<Unit> units = topology.units().toList();
        return IntStream.range(0, units.size())
                .filter(i -> withoutWindow.contains(policy.ringName(after.ring(i)))
                        && after.units().get(i).window() == null)
                .mapToObj(units::get)
                .filter(unit -> unit.window() != null
                        && !withoutWindow.contains(before.policy().ringName(unit.ring())))
                .toList();
    }

    /// Makes each unit's present window its own.
    private static void keepWindows(List<Unit> units, NamedSchedules schedules, Roster roster, Membership membership) {
        Map<String, RegisteredCluster> clusterOf = roster.clusterOfNode();
        for (Unit unit : units) {
            MaintenanceWindow window = schedules.current(unit.name(), unit.regularWindow());
            RegisteredMachine machine = Objects.requireNonNull(
                    roster.machines.get(unit.members().getFirst().name()));
            RegisteredCluster cluster = clusterOf.get(machine.name());
            if (cluster == null) {
                membership.change(machine.with(machine.roles(), membership.text(window), machine.source()));
            } else {
                membership.change(cluster.with(window));
            }
        }
    }

    /// A hold names its ring, as a freeze does, and would cover nothing without it.
    static void requireHeldRings(FleetTransaction in, Policy before, Policy after, String where) {
        List<String> rings = after.ringNames();
        List<String> lost = before.ringNames().stream()
                .filter(ring -> Names.find(rings, ring).isEmpty())
                .toList();
        if (lost.isEmpty()) {
            return;
        }
        List<InvalidInput.Violation> violations = in.holds().all().stream()
                .filter(hold ->
                        hold.ring() != null && Names.find(lost, hold.ring()).isPresent())
                .filter(hold -> hold.until() == null || hold.until().isAfter(in.fleetTime()))
                .map(hold -> new InvalidInput.Violation(
                        where,
                        ("the hold %s is for the ring '%s', which this change renames or removes. Pause the fleet and lift"
                                        + " the hold; after the change, place it on one of %s, and resume the fleet")
                                .formatted(hold.hold(), hold.ring(), String.join(", ", rings))))
                .toList();
        if (!violations.isEmpty()) {
            throw new InvalidInput(violations);
        }
    }

    static void requireNoConflict(RingAssignment assignment, String where) {
        List<String> conflicts = assignment.conflicts();
        if (!conflicts.isEmpty()) {
            throw new InvalidInput(conflicts.stream()
                    .map(conflict -> new InvalidInput.Violation(where, conflict))
                    .toList());
        }
    }
}
