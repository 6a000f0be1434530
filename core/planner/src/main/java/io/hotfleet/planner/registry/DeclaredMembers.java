package io.hotfleet.planner.registry;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.Change.Action;
import io.hotfleet.domain.apply.Change.Subject;
import io.hotfleet.domain.apply.Changes;
import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicyEntry;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.track.Standing;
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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Compares the clusters, machines and groups of a declaration with those that are registered, and collects the changes
/// in a [Membership].
///
/// The [ThreeWayMerge] has decided about windows, roles, witnesses and votes. The installed update belongs to the
/// machine: the declaration corrects it only until the machine has reported. It never reverts an upgrade of Windows
/// that the machine has confirmed, and takes a node out of its cluster only by naming another cluster or by pruning.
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
    private final FleetModel fleet;
    private final Topology topology;
    private final Set<String> statedClusters;
    private final Membership membership;
    private final ThreeWayMerge merge;
    private final Successions successions;
    private final Changes notes;
    private final NamedSchedules schedules;
    private final RingWindows ringWindows;

    /// Whether a stored window stays although it equals its ring's, so that an export changes nothing.
    private final boolean keepsOwnWindows;

    /// @param notes receives the corrected updates, and what stays although it differs from the declaration
    DeclaredMembers(
            FleetDeclaration declared,
            ThreeWayMerge merge,
            Successions successions,
            FleetModel fleet,
            Roster live,
            Membership membership,
            Changes notes) {
        Policy before = fleet.plan().definition().policy();
        this.fleet = fleet;
        this.topology = fleet.topology();

        this.statedClusters =
                declared.clusters().keySet().stream().map(StatedCluster::name).collect(Collectors.toSet());
        this.declared = declared;
        this.live = live;
        this.membership = membership;
        this.merge = merge;
        this.successions = successions;
        this.notes = notes;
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
        undeclaredClusters.addAll(live.clusters.keySet());
        declared.clusters().forEach((cluster, fingerprint) -> {
            if (!undeclaredClusters.remove(cluster.name())) {
                MaintenanceWindow window = cluster.window() == null && declared.isPartial()
                        ? MachineConversions.sharedWindow(cluster.name(), cluster.nodes(), topology)
                        : ofNewMember(cluster.name(), cluster.window());
                membership.add(with(cluster, ringWindows.own(cluster, window)), fingerprint);
            }
        });
        for (FleetDeclaration.Machine machine : declared.machines()) {
            compareMachine(machine, clusterOf.get(machine.spec().name()), nodes);
        }
        // After new nodes have joined, so that their votes are set too.
        declared.clusters().keySet().forEach(cluster -> compareCluster(cluster, minute));
        if (!declared.prunes()) {
            schedules.move(live, undeclaredClusters, undeclared, membership);
            undeclared.forEach(name -> notes.add(Subject.MACHINE, Action.EXTRA, name));
            undeclaredClusters.forEach(name -> notes.add(Subject.CLUSTER, Action.EXTRA, name));
        }
        partnersKept.addAll(new DeclaredGroups(declared, merge, successions, fleet, live, membership, notes).apply());
    }

    /// The files have resolved a named schedule by their own rules for it, which an edit may overrule.
    private @Nullable MaintenanceWindow ofNewMember(String name, @Nullable MaintenanceWindow stated) {
        boolean isEdited = stated != null
                && stated.name() != null
                && merge.keeps(ValueKey.of(new PolicyEntry(PolicySetting.SCHEDULES, stated.name())));
        if (!isEdited) {
            schedules.requireCurrent(name, stated);
        }
        return schedules.current(name, stated);
    }

    private void compareCluster(StatedCluster stated, long minute) {
        String name = stated.name();
        RegisteredCluster before = live.clusters.get(name);
        if (before == null) {
            return;
        }
        RegisteredCluster after = membership.cluster(name).withSettingsOf(completed(stated, before), minute);
        if (!after.equals(before)) {
            membership.change(after);
        }
    }

    /// A quorum setting that is null keeps its stored value.
    private StatedCluster completed(StatedCluster stated, RegisteredCluster stored) {
        String name = stated.name();
        List<ClusteredRole> roles =
                stored.roles().stream().map(ClusteredRole::parse).toList();
        String host = "".equals(stated.witnessHost()) ? null : stated.witnessHost();
        return new StatedCluster(
                name,
                statedOrDefault(ValueKey.WITNESS, name, stated.witness(), StatedCluster.UNKNOWN_WITNESS),
                merge.winner(ValueKey.CLUSTERED_ROLES, name, stated.clusteredRoles(), roles),
                window(stated, stored),
                stated.nodes(),
                statedOrDefault(ValueKey.WITHOUT_VOTE, name, stated.withoutVote(), List.of()),
                statedOrDefault(ValueKey.WITNESS_HOST, name, host, ""),
                statedOrDefault(ValueKey.STORAGE_POOL, name, stated.storageSpacesDirect(), false),
                statedOrDefault(ValueKey.DYNAMIC_QUORUM, name, stated.dynamicQuorum(), true));
    }

    /// Null if the stored value stays.
    private <T> @Nullable T statedOrDefault(String field, String cluster, @Nullable T stated, T fallback) {
        return merge.resets(field, cluster) ? fallback : merge.winner(field, cluster, stated, null);
    }

    private @Nullable MaintenanceWindow window(StatedCluster stated, RegisteredCluster stored) {
        String name = stated.name();
        MaintenanceWindow window =
                schedules.current(name, merge.winner(ValueKey.WINDOW, name, stated.window(), stored.window()));
        boolean staysOwn = stated.window() == null
                || merge.keeps(ValueKey.WINDOW, name)
                || (keepsOwnWindows && Objects.equals(window, stored.window()));
        if (stated.window() == null && window != null) {
            windowsKept.addAll(stated.nodes());
        }
        return staysOwn ? window : ringWindows.own(stated, window);
    }

    /// @param listing the registered cluster that lists it
    private void compareMachine(
            FleetDeclaration.Machine stated, @Nullable RegisteredCluster listing, Map<Integer, Node> nodes) {
        MachineSpec spec = stated.spec();
        String name = spec.name();
        if (listing != null && merge.keeps(ValueKey.CLUSTER, name)) {
            if (spec.cluster() != null && !live.clusters.containsKey(spec.cluster())) {
                throw new InvalidInput(
                        "/keepEdits", "remove %s from the new cluster %s in the files".formatted(name, spec.cluster()));
            }
            spec = spec.in(listing.name(), null);
            undeclaredClusters.remove(listing.name());
        } else if (listing != null && spec.cluster() == null && !removesNodesOf(listing)) {
            if (!declared.isPartial() || statedClusters.contains(listing.name())) {
                notes.compare(Subject.MACHINE, Action.KEEP, name, "cluster", listing.name(), null);
            }
            partnersKept.add(name);
            spec = asNodeOf(listing, spec);
            undeclaredClusters.remove(listing.name());
        }
        membership.refusal(spec).ifPresent(refusal -> {
            throw new ActionRefused(
                    ActionRefused.Why.MACHINE_REFUSED, "%s cannot be registered: %s".formatted(name, refusal.detail()));
        });
        boolean moves =
                undeclared.remove(name) && !Objects.equals(listing == null ? null : listing.name(), spec.cluster());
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
        boolean keepsWindow = cluster != null
                ? cluster.window() != null && !statedClusters.contains(cluster.name())
                : machine != null && machine.window() != null && !merge.resets(ValueKey.WINDOW, name);
        if (spec.window() == null && keepsWindow) {
            windowsKept.add(name);
        }
        if (machine == null) {
            membership.add(spec.in(spec.cluster(), windowOfNewMachine(spec)), stated.fingerprint());
        } else {
            compareProduct(stated, compareSettings(machine, spec), Objects.requireNonNull(nodes.get(machine.number())));
        }
    }

    private @Nullable MaintenanceWindow windowOfNewMachine(MachineSpec spec) {
        String name = spec.name();
        RegisteredMachine former = spec.cluster() == null ? live.machines.get(successions.liveName(name)) : null;
        boolean filesDecide =
                spec.window() == null ? merge.resets(ValueKey.WINDOW, name) : !merge.keeps(ValueKey.WINDOW, name);
        if (former == null || filesDecide) {
            return ringWindows.own(name, ofNewMember(name, spec.window()));
        }
        if (spec.window() == null && former.window() != null) {
            windowsKept.add(name);
        }
        return former.window() == null ? null : schedules.current(name, MaintenanceWindow.parse(former.window()));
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
        if (reverts) {
            notes.compare(Subject.MACHINE, Action.KEEP, machine.name(), "product", machine.product(), told.product());
        } else {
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
        boolean followsRing = spec.window() != null
                && ringWindows.own(name, spec.window()) == null
                && !(keepsOwnWindows && Objects.equals(before.window(), membership.text(spec.window())));
        String window = followsRing && !merge.keeps(ValueKey.WINDOW, name)
                ? null
                : merge.winner(ValueKey.WINDOW, name, membership.text(spec.window()), before.window());
        String source = spec.source() == null ? null : spec.source().text();
        RegisteredMachine after = before.with(
                roles(before, spec),
                spec.cluster() == null ? schedules.currentText(name, window) : before.window(),
                merge.winner(ValueKey.UPDATE_SOURCE, name, source, before.source()));
        // What an agent has reported outranks the files.
        boolean isDomainReported = before.domain() != null && before.hardware().id() != null;
        if (spec.domain() != null && !isDomainReported) {
            after = after.inDomain(spec.domain());
        }
        if (!after.equals(before)) {
            membership.change(after);
        }
        return after;
    }

    private String roles(RegisteredMachine before, MachineSpec spec) {
        List<String> stated = spec.roles().stream()
                .flatMap(MachineRole::withImplied)
                .distinct()
                .toList();
        if (declared.isPartial()) {
            return Registration.roles(MachineRole.updated(before.roleList(), stated));
        }
        boolean filesWin = declared.statesRoles(spec) || merge.resets(ValueKey.ROLES, spec.name());
        return filesWin ? Registration.roles(stated) : before.roles();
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
        } else if (notes.compare(Subject.MACHINE, action, machine.name(), "kb", node.kb(), start.kb())
                && action.writes()) {
            corrected.put(machine, start);
        }
    }
}
