package io.hotfleet.planner.model;

import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.model.FleetUnderTest.StepVerdict;
import io.hotfleet.planner.model.HostWorld.Feature;
import io.hotfleet.planner.model.VirtualEstate.Job;
import io.hotfleet.planner.model.VirtualEstate.Server;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// What happens on the machines of a [HostHistory], and what their agents report.
///
/// The agents follow `testing/contract/README.md`: a host lists its guests before each request for a slot, and renews
/// that slot just before it restarts. Just after its boot it lists none, and then each guest that starts.
final class HostAgents {
    private static final int WATCH_MINUTES = 30;
    private static final int SLOW_MINUTES = 100;

    private final HostWorld world;
    private final VirtualEstate estate;
    private final Dice dice;
    private final HostOperator operator;
    private final HostOracle oracle;

    HostAgents(HostWorld world, HostOperator operator, HostOracle oracle) {
        this.world = world;
        this.estate = world.estate;
        this.dice = world.dice;
        this.operator = operator;
        this.oracle = oracle;
    }

    void signOn() {
        estate.servers.forEach(server -> report(server, null, Outcome.ONLINE, null, null, null));
        estate.hosts.forEach(this::listGuests);
    }

    /// Without heartbeats, only a report shows that a machine is up after a withdrawn restart.
    void reportIdle() {
        estate.servers.stream()
                .filter(server -> server.up && server.job == null)
                .forEach(server -> report(server, null, Outcome.ONLINE, null, null, null));
    }

    /// Machines boot, send heartbeats, and state their updates after a restore.
    void beforeRound() {
        estate.servers.forEach(this::bootIfDue);
        estate.hosts.forEach(this::startOtherVms);
        if (!world.has(Feature.NO_HEARTBEATS)) {
            world.fleet.heartbeats(estate.servers.stream()
                    .filter(server -> server.up)
                    .map(server -> new FleetUnderTest.Heartbeat(server.number, server.seq))
                    .toList());
        }
        for (Server server : estate.servers) {
            if (server.up && server.job == null && operator.missing.remove(server)) {
                report(server, null, Outcome.ONLINE, server.has.kb, "present", null);
            }
        }
    }

    /// Machines go on with their work, and begin new work.
    void afterRound() {
        estate.servers.forEach(this::continueIfDue);
        for (Command command : world.fleet.feed()) {
            Update update = command.kb() == null ? null : world.vendor.find(command.kb());
            begin(estate.servers.get(command.machine() - 1), command, command.action(), update);
        }
        if (world.has(Feature.EXTERNAL_INSTALLER)) {
            estate.servers.stream()
                    .filter(server -> !server.isPatched())
                    .forEach(server -> begin(server, null, Command.Action.INSTALL, server.due));
        }
    }

    void happen(Server server) {
        boolean mayFail = world.has(Feature.FAULTS) && server.up;
        if (world.has(Feature.MOVES) && dice.oneIn(4)) {
            move(server, dice.pick(estate.hosts));
        } else if (mayFail && dice.oneIn(10)) {
            world.log(server, "fails");
            estate.servers.forEach(any -> any.isHarmed = false);
            goDown(server, true);
            server.upAt = world.now + dice.of(4, 12, 60);
        } else if (mayFail && dice.oneIn(3)) {
            estate.services.stream()
                    .filter(service -> service.name().equals(server.cluster)
                            && service.members().size() == 2
                            && service.witness() == null)
                    .forEach(this::toggleWitness);
        } else if (mayFail && server.cluster != null && dice.oneIn(6)) {
            togglePause(server);
        }
    }

    void endFaults() {
        estate.services.stream().filter(estate.withoutWitness::contains).forEach(this::toggleWitness);
        estate.servers.stream()
                .filter(server -> server.up && estate.paused.contains(server))
                .forEach(this::togglePause);
    }

    void listGuests(Server host) {
        if (!world.has(Feature.DECLARED_PLACEMENTS) && host.up && estate.hosts.contains(host)) {
            send(host, vmsOf(host));
        }
    }

    private List<ReportedVm> vmsOf(Server host) {
        Stream<ReportedVm> guests = estate.guestsOf(host).stream()
                .map(guest -> new ReportedVm(
                        guest.name.toUpperCase(Locale.ROOT), null, null, guest.isRunning(), guest.migrates(), false));
        return Stream.concat(guests, world.otherVms.on(host).stream().map(OtherVms.Vm::reported))
                .toList();
    }

    private void send(Server host, List<ReportedVm> vms) {
        host.lastList = vms;
        world.fleet.reportGuests(host.number, vms);
    }

    /// A host lists each change for a while after its boot, and after its repair.
    private void startOtherVms(Server host) {
        if (host.up && host.startsGuestsAt <= world.now) {
            world.otherVms.on(host).forEach(vm -> vm.running |= vm.returns);
        }
        boolean isWatching =
                world.now > host.bootedAt && world.now < Math.max(host.bootedAt, host.startsGuestsAt) + WATCH_MINUTES;
        if (isWatching && !vmsOf(host).equals(host.lastList)) {
            listGuests(host);
        }
    }

