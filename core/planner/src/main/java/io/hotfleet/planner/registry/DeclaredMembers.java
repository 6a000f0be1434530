package io.hotfleet.planner.registry;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.Change.Action;
import io.hotfleet.domain.apply.Change.Subject;
import io.hotfleet.domain.apply.Changes;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.cluster.ServiceMap;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.MachineClaim;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Registration;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.windows.MachineRole;
import io.hotfleet.windows.WindowsBuild;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Compares the clusters, machines and groups of a declaration with those that are registered, and collects the changes
/// in a [Membership].
///
/// The declaration owns windows, roles, witnesses and votes. The installed update belongs to the machine: the
/// declaration corrects it only until the machine has reported. It never reverts an upgrade of Windows that the machine
/// has confirmed, and takes a node out of its cluster only by naming another cluster or by pruning.
final class DeclaredMembers {
    final Map<RegisteredMachine, Registration.Start> corrected = new LinkedHashMap<>();
    /// Registered or listed, but not declared.
    final Set<String> undeclared = new TreeSet<>();

    final Set<String> undeclaredClusters = new TreeSet<>();
    /// See [DeclarationResult], also for `windowsKept` and `partnersKept`.
    final List<String> reported = new ArrayList<>();

    final List<String> windowsKept = new ArrayList<>();
    final Set<String> partnersKept = new TreeSet<>();

    private final FleetDeclaration declared;
    private final Roster live;
    private final Topology topology;
    private final Set<String> statedClusters;
    private final Membership membership;
    private final Changes changes;
    private final NamedSchedules schedules;
    private final RingWindows ringWindows;
    private final GroupAnswers earlierAnswers;
    /// Whether a stored window stays although it equals its ring's, so that an export changes nothing.
    private final boolean keepsOwnWindows;

    DeclaredMembers(FleetDeclaration declared, FleetModel fleet, Roster live, Membership membership, Changes changes) {
        Policy before = fleet.plan().definition().policy();
        this.topology = fleet.topology();
        this.earlierAnswers = GroupAnswers.of(before.tables());
        this.statedClusters =
                declared.clusters().keySet().stream().map(StatedCluster::name).collect(Collectors.toSet());
        this.declared = declared;
        this.live = live;
        this.membership = membership;
        this.changes = changes;
        this.schedules = new NamedSchedules(membership.definition().policy());
        this.ringWindows = new RingWindows(membership.definition().policy());
        this.keepsOwnWindows = !declared.isPartial()
                && TableChoices.areStated(before.tables())
                && before.windowsOfRings()
                        .equals(membership.definition().policy().windowsOfRings());
    }

    /// Whether a declaration may still set the installed update of a node.
    static boolean hasNotReported(Node node) {
        return node.seq() == 0 || (node.kb() == null && node.restarts() + node.hotpatches() == 0);
    }

    /// @param nodes of the registered machines
    void compare(Map<Integer, Node> nodes, long minute) {
        Map<String, RegisteredCluster> clusterOf = live.clusterOfNode();
        undeclared.addAll(live.machines.keySet());
        undeclared.addAll(clusterOf.keySet());
        for (String name : undeclared) {
            if (declared.keeps(AppliedValues.PRESENCE, name)) {
                throw new InvalidInput(
                        "/keepEdits", "%s is in the fleet, so it has no retirement to keep".formatted(name));
            }
        }
        undeclaredClusters.addAll(live.clusters.keySet());
        declared.clusters().forEach((cluster, fingerprint) -> {
            if (!undeclaredClusters.remove(cluster.name())) {
                schedules.requireCurrent(cluster.name(), cluster.window());
                MaintenanceWindow window = cluster.window() == null && declared.isPartial()
                        ? MachineConversions.sharedWindow(cluster.name(), cluster.nodes(), topology)
                        : cluster.window();
                membership.add(with(cluster, ringWindows.own(cluster, window)), fingerprint);
                changes.add(Subject.CLUSTER, Action.ADD, cluster.name());
            }
        });
        for (FleetDeclaration.Machine machine : declared.machines()) {
            compareMachine(machine, clusterOf.get(machine.spec().name()), nodes);
        }
        // After new nodes have joined, so that their votes are set too.
        declared.clusters().keySet().forEach(cluster -> compareCluster(cluster, minute));
        if (!declared.prunes()) {
            schedules.move(live, undeclaredClusters, undeclared, membership, changes);
        }
        Action action = declared.prunes() ? Action.REMOVE : Action.EXTRA;
        undeclared.forEach(name -> changes.add(Subject.MACHINE, action, name));
        undeclaredClusters.forEach(name -> changes.add(Subject.CLUSTER, action, name));
        compareGroups();
    }

