package io.hotfleet.planner.registry;

import io.hotfleet.domain.apply.Change.Action;
import io.hotfleet.domain.apply.Change.Subject;
import io.hotfleet.domain.apply.Changes;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.apply.Review;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.domain.ring.RingMembers;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.NewFreezes;
import io.hotfleet.planner.action.Wakeups;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.PilotMoves;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.MemberStore;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Compares a declaration with a live fleet, and makes the fleet match it.
///
/// 1. The comparison refuses whatever can be refused, and writes nothing. A preview ends here, with [#afterwards].
/// 2. [#apply] stores everything but removals, in the transaction of the comparison.
/// 3. [#prune] removes machines in batches, and then their clusters. After a failure, the same declaration removes the
///    rest.
public final class FleetDifference {
    private final FleetDeclaration declared;
    private final long minute;
    private final Changes changes;
    private final Membership membership;
    private final DeclaredMembers members;
    private final ResultingFleet afterwards;
    private final DeclaredPolicy owned;
    private final boolean changed;
    private final RingAssignment rings;

    /// @param fleet its roster and nodes are still the stored ones
    private FleetDifference(
            ResultingFleet fleet,
            MemberStore.Extent extent,
            Optional<DeclaredPolicy> previous,
            long minute,
            List<FleetHold> holds,
            Changes changes) {
        this.declared = fleet.declared();
        this.minute = minute;
        this.changes = changes;
        this.afterwards = fleet;
        this.membership =
                new Membership(fleet.plan(), extent, fleet.roster().clusters.values());
        this.members = new DeclaredMembers(declared, fleet.before(), fleet.roster(), membership, changes);
        members.compare(fleet.nodes(), minute);
        DeclaredPolicy kept = declared.isPartial() ? previous.orElse(DeclaredPolicy.NONE) : DeclaredPolicy.NONE;
        DeclaredPolicy stated = declared.policy().withoutLiveOnly().with(PolicySetting.PLACEMENTS, null);
        // Tables repeat the live rings only to change their members.
        boolean ofTables = declared.isPartial() && declared.policy().tables() != null;
        this.owned = kept.and(ofTables ? DeclaredPolicy.NONE : stated);
        // Machines move to other rings only because of other changes, so their moves do not count.
        this.changed =
                changes.toList().stream().anyMatch(change -> change.action().writes())
                        || !previous.equals(Optional.of(owned));
        anticipate(fleet.roster(), fleet.nodes());
        this.rings =
                fleet.rings(changes, PilotMoves.of(fleet.plan().definition().policy(), holds, minute));
        members.windowsKept.addAll(fleet.withRingWindow(rings));
    }

    /// Writes the value of a setting for the user.
    public interface Spelling {
        String shown(Object value);
    }

    /// @throws ActionRefused if a machine cannot be changed or removed
    /// @throws InvalidInput if the resulting policy is contradictory
    public static FleetDifference of(FleetTransaction in, FleetDeclaration declared, Spelling shown) {
        Changes changes = new Changes();
        FleetModel before = in.model();
        FleetPlan live = before.plan();
        MemberStore store = in.members();
        Optional<DeclaredPolicy> previous = store.declared();
        FleetDefinition definition =
                new DeclaredDefinition(changes, shown).merged(live.definition(), declared, previous);
        PolicyChange.requireHeldRings(in, live.definition().policy(), definition.policy(), "/policy/rings");
        FleetPlan plan = definition.equals(live.definition())
                ? live
                : new FleetPlan(definition, live.catalogue(), live.published()).with(live.blocks());
        Map<Integer, Node> nodes = new HashMap<>(
                store.nodes(before.topology().machines().map(Member::number).toList()));
        ResultingFleet fleet = new ResultingFleet(plan, store.roster(), nodes, declared, before);
        FleetDifference difference = new FleetDifference(
                fleet, store.extent(), previous, in.minute(), in.holds().all(), changes);
        new MachineRemoval(in).requireIdle(difference.leaving());
        new MachineConversions(in).requireIdle(difference.membership.edit.conversions);
        return difference;
    }

