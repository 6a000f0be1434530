package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.fleet.Policy;
import java.util.List;
import java.util.function.Predicate;

/// Follows the [Recovery] of a healthy fleet: it gets three rings, and one machine is on hold throughout the next
/// month.
record HeldMonth(Simulation simulation, World world) {
    private static final int SOAK_MINUTES = 60;
    private static final int STEPS_MAX = 150;

    void run(Dice dice) {
        if (world.vendor.hasOlderProduct
                || !world.machines.stream()
                        .allMatch(one -> one.isHealthy() && one.isIdle() && !world.isNeededForQuorum(one))) {
            return;
        }
        List<Policy.Ring> rings = List.of(
                new Policy.Ring("test", 20, 0),
                new Policy.Ring("pilot", 70, SOAK_MINUTES),
                new Policy.Ring("broad", 100, 0));
        simulation.operator.setPolicy(Schedules.addTo(new Policy(null, null, 0, rings)));
        simulation.round();
        world.holdsLetRingsContinue = !dice.oneIn(4);
        Machine held = dice.find(world.ring(dice.of(0, 1, 1, 1)), any -> true).orElse(world.machines.getFirst());
        simulation.operator.holdMachine(held);
        simulation.passUntil(Math.max(world.now, world.vendor.nextPatchTuesday()) + 30);
        world.vendor.publishMonth();
        simulation.operator.importReleases();
        Update month = world.vendor.newest();
        List<Machine> peers =
                world.ring(held.ring).stream().filter(one -> !one.equals(held)).toList();
        boolean isPassed = world.holdsLetRingsContinue && held.ring > 0 && !peers.isEmpty();
        Predicate<Machine> waitsForRole =
                waitsFor(held, held::sharesRoleWith).or(waitsFor(held, world.roles::isController));
        Predicate<Machine> isFree =
                one -> !one.equals(held) && (one.ring <= held.ring || (isPassed && !waitsForRole.test(one)));
        Predicate<Machine> isOwed = isFree.and(one -> one.lacks(month));
        simulation.hurry();
        for (int step = 0, quiet = 0; step < STEPS_MAX && quiet < 4; step++) {
            simulation.step();
            quiet += world.machines.stream().anyMatch(isOwed) ? 0 : 1;
        }

        boolean isSuspected =
                world.rollouts().stream().anyMatch(one -> one.clearance().suspicion() != null);
        for (Machine machine : world.machines) {
            check(
                    isSuspected || !isOwed.test(machine),
                    "a hold delays no machine that can go without it",
                    held,
                    machine);
            // A machine that an earlier update has harmed tries the next one before its ring.
            if (machine.ring > held.ring && !machine.lacks(month) && machine.evidence.isEmpty()) {
                check(
                        isFree.test(machine)
                                && peers.stream().anyMatch(one -> one.hadBy(month, machine.installedAt - SOAK_MINUTES)),
                        "a ring passes a hold only with its option, after a trial",
                        held,
                        machine);
                world.log(machine, "has passed the hold");
            }
        }
    }

    /// The machines with a role that only the held one would have tried by the end of its ring.
    private Predicate<Machine> waitsFor(Machine held, Predicate<Machine> hasRole) {
        boolean isUntried = hasRole.test(held)
                && world.machines.stream()
                        .noneMatch(one -> !one.equals(held) && one.ring <= held.ring && hasRole.test(one));
        return one -> isUntried && hasRole.test(one);
    }
}