    private void compareCluster(StatedCluster stated, long minute) {
        String name = stated.name();
        RegisteredCluster before = live.clusters.get(name);
        if (before == null) {
            return;
        }
        RegisteredCluster after = membership.cluster(name).withSettingsOf(completed(stated, before), minute);
        BiPredicate<String, Function<RegisteredCluster, @Nullable Object>> differs = (field, value) ->
                changes.compare(Subject.CLUSTER, Action.CHANGE, name, field, value.apply(before), value.apply(after));
        boolean changed = differs.test("witness", RegisteredCluster::witness);
        changed |= differs.test("window", RegisteredCluster::windowText);
        changed |= differs.test("clusteredRoles", cluster -> String.join(",", cluster.roles()));
        changed |= differs.test("withoutVote", cluster -> String.join(",", cluster.withoutVote()));
        changed |= differs.test("witnessHost", RegisteredCluster::witnessHost);
        changed |= differs.test("storageSpacesDirect", cluster -> cluster.mode().pool());
        changed |= differs.test("dynamicQuorum", cluster -> cluster.mode().dynamic());
        if (changed) {
            membership.change(after);
        }
    }

    private StatedCluster completed(StatedCluster stated, RegisteredCluster stored) {
        // The host may have come from a file that is not passed this time. Like a group, it stays until it is pruned.
        boolean keepsHost = "".equals(stated.witnessHost()) && (declared.isPartial() || !declared.prunes());
        List<ClusteredRole> roles =
                stored.roles().stream().map(ClusteredRole::parse).toList();
        MaintenanceWindow window = schedules.current(stated.name(), wanted(stated.window(), stored.window()));
        boolean keepsWitness = declared.keeps(AppliedValues.WITNESS, stated.name());
        boolean keepsWindow = (keepsOwnWindows && Objects.equals(window, stored.window()))
                || declared.keepsWindow(stated.name())
                || stated.nodes().stream().anyMatch(declared::keepsWindow);
        return new StatedCluster(
                stated.name(),
                keepsWitness ? null : stated.witness(),
                wanted(stated.clusteredRoles(), roles),
                keepsWindow ? schedules.current(stated.name(), stored.window()) : ringWindows.own(stated, window),
                stated.nodes(),
                stated.withoutVote(),
                keepsHost || keepsWitness ? null : stated.witnessHost(),
                stated.storageSpacesDirect(),
                stated.dynamicQuorum());
    }

