package io.hotfleet.planner.registry;

import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.Change.Action;
import io.hotfleet.domain.apply.Change.Subject;
import io.hotfleet.domain.apply.Changes;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.apply.PolicyDifference;
import io.hotfleet.domain.apply.Review;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.domain.ring.RingMembers;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.Holds;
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
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares a declaration with a live fleet, and makes the fleet match it.
///
/// 1. A [ThreeWayMerge] decides which values of the files count. From those follows the fleet afterwards, and from the
///    two fleets their [FleetDifference]. This refuses whatever can be refused, and writes nothing. A preview ends
///    here.
/// 2. [#apply] stores everything but removals, in the transaction of the comparison.
/// 3. [#prune] removes machines in batches, and then their clusters. After a failure, the same declaration removes the
///    rest.
public final class Reconciliation {

    private final FleetDeclaration declared;
    private final Start start;
    private final ThreeWayMerge merge;
    /// What the user should know besides the difference, such as the machines that the files omit.
    private final Changes notes = new Changes();

    private final Membership membership;
    private final DeclaredMembers members;
    private final ResultingFleet afterwards;
    private final RingAssignment rings;
    private final List<Change> difference;
    private final AppliedValues written;

    /// The fleet without the declaration.
    ///
    /// @param previous see [MemberStore#declared]
    private record Start(
            FleetModel model,
            Roster roster,
            MemberStore.Extent extent,
            Optional<DeclaredPolicy> previous,
            AppliedValues applied,
            List<FleetHold> holds,
            Successions successions,
            long minute) {

        FleetDefinition definition() {
            return model.plan().definition();
        }
    }

    /// @param nodes of the registered machines; they become those afterwards
    private Reconciliation(
            FleetDeclaration declared, Start start, ThreeWayMerge merge, FleetPlan plan, Map<Integer, Node> nodes) {
        this.declared = declared;
        this.start = start;
        this.merge = merge;
        this.membership =
                new Membership(plan, start.extent(), start.roster().clusters.values());
        this.members = new DeclaredMembers(
                declared, merge, start.successions(), start.model(), start.roster(), membership, notes);
        members.compare(nodes, start.minute());

        this.afterwards = new ResultingFleet(plan, anticipated(nodes), nodes, declared, start.model());
        Policy earlier = start.model().topology() == Topology.NONE
                ? Policy.DEFAULT
                : start.definition().policy();
        ApplicationChange.requireValid(
                earlier, policy(), afterwards.roster(), declared.retired(), "/policy/applications");
        this.rings = afterwards.rings(PilotMoves.of(plan.definition().policy(), start.holds(), start.minute()));
        members.windowsKept.addAll(afterwards.withRingWindow(rings));
        this.difference =
                FleetDifference.between(start.definition(), start.roster(), plan.definition(), afterwards.roster());
        this.written = merge.applied(afterwards.roster());
    }

    /// @throws ActionRefused if a machine cannot be changed or removed
    /// @throws InvalidInput if the resulting policy is contradictory
    public static Reconciliation of(FleetTransaction in, FleetDeclaration declared, AppliedValues applied) {
        MemberStore store = in.members();
        Roster roster = store.roster();
        Start start = new Start(
                in.model(),
                roster,
                store.extent(),
                store.declared(),
                applied,
                List.copyOf(in.holds().all()),
                Successions.of(declared, roster),
                in.minute());
        ThreeWayMerge merge = merge(declared, start);
        FleetPlan live = start.model().plan();
        FleetDefinition definition = new DeclaredDefinition(
                        declared, live.definition(), merge, start.successions(), leaves(declared, start))
                .merged(start.previous().orElse(DeclaredPolicy.NONE));
        PolicyChange.requireHeldRings(in, live.definition().policy(), definition.policy(), "/policy/rings");
        FleetPlan plan = definition.equals(live.definition())
                ? live
                : new FleetPlan(definition, live.catalogue(), live.published()).with(live.blocks());
        Map<Integer, Node> nodes = new HashMap<>(store.nodes(
                start.model().topology().machines().map(Member::number).toList()));

        Reconciliation reconciliation = new Reconciliation(declared, start, merge, plan, nodes);
        new MachineRemoval(in).requireIdle(reconciliation.leaving());
        new MachineConversions(in).requireIdle(reconciliation.membership.edit.conversions);
        reconciliation.noteOmittedSettings();
        reconciliation.noteMovedHolds();
        return reconciliation;
    }

    /// @param plan has the declared policy and assumptions
    public static Reconciliation ofNewFleet(String name, FleetPlan plan, long minute, FleetDeclaration declared) {
        Start start = new Start(
                new FleetModel(plan, Topology.NONE, Entitlements.NONE),
                new Roster(),
                new MemberStore.Extent(minute, 0, 0),
                Optional.empty(),
                AppliedValues.NONE,
                List.of(),
                Successions.of(declared, new Roster()),
                minute);
        Reconciliation reconciliation =
                new Reconciliation(declared, start, merge(declared, start), plan, new HashMap<>());
        reconciliation.notes.add(Subject.FLEET, Action.ADD, name);
        // A rehearsal of the files has not shown these.
        PolicyDifference fromDefaults =
                new PolicyDifference(Policy.DEFAULT, plan.definition().policy());
        PolicySetting.ALL.stream()
                .filter(setting -> setting.scope() == PolicySetting.Scope.LIVE_ONLY)
                .forEach(setting -> fromDefaults.of(setting).forEach(reconciliation.notes::add));
        return reconciliation;
    }

