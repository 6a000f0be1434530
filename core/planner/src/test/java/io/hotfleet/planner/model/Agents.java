package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.AgentModes;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.model.FleetUnderTest.StepVerdict;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// What happens on machines, and what their agents report, as `testing/contract/README.md` specifies it.
record Agents(World world, Oracle oracle) {
    private static final int HOTPATCH_MINUTES = 3;
    private static final int RESTART_MINUTES = 12;
    static final int DOWNLOAD_MINUTES = 8;

    /// @param decided whether a round has run since the last event
    void begin(Command command, boolean decided) {
        Machine machine = world.machine(command.machine());
        if (machine.reportOnly) {
            return;
        }
        Update update =
                command.kb() == null ? null : command.isForOthers() ? machine.has : world.vendor.find(command.kb());
        Machine.Work work = work(command, command.action(), update);
        boolean takesSlot = machine.agent == Machine.Agent.WINDOWS || machine.agent == Machine.Agent.OLD;
        if (machine.defers) {
            defer(machine, command, "a restart is pending");
        } else if (command.isForOthers()
                ? !world.others.lacks(machine, command.kb())
                : command.action() == Command.Action.INSTALL
                        && !world.vendor.offeredTo(machine).contains(update)) {
            notOffered(machine, command);
        } else if (takesSlot && !takeSlot(machine, work, decided)) {
            defer(machine, command, "no slot");
        } else {
            world.log(machine, "begins", command);
            machine.work = work;
            if (machine.statesSteps()) {
                beginDownload(machine, decided);
            } else if (machine.agent == Machine.Agent.PROGRESS) {
                send(machine, command, Outcome.PROGRESS, command.kb(), "installing");
            } else if (machine.agent == Machine.Agent.SILENT && command.restart()) {
                signOff(machine);
            }
        }
    }

    private void beginDownload(Machine machine, boolean decided) {
        StepVerdict result = requestStep(machine, AgentStep.DOWNLOAD);
        Violation.check(!decided || result != StepVerdict.WITHDRAWN, "no command is withdrawn at once", machine);
        if (result == StepVerdict.GRANTED) {
            machine.isDownloading = true;
            machine.work = machine.work.endingAt(world.now + DOWNLOAD_MINUTES);
        }
    }

    private void beginInstaller(Machine machine) {
        heartbeats();
        machine.isDownloading = false;
        Machine.Work work = machine.work;
        if (requestStep(machine, AgentStep.APPLY) == StepVerdict.GRANTED) {
            machine.work = work(work.command(), work.action(), work.update());
        }
    }

    /// Without the permission, the agent returns its command.
    private StepVerdict requestStep(Machine machine, AgentStep step) {
        Command command = machine.work.command();
        StepVerdict result = world.fleet.requestStep(machine.number, step);
        world.log("  step", step, "of", machine, "is", result);
        oracle.checkStep(machine, result);
        if (result != StepVerdict.GRANTED) {
            machine.work = null;
            machine.holdsSlot = false;
            world.fleet.releaseSlot(machine.number);
        }
        if (result == StepVerdict.REFUSED) {
            defer(machine, command, "no slot");
        } else if (result == StepVerdict.WITHDRAWN) {
            new StopOracle(world).checkHarmless(machine, () -> reportWithdrawal(machine, command));
        }
        return result;
    }

    private void reportWithdrawal(Machine machine, Command command) {
        machine.lastSeen = world.now;
        long at = world.now - machine.clockBehind;
        NodeReport deferral = new NodeReport(
                machine.number, ++machine.seq, at, command.id(), command.kb(), Outcome.DEFERRED, null, 0, 0, 0, null);
        machine.lastReport = deferral.restated(
                command.id(),
                Outcome.DEFERRED,
                "withdrawn",
                new ReportMeaning(ReportMeaning.ReportCode.WITHDRAWN, null, null));
        world.fleet.report(machine.lastReport, true);
    }

    /// Under a slot, another tool removes an undone hotpatch, installs the newest update, or only restarts the machine.
    void useOtherTool(Machine machine) {
        Update newest = world.vendor.newestFor(machine);
        // Where Hotfleet installs, a slot is only for a restart, and its holder respects what an operator has decided.
        boolean declined = world.policy.installer() != Policy.Installer.EXTERNAL
                && (machine.removedByHand.contains(newest)
                        || machine.skipped.contains(newest.rollout)
                        || machine.foundGone.contains(newest));
        if (world.undone.contains(machine.has)) {
            beginWithoutCommand(machine, Command.Action.UNINSTALL, machine.has);
        } else if (!declined
                && newest.imported
                && machine.canInstall(newest)
                && machine.is(Machine.Verdict.ELIGIBLE, world.now)) {
            beginWithoutCommand(machine, Command.Action.INSTALL, newest);
        } else {
            beginWithoutCommand(machine, Command.Action.FIX, null);
        }
    }