    /// @param listing the registered cluster that lists it
    private void compareMachine(
            FleetDeclaration.Machine stated, @Nullable RegisteredCluster listing, Map<Integer, Node> nodes) {
        MachineSpec spec = stated.spec();
        String name = spec.name();
        if (listing != null && declared.keeps(AppliedValues.CLUSTER, name)) {
            if (spec.cluster() != null && !live.clusters.containsKey(spec.cluster())) {
                throw new InvalidInput(
                        "/keepEdits", "remove %s from the new cluster %s in the files".formatted(name, spec.cluster()));
            }
            spec = spec.in(listing.name(), null);
            undeclaredClusters.remove(listing.name());
        } else if (listing != null && spec.cluster() == null && !removesNodesOf(listing)) {
            if (!declared.isPartial() || statedClusters.contains(listing.name())) {
                changes.compare(Subject.MACHINE, Action.KEEP, name, "cluster", listing.name(), null);
            }
            partnersKept.add(name);
            spec = asNodeOf(listing, spec);
            undeclaredClusters.remove(listing.name());
        }
        membership.refusal(spec).ifPresent(refusal -> {
            throw new ActionRefused(
                    ActionRefused.Why.MACHINE_REFUSED, "%s cannot be registered: %s".formatted(name, refusal.detail()));
        });
        boolean moves = undeclared.remove(name)
                && changes.compare(
                        Subject.MACHINE,
                        Action.CHANGE,
                        name,
                        "cluster",
                        listing == null ? null : listing.name(),
                        spec.cluster());
        if (moves && listing != null) {
            membership.unlist(name, listing.name());
        }
        RegisteredMachine machine = live.machines.get(name);
        if (moves && machine != null) {
            // A node that leaves takes its cluster's window along, until the declaration states another.
            machine = membership.move(
                    listing == null ? machine : evicted(machine, listing, spec),
                    Objects.requireNonNull(nodes.get(machine.number())),
                    spec.cluster());
        }
        RegisteredCluster cluster = spec.cluster() == null || !(moves || live.clusters.containsKey(spec.cluster()))
                ? null
                : membership.cluster(spec.cluster());
        boolean hasWindow = cluster != null ? cluster.window() != null : machine != null && machine.window() != null;
        if (declared.isPartial() && spec.window() == null && hasWindow) {
            windowsKept.add(name);
        }
        if (machine == null) {
            schedules.requireCurrent(name, spec.window());
            membership.add(spec.in(spec.cluster(), ringWindows.own(name, spec.window())), stated.fingerprint());
            changes.add(Subject.MACHINE, Action.ADD, name);
        } else {
            compareProduct(stated, compareSettings(machine, spec), Objects.requireNonNull(nodes.get(machine.number())));
        }
    }

    /// The node's facts go on naming the cluster that it leaves. If that cluster stays without it, the name is
    /// outdated and must not turn into a claim. If the cluster is only renamed, the name stays true. If the whole
    /// cluster goes, the files may just be old, so a name that the node itself has reported is a claim at once.
    private RegisteredMachine evicted(RegisteredMachine node, RegisteredCluster former, MachineSpec spec) {
        RegisteredMachine alone = node.movedTo(node.unit(), former.windowText());
        boolean namesAnother =
                topology.claims().getOrDefault(node.number(), MachineClaim.NONE).cluster() != null;
        boolean clusterStays = statedClusters.contains(former.name());
        boolean isRenamed = spec.cluster() != null && !clusterStays;
        if (namesAnother || isRenamed) {
            return alone;
        }
        MachineClaim stored = node.claim();
        // A name that agrees with the declared one is not stored, but only a machine that has connected has an id.
        boolean hasReported = stored.cluster() != null || node.hardware().id() != null;
        return alone.with(new MachineClaim(
                Objects.requireNonNullElse(stored.cluster(), former.name()),
                stored.product(),
                clusterStays || !hasReported || stored.dismissed()));
    }

    /// A table that does not name the cluster may have no column for it.
    private boolean removesNodesOf(RegisteredCluster cluster) {
        return declared.prunes() && (!declared.isPartial() || statedClusters.contains(cluster.name()));
    }

    private void compareProduct(FleetDeclaration.Machine stated, RegisteredMachine machine, Node node) {
        Standing.Told told = stated.spec().told();
        if (told.product().equals(machine.product())) {
            compareUpdate(stated, machine, node);
            return;
        }
        if (stated.productGuessed()) {
            if (!declared.simulated() && node.kb() != null) {
                reported.add(machine.name());
            }
            return;
        }
        boolean filesDecide = declared.simulated() || node.seq() == 0;
        boolean reverts = !filesDecide
                && node.kb() != null
                && !told.product().equals(machine.claim().product())
                && WindowsBuild.precedes(told.product(), machine.product());
        changes.compare(
                Subject.MACHINE,
                reverts ? Action.KEEP : Action.CHANGE,
                machine.name(),
                "product",
                machine.product(),
                told.product());
        if (!reverts) {
            membership.upgrade(machine, told.product(), filesDecide ? membership.registration.startOf(told) : null);
        }
    }

