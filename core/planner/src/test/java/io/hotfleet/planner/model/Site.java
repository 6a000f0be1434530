package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.rollout.Rollout;
import java.util.List;
import java.util.function.Predicate;

/// Outages of the whole site in a history, and what they and the passing of time make of weak evidence.
final class Site {
    private static final int WITNESSES = 3;
    private static final int RECENT_MINUTES = 120;

    /// More than any installation takes, plus the reboot timeout.
    private static final int OVERDUE_MINUTES = 300;

    private final World world;

    /// Until then the fleet may assume an outage, also because unrelated faults have coincided.
    private long possibleUntil;

    Site(World world) {
        this.world = world;
    }

    /// The network or the power fails for all idle machines, which then return.
    void fail(Simulation simulation, Dice dice) {
        simulation.passUntil(world.now + 1);
        simulation.round();
        boolean evident = simulation.round().isEmpty() && wouldBeEvident();
        boolean power = dice.oneIn(2);
        List<Rollout> before = world.rollouts();
        List<Machine> hit = world.machines.stream().filter(Machine::isIdle).toList();
        world.log("the site loses its", power ? "power" : "network");
        hit.forEach(machine -> machine.off = true);
        simulation.passUntil(world.now + dice.of(40, 90, 600));
        simulation.round();
        if (evident) {
            checkUnchanged(before);
        }
        for (Machine machine : hit) {
            machine.off = false;
            if (power && machine.agent != Machine.Agent.OLD) {
                simulation.agents.restart(machine, RestartCause.POWER_LOSS);
            }
        }
        simulation.passUntil(world.now + 1);
        simulation.round();
        if (evident) {
            checkUnchanged(before);
            hit.forEach(machine -> machine.evidence.clear());
        }
    }

    /// Whether nothing else is wrong, and three machines lack every update that is being watched.
    private boolean wouldBeEvident() {
        long watched = world.machines.stream()
                .filter(machine -> machine.installedAt > 0)
                .mapToLong(machine -> machine.has.appears)
                .min()
                .orElse(Minutes.NEVER);
        return world.heartbeats
                && world.now > possibleUntil
                && world.policy.otherUpdates() == null
                && world.machines.stream()
                        .allMatch(machine -> machine.isIdle()
                                && !machine.aboutToCrash
                                && machine.clockBehind == 0
                                && machine.evidence.isEmpty()
                                && machine.restartedWith.isEmpty())
                && world.machines.stream()
                                .filter(machine -> machine.has.appears < watched)
                                .count()
                        >= WITNESSES;
    }

    private void checkUnchanged(List<Rollout> before) {
        for (Rollout now : world.rollouts()) {
            for (Rollout was : before) {
                if (was.key().equals(now.key())) {
                    check(now.rings().open() <= was.rings().open(), "no ring opens during an outage", now.key());
                    check(was.failedHealthCheck() || !now.failedHealthCheck(), "an outage is no evidence", now.key());
                }
            }
        }
    }

    boolean mayHaveFailed() {
        return world.now <= possibleUntil;
    }

    void afterRound(List<Command> feed) {
        Predicate<Machine> lostPower = machine -> machine.lostPowerAt + RECENT_MINUTES >= world.now;
        if (world.machines.stream().filter(lostPower.or(world::isMissing)).count() >= WITNESSES) {
            possibleUntil = world.now + World.DAY;
        }
        boolean possible = mayHaveFailed();
        for (Machine machine : world.machines) {
            machine.evidence.replaceAll(one -> one.sign() == Machine.Sign.LONE_RESTART
                            && ((possible && lostPower.test(machine)) || (one.at() + World.DAY <= world.now))
                    ? one.doubted()
                    : one);
            machine.overdue = machine.off
                    && machine.work != null
                    && machine.work.command() != null
                    && world.heartbeats
                    && !possible
                    && feed.contains(machine.work.command())
                    && Math.max(machine.lastSeen, world.outageEnded) + OVERDUE_MINUTES < world.now;
        }
    }
}
