package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.planner.cluster.ClusterLayout;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.simulation.AgentClusterCheck;
import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.planner.simulation.HostingReader;
import io.hotfleet.planner.simulation.WorkDurations;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.DeclaredTopology;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Translates a fleet file into the planner's types, as the requests to patch-service do.
@NullMarked
public final class PlannerInput {
    private PlannerInput() {}

    /// A fleet without entitlements, at the beginning of its rehearsal.
    static InMemoryLiveFleet rehearsed(SimulationInput input, RunSpec spec, Catalogue catalogue) {
        return live(spec.name(), input, definition(input, spec.progress().strategy(), spec.overlay()), catalogue);
    }

    public static WorkDurations durations(Fleet fleet, long seed) {
        return new WorkDurations(fleet.assumptions(), OptionalLong.of(seed), restartingSoftly(fleet));
    }

    public static Set<String> restartingSoftly(Fleet fleet) {
        return fleet.clusters().stream()
                .filter(Cluster::softRestart)
                .flatMap(cluster -> cluster.nodes().stream())
                .collect(Collectors.toSet());
    }

    public static List<AgentClusterCheck.Peers> peers(Fleet fleet) {
        List<AgentClusterCheck.Peers> peers = new ArrayList<>();
        for (Cluster cluster : fleet.clusters()) {
            int resyncMinutes =
                    cluster.storageSpacesDirect() ? fleet.assumptions().storageResyncMinutes() : 0;
            peers.add(new AgentClusterCheck.Peers(cluster.nodes(), resyncMinutes, cluster.witnessHost()));
        }

        return peers;
    }

    /// The services, placements and order of the files.
    public static Topology topology(Fleet fleet) {
        return DeclaredTopology.of(servers(fleet), layouts(fleet), fleet.groups(), fleet.policy());
    }

    public static List<DeclaredTopology.Server> servers(Fleet fleet) {
        return fleet.machines().stream()
                .map(machine -> new DeclaredTopology.Server(
                        machine.name(),
                        machine.facts().product(),
                        machine.facts().roles(),
                        machine.facts().domain()))
                .toList();
    }

    /// @param topology of the same files
    public static List<Hosting> hosts(Fleet fleet, Topology topology) {
        if (fleet.policy().allPlacements().isEmpty()) {
            return List.of();
        }
        Map<String, ClusterLayout> byName = new HashMap<>();
        layouts(fleet).forEach(layout -> byName.put(layout.name(), layout));
        return HostingReader.read(topology, cluster -> Objects.requireNonNull(byName.get(cluster.name())));
    }

    /// A hotpatching fleet whose machines keep the facts that they begin with.
    public static InMemoryLiveFleet entitled(SimulationInput input, Catalogue catalogue) {
        InMemoryLiveFleet fleet = live("rehearsal", input, definition(input, Strategy.HOTPATCH, List.of()), catalogue);
        Licences licences = new Licences(input.fleet().machines(), input.period(), false);
        for (int i = 0; i < input.names().length; i++) {
            fleet.entitle(SimulationInput.number(i), licences.entitlement(i));
        }
        return fleet;
    }

    /// The live fleet that the files would create at a time, with entitlements that never expire.
    public static InMemoryLiveFleet applied(SimulationInput input, Catalogue catalogue, Instant start) {
        Fleet files = input.fleet();
        FleetDefinition definition = new FleetDefinition(
                Strategy.HOTPATCH,
                null,
                null,
                input.seed(),
                files.statedPolicy().ofNewFleet(),
                files.assumptions(),
                null,
                null,
                null,
                null);
        // The files describe the machines before that time, so none can have a release that appears at it.
        InMemoryLiveFleet fleet = live(files.name(), input, definition, catalogue, start.minus(Duration.ofMinutes(1)));
        fleet.setTime(start);
        Licences licences = new Licences(files.machines(), input.period(), false);
        for (int i = 0; i < input.names().length; i++) {
            fleet.entitle(SimulationInput.number(i), licences.entitlement(i).endless());
        }

        return fleet;
    }

    private static InMemoryLiveFleet live(
            String name, SimulationInput input, FleetDefinition definition, Catalogue catalogue) {
        return live(name, input, definition, catalogue, input.period().start());
    }

    private static InMemoryLiveFleet live(
            String name, SimulationInput input, FleetDefinition definition, Catalogue catalogue, Instant start) {
        InMemoryLiveFleet fleet = new InMemoryLiveFleet(name, definition, catalogue, start);
        List<MachineSpec> machines = new ArrayList<>();
        input.fleet().groups().forEach(fleet::register);
        describe(input, fleet::register, machines::add);
        fleet.register(machines);
        return fleet;
    }

    private static void describe(
            SimulationInput input, Consumer<ClusterSpec> clusters, Consumer<MachineSpec> machines) {
        Map<Window, MaintenanceWindow> windows = new HashMap<>();
        for (Cluster cluster : input.fleet().clusters()) {
            clusters.accept(spec(cluster, window(cluster.window(), windows)));
        }

        Map<Facts, List<String>> roles = new HashMap<>();
        for (int i = 0; i < input.names().length; i++) {
            Machine machine = input.machine(i);
            Facts facts = machine.facts();
            machines.accept(new MachineSpec(
                    machine.name(),
                    new Standing.Told(
                            facts.product(),
                            facts.kb(),
                            null,
                            input.assessment().of(i).licensed(),
                            facts.undecided()),
                    roles.computeIfAbsent(facts, Facts::roles),
                    machine.cluster(),
                    machine.cluster() == null ? window(machine.window(), windows) : null,
                    UpdateSource.parse(facts.updateSource()),
                    facts.domain()));
        }
    }

    public static List<ClusterLayout> layouts(Fleet fleet) {
        return fleet.clusters().stream()
                .map(cluster -> layout(cluster, fleet.assumptions().storageResyncMinutes()))
                .toList();
    }

    public static ClusterLayout layout(Cluster cluster, int resyncMinutes) {
        return spec(cluster, null).layout(resyncMinutes);
    }

    private static ClusterSpec spec(Cluster cluster, @Nullable MaintenanceWindow window) {
        return new ClusterSpec(
                cluster.name(),
                cluster.hasWitness(),
                cluster.clusteredRoles(),
                window,
                cluster.nodes(),
                cluster.withoutVote(),
                cluster.witnessHost() == null ? cluster.witnessCluster() : cluster.witnessHost(),
                new Quorum.Mode(cluster.dynamicQuorum(), cluster.storageSpacesDirect()),
                "disk".equals(cluster.witness()));
    }

    private static @Nullable MaintenanceWindow window(@Nullable Window window, Map<Window, MaintenanceWindow> known) {
        return window == null ? null : known.computeIfAbsent(window, Window::resolve);
    }

    private static FleetDefinition definition(SimulationInput input, Strategy strategy, List<Release> overlay) {
        return new FleetDefinition(
                strategy,
                input.period().from(),
                input.period().to(),
                input.seed(),
                input.fleet().policy(),
                input.fleet().assumptions(),
                overlay,
                null,
                null,
                null);
    }
}
