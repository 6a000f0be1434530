package io.hotfleet.planner.model;

import io.hotfleet.domain.time.Minutes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Checks that keep failing, Cluster services that stop, and returns to a snapshot. This keeps the account of what is
/// evidence, and the [HarmOracle] checks its effect.
final class Malfunctions {
    private static final List<String> OWN_CHECKS = List.of(
            "the post-script exited with code 1",
            "the health script exited with code 1",
            "the role erp was online before the drain, and is not now");

    private final World world;
    private final Map<Machine, Long> failingSince = new HashMap<>();

    /// The installation after which each machine has lost its Cluster service, and whether that certainly counted.
    private final Map<List<Object>, Boolean> clusterLosses = new HashMap<>();

    /// The same for the updates from which each machine has returned to its snapshot.
    private final Map<List<Object>, Boolean> reverts = new HashMap<>();

    private final Map<Machine, Update> revertedAgain = new HashMap<>();

    Malfunctions(World world) {
        this.world = world;
    }

    void happen(Simulation simulation, Dice dice) {
        Predicate<Machine> updated = one -> one.isIdle() && one.agent != Machine.Agent.OLD && isWatched(one);
        switch (dice.below(8)) {
            case 0 ->
                world.machines.stream()
                        .filter(one -> one.agent == Machine.Agent.WINDOWS)
                        .forEach(one -> one.roleOfflineHours = dice.of(0, 3, 6));
            case 1, 2 ->
                dice.find(world.machines, updated.and(one -> one.cluster != null))
                        .ifPresent(node -> loseClusterService(simulation, node));
            case 3, 4 ->
                dice.find(
                                world.machines,
                                updated.and(one -> world.isPilot(one) && one.snapshot.appears < one.has.appears))
                        .ifPresent(pilot -> {
                            simulation.agents.returnToSnapshot(pilot);
                            simulation.round();
                        });
            default -> loseContactWhileChecksFail(simulation);
        }
    }

    private void loseContactWhileChecksFail(Simulation simulation) {
        List<Machine> failing = world.machines.stream()
                .filter(one -> world.heartbeats && one.awaitsRole && one.isUp() && hasSlot(one))
                .toList();
        if (failing.isEmpty()) {
            return;
        }
        simulation.outageUntilFirstHeartbeats();
        for (Machine machine : failing) {
            Violation.check(hasSlot(machine), "a failing check keeps its slot through a loss of contact", machine);
            world.coverage.judged(Coverage.Rule.SLOT_AFTER_LOST_CONTACT);
        }
        simulation.passUntil(world.now + 1);
    }

    private boolean hasSlot(Machine machine) {
        return world.fleet.with(in -> in.state().slots().find(machine.name).isPresent());
    }

    /// Returns what the agent reports. For some machines that is a peer's trouble, which is no evidence.
    String failedCheck(Machine machine) {
        if (machine.number % 4 == OWN_CHECKS.size()) {
            return "virtual disk csv is being repaired";
        }
        if (failingSince.putIfAbsent(machine, world.now) == null) {
            add(machine, machine.work.update(), Machine.Sign.FAILED_CHECK, false);
        }
        return OWN_CHECKS.get(machine.number % 4);
    }

    void checksPassed(Machine machine) {
        failingSince.remove(machine);
        List<Update> explained = machine.evidence.stream()
                .filter(one -> one.sign() == Machine.Sign.FAILED_CHECK && one.certain())
                .map(Machine.Evidence::update)
                .toList();
        machine.evidence.replaceAll(one -> one.sign() == Machine.Sign.FAILED_CHECK ? one.doubted() : one);
        explained.forEach(update -> world.suspicions.recovered(machine, update));
    }

    void reverting(Machine machine) {
        if (machine.snapshot.appears >= machine.has.appears || machine.installedAt == 0) {
            return;
        }
        boolean counts = isWatched(machine) && !world.backups.isMissing(machine);
        Boolean first = reverts.put(List.of(machine, machine.has), counts);
        if (first != null) {
            add(machine, machine.has, Machine.Sign.REPEATED_MALFUNCTION, false);
            machine.failed.add(machine.has);
            machine.foundGone.add(machine.has);
            if (first && counts && machine.had.keySet().stream().noneMatch(machine::lacks)) {
                revertedAgain.put(machine, machine.has);
            }
        }
    }

    void offeredAgain(Machine machine) {
        reverts.replaceAll((revert, counted) -> counted && !revert.contains(machine));
        revertedAgain.remove(machine);
    }

    boolean failsCheck(Machine machine) {
        return !machine.off && machine.work != null && failingSince.containsKey(machine);
    }

    boolean beginsToCount(Machine machine) {
        return !machine.off && failingSince.getOrDefault(machine, Minutes.NEVER) + 60 <= world.now;
    }

    void afterRound() {
        for (Machine machine : world.machines) {
            if (machine.awaitsRole && world.backups.hasWithdrawn(machine.work.command())) {
                checksPassed(machine);
            }
            if (beginsToCount(machine)) {
                failingSince.put(machine, Minutes.NEVER);
                add(
                        machine,
                        machine.work.update(),
                        Machine.Sign.FAILED_CHECK,
                        !machine.waived.covers(machine.work.update()));
            }
            Update reverted = revertedAgain.remove(machine);
            if (reverted != null && machine.ring == 0 && world.isPilot(machine) && !machine.has.equals(reverted)) {
                add(machine, reverted, Machine.Sign.REPEATED_MALFUNCTION, !machine.waived.covers(reverted));
                machine.removedByHand.add(reverted);
            }
        }
    }

    private void loseClusterService(Simulation simulation, Machine node) {
        simulation.round();
        boolean counts = !world.isMissing(node) && !world.site.mayHaveFailed() && !world.backups.isMissing(node);
        simulation.agents.setOutsideCluster(node, true);
        simulation.agents.setOutsideCluster(node, false);
        Boolean first = clusterLosses.put(List.of(node, node.has, node.installedAt), counts);
        if (first != null) {
            add(node, node.has, Machine.Sign.REPEATED_MALFUNCTION, first && counts);
        }
    }

    private boolean isWatched(Machine machine) {
        return world.now < machine.installedAt + HarmOracle.WATCH_MINUTES;
    }

    private void add(Machine machine, Update update, Machine.Sign sign, boolean certain) {
        world.log(" ", machine, certain ? "counts for" : "may count for", sign);
        machine.evidence.add(new Machine.Evidence(update, sign, certain, world.now));
    }
}