    private void beginWithoutCommand(Machine machine, Command.Action action, Update update) {
        if (world.fleet.feed().stream().noneMatch(command -> command.machine() == machine.number)) {
            Machine.Work work = work(null, action, update);
            world.log("another tool wants to", action, update, "on", machine);
            if (takeSlot(machine, work, false)) {
                machine.work = work;
            }
        }
    }

    private Machine.Work work(Command command, Command.Action action, Update update) {
        boolean restart =
                command != null ? command.restart() : action != Command.Action.INSTALL || !update.isHotpatch();
        return new Machine.Work(
                command, action, update, restart, world.now + (restart ? RESTART_MINUTES : HOTPATCH_MINUTES));
    }

    private boolean takeSlot(Machine machine, Machine.Work work, boolean decided) {
        Optional<WaitCode> refusal = world.fleet.requestSlot(machine.number, work.command() == null ? "cau" : "agent");
        world.log("  slot for", machine, refusal.map(WaitCode::name).orElse("granted"));
        oracle.checkSlot(machine, work, refusal, decided);
        machine.holdsSlot = refusal.isEmpty();
        return machine.holdsSlot;
    }

    void renewSlot(Machine machine) {
        if (machine.statesSteps()) {
            renewWithStep(machine);
            return;
        }
        Optional<WaitCode> refusal = world.fleet.requestSlot(machine.number, "agent");
        world.log(machine, "renews its slot:", refusal.map(WaitCode::name).orElse("granted"));
        Violation.check(
                !refusal.equals(Optional.of(WaitCode.FLEET_PAUSED))
                        || world.backups.hasWithdrawn(machine.work.command()),
                "a started command finishes in a paused fleet",
                machine);
    }

    private void renewWithStep(Machine machine) {
        if (machine.isDownloading) {
            machine.isDownloading = requestStep(machine, AgentStep.PREPARE) == StepVerdict.GRANTED;
            return;
        }
        StepVerdict result = world.fleet.requestStep(machine.number, AgentStep.FINISH);
        world.log(machine, "renews its slot to finish:", result);
        Violation.check(result != StepVerdict.WITHDRAWN, "a machine that has installed finishes", machine);
    }

    /// The service extends the slot whenever the agent states that its node still waits.
    private void keepSlot(Machine machine) {
        world.log(machine, "waits for a clustered role, and keeps its slot");
        world.fleet.with(in -> {
            in.state().slots().extend(List.of(machine.name), in.real().plus(RestartSlot.EXTENSION));
            return in;
        });
    }

    void defer(Machine machine, Command command, String why) {
        machine.lastDeferral = Minutes.NEVER;
        send(machine, command, Outcome.DEFERRED, command.kb(), why);
    }

    private void notOffered(Machine machine, Command command) {
        machine.lastDeferral = Minutes.NEVER;
        machine.irregular.begin();
        machine.superseded.begin();
        machine.failing = null;
        List<String> offered = world.vendor.offeredTo(machine).stream()
                .map(update -> update.kb)
                .toList();
        if (machine.agent == Machine.Agent.OLD) {
            defer(machine, command, "not offered by the update source; it offers " + String.join(", ", offered));
        } else {
            send(machine, command, Outcome.DEFERRED, command.kb(), "not offered by the update source", null, offered);
        }
        machine.wasOfferedHotpatch |= world.vendor.offeredTo(machine).stream().anyMatch(Update::isHotpatch);
    }

