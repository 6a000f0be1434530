package io.hotfleet.planner.registry;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.planner.action.Wakeups;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.intake.StatedUpdate;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.MemberStore;
import io.hotfleet.planner.state.RestraintStore;
import io.hotfleet.planner.topology.MachineClaim;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Registration;
import io.hotfleet.planner.topology.ReportedHardware;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Adds and changes the clusters, machines and groups of a fleet. Nothing is stored before [#save], so a preview takes
/// the same steps, and a refusal leaves nothing behind.
public final class Membership {
    final Roster.Edit edit = new Roster.Edit();
    final Registration registration;

    private final MemberStore.Extent extent;
    private final FleetPlan plan;
    private final FleetDefinition definition;
    private final Map<String, RegisteredCluster> clusters = new HashMap<>();
    private final Map<String, Optional<String>> refusals = new HashMap<>();
    private final Map<MaintenanceWindow, String> windows = new HashMap<>();
    private final List<String> declinedGroups = new ArrayList<>();
    private boolean reconfigured;

    /// @param clusters the registered ones that the changes concern
    public Membership(FleetPlan plan, MemberStore.Extent extent, Collection<RegisteredCluster> clusters) {
        this.extent = extent;
        this.plan = plan;
        this.definition = plan.definition();
        this.registration = new Registration(plan, extent.clock(), extent.units(), extent.machines());
        clusters.forEach(cluster -> this.clusters.put(cluster.name(), cluster));
    }

    public FleetDefinition definition() {
        return definition;
    }

    /// With the changes so far.
    public RegisteredCluster cluster(String name) {
        return Objects.requireNonNull(clusters.get(name));
    }

    /// Why a machine cannot be added, with a pointer to the field.
    public Optional<InvalidInput.Violation> refusal(MachineSpec spec) {
        Optional<String> product = refusals.computeIfAbsent(spec.told().product(), registration::refusal);
        if (product.isPresent() || spec.cluster() == null) {
            return product.map(why -> new InvalidInput.Violation("/product", why));
        }
        RegisteredCluster cluster = clusters.get(spec.cluster());
        if (cluster != null
                && (cluster.nodes().size() < Quorum.NODES_MAX || cluster.nodes().contains(spec.name()))) {
            return Optional.empty();
        }
        return Optional.of(new InvalidInput.Violation(
                "/cluster",
                cluster == null
                        ? "the fleet has no cluster '%s'".formatted(spec.cluster())
                        : "cluster '%s' already has %d nodes, which is the limit"
                                .formatted(spec.cluster(), Quorum.NODES_MAX)));
    }

    /// Add a cluster before its nodes.
    public void add(StatedCluster stated, String fingerprint) {
        RegisteredCluster cluster = inThisFleet(stated.registered(registration.cluster()));
        clusters.put(cluster.name(), cluster);
        edit.newClusters.put(cluster, fingerprint);
    }

    /// Returns the machine's number. A node that its cluster does not list joins it.
    ///
    /// @param spec has a new name, and no [#refusal]
    public int add(MachineSpec spec, Supplier<String> fingerprint) {
        RegisteredCluster cluster = clusters.get(spec.cluster());
        boolean listed = cluster != null && cluster.nodes().contains(spec.name());
        if (cluster != null && !listed) {
            put(cluster.joinedBy(spec.name(), extent.clock()));
        }
        Registration.Entry entry = cluster == null
                ? registration.standAlone(spec.told(), text(spec.window()))
                : registration.node(spec.told(), cluster.unit(), text(cluster.window()));
        RegisteredMachine machine = new RegisteredMachine(
                entry.machine(),
                entry.unit(),
                spec.name(),
                spec.told().product(),
                Registration.roles(spec.roles()),
                "",
                entry.window(),
                spec.source() == null ? null : spec.source().text(),
                entry.start().unknownSince(),
                MachineClaim.NONE,
                ReportedHardware.UNKNOWN,
                spec.domain());
        edit.newMachines.add(new Roster.Arrival(machine, entry.start(), listed, fingerprint));
        return entry.machine();
    }

    public void change(RegisteredCluster cluster) {
        reconfigured = true;
        put(inThisFleet(cluster));
    }

    /// No agent will report the witness of a simulated cluster.
    private RegisteredCluster inThisFleet(RegisteredCluster cluster) {
        return definition.clock() == null ? cluster : cluster.simulated(extent.clock() - 1);
    }

    public void change(RegisteredMachine machine) {
        reconfigured = true;
        edit.changedMachines.add(machine);
    }

    /// What a machine's facts say now. Null is unknown.
    public record Reported(
            List<String> roles,
            @Nullable String cluster,
            @Nullable String product,
            @Nullable String hardwareId,
            @Nullable String domain) {
        public Reported(
                List<String> roles, @Nullable String cluster, @Nullable String product, @Nullable String hardwareId) {
            this(roles, cluster, product, hardwareId, null);
        }

        public Reported(List<String> roles, @Nullable String cluster, @Nullable String product) {
            this(roles, cluster, product, null);
        }
    }

    /// The changes must concern the reported cluster.
    public void report(RegisteredMachine machine, Reported facts) {
        RegisteredCluster named = clusters.get(facts.cluster());
        boolean isListed = named != null && named.nodes().contains(machine.name());
        boolean isOtherProduct = facts.product() != null
                && !facts.product().equals(machine.product())
                && refusals.computeIfAbsent(facts.product(), registration::refusal)
                        .isEmpty();
        RegisteredMachine now = machine.reporting(facts.roles())
                .with(machine.claim()
                        .replacedBy(isListed ? null : facts.cluster(), isOtherProduct ? facts.product() : null));
        if (facts.hardwareId() != null) {
            now = now.with(now.hardware().withId(facts.hardwareId()));
        }
        if (facts.domain() != null) {
            now = now.inDomain(facts.domain());
        }
        if (machine.reportsRole(MachineRole.HYPER_V) && !now.reportsRole(MachineRole.HYPER_V)) {
            now = now.with(now.hardware().withoutHypervisor());
        }
        if (!now.equals(machine)) {
            change(now);
        }
    }

    /// Takes a node, which need not be registered, from its cluster's list and votes.
    void unlist(String node, String cluster) {
        change(cluster(cluster).leftBy(node, extent.clock()));
    }

    /// Gives a machine the unit of a cluster, or one of its own, and returns it as it is afterwards.
    ///
    /// @param cluster null to make it a stand-alone machine with the window that it is given here
    RegisteredMachine move(RegisteredMachine machine, Node node, @Nullable String cluster) {
        RegisteredCluster target = clusters.get(cluster);
        if (target != null) {
            target = target.nodes().contains(machine.name()) ? target : target.joinedBy(machine.name(), extent.clock());
            change(node.online() ? target : target.missing(machine, extent.clock()));
        }
        RegisteredMachine moved = target != null && definition.policy().coordinated()
                ? machine.movedTo(target.unit(), null)
                : machine.movedTo(registration.cluster(), machine.window());
        return convert(new Roster.Conversion(machine, moved, UnaryOperator.identity()));
    }

    /// Gives a machine another product, and returns it as it is afterwards.
    ///
    /// @param start the update that it has now; null to go by its reports
    RegisteredMachine upgrade(RegisteredMachine machine, String product, Registration.@Nullable Start start) {
        Member member = new Member(machine.number(), machine.name(), product, Set.of(), 0, 0, null);
        UnaryOperator<Node> node = before -> start == null || start.kb() == null
                ? new StatedUpdate(() -> plan, member).afterUpgrade(before, extent.clock())
                : before.installed(start.kb(), start.track())
                        .with(before.marks().installed(start.kb(), 0));
        return convert(new Roster.Conversion(machine, machine.running(product), node));
    }

    private RegisteredMachine convert(Roster.Conversion conversion) {
        change(conversion.after());
        edit.conversions.add(conversion);
        return conversion.after();
    }

    /// Adds a group, or replaces the one with its name.
    public void change(MachineGroup group) {
        reconfigured = true;
        edit.groups.add(group);
    }

    /// An operator's removal. If a table has made the group, the fleet remembers it as declined, so that the next table
    /// does not bring it back.
    public void removeGroup(String name) {
        dropGroup(name);
        if (GroupNames.isOfTable(name)) {
            declinedGroups.add(name);
        }
    }

    /// Removes a group because a declaration lacks it.
    void dropGroup(String name) {
        reconfigured = true;
        edit.removedGroups.add(name);
    }

    /// Call it once.
    public void save(MemberStore store, RestraintStore restraints) {
        if (reconfigured || !edit.newClusters.isEmpty() || !edit.newMachines.isEmpty()) {
            write(store);
        }
        TableChoices tables = definition.policy().tables();
        if (tables != null && !declinedGroups.isEmpty()) {
            GroupAnswers answers = GroupAnswers.of(tables).and(GroupAnswers.declining(declinedGroups));
            store.define(definition.with(definition.policy().with(PolicySetting.TABLES, tables.with(answers))));
        }
        if (reconfigured && definition.live()) {
            new Wakeups(restraints, extent.clock() - 1).fleetChanged();
        }
    }

    /// Replaces [#save] if [#report] has made all changes, and wakes only the units that they concern.
    public void saveReports(FleetTransaction in) {
        new ReportedChanges(in, this).save(() -> ReportedChanges.of(in.model().topology(), edit.changedMachines));
    }

    void write(MemberStore store) {
        edit.newUnits = registration.units() - extent.units();
        store.save(edit);
    }

    @Nullable
    String text(@Nullable MaintenanceWindow window) {
        return window == null ? null : windows.computeIfAbsent(window, MaintenanceWindow::text);
    }

    private void put(RegisteredCluster cluster) {
        clusters.put(cluster.name(), cluster);
        edit.changedClusters.put(cluster.name(), cluster);
    }
}
