package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.model.FleetUnderTest.Action;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The end of a history. Faults cease, except that one machine may stay off or keep deferring. Undos have to complete.
/// Then the operator takes the ways out that the manual names, but only for what a rollout or a problem shows. Every
/// healthy machine has to get every update that is due.
final class Recovery {
    /// A daily window ends a step every day, and a monthly one can need four months.
    private static final int STEPS_MAX = 400;

    private final Simulation simulation;
    private final World world;
    private final Operator operator;

    Recovery(Simulation simulation) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.operator = simulation.operator;
    }

    void run(Dice dice) {
        simulation.checkNothingSleeps();
        new ProtectionOracle(world).check();
        endFaults(dice.oneIn(2));
        while (world.policy.installer() == Policy.Installer.EXTERNAL) {
            operator.setPolicy(RandomFleet.policy(dice));
        }
        runUntilNone(
                "an undo completes", () -> healthy().filter(this::hasToRemove).toList(), this::judgeFixes);
        checkCumulativeUpdates();
        world.monitoring.end();
        world.vendor.updates.stream().filter(world.blocked::contains).forEach(operator::unblock);
        if (world.vendor.current().anyMatch(update -> world.aborted.contains(update.rollout))) {
            // An abort is final: machines wait for the next release.
            simulation.passUntil(world.vendor.nextPatchTuesday());
            world.vendor.publishMonth();
        }
        operator.importReleases();
        operator.approveAll();
        simulation.round();
        runUntilNone(
                "every healthy machine gets what is due",
                () -> healthy().filter(this::lacksDueUpdate).toList(),
                this::takeWaysOut);
        if (world.machines.stream().allMatch(machine -> machine.isHealthy() && canRestart(machine))) {
            runUntilNone(
                    "every rollout ends",
                    () -> world.rollouts().stream()
                            .filter(rollout -> !rollout.state().ended())
                            .map(Rollout::key)
                            .toList(),
                    this::takeWaysOut);
            runUntilNone("every machine gets its other updates", world.others::owed, this::takeWaysOut);
        }
        simulation.checkNothingSleeps();
        new ProtectionOracle(world).check();
    }

    private void checkCumulativeUpdates() {
        if (!world.undone.isEmpty()) {
            simulation.round();
        }
        world.vendor
                .current()
                .filter(update -> update.isCumulative()
                        && !world.undone.contains(update)
                        && world.undone.stream().anyMatch(hotpatch -> hotpatch.rollout.equals(update.rollout)))
                .forEach(update -> Violation.check(
                        healthy()
                                .noneMatch(machine -> machine.is(Machine.Verdict.NOT_ELIGIBLE, world.now)
                                        && machine.canInstall(update)
                                        && machine.skipped.isEmpty()
                                        && machine.failed.isEmpty()
                                        && machine.removedByHand.isEmpty()),
                        "an undo leaves no machine without a rollout for its cumulative update",
                        update));
    }

    /// A removal needs no verdict, but a hotpatch that saves its restart waits for one like any installation.
    private void judgeFixes() {
        if (healthy().filter(this::hasToRemove).anyMatch(machine -> world.vendor
                .newest(fix -> fix.imported && fix.isHotpatch() == machine.has.isHotpatch() && machine.canInstall(fix))
                .isPresent())) {
            world.monitoring.end();
        }
    }

    private void endFaults(boolean oneLasts) {
        Optional<Machine> lasting = world.machines.stream()
                .filter(machine -> oneLasts
                        && !machine.isHealthy()
                        && (machine.work == null || (machine.off && machine.work.command() != null))
                        && (world.heartbeats || !machine.off))
                .findFirst();
        world.log("faults cease, except on", lasting.stream().toList());
        simulation.publishing = false;
        world.others.endFaults();
        world.vendor.updates.forEach(update -> {
            update.harmful = false;
            update.fails = false;
            update.preventsBoot = false;
        });
        world.vendor.faultPersists = false;
        for (Machine machine : world.machines) {
            machine.failuresAhead = 0;
            machine.roleOfflineHours = 0;
            machine.clockBehind = 0;
            machine.aboutToCrash = false;
            if (!lasting.equals(Optional.of(machine))) {
                machine.defers = false;
                simulation.agents.setReportOnly(machine, false);
                if (machine.off) {
                    simulation.agents.switchOn(machine);
                }
            }
            if (machine.vbsStopped && !machine.off) {
                simulation.agents.setVbs(machine, false);
            }
            if (machine.verdict == Machine.Verdict.UNKNOWN || machine.entitledUntil < world.now + 2 * World.DAY) {
                operator.entitle(List.of(machine), Machine.Verdict.ELIGIBLE, RandomFleet.ENTITLED_MINUTES);
            }
        }
        operator.liftHolds();
        world.backups.end(simulation);
    }

    private void runUntilNone(String rule, Supplier<List<?>> left, Runnable help) {
        simulation.hurry();
        for (int step = 0; !left.get().isEmpty(); step++) {
            if (step == STEPS_MAX) {
                throw new Violation(
                        rule,
                        left.get() + " "
                                + world.rollouts().stream()
                                        .map(rollout -> "\n" + rollout.key().id() + " " + rollout.state() + " "
                                                + rollout.waiting())
                                        .toList());
            }
            if (step % 6 == 0) {
                acceptLostNodes();
                help.run();
            }
            if (!world.heartbeats && step % 6 == 1) {
                // Without heartbeats, only a report shows that a machine is up after a withdrawn restart.
                world.machines.stream().filter(Machine::isIdle).forEach(simulation.agents::signOn);
            }
            simulation.step();
        }
    }

    /// A cluster waits for a command without a result until the node reports or is accepted.
    private void acceptLostNodes() {
        world.fleet.feed().stream()
                .map(command -> world.machine(command.machine()))
                .filter(machine -> machine.off && shown().test(machine))
                .forEach(machine -> world.rollouts().reversed().stream()
                        .filter(rollout -> rollout.key().product().equals(machine.has.product))
                        .limit(1)
                        .forEach(rollout ->
                                operator.steer(rollout.key().id().value(), Action.ACCEPT, List.of(machine))));
    }

    /// The machines that a problem names. The operator looks at no other.
    private Predicate<Machine> shown() {
        Set<String> names = world.problems().stream()
                .flatMap(problem -> problem.names().stream())
                .collect(Collectors.toSet());
        return machine -> names.contains(machine.name);
    }

    private void takeWaysOut() {
        // An undo may have given a cumulative update its own rollout since.
        operator.approveAll();
        Predicate<Machine> shown = shown();
        boolean namesUnhealthyPeer = world.rollouts().stream()
                .anyMatch(rollout ->
                        rollout.waiting() != null && rollout.waiting().code() == WaitCode.UNHEALTHY_PEER);

        for (Rollout rollout : world.rollouts()) {
            String id = rollout.key().id().value();
            if (world.counts(rollout).unhealthy() > 0 || namesUnhealthyPeer) {
                operator.steer(id, Action.ACCEPT, List.of());
            }
            if (world.aborted.contains(id) && rollout.state().ended()) {
                // Its baseline can still be caught up.
                world.machines.stream()
                        .filter(machine -> machine.removedByHand.stream().anyMatch(update -> update.rollout.equals(id))
                                || machine.failed.stream()
                                        .anyMatch(update -> update.rollout.equals(id) && machine.lacks(update)))
                        .forEach(machine -> operator.steer(id, Action.OFFER, List.of(machine)));
                continue;
            }
            if (rollout.state().halted()
                    || world.problems().stream()
                            .anyMatch(problem -> problem.key().equals("HELD/" + id + "/SUSPECTED_UPDATE"))) {
                world.vendor
                        .newest(update -> update.rollout.equals(id) && world.blocked.contains(update))
                        .ifPresent(operator::unblock);
                operator.steer(id, Action.RESUME, List.of());
            }
            boolean showsFailures = world.counts(rollout).failed() > 0;
            for (Machine machine : world.machines) {
                boolean failed = world.others.hasFailed(machine)
                        || Stream.concat(machine.removedByHand.stream(), machine.failed.stream())
                                .anyMatch(update -> update.rollout.equals(id) && machine.lacks(update));
                boolean skipped = !machine.skipped.isEmpty();
                if (machine.skipped.contains(id)
                        && (!machine.isHealthy() || !canRestart(machine))
                        && blocksOrder(machine, id)) {
                    continue;
                }
                boolean spared = machine.everLost && shown.test(machine);
                if (machine.skipped.contains(id) || spared || (failed && (showsFailures || shown.test(machine)))) {
                    operator.steer(id, Action.OFFER, List.of(machine));
                }
                if ((!machine.isHealthy() || !canRestart(machine))
                        && (skipped || shown.test(machine))
                        && !rollout.state().ended()) {
                    operator.steer(id, Action.ACCEPT, List.of(machine));
                    if (blocksOrder(machine, id)) {
                        operator.steer(id, Action.SKIP, List.of(machine));
                    }
                }
            }
        }
    }

    /// Whether others wait for a machine that cannot get the rollout's update.
    private boolean blocksOrder(Machine machine, String rollout) {
        // A skip applies to both rollouts of a month whose hotpatch was undone.
        String month = world.vendor.newest(one -> one.rollout.equals(rollout)).orElseThrow().skippedAs;
        return !(machine.isHealthy()
                        && world.vendor
                                .newest(one ->
                                        one.skippedAs.equals(month) && one.isHotpatch() && machine.canInstall(one))
                                .isPresent()
                        && machine.verdict == Machine.Verdict.ELIGIBLE)
                && world.machines.stream()
                        .anyMatch(other -> ChosenRings.firsts(world, other).contains(machine));
    }

    private boolean lacksDueUpdate(Machine machine) {
        return world.vendor
                .current()
                .filter(machine::canInstall)
                .anyMatch(update ->
                        update.isHotpatch() ? machine.verdict == Machine.Verdict.ELIGIBLE : canRestart(machine));
    }

    /// An agent states with a report that it can uninstall. A removal is given up after four failures.
    private boolean hasToRemove(Machine machine) {
        return world.undone.contains(machine.has)
                && machine.agent != Machine.Agent.OLD
                && machine.seq > 0
                && !machine.refusedRemoval
                && !world.installers.awaitsOperator(machine)
                && machine.failedRemovals < 4
                && canRestart(machine);
    }

    private boolean canRestart(Machine machine) {
        return !world.isNeededForQuorum(machine)
                && world.needsEach(machine).noneMatch(partner -> partner.off)
                && world.farm.canSpare(machine);
    }

    private Stream<Machine> healthy() {
        return world.machines.stream().filter(Machine::isHealthy);
    }
}