    void finish(Machine machine) {
        if (machine.isDownloading) {
            beginInstaller(machine);
            return;
        }
        Machine.Work work = machine.work;
        Command command = work.command();
        boolean installs = command != null && !command.isForOthers() && work.action() == Command.Action.INSTALL;
        if (installs
                && work.restart()
                && work.update().preventsBoot
                && !machine.unbootable
                && machine.agent != Machine.Agent.SILENT) {
            world.log(machine, "does not boot");
            machine.unbootable = true;
            machine.off = true;
            return;
        }
        if (command != null && (work.restart() || installs) && !machine.unbootable && machine.roleOfflineHours > 0) {
            machine.awaitsRole = true;
            machine.roleOfflineHours--;
            machine.work = work.endingAt(world.now + 60);
            keepSlot(machine);
            if (installs) {
                send(
                        machine,
                        command,
                        Outcome.PROGRESS,
                        command.kb(),
                        "health check failed: " + world.malfunctions.failedCheck(machine));
            }
            return;
        }
        world.malfunctions.checksPassed(machine);
        machine.awaitsRole = false;
        machine.work = null;
        machine.failedRetry = machine.failing != null && machine.failing.equals(work.update());
        machine.failing = null;
        if (command != null && command.isForOthers()) {
            send(machine, command, world.others.finish(machine, command), command.kb(), null);
        } else if (machine.unbootable && machine.overdue && machine.agent != Machine.Agent.OLD) {
            world.log(machine, "is restored from its backup");
            machine.irregular.begin();
            statePresent(machine);
        } else if (machine.unbootable
                || (installs && work.update().fails)
                || (command != null && machine.failuresAhead > 0)) {
            machine.failuresAhead = Math.max(0, machine.failuresAhead - 1);
            machine.failedRemovals += work.action() == Command.Action.UNINSTALL ? 1 : 0;
            machine.irregular.begin();
            if (work.action() == Command.Action.INSTALL) {
                machine.failed.add(work.update());
                machine.failing = work.update();
            }
            send(machine, command, Outcome.FAILED, command.kb(), "0x80073712");
        } else if (work.action() == Command.Action.INSTALL) {
            install(machine, work.update(), command);
        } else if (work.action() == Command.Action.UNINSTALL) {
            uninstall(machine, command);
        } else if (command == null) {
            reportRestart(machine, RestartCause.CLEAN);
        } else {
            machine.needsFix = false;
            machine.fixed = true;
            send(machine, command, Outcome.RESTARTED, null, null);
        }
        if (machine.signedOff) {
            signOn(machine);
        }
        if (machine.holdsSlot) {
            machine.holdsSlot = false;
            world.fleet.releaseSlot(machine.number);
        }
    }

    /// @param command null if somebody else installs it
    void install(Machine machine, Update update, Command command) {
        machine.had.putIfAbsent(update, world.now);
        if (!update.isHotpatch() && !machine.has.equals(update)) {
            machine.replaced.put(update, machine.has.isHotpatch() ? machine.has.baseline : machine.has);
        }
        machine.moveTo(update);
        world.installers.moved(machine, command);
        machine.installedAt = world.now;
        machine.aboutToCrash = update.harmful;

        machine.failed.remove(update);
        if (command == null) {
            machine.irregular.begin();
        } else {
            machine.succeeded(world.now);
        }
        send(machine, command, update.isHotpatch() ? Outcome.INSTALLED : Outcome.RESTARTED, update.kb, null);
    }

    /// @param command null for a removal by hand
    void uninstall(Machine machine, Command command) {
        Update removed = machine.has;
        Update left = removed.isHotpatch() ? removed.baseline : machine.replaced.get(removed);
        if (left == null) {
            if (command != null) {
                machine.refusedRemoval = true;
                machine.irregular.begin();
                send(machine, command, Outcome.FAILED, removed.kb, "not removable; it is part of the image");
            }
            return;
        }
        if (removed.equals(removed.baseline)) {
            world.log(machine, "loses its baseline");
        }
        machine.lost = machine.lost == null && !removed.isHotpatch() ? removed : machine.lost;
        machine.everLost |= machine.lost != null;
        boolean isWanted = command != null || world.undone.contains(removed);
        if (!isWanted) {
            machine.removedByHand.add(removed);
            addEvidence(machine, Machine.Sign.STRONG);
        }
        revert(machine, left);
        if (isWanted) {
            world.installers.removed(machine, removed);
        }
        send(machine, command, Outcome.RESTARTED, removed.kb, "uninstalled; " + machine.has.build());
    }

    void restart(Machine machine, RestartCause cause) {
        boolean explained = machine.agent != Machine.Agent.OLD;
        if (!explained || cause != RestartCause.CLEAN) {
            addEvidence(
                    machine,
                    explained && cause == RestartCause.STOP_ERROR
                            ? Machine.Sign.STRONG
                            : machine.restartedWith.add(machine.has)
                                    ? Machine.Sign.LONE_RESTART
                                    : Machine.Sign.REPEATED_RESTART);
            machine.lostPowerAt = cause == RestartCause.POWER_LOSS ? world.now : machine.lostPowerAt;
        }
        machine.aboutToCrash = false;
        reportRestart(machine, cause);
    }

    private void reportRestart(Machine machine, RestartCause cause) {
        send(
                machine,
                null,
                Outcome.RESTARTED,
                machine.has.kb,
                "restarted without a command",
                machine.agent == Machine.Agent.OLD ? null : cause,
                null);
    }

    private void addEvidence(Machine machine, Machine.Sign sign) {
        machine.evidence.add(new Machine.Evidence(
                machine.has,
                sign,
                world.now < machine.installedAt + HarmOracle.WATCH_MINUTES
                        // The first restart may have been with an earlier installation of this update.
                        && (sign != Machine.Sign.REPEATED_RESTART
                                || machine.had.get(machine.has) == machine.installedAt),
                world.now - machine.clockBehind));
    }

