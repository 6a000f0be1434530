package io.hotfleet.planner.model;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.planner.registry.EditChoices;
import io.hotfleet.planner.registry.FleetDeclaration;
import io.hotfleet.planner.registry.ValueKey;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.StatedCluster;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// An operator applies files. The [World] changes only in what they state, so the [Oracle] notices any protection that
/// the fleet loses besides.
record Declarations(Simulation simulation, Dice dice) {

    /// The files of a history are made from its world, so they already have every edit that is to stay.
    private static final EditChoices FILES_WIN = new EditChoices(Set.of(), Set.of(ValueKey.ALL), Map.of());
    /// The whole fleet, with some edits.
    void applyFleetFile() {
        World world = simulation.world;
        boolean prune = dice.oneIn(2);
        Optional<Machine> omitted = dice.find(
                world.machines, one -> world.machines.size() > 2 && (one.work == null || (one.holdsSlot && !one.off)));
        if (prune && omitted.filter(one -> one.holdsSlot).isPresent()) {
            pruneBusy(omitted.get());
            return;
        }
        // A machine also counts as busy until a round has learned of its last result.
        simulation.round();
        omitted = omitted.filter(one -> one.work == null
                && dice.oneIn(2)
                && world.fleet.feed().stream()
                        .noneMatch(command -> command.machine() == one.number && one.cluster != null));
        List<Machine> added = dice.oneIn(3) ? List.of(invent(dice.pick(world.machines).cluster)) : List.of();
        List<Machine> declared = new ArrayList<>(world.machines);
        omitted.ifPresent(declared::remove);
        dice.find(declared, one -> one.cluster == null && dice.oneIn(3)).ifPresent(one -> {
            one.window = world.schedules.insteadOf(simulation.registrar.window(dice), true);
            world.log(one, "gets the window", one.window == null ? "any time" : one.window.text());
        });
        List<MachineGroup> groups =
                world.groups.stream().filter(group -> !dice.oneIn(4)).toList();
        Policy policy = dice.oneIn(2) ? world.policy : simulation.operator.feasible(RandomFleet.policy(dice));
        world.schedules.follow(policy);
        FleetDeclaration file = fleetFile(policy, declared, groups, prune);
        DeclarationResult result = applyWithOtherRings(file, added);
        if (prune) {
            omitted.ifPresent(world.machines::remove);
            omitted.ifPresent(world.retired::add);
            // A new group is named after the number of groups.
            world.groups.replaceAll(
                    group -> groups.contains(group) ? group : new MachineGroup(group.name(), group.kind(), List.of()));
        }
        simulation.operator.notePolicy(result.policy());
        Violation.check(!world.fleet.apply(file).orElseThrow().changed(), "applying again changes nothing");
    }

    /// Nothing but the names of some machines and clusters, and perhaps a new server.
    void applyTable() {
        World world = simulation.world;
        boolean prune = dice.oneIn(2);
        List<Machine> listed =
                world.machines.stream().filter(one -> prune || dice.oneIn(2)).toList();
        List<Machine> added = listed.isEmpty() || dice.oneIn(2) ? List.of(invent(null)) : List.of();
        boolean withClusters = dice.oneIn(2);

        Stream<MachineSpec> rows = listed.stream()
                .map(one -> new MachineSpec(
                        one.name,
                        new Standing.Told(one.has.product, Standing.Told.UNKNOWN, null, null),
                        List.of(),
                        withClusters && one.cluster != null ? one.unit() : null,
                        null,
                        null));
        FleetDeclaration table = new FleetDeclaration(
                DeclaredPolicy.NONE,
                null,
                clusters(
                        withClusters ? listed : List.of(),
                        (cluster, nodes) ->
                                new StatedCluster(cluster.name(), null, null, null, nodes, null, "", null, null)),
                machines(Stream.concat(rows, added.stream().map(RandomFleet::spec))),
                List.of(),
                Map.of(),
                false,
                prune,
                true,
                FILES_WIN,
                null,
                Set.of());
        List<Change> changes = apply(table, added).changes();
        for (Change change : changes) {
            Violation.check(
                    change.subject() != Change.Subject.GROUP && change.field() == null,
                    "a table changes only what it states",
                    change);
        }
    }

