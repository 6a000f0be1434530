package io.hotfleet.planner.memory;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.steps.FleetState;
import io.hotfleet.planner.steps.Scheduler;
import io.hotfleet.planner.steps.StepResult;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.planner.summary.Summarizer;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.Registration;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.TopologyBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A fleet of `/steps` without a database, for the tests of its scheduler. It has the operations that patch-service
/// offers a rehearsal over REST, runs the same [Scheduler] and gives the same results. Machines are identified by the
/// numbers that [Builder#machine] returns. Not thread-safe; separate fleets share nothing.
public final class InMemoryFleet {
    private final String name;
    private final FleetPlan plan;
    private final Topology topology;
    private final InMemoryFleetState state;
    private final Entitlements.Addition entitlements = new Entitlements.Addition(Entitlements.NONE);

    private InMemoryFleet(String name, FleetPlan plan, Topology topology, InMemoryFleetState state) {
        this.name = name;
        this.plan = plan;
        this.topology = topology;
        this.state = state;
    }

    /// @param name appears in the summary and decides nothing
    /// @param catalogue the published releases; those of the definition are added to them
    /// @throws InvalidInput if the definition is not that of a rehearsal
    public static Builder builder(String name, FleetDefinition definition, Catalogue catalogue) {
        if (definition.live()) {
            throw new InvalidInput("/from", "a rehearsal needs a first and a last month");
        }
        if (definition.policy().installer() != null || definition.policy().needsApproval()) {
            throw new InvalidInput("/policy", "installer and approvalRequired apply only to live fleets");
        }
        if (!Scheduler.supports(definition.policy())) {
            throw new InvalidInput("/policy", Scheduler.UNSUPPORTED);
        }
        return new Builder(name, new FleetPlan(definition, catalogue.overlaid(definition.releases())));
    }

    public void entitle(int machine, Entitlement entitlement) {
        requireMachine(machine);
        if (model().entitlements().of(machine).contains(entitlement)) {
            return;
        }
        entitlements.add(new Entitlements.Entry(machine, entitlement));
        if (Scheduler.wakes(entitlement, plan.start())) {
            state.wake(machine, entitlement.from());
        } else {
            state.restartSweep();
        }
    }

    public void requireFix(int machine) {
        requireMachine(machine);
        state.requireFix(machine);
    }

    public StepResult step(long until, List<NodeReport> reports) {
        for (NodeReport report : reports) {
            requireMachine(report.machine());
        }
        return Scheduler.step(state, model(), until, reports);
    }

    public long nextBarrier() {
        return plan.nextBarrier(state.position().clock(), topology.products());
    }

    public Node node(int machine) {
        requireMachine(machine);
        return state.node(machine);
    }

    public int restarts(int machine) {
        requireMachine(machine);
        return state.node(machine).restarts();
    }

    public FleetSummary summary() {
        return Summarizer.summarize(name, model(), state.position().clock(), state.totals());
    }

    public FleetModel model() {
        return new FleetModel(plan, topology, entitlements.result(0));
    }

    FleetState state() {
        return state;
    }

    private void requireMachine(int machine) {
        if (topology.unitNumberOf(machine) == 0) {
            throw new IllegalArgumentException("Fleet %s has no machine number %d".formatted(name, machine));
        }
    }

    /// Registers clusters and machines. A cluster must be registered before its nodes. Build only once.
    public static final class Builder {
        private final String name;
        private final FleetPlan plan;
        private final Registration registration;
        private final TopologyBuilder topology = new TopologyBuilder(0, 0);
        private final Map<String, Registered> clusters = new LinkedHashMap<>();
        private final List<Registration.Start> starts = new ArrayList<>();
        private final Map<MaintenanceWindow, String> windows = new HashMap<>();
        private final Map<List<String>, String> roles = new HashMap<>();
        private final Set<String> products = new HashSet<>();

        private record Registered(int unit, ClusterSpec spec) {}

        private Builder(String name, FleetPlan plan) {
            this.name = name;
            this.plan = plan;
            this.registration = new Registration(plan, plan.start(), 0, 0);
        }

        /// @throws InvalidInput if the name is taken, or the cluster has no node or too many
        public void cluster(ClusterSpec cluster) {
            if (clusters.containsKey(cluster.name())) {
                throw new InvalidInput("/clusters", "cluster '%s' is listed twice".formatted(cluster.name()));
            }
            if (cluster.nodes().isEmpty() || cluster.nodes().size() > Quorum.NODES_MAX) {
                throw new InvalidInput(
                        "/clusters",
                        "cluster '%s' has %d nodes; 1 to %d are accepted"
                                .formatted(cluster.name(), cluster.nodes().size(), Quorum.NODES_MAX));
            }
            clusters.put(cluster.name(), new Registered(registration.cluster(), cluster));
        }

        public void group(MachineGroup group) {
            topology.group(group);
        }

        /// Returns the machine's number; numbers count from 1 in order of registration.
        ///
        /// @throws InvalidInput if the name is taken, the product is unknown or the cluster does not list the
        ///     machine
        public int machine(MachineSpec machine) {
            String product = machine.told().product();
            if (topology.has(machine.name())) {
                throw refused(machine, "it is listed twice");
            }
            if (!products.contains(product)) {
                registration.refusal(product).ifPresent(refusal -> {
                    throw refused(machine, refusal);
                });
                products.add(product);
            }
            Registration.Entry entry = register(machine);
            topology.machine(
                    entry.machine(),
                    machine.name(),
                    entry.unit(),
                    product,
                    roles.computeIfAbsent(machine.roles(), Registration::roles));
            topology.window(entry.unit(), entry.window());
            topology.source(
                    entry.machine(),
                    machine.source() == null ? null : machine.source().text());
            starts.add(entry.start());
            return entry.machine();
        }

        public InMemoryFleet build() {
            ClusterState[] states = new ClusterState[registration.units() + 1];
            for (Registered cluster : clusters.values()) {
                ClusterSpec spec = cluster.spec();
                topology.window(cluster.unit(), text(spec.window()));
                topology.cluster(
                        cluster.unit(), spec.name(), spec.nodes().toArray(String[]::new), spec.typesAndCounts());
                topology.quorum(
                        cluster.unit(),
                        spec.name(),
                        spec.nodes(),
                        spec.initialState().quorum(),
                        spec.witness() ? spec.witnessHost() : null);
                states[cluster.unit()] = spec.initialState();
            }
            Topology built = topology.build(
                    0, plan.definition().policy(), plan.definition().seed());
            return new InMemoryFleet(name, plan, built, new InMemoryFleetState(plan, built, starts, states));
        }

        private Registration.Entry register(MachineSpec machine) {
            if (machine.cluster() == null) {
                return registration.standAlone(machine.told(), text(machine.window()));
            }
            Registered cluster = clusters.get(machine.cluster());
            if (cluster == null) {
                throw refused(machine, "the fleet has no cluster '%s'".formatted(machine.cluster()));
            }
            if (!cluster.spec().nodes().contains(machine.name())) {
                throw refused(machine, "cluster '%s' does not list it as a node".formatted(machine.cluster()));
            }
            return registration.node(
                    machine.told(), cluster.unit(), text(cluster.spec().window()));
        }

        private @Nullable String text(@Nullable MaintenanceWindow window) {
            return window == null ? null : windows.computeIfAbsent(window, MaintenanceWindow::text);
        }

        private static InvalidInput refused(MachineSpec machine, String cause) {
            return new InvalidInput("/machines", "machine '%s': %s".formatted(machine.name(), cause));
        }
    }
}
