package io.hotfleet.planner.model;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.problem.ProblemKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Restores in a history, and the rules about them. The fleet's present state is the backup: what machines do between
/// the backup and the restore never reaches it.
final class Backups {
    private final World world;
    /// The machines that have not shown their state since the last restore.
    private final Set<Machine> missing = new HashSet<>();
    /// Those of them that have installed an update since the backup.
    private final Set<Machine> stale = new HashSet<>();
    /// The last command id before each restore.
    private final List<Long> cursors = new ArrayList<>();

    private boolean paused;
    private boolean trusted;

    Backups(World world) {
        this.world = world;
    }

    void restore(Simulation simulation, Dice dice) {
        for (Command command : world.fleet.feed()) {
            Machine machine = world.machine(command.machine());
            if (machine.isIdle()
                    && machine.agent != Machine.Agent.OLD
                    && !machine.reportOnly
                    && command.action() == Command.Action.INSTALL
                    && !command.isForOthers()
                    && machine.canInstall(world.vendor.find(command.kb()))
                    && dice.oneIn(2)) {
                world.log(machine, "carries out", command, "after the backup");
                machine.moveTo(world.vendor.find(command.kb()));
                machine.installedAt = 0;
                machine.irregular.begin();
                stale.add(machine);
            }
        }
        world.log("the database is restored");
        world.fleet.restore();
        world.restartService();
        cursors.add(world.fleet.with(in -> in.state().position().cursor()));
        missing.addAll(world.machines);
        paused = true;
        trusted = false;
        world.requests.cancelAll();
        Violation.check(world.fleet.feed().isEmpty(), "a restore withdraws every command");
        if (!stale.isEmpty()) {
            // Their agents learn of the restore with the next heartbeat, before anything else happens to them.
            simulation.round();
            simulation.passUntil(world.now + 1);
        }
    }

    /// The operator trusts the backup only if no missing machine is at work.
    void resume(boolean trust) {
        if (!paused && world.machines.stream().noneMatch(missing::contains)) {
            return;
        }
        world.paused = false;
        endPause();
        if (trust && missing.stream().allMatch(machine -> machine.work == null || machine.off)) {
            world.log("trust the backup");
            trusted = true;
            world.fleet.trustBackup();
        } else {
            world.log("resume the restored fleet");
            world.fleet.setPaused(false);
        }
    }

    /// Old agents cannot state their update, so the operator has to trust the backup.
    void end(Simulation simulation) {
        if (world.machines.stream().anyMatch(missing::contains)) {
            boolean awaitsRole = world.machines.stream().anyMatch(machine -> machine.awaitsRole);
            simulation.passUntil(world.now + (awaitsRole ? 60 : 15));
            resume(true);
        } else if (paused) {
            Violation.check(
                    world.problems().stream().anyMatch(problem -> problem.kind() == ProblemKind.RESTORED),
                    "the pause of a restore is a problem");
            resume(false);
        }
    }

    void endPause() {
        paused = false;
    }

    /// The machines whose agents now state their update.
    List<Machine> awaited() {
        return world.machines.stream()
                .filter(machine -> missing.contains(machine) && machine.isIdle() && machine.agent != Machine.Agent.OLD)
                .toList();
    }

    void reported(Machine machine) {
        NodeReport report = machine.lastReport;
        if ("present".equals(report.state())
                || (report.outcome().installs()
                        && machine.has.kb.equals(report.kb())
                        && (report.cause() == null || !stale.contains(machine)))) {
            missing.remove(machine);
            stale.remove(machine);
        }
    }

    /// If a missing machine has lost an update, somebody may have removed it since the backup. That may hold a
    /// rollout, but is no reason for an undo.
    void reverting(Machine machine) {
        if (missing.contains(machine)) {
            machine.evidence.add(new Machine.Evidence(machine.has, Machine.Sign.FOUND_GONE, false, world.now));
            machine.failed.add(machine.has);
            machine.foundGone.add(machine.has);
        }
    }

    boolean hasWithdrawn(Command command) {
        return !cursors.isEmpty() && command.id() <= cursors.getLast();
    }

    /// Whether it has not shown its state since the last restore. An old agent does so only with an installation.
    boolean isMissing(Machine machine) {
        return missing.contains(machine);
    }

    boolean isStale(Machine machine) {
        return stale.contains(machine);
    }

    boolean holds(Machine machine) {
        return paused || (!trusted && world.unit(machine).stream().anyMatch(missing::contains));
    }

    /// After a restore, ids depend on the real time, which differs between the stores.
    String text(long id) {
        int restores = (int) cursors.stream().filter(cursor -> cursor < id).count();
        return restores == 0 ? Long.toString(id) : restores + "." + (id - cursors.get(restores - 1));
    }
}