    /// @param plan has the declared policy and assumptions
    public static FleetDifference ofNewFleet(
            String name, FleetPlan plan, long minute, FleetDeclaration declared, Spelling shown) {
        Changes changes = new Changes();
        changes.add(Subject.FLEET, Action.ADD, name);
        new DeclaredDefinition(changes, shown).compareLiveOnly(plan.definition().policy());
        FleetModel empty = new FleetModel(plan, Topology.NONE, Entitlements.NONE);
        ResultingFleet fleet = new ResultingFleet(plan, new Roster(), new HashMap<>(), declared, empty);
        return new FleetDifference(
                fleet, new MemberStore.Extent(minute, 0, 0), Optional.empty(), minute, List.of(), changes);
    }

    public ResultingFleet afterwards() {
        return afterwards;
    }

    /// The machines that [#prune] removes.
    private List<String> leaving() {
        return declared.prunes() ? List.copyOf(members.undeclared) : List.of();
    }

    /// Without the next updates.
    public DeclarationResult result(boolean created, @Nullable FleetPause pause) {
        Policy policy = afterwards.plan().definition().policy();
        return new DeclarationResult(
                created,
                changed,
                Minutes.instant(minute),
                pause,
                changes.toList(),
                List.of(),
                policy,
                RingMembers.of(rings, policy),
                rings.warnings(),
                members.reported,
                members.windowsKept,
                List.copyOf(members.partnersKept),
                Review.NONE);
    }

    public void apply(FleetTransaction in) {
        if (!changed) {
            return;
        }
        FleetDefinition definition = afterwards.plan().definition();
        NewFreezes.limitExceptions(in, afterwards.before().plan().definition().policy(), definition.policy());
        MemberStore store = in.members();
        membership.write(store);
        // Reports do not take the fleet's lock, so each node is locked and checked again.
        Map<Integer, Node> locked = store.lockNodes(members.corrected.keySet().stream()
                .map(RegisteredMachine::number)
                .toList());
        List<MemberStore.Correction> corrections = new ArrayList<>();
        members.corrected.forEach((machine, start) -> {
            Node node = Objects.requireNonNull(locked.get(machine.number()));
            if (DeclaredMembers.hasNotReported(node)) {
                corrections.add(new MemberStore.Correction(machine, node, start));
            }
        });
        store.correct(corrections);
        if (!definition.equals(afterwards.before().plan().definition())) {
            store.define(definition);
        }
        store.declare(owned);
        Wakeups.of(in).fleetChanged();
    }

    /// @param transaction runs a batch in a new transaction, and returns the machines that it has removed
    public void prune(Function<Function<FleetTransaction, Set<String>>, Set<String>> transaction) {
        Set<String> left = new LinkedHashSet<>(leaving());
        boolean more = declared.prunes() && !(left.isEmpty() && members.undeclaredClusters.isEmpty());
        while (more) {
            left.removeAll(transaction.apply(in -> new MachineRemoval(in).prune(left, members.undeclaredClusters)));
            more = !left.isEmpty();
        }
    }

    private void anticipate(Roster roster, Map<Integer, Node> nodes) {
        roster.apply(membership.edit);
        membership.edit.conversions.forEach(one -> nodes.computeIfPresent(
                one.after().number(), (number, node) -> one.node().apply(node)));
        membership.edit.newMachines.forEach(
                arrival -> nodes.put(arrival.machine().number(), arrival.node()));
        members.corrected.forEach((machine, start) -> {
            roster.machines.put(machine.name(), machine.with(start));
            nodes.put(machine.number(), start.node(machine.number()));
        });
        Map<String, RegisteredCluster> clusterOf = roster.clusterOfNode();
        for (String name : leaving()) {
            Optional.ofNullable(roster.machines.remove(name)).ifPresent(machine -> nodes.remove(machine.number()));
            RegisteredCluster cluster = clusterOf.get(name);
            if (cluster != null) {
                roster.clusters.computeIfPresent(cluster.name(), (key, now) -> now.leftBy(name, minute));
            }
        }
    }
}
