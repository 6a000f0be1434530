package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Follows the [Recovery]. Releases keep coming, one machine may break, and the operator only imports and approves.
/// After five weekly windows or one monthly window, each healthy machine is patched, or a problem names the cause.
record Unattended(Simulation simulation) {
    private static final int MINUTES = 35 * World.DAY;

    void run(Dice dice) {
        World world = simulation.world;
        Machine broken = dice.pick(world.machines);
        if (world.machines.stream().allMatch(machine -> machine.isHealthy() && machine.isIdle())) {
            switch (dice.below(world.heartbeats ? 4 : 3)) {
                case 1 -> broken.defers = true;
                case 2 -> simulation.agents.setReportOnly(broken, true);
                case 3 -> simulation.agents.switchOff(broken, false);
                default -> {}
            }
        }
        world.log("the fleet is left alone");
        simulation.publishing = true;
        simulation.passUntil(Math.max(world.now, world.vendor.nextPatchTuesday()) + 30);
        long month = world.vendor.newest().appears;
        Predicate<Machine> waits = machine -> machine.isHealthy() && machine.has.appears < month;
        // A machine leaves this list with its command, which may come in the last minute.
        List<String> behind = new ArrayList<>();
        simulation.hurry();
        for (long end = world.now + MINUTES;
                world.now < end && world.machines.stream().anyMatch(waits); ) {
            simulation.operator.importReleases();
            simulation.operator.approveAll();
            if (world.now + 5 * World.DAY >= end) {
                world.problems().stream()
                        .filter(problem -> problem.kind() == ProblemKind.BEHIND)
                        .forEach(problem -> behind.addAll(problem.names()));
            }
            simulation.step();
        }
        simulation.round();
        List<Problem> problems = world.problems();
        world.machines.stream()
                .filter(waits.and(machine -> !machine.commandedInLastRound || !behind.contains(machine.name)))
                .forEach(machine -> check(
                        problems.stream().anyMatch(problem -> explains(problem, machine)),
                        "a healthy machine is patched, or a problem names the cause",
                        machine,
                        problems.stream()
                                .map(problem -> problem.key() + problem.names())
                                .toList()));
    }

    /// A stall is no cause. That a machine is behind is one only where windows can be too few for the rings.
    private boolean explains(Problem problem, Machine machine) {
        World world = simulation.world;
        if (problem.kind() == ProblemKind.BEHIND) {
            return problem.names().contains(machine.name)
                    && world.machines.stream().anyMatch(any -> world.schedules.windowOf(any) != null);
        }
        return problem.count() == 0
                ? problem.kind() == ProblemKind.POLICY
                        || (problem.rollout() != null && problem.kind() != ProblemKind.STALLED)
                : world.machines.stream()
                        .anyMatch(other -> problem.names().contains(other.name) && mayDelay(other, machine));
    }

    private boolean mayDelay(Machine other, Machine machine) {
        World world = simulation.world;
        return other.equals(machine)
                || world.needs(machine).anyMatch(other::equals)
                || ChosenRings.firsts(world, machine).stream().anyMatch(first -> mayDelay(other, first))
                || world.machines.stream()
                        .anyMatch(earlier -> earlier.ring <= machine.ring
                                && isInUntriedBatch(earlier)
                                && (earlier.equals(other)
                                        || world.needs(earlier).anyMatch(other::equals)));
    }

    private boolean isInUntriedBatch(Machine machine) {
        World world = simulation.world;
        return world.policy.rings().get(machine.ring).batchPercent() != null
                && world.ring(machine.ring).stream()
                        .noneMatch(other -> other.batch == machine.batch
                                && other.runs(machine.has)
                                && other.installedAt > world.now - MINUTES - 4 * World.DAY
                                && machine.lacks(other.has));
    }
}