    private void togglePause(Server node) {
        boolean pauses = !estate.paused.remove(node) && estate.paused.add(node);
        String state = pauses ? ReportMeaning.PAUSED : ReportMeaning.REPORTING;
        world.log(node, state);
        report(node, null, Outcome.PROGRESS, null, state, null);
    }

    private void toggleWitness(VirtualEstate.Redundancy cluster) {
        cluster.members().stream().filter(node -> node.up).findFirst().ifPresent(node -> {
            boolean fails = !estate.withoutWitness.remove(cluster) && estate.withoutWitness.add(cluster);
            ReportMeaning.ReportCode code =
                    fails ? ReportMeaning.ReportCode.WITNESS_OFFLINE : ReportMeaning.ReportCode.WITNESS_ONLINE;
            world.log(node, code);
            NodeReport progress =
                    new NodeReport(node.number, ++node.seq, world.now, 0, null, Outcome.PROGRESS, null, 0, 0, 0, null);
            world.fleet.report(progress.restated(0, Outcome.PROGRESS, null, new ReportMeaning(code, null, null)), true);
        });
    }

    /// Only a nested host lists its guests at once, because the outer one asks for the slot.
    private void move(Server guest, Server to) {
        if (guest.host == null
                || !guest.up
                || !to.up
                || estate.hosts.contains(guest)
                || world.otherVms.hasCopy(guest)
                || to.startsGuestsAt > world.now) {
            return;
        }
        world.log(guest, "moves to", to);
        guest.host = to;
        if (world.has(Feature.DECLARED_PLACEMENTS)) {
            world.setPolicy(world.policy.with(PolicySetting.PLACEMENTS, estate.placements()));
        }
        estate.hosts.stream().filter(host -> host.host != null).forEach(this::listGuests);
    }

    private void begin(Server server, Command command, Command.Action action, Update update) {
        if (!server.up || server.job != null) {
            return;
        }
        boolean restart = command == null ? !update.isHotpatch() : command.restart();
        server.mayBeInterrupted = false;
        server.job = new Job(command, action, update, restart, world.now, world.now + dice.of(4, 12), true);
        if ((world.has(Feature.FAULTS) && dice.oneIn(10)) || !takeSlot(server)) {
            giveUp(server);
        } else {
            world.log(server, "begins", action, update == null ? "" : update.kind);
            oracle.checkBegin(server);
        }
    }

    private boolean takeSlot(Server server) {
        // A node's agent checks its own witness.
        if (estate.withoutWitness.stream().anyMatch(cluster -> cluster.members().contains(server))) {
            return false;
        }
        listGuests(server);
        boolean isAgent = server.job.command() != null;
        Optional<WaitCode> refusal = world.fleet.requestSlot(server.number, isAgent ? "agent" : "cau");
        if (refusal.isPresent() && isAgent) {
            world.log(server, "gets no slot:", refusal.get());
        }
        return refusal.isEmpty();
    }

    private void giveUp(Server server) {
        giveUp(server, false);
    }

    private void giveUp(Server server, boolean isWithdrawn) {
        Command command = server.job.command();
        endJob(server);
        if (isWithdrawn) {
            NodeReport deferral = new NodeReport(
                    server.number,
                    ++server.seq,
                    world.now,
                    command.id(),
                    command.kb(),
                    Outcome.DEFERRED,
                    null,
                    0,
                    0,
                    0,
                    null);
            ReportMeaning meaning = new ReportMeaning(ReportMeaning.ReportCode.WITHDRAWN, null, null);
            world.fleet.report(deferral.restated(command.id(), Outcome.DEFERRED, "withdrawn", meaning), true);
        } else if (command != null) {
            report(server, command, Outcome.DEFERRED, command.kb(), null, null);
        }
    }

    private void endJob(Server server) {
        server.job = null;
        server.restartedAt = Minutes.NEVER;
        world.fleet.releaseSlot(server.number);
    }

    private void continueIfDue(Server server) {
        if (server.job == null || !server.up || server.job.installedAt() > world.now) {
            return;
        }
        if (server.job.isDownloading() && !beginInstaller(server)) {
            return;
        }
        server.applied = server.job.update();
        if (!server.job.restart()) {
            finish(server);
        } else if (takeSlot(server)) {
            restart(server);
        } else {
            giveUp(server);
        }
    }

