package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.topology.ClusterSpec;
import java.util.List;
import java.util.Objects;

/// Machines name clusters that nobody declared, lose their Cluster service, change their cluster, and are upgraded.
record ChangingFacts(Simulation simulation, World world, Dice dice) {

    void happen() {
        int kind = dice.below(12);
        if (kind > 4 || world.machines.stream().anyMatch(one -> one.work != null)) {
            return;
        }
        simulation.round();
        switch (kind) {
            case 0, 1 ->
                dice.find(
                                world.machines,
                                one -> one.cluster == null && world.fleet.feed().isEmpty())
                        .ifPresent(this::claim);
            case 2 ->
                dice.find(
                                world.machines,
                                one -> one.cluster != null
                                        && one.isIdle()
                                        && one.installedAt == 0
                                        && world.policy.otherUpdates() == null)
                        .ifPresent(this::leaveForAWhile);
            // The policies name the first servers and the nodes of c1.
            case 3 ->
                dice.find(
                                world.machines,
                                one -> one.number > 4
                                        && !one.name.startsWith("c1")
                                        && (one.cluster == null
                                                || world.unit(one).size() > 1))
                        .ifPresent(this::move);
            default ->
                dice.find(
                                world.machines,
                                one -> one.has.isOlder()
                                        && one.isIdle()
                                        && one.evidence.isEmpty()
                                        && !one.irregular.hasEverApplied()
                                        && !hasCommand(one)
                                        && !world.backups.holds(one))
                        .ifPresent(this::upgrade);
        }
    }

    /// The agents name their cluster, and then an old file without it is applied. Its nodes remain as claimants.
    void pruneCluster() {
        if (world.clusters.isEmpty()
                || !dice.oneIn(3)
                || world.machines.stream().anyMatch(one -> one.work != null)) {
            return;
        }
        simulation.round();
        ClusterSpec cluster = dice.pick(world.clusters);
        List<Machine> nodes = world.machines.stream()
                .filter(one -> cluster.equals(one.cluster))
                .toList();
        if (!world.fleet.feed().isEmpty()
                || !world.holds.isEmpty()
                || nodes.stream().anyMatch(one -> one.claim != null)) {
            return;
        }
        for (Machine node : nodes) {
            node.claim = cluster.name();
            world.roles.reportFacts(node, "id-" + node.name);
            node.cluster = null;
        }
        if (!new Declarations(simulation, dice).applyWorld()) {
            nodes.forEach(node -> node.cluster = cluster);
            return;
        }
        world.log("prune the cluster", cluster.name());
        world.clusters.remove(cluster);
        for (Machine node : nodes) {
            node.hasLostCluster = true;
            node.ring = -1;
            node.placedAt = world.now;
        }
    }

    private void claim(Machine machine) {
        machine.claim = dice.pick(List.of("hv", "hv", "c1"));
        world.log(machine, "reports the cluster", machine.claim);
        world.roles.reportFacts(machine);
    }

    private void leaveForAWhile(Machine node) {
        world.partners(node).forEach(partner -> world.unit(partner).forEach(one -> one.troubled.begin()));
        world.machines.stream()
                .filter(one -> ChosenRings.firsts(world, one).contains(node)
                        || world.claimedNodes(one).contains(node))
                .forEach(one -> one.troubled.begin());
        simulation.agents.setOutsideCluster(node, true);
        simulation.step();
        simulation.step();
        simulation.agents.setOutsideCluster(node, false);
    }

    private void move(Machine machine) {
        ClusterSpec former = machine.cluster;
        MaintenanceWindow window = machine.window;
        Machine other = dice.pick(world.machines);
        if (Objects.equals(other.cluster, former)
                || (other.cluster != null && machine.name.equals(other.cluster.witnessHost()))
                || world.fleet.feed().stream().anyMatch(command -> command.machine() != machine.number)) {
            return;
        }
        boolean busy = hasCommand(machine);
        machine.cluster = other.cluster;
        // A node that leaves takes its cluster's window along, unless the file states another.
        machine.window = other.cluster == null && other.window == null ? window : other.window;
        boolean moved = new Declarations(simulation, dice).applyWorld();
        world.log("move", machine, "to", machine.unit(), moved ? "" : "is refused");
        Violation.check(!moved || !busy, "a machine with an open command keeps its cluster", machine);
        if (moved) {
            boolean namesAnother = world.clusters.stream()
                    .anyMatch(
                            cluster -> !cluster.equals(former) && cluster.name().equals(machine.claim));
            if (former != null && !namesAnother) {
                // The eviction clears its claim, and its agent names no cluster from now on.
                machine.claim = null;
                world.roles.reportFacts(machine);
            }
            machine.ring = -1;
            machine.placedAt = world.now;
        } else {
            machine.cluster = former;
            machine.window = window;
        }
    }

    /// The agent states the new update either before or after the operator records the product.
    private void upgrade(Machine machine) {
        simulation.operator.importReleases();
        // After a restore, only a machine that has shown its state may state an unknown update.
        simulation.agents.statePresent(machine);
        machine.moveTo(world.vendor.newest().baseline);
        machine.snapshot = machine.has;
        machine.installedAt = 0;
        machine.irregular.begin();
        machine.aboutToCrash = false;
        machine.skipped.clear();
        world.log(machine, "is upgraded to", machine.has);
        boolean statesFirst = dice.oneIn(2);
        if (statesFirst) {
            simulation.agents.statePresent(machine);
        }
        Violation.check(new Declarations(simulation, dice).applyWorld(), "an idle machine can be upgraded", machine);
        if (!statesFirst) {
            simulation.agents.statePresent(machine);
        }
    }

    private boolean hasCommand(Machine machine) {
        return world.fleet.feed().stream().anyMatch(command -> command.machine() == machine.number)
                || world.withheld(machine).isPresent();
    }
}