    void returnToSnapshot(Machine machine) {
        world.log(machine, "returns to its snapshot");
        world.others.reverted(machine);
        world.malfunctions.reverting(machine);
        world.backups.reverting(machine);
        revert(machine, machine.snapshot);
        send(machine, null, Outcome.ONLINE, machine.has.kb, "present");
    }

    private void revert(Machine machine, Update to) {
        machine.moveTo(to);
        world.installers.moved(machine, null);
        machine.installedAt = 0;
        machine.aboutToCrash = false;
        machine.irregular.begin();
    }

    void statePresent(Machine machine) {
        send(machine, null, Outcome.ONLINE, machine.has.kb, "present");
    }

    void setOutsideCluster(Machine machine, boolean outside) {
        machine.outsideCluster = outside;
        send(machine, null, Outcome.PROGRESS, null, outside ? "reporting; outside its cluster" : "reporting");
    }

    void setVbs(Machine machine, boolean stopped) {
        world.log("VBS", stopped ? "stops on" : "runs on", machine);
        machine.vbsStopped = stopped;
        machine.irregular.begin();
        send(machine, null, Outcome.PROGRESS, null, "reporting");
    }

    void switchOff(Machine machine, boolean signsOff) {
        world.log(machine, "is switched off");
        machine.off = true;
        if (signsOff) {
            signOff(machine);
        }
    }

    void switchOn(Machine machine) {
        world.log(machine, "is switched on");
        machine.off = false;
        Machine.Work work = machine.work;
        if (work == null) {
            signOn(machine);
            return;
        }
        machine.roleOfflineHours = 0;
        finish(machine);
        if (machine.off) {
            return;
        }
        if (work.restart() && work.action() == Command.Action.INSTALL && machine.lacks(work.update())) {
            machine.failing = null;
            machine.evidence.add(new Machine.Evidence(work.update(), Machine.Sign.STRONG, machine.overdue, world.now));
            if (machine.overdue) {
                machine.removedByHand.add(work.update());
            }
        }
        machine.unbootable = false;
        machine.overdue = false;
    }

    void setReportOnly(Machine machine, boolean reportOnly) {
        if (machine.reportOnly != reportOnly) {
            world.log(machine, reportOnly ? "only reports" : "carries out commands");
            machine.reportOnly = reportOnly;
            world.fleet.with(in -> {
                new AgentModes(in).record(machine.number, reportOnly);
                return in;
            });
        }
    }

    void signOn(Machine machine) {
        machine.signedOff = false;
        send(machine, null, Outcome.ONLINE, null, null);
    }

    private void signOff(Machine machine) {
        machine.signedOff = true;
        send(machine, null, Outcome.OFFLINE, null, null);
    }

    void heartbeats() {
        if (world.heartbeats) {
            List<Machine> up = world.machines.stream().filter(Machine::isUp).toList();
            up.forEach(machine -> machine.lastSeen = world.now);
            world.fleet.heartbeats(up.stream()
                    .map(machine -> new FleetUnderTest.Heartbeat(machine.number, machine.seq))
                    .toList());
        }
    }

    /// The last report arrives again, and so does a heartbeat that an OFFLINE report has overtaken.
    void repeat(Machine machine) {
        world.log("old messages of", machine, "arrive");
        world.fleet.report(machine.lastReport, machine.agent != Machine.Agent.OLD);
        if (machine.signedOff && world.heartbeats) {
            world.fleet.heartbeats(List.of(new FleetUnderTest.Heartbeat(machine.number, machine.seq - 1)));
        }
    }

    private void send(Machine machine, Command command, Outcome outcome, String kb, String state) {
        send(machine, command, outcome, kb, state, null, null);
    }

    private void send(
            Machine machine,
            Command command,
            Outcome outcome,
            String kb,
            String state,
            RestartCause cause,
            List<String> offered) {
        world.log(Stream.of(machine, "reports", outcome, command == null ? kb : command, state, cause, offered)
                .filter(Objects::nonNull)
                .toArray());
        machine.lastSeen = world.now;
        if (outcome == Outcome.RESTARTED || (outcome == Outcome.FAILED && kb == null)) {
            world.requests.restarted(machine);
        }
        machine.lastReport = new NodeReport(
                        machine.number,
                        ++machine.seq,
                        world.now - machine.clockBehind,
                        command == null ? 0 : command.id(),
                        kb,
                        outcome,
                        state,
                        0,
                        0,
                        outcome == Outcome.RESTARTED ? 60 : 0,
                        Node.Memory.ofVbs(machine.vbsStopped ? "configured" : "running"),
                        cause,
                        offered)
                .with(
                        command != null && outcome.installs()
                                ? world.others.installFurther(machine, command)
                                : List.of());
        world.fleet.report(machine.lastReport, machine.agent != Machine.Agent.OLD);
        world.backups.reported(machine);
    }
}