    private static ThreeWayMerge merge(FleetDeclaration declared, Start start) {
        Policy files = declared.policy().appliedTo(start.definition().policy(), DeclaredPolicy.NONE);
        ComparedPolicy policy = new ComparedPolicy(
                declared, start.definition(), files, start.previous().orElse(DeclaredPolicy.NONE));
        ThreeWayMerge merge =
                new ThreeWayMerge(declared, start.successions().inherited(start.applied()), policy.previousLines());
        policy.values().forEach(merge::decide);
        new ComparedMembers(declared, start.successions(), start.model(), start.roster(), files)
                .values()
                .forEach(merge::decide);
        return merge;
    }

    private static Predicate<String> leaves(FleetDeclaration declared, Start start) {
        if (!declared.prunes()) {
            return name -> false;
        }
        Set<String> leaving = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        leaving.addAll(start.roster().machines.keySet());
        declared.machines().forEach(machine -> leaving.remove(machine.spec().name()));
        return leaving::contains;
    }

    /// A user who deletes such a line may believe that this has switched the setting off.
    private void noteOmittedSettings() {
        PolicyDifference toDefaults = new PolicyDifference(policy(), Policy.DEFAULT);
        Stream.of(PolicySetting.INSTALLER, PolicySetting.APPROVAL_REQUIRED)
                .filter(setting -> !declared.isPartial() && !declared.policy().states(setting))
                .flatMap(setting -> toDefaults.of(setting).stream())
                .forEach(change -> notes.add(new Change(
                        Subject.POLICY,
                        Action.KEEP,
                        change.field(),
                        change.from(),
                        change.to(),
                        1,
                        List.of(),
                        change.fromWords(),
                        change.toWords())));
    }

    private List<FleetHold> movedHolds() {
        return start.holds().stream()
                .flatMap(hold -> start.successions().moved(hold).stream())
                .toList();
    }

    private void noteMovedHolds() {
        movedHolds()
                .forEach(hold ->
                        notes.compare(Subject.MACHINE, Action.CHANGE, hold.subject(), "hold", null, hold.hold()));
    }

    /// What to store once the declaration is applied.
    public AppliedValues written() {
        return written;
    }

    /// The machines that move to another ring, for a fleet that is not planned.
    public List<Message> ringMoves() {
        return new RingChanges(settingsBefore(), FleetSettings.of(afterwards.model(), afterwards.roster())).all();
    }

    private FleetSettings settingsBefore() {
        return FleetSettings.of(start.model(), start.roster());
    }

    private Policy policy() {
        return afterwards.plan().definition().policy();
    }

    /// The settings that the next declaration resets if it omits them.
    private DeclaredPolicy owned() {
        DeclaredPolicy stated = declared.policy().resettable();
        if (!declared.isPartial()) {
            return stated;
        }
        // Tables repeat the live rings only to change their members.
        boolean ofTables = declared.policy().tables() != null;
        return start.previous().orElse(DeclaredPolicy.NONE).and(ofTables ? DeclaredPolicy.NONE : stated);
    }

    /// False if at most the record of what was applied changes.
    public boolean changesFleet() {
        return !difference.isEmpty()
                || !members.corrected.isEmpty()
                || !movedHolds().isEmpty()
                || !afterwards.plan().definition().equals(start.definition())
                || !start.previous().equals(Optional.of(owned()));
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
        Policy policy = policy();
        Review review = new DeclarationReview(
                        settingsBefore(),
                        FleetSettings.of(afterwards.model(), afterwards.roster()),
                        start.holds(),
                        start.successions(),
                        merge.conflicts(),
                        declared.isPartial())
                .review(difference);
        return new DeclarationResult(
                created,
                changesFleet() || !written.equals(start.applied()),
                Minutes.instant(start.minute()),
                pause,
                Changes.merged(Changes.shortened(difference), notes.toList()),
                List.of(),
                policy,
                RingMembers.of(rings, policy),
                rings.warnings(),
                members.reported,
                members.windowsKept,
                List.copyOf(members.partnersKept),
                review);
    }

    public void apply(FleetTransaction in) {
        if (!changesFleet()) {
            return;
        }
        FleetDefinition definition = afterwards.plan().definition();
        NewFreezes.limitExceptions(in, start.definition().policy(), definition.policy());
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
        if (!definition.equals(start.definition())) {
            store.define(definition);
        }
        store.declare(owned());
        movedHolds().forEach(hold -> new Holds(in).place(hold));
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

    private Roster anticipated(Map<Integer, Node> nodes) {
        Roster roster = start.roster().copy();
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
                roster.clusters.computeIfPresent(cluster.name(), (key, now) -> now.leftBy(name, start.minute()));
            }
        }
        if (declared.prunes()) {
            roster.clusters
                    .values()
                    .removeIf(cluster -> members.undeclaredClusters.contains(cluster.name())
                            && cluster.nodes().isEmpty());
        }
        return roster;
    }
}