    /// The world as it is. Returns false if the fleet refuses because a machine is busy.
    boolean applyWorld() {
        World world = simulation.world;
        return world.fleet
                .apply(fleetFile(world.policy, world.machines, world.groups, true))
                .isPresent();
    }

    /// A slot that has expired may be gone.
    private void pruneBusy(Machine busy) {
        World world = simulation.world;
        if (world.fleet.with(in -> in.state().slots().find(busy.name).isPresent())) {
            world.log("try to prune", busy);
            List<Machine> others =
                    world.machines.stream().filter(one -> !one.equals(busy)).toList();
            Violation.check(
                    world.fleet
                            .apply(fleetFile(world.policy, others, List.of(), true))
                            .isEmpty(),
                    "a machine with a slot is not pruned",
                    busy);
        }
    }

    /// A file is refused if it lacks a ring whose window or freeze was made elsewhere. The operator then removes
    /// that freeze and all windows of rings, which the file states anew.
    private DeclarationResult applyWithOtherRings(FleetDeclaration file, List<Machine> added) {
        World world = simulation.world;
        try {
            return apply(file, added);
        } catch (InvalidInput refusal) {
            world.log("the file is refused:", refusal.getMessage());
        }
        List<String> rings =
                file.policy().rings().stream().map(Policy.Ring::name).toList();
        List<Freeze> freezes = world.policy.allFreezes().stream()
                .filter(freeze -> freeze.ring() == null || rings.contains(freeze.ring()))
                .toList();
        world.fleet.setPolicy(
                world.policy.with(PolicySetting.RING_WINDOWS, Map.of()).with(PolicySetting.FREEZES, freezes));
        return apply(file, added);
    }

    private DeclarationResult apply(FleetDeclaration declaration, List<Machine> added) {
        DeclarationResult result = simulation.world.fleet.apply(declaration).orElseThrow();
        simulation.world.log(
                declaration.isPartial() ? "apply a table:" : "apply a fleet file:",
                result.changes().stream()
                        .map(one -> "%s %s %s %s".formatted(one.action(), one.subject(), one.field(), one.names()))
                        .toList());
        if (!added.isEmpty()) {
            simulation.operator.entitle(added, Machine.Verdict.ELIGIBLE, RandomFleet.ENTITLED_MINUTES);
        }
        return result;
    }

    private Machine invent(ClusterSpec cluster) {
        simulation.operator.importReleases();
        Machine machine = simulation.registrar.invent(cluster, simulation.world.vendor.newest().baseline, dice);
        machine.placedAt = simulation.world.now;
        return machine;
    }

    private static FleetDeclaration fleetFile(
            Policy policy, List<Machine> machines, List<MachineGroup> groups, boolean prune) {
        return new FleetDeclaration(
                DeclaredPolicy.of(setting -> setting.inEffect(policy)),
                null,
                clusters(
                        machines,
                        (cluster, nodes) -> StatedCluster.of(new ClusterSpec(
                                cluster.name(),
                                cluster.witness(),
                                null,
                                cluster.window(),
                                nodes,
                                List.of(),
                                cluster.witnessHost(),
                                cluster.mode()))),
                machines(machines.stream().map(RandomFleet::spec)),
                groups.stream().filter(group -> !group.machines().isEmpty()).toList(),
                Map.of(),
                false,
                prune,
                false,
                FILES_WIN,
                null,
                Set.of());
    }

    private static Map<StatedCluster, String> clusters(
            List<Machine> machines, BiFunction<ClusterSpec, List<String>, StatedCluster> stated) {
        Map<ClusterSpec, List<String>> nodes = new LinkedHashMap<>();
        machines.stream().filter(one -> one.cluster != null).forEach(one -> nodes.computeIfAbsent(
                        one.cluster, _ -> new ArrayList<>())
                .add(one.name));
        Map<StatedCluster, String> clusters = new LinkedHashMap<>();
        nodes.forEach((cluster, names) -> clusters.put(stated.apply(cluster, names), ""));
        return clusters;
    }

    private static List<FleetDeclaration.Machine> machines(Stream<MachineSpec> specs) {
        return specs.map(spec -> new FleetDeclaration.Machine(spec, false, () -> ""))
                .toList();
    }
}