    private static StatedCluster with(StatedCluster stated, @Nullable MaintenanceWindow window) {
        return new StatedCluster(
                stated.name(),
                stated.witness(),
                stated.clusteredRoles(),
                window,
                stated.nodes(),
                stated.withoutVote(),
                stated.witnessHost(),
                stated.storageSpacesDirect(),
                stated.dynamicQuorum());
    }

    private MachineSpec asNodeOf(RegisteredCluster cluster, MachineSpec spec) {
        MaintenanceWindow own = cluster.window() == null ? ringWindows.own(spec.name(), spec.window()) : spec.window();
        if (own != null && !own.equals(cluster.window())) {
            throw new ActionRefused(
                    ActionRefused.Why.MACHINE_DIFFERS,
                    "%s is a node of cluster %s, and cannot have another window. To change the cluster's window, name the cluster in the file; to take the node out of it, add --prune."
                            .formatted(spec.name(), cluster.name()));
        }
        return spec.in(cluster.name(), null);
    }

    /// Returns the machine as it is afterwards.
    private RegisteredMachine compareSettings(RegisteredMachine before, MachineSpec spec) {
        String name = spec.name();
        List<String> roles = spec.roles().stream()
                .flatMap(MachineRole::withImplied)
                .distinct()
                .toList();
        boolean followsRing = spec.window() != null
                && ringWindows.own(name, spec.window()) == null
                && !(keepsOwnWindows && Objects.equals(before.window(), membership.text(spec.window())));
        String window = followsRing ? null : wanted(membership.text(spec.window()), before.window());
        RegisteredMachine after = before.with(
                Registration.roles(declared.isPartial() ? MachineRole.updated(before.roleList(), roles) : roles),
                spec.cluster() == null && !declared.keepsWindow(name)
                        ? schedules.currentText(name, window)
                        : before.window(),
                wanted(spec.source() == null ? null : spec.source().text(), before.source()));
        // What an agent has reported outranks the files.
        boolean isDomainReported = before.domain() != null && before.hardware().id() != null;
        if (spec.domain() != null && !isDomainReported) {
            after = after.inDomain(spec.domain());
        }
        changes.compare(Subject.MACHINE, Action.CHANGE, name, "domain", before.domain(), after.domain());
        changes.compare(Subject.MACHINE, Action.CHANGE, name, "roles", before.roles(), after.roles());
        changes.compare(Subject.MACHINE, Action.CHANGE, name, "updateSource", before.source(), after.source());
        changes.compare(Subject.MACHINE, Action.CHANGE, name, "window", before.window(), after.window());
        if (!after.equals(before)) {
            membership.change(after);
        }
        return after;
    }

    /// A simulated node keeps the update with which it was created. For a real machine that has not reported, a patch
    /// level revokes the update that earlier files named, which could otherwise cause a restart.
    private void compareUpdate(FleetDeclaration.Machine stated, RegisteredMachine machine, Node node) {
        Registration.Start start = membership.registration.startOf(stated.spec().told());
        boolean real = !declared.simulated();
        Action action = real && hasNotReported(node) ? Action.CHANGE : Action.KEEP;
        boolean open = stated.kbAssumed() || start.kb() == null;
        boolean revokes = stated.kbAssumed() && start.kb() == null && action.writes();
        if (open && !revokes) {
            if (real && node.kb() != null) {
                reported.add(machine.name());
            }
        } else if (changes.compare(Subject.MACHINE, action, machine.name(), "kb", node.kb(), start.kb())
                && action.writes()) {
            corrected.put(machine, start);
        }
    }