    /// Returns whether the installer has ended too. It takes no time, except on a slow machine.
    private boolean beginInstaller(Server server) {
        if (server.statesSteps()) {
            if (server.job.restart()) {
                listGuests(server);
            }
            StepVerdict result = world.fleet.requestStep(server.number, AgentStep.APPLY);
            oracle.checkStep(server, result);
            if (result != StepVerdict.GRANTED) {
                world.log("the installer of", server, "is", result);
                giveUp(server, result == StepVerdict.WITHDRAWN);
                return false;
            }
        }
        boolean isSlow = server.isSlow
                && server.job.action() == Command.Action.INSTALL
                && server.job.command() != null
                && !server.job.update().equals(server.applied);
        server.job = server.job.installingUntil(world.now + (isSlow ? SLOW_MINUTES : 0));
        return !isSlow;
    }

    private void restart(Server server) {
        world.log(server, "restarts");
        oracle.checkRestart(server);
        for (Server guest : estate.guestsOf(server)) {
            if (guest.migrates()) {
                guest.host = dice.find(
                                estate.hosts,
                                other -> other.cluster != null
                                        && !other.equals(server)
                                        && other.up
                                        && other.startsGuestsAt <= world.now)
                        .orElse(server);
            }
        }
        server.restartedAt = world.now;
        goDown(server, false);
        server.upAt = world.now + dice.of(4, 8);
    }

    private void finish(Server server) {
        Job job = server.job;
        endJob(server);
        server.applied = null;
        String state = null;
        if (job.action() == Command.Action.INSTALL) {
            server.has = job.update();
        } else if (job.action() == Command.Action.UNINSTALL) {
            // Either month began on the first baseline.
            server.has = world.vendor.updates.getFirst();
            state = "uninstalled; " + server.has.build();
        }
        world.log(server, "has finished");
        String kb = job.update() == null ? null : job.update().kb;
        report(server, job.command(), job.restart() ? Outcome.RESTARTED : Outcome.INSTALLED, kb, state, null);
    }

    private void goDown(Server server, boolean fails) {
        boolean hasFailed = server.up && fails;
        if (hasFailed) {
            server.failedAt = world.now;
        }
        if (hasFailed && world.has(Feature.NO_HEARTBEATS)) {
            report(server, null, Outcome.OFFLINE, null, null, null);
        }
        server.up = false;
        world.otherVms.on(server).forEach(vm -> vm.running = false);
        server.upAt = Minutes.NEVER;
        estate.guestsOf(server).forEach(guest -> goDown(guest, fails || guest.migrates()));
    }

    private void bootIfDue(Server server) {
        if (server.up || server.upAt > world.now) {
            return;
        }
        world.log(server, "is up");
        server.up = true;
        server.bootedAt = world.now;
        if (server.breaks && server.isRestarting() && server.job.action() == Command.Action.INSTALL) {
            world.log(server, "starts no virtual machine");
            server.breaks = false;
            server.startsGuestsAt = world.now + dice.of(20, 60, 100);
        }
        estate.guestsOf(server).forEach(guest -> guest.upAt = startOf(guest));
        if (server.host != null && server.startDelay > 0) {
            listGuests(server.host);
        }
        if (server.failedAt > 0) {
            report(server, null, Outcome.ONLINE, null, null, null);
        }
        if (server.isRestarting()) {
            if (!world.has(Feature.DECLARED_PLACEMENTS) && server.cluster == null) {
                send(server, List.of());
            } else if (server.startsGuestsAt > world.now) {
                // After a start, an agent reports every change of its list.
                listGuests(server);
            }
            finish(server);
        } else if (server.job != null) {
            giveUp(server);
        } else if (!server.isSaved) {
            reportPowerLoss(server);
        }
    }

    /// Nobody could notice a guest without heartbeats that stays off on a host that does not report it.
    private long startOf(Server guest) {
        boolean canBeMissed = !world.has(Feature.NO_HEARTBEATS) || !world.has(Feature.DECLARED_PLACEMENTS);
        if (canBeMissed && guest.host.startsGuestsAt > world.now) {
            guest.failedAt = world.now;
            return guest.host.startsGuestsAt;
        }
        return world.now + guest.startDelay;
    }

    private void reportPowerLoss(Server server) {
        report(server, null, Outcome.RESTARTED, server.has.kb, "restarted without a command", RestartCause.POWER_LOSS);
        // Several failures can be an outage of the site, and after a move the engine may not know the new host yet.
        server.isHarmed |= server.isPatched()
                && server.host == null
                && !world.has(Feature.MOVES)
                && estate.servers.stream().filter(one -> one.failedAt > 0).count() < 3;
    }

    private void report(Server server, Command command, Outcome outcome, String kb, String state, RestartCause cause) {
        if (outcome == Outcome.RESTARTED) {
            operator.toRestart.remove(server);
        }
        if (outcome.installs() && server.has.kb.equals(kb)) {
            operator.missing.remove(server);
        }
        world.fleet.report(
                new NodeReport(
                        server.number,
                        ++server.seq,
                        world.now,
                        command == null ? 0 : command.id(),
                        kb,
                        outcome,
                        state,
                        0,
                        0,
                        outcome == Outcome.RESTARTED ? 60 : 0,
                        null,
                        cause,
                        null),
                true);
    }
}