    /// A machine that stays in the fleet although the declaration omits it still gets updates, so it stays in its
    /// groups. An export may show only a part of a group.
    private void compareGroups() {
        Set<String> omitted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        omitted.addAll(undeclared);
        // A file cannot name a member that has left the fleet, or has yet to join it.
        Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        declared.machines().forEach(machine -> known.add(machine.spec().name()));
        live.groups.values().forEach(group -> group.machines().stream()
                .filter(name -> !known.contains(name))
                .forEach(omitted::add));
        Predicate<String> stays = machine -> omitted.contains(machine) ? !declared.prunes() : declared.isPartial();
        Map<String, MachineGroup> left = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        left.putAll(live.groups);
        for (MachineGroup group : declared.groups()) {
            MachineGroup before = left.remove(group.name());
            if (declared.keeps(AppliedValues.MEMBERS, group.name())) {
                continue;
            }
            if (before != null) {
                Set<String> machines = new LinkedHashSet<>(group.machines());
                before.machines().stream().filter(stays).forEach(machines::add);
                MachineGroup after = group.withMachines(List.copyOf(machines)).replacing(before, declared.prunes());
                compareGroup(
                        before,
                        declared.keeps(AppliedValues.LIMITS, group.name()) ? after.stating(before.limits()) : after);
            } else if (!(declared.isPartial() && (isReplaced(group) || isNeedlessProposal(group)))) {
                membership.change(group.replacing(null, false));
                changes.add(Subject.GROUP, Action.ADD, group.name());
            }
        }
        left.keySet()
                .removeIf(name ->
                        declared.keeps(AppliedValues.MEMBERS, name) || declared.keeps(AppliedValues.LIMITS, name));
        GroupAnswers answers = GroupAnswers.of(membership.definition().policy().tables());
        left.forEach((name, group) -> {
            boolean declined = answers.declines(name) && !earlierAnswers.declines(name);
            if (declined || (!declared.isPartial() && declared.prunes())) {
                changes.add(Subject.GROUP, Action.REMOVE, name);
                membership.dropGroup(name);
                return;
            }
            if (!declared.isPartial()) {
                changes.add(Subject.GROUP, Action.EXTRA, name);
            }
            group.machines().stream().filter(known::contains).forEach(partnersKept::add);
        });
    }

    private void compareGroup(MachineGroup before, MachineGroup after) {
        BiPredicate<String, Function<MachineGroup, String>> differs = (field, value) -> changes.compare(
                Subject.GROUP, Action.CHANGE, after.name(), field, value.apply(before), value.apply(after));
        boolean changed = differs.test("kind", group -> group.kind().word());
        changed |= differs.test("machines", group -> String.join(",", new TreeSet<>(group.machines())));
        changed |= differs.test(
                GroupLimits.MAX_UNAVAILABLE,
                group -> Objects.toString(group.limits().maxUnavailable(), "1"));
        changed |= differs.test(
                GroupLimits.MIN_AVAILABLE,
                group -> Objects.toString(group.limits().minAvailable(), "0"));
        changed |= differs.test(
                GroupLimits.PROPOSED, group -> String.valueOf(group.limits().isProposed()));
        if (changed) {
            membership.change(after);
        }
    }

    /// A table alone does not show the groups and clusters that the fleet has, so it proposes their members again.
    private boolean isNeedlessProposal(MachineGroup group) {
        if (!group.limits().isProposed()
                || GroupAnswers.of(membership.definition().policy().tables()).accepts(group.name())) {
            return false;
        }
        ServiceMap services = topology.dependencies().serviceMap();
        return group.machines().stream().allMatch(name -> topology.find(name)
                .filter(member -> !services.servicesOf(member.number()).isEmpty())
                .isPresent());
    }

    /// Whether a fleet file has replaced the exported group of a domain's controllers, for example by one per site.
    private boolean isReplaced(MachineGroup exported) {
        return exported.kind() == MachineGroup.Kind.DOMAIN_CONTROLLERS
                && live.groups.values().stream()
                        .filter(group -> group.kind() == exported.kind())
                        .flatMap(group -> group.machines().stream())
                        .collect(Collectors.toSet())
                        .containsAll(exported.machines());
    }

    private <T> @Nullable T wanted(@Nullable T stated, @Nullable T stored) {
        return stated == null && declared.isPartial() ? stored : stated;
    }
}
