package io.hotfleet.benchmarks.months;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.planner.action.OtherOffers;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.machine.ReportRefused;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.planner.simulation.AgentJob;
import io.hotfleet.planner.simulation.Conditions;
import io.hotfleet.planner.simulation.SimulatedMachine;
import io.hotfleet.planner.simulation.SimulatedSite;
import io.hotfleet.planner.simulation.WorkDurations;
import io.hotfleet.planner.slot.SlotGrants;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Adds the benchmark's faults to the simulated agent, and the network of a real fleet: heartbeats, a slot for each
/// command, and reports that wait while the service is unreachable.
final class Agents implements Conditions {
    private static final Duration LEASE = Duration.ofHours(4);
    private static final int LATE_MINUTES = 15;
    private static final int ATTEMPT_MINUTES = 3;
    private static final int HOTPATCH_MINUTES = 5;
    private static final int CUMULATIVE_MINUTES = 25;
    private static final int RESTART_MINUTES = 6;

    private final World world;
    private final SimulatedSite site;
    private final Map<Server, Command> commands = new HashMap<>();
    private final Set<Server> harmed = new HashSet<>();

    Agents(World world) {
        this.world = world;
        // A restart is a silence here, which the engine has to notice by itself.
        Assumptions assumed =
                new Assumptions(fixed(HOTPATCH_MINUTES), fixed(CUMULATIVE_MINUTES), fixed(0), fixed(0), Map.of());
        this.site = new SimulatedSite(world.time, WorkDurations.usual(assumed), SimulatedSite.Reporting.RESULTS, this);
    }

    private static Assumptions.Span fixed(int minutes) {
        return new Assumptions.Span(minutes * 60, true);
    }

    void run(Server server) {
        world.fleet.heartbeat(server.number, server.seq);
        while (!server.outbox.isEmpty() && server.isReachable(world.now)) {
            server.outbox.remove().run();
        }
    }

    void whenReachable(Server server, Runnable step) {
        if (server.isReachable(world.now)) {
            step.run();
        } else {
            server.outbox.add(step);
        }
    }

    void receive(Command command) {
        Server server = world.servers.get(command.machine() - 1);
        if (server.working || !server.isReachable(world.now) || command.at() > world.now) {
            return;
        }
        server.working = true;
        commands.put(server, command);
        site.receive(command);
    }

    @Override
    public Optional<AgentAnswer> obstacle(SimulatedMachine machine, Command command) {
        Server server = world.servers.get(command.machine() - 1);
        int attempt = server.attempts++;
        for (Fault fault : List.of(Fault.UNREACHABLE_SOURCE, Fault.FULL_DISK)) {
            if (attempt == 0 && world.scenario.strikes(fault, server.number, world.month, 0)) {
                server.faults.add(fault);
            }
        }
        if (world.now - command.at() > LATE_MINUTES
                || world.fleet.requestSlot(server.number, "agent", LEASE) instanceof SlotGrants.Refused) {
            return Optional.of(AgentAnswer.deferred("no slot", null));
        }
        if (server.faults.contains(Fault.PENDING_RESTART) && !command.restart()) {
            return deferred(ReportCode.RESTART_PENDING);
        }
        return command.action() == Command.Action.UNINSTALL
                ? Optional.empty()
                : installationFault(server, command, attempt);
    }

    private Optional<AgentAnswer> installationFault(Server server, Command command, int attempt) {
        if (server.faults.contains(Fault.UNREACHABLE_SOURCE)) {
            return cannotPrepare(ReportCode.SOURCE_UNREACHABLE);
        }
        if (!world.vendor.offeredTo(server, world.month, world.now).contains(command.kb())) {
            return deferred(ReportCode.NOT_OFFERED);
        }
        if (server.faults.contains(Fault.FULL_DISK)) {
            return cannotPrepare(ReportCode.DISK_FULL);
        }
        if (server.faults.contains(Fault.BROKEN)
                || world.scenario.strikes(Fault.FAILED_INSTALLATION, server.number, world.month, attempt)) {
            server.troubledAt = world.now;
            return Optional.of(AgentAnswer.failed(null));
        }
        return Optional.empty();
    }

    /// The search finds it within six hours, in place of any earlier one.
    void findDotNet(Server server, String kb) {
        world.after(
                World.HOUR * (1L + server.number % 6),
                () -> whenReachable(server, () -> new OtherOffers(world.fleet.context())
                        .record(server.number, List.of(new OtherOffer(kb, true)))));
    }

    private static Optional<AgentAnswer> deferred(ReportCode code) {
        return Optional.of(AgentAnswer.deferred(code.name(), code));
    }

    private Optional<AgentAnswer> cannotPrepare(ReportCode code) {
        return world.scenario.oldAgent() ? Optional.of(AgentAnswer.failed(null)) : deferred(code);
    }

    @Override
    public void began(SimulatedMachine machine, AgentJob job) {
        Server server = world.servers.get(machine.number() - 1);
        if (!job.removes()
                && world.bad != null
                && world.bad.reaches(server, Objects.requireNonNull(job.work().kb()))) {
            harmed.add(server);
        }
    }

    @Override
    public void deliver(NodeReport report, VirtualTime time) {
        Server server = world.servers.get(report.machine() - 1);
        Command command = Objects.requireNonNull(commands.get(server));
        if (report.outcome().installs()) {
            world.after(0, () -> whenReachable(server, () -> takeEffect(server, command, report.outcome())));
        } else if (report.command() != 0) {
            answer(
                    server,
                    command,
                    minutesToFail(report) - 1,
                    report.outcome(),
                    report.meaning().code());
        }
    }

    private static int minutesToFail(NodeReport report) {
        if (report.outcome() == Outcome.FAILED) {
            return HOTPATCH_MINUTES;
        }
        return report.is(ReportCode.SOURCE_UNREACHABLE) || report.is(ReportCode.DISK_FULL) ? ATTEMPT_MINUTES : 1;
    }

    private void takeEffect(Server server, Command command, Outcome outcome) {
        if (harmed.remove(server)) {
            Objects.requireNonNull(world.bad).harm(server, command.kb());
        }
        if (server.unbootable) {
            return;
        }
        boolean removes = command.action() == Command.Action.UNINSTALL;
        server.kb = removes ? world.vendor.release(command.kb()).baseline() : command.kb();
        if (!removes) {
            world.results.getLast().installed(server);
        }
        if (command.restart()) {
            server.recover(Fault.PENDING_RESTART, world.now);
            world.silence(server, RESTART_MINUTES);
        }
        answer(server, command, 0, outcome, removes ? ReportCode.UNINSTALLED : null);
    }

    private void answer(Server server, Command command, int minutes, Outcome outcome, @Nullable ReportCode code) {
        world.after(
                minutes,
                () -> whenReachable(server, () -> {
                    server.working = false;
                    world.fleet.releaseSlot(server.number);
                    send(server, command, command.kb(), outcome, code, null);
                }));
    }

    /// A restart without a command, which by itself is too short to be noticed as silence.
    void restarted(Server server, RestartCause cause) {
        if (server.isRunning()) {
            String running = server.kb;
            server.recover(Fault.PENDING_RESTART, world.now);
            whenReachable(
                    server, () -> send(server, null, running, Outcome.RESTARTED, ReportCode.UNPROMPTED_RESTART, cause));
        }
    }

    /// The agent of the backup knows nothing of the command, and states the earlier update.
    void restore(Server server) {
        server.unbootable = false;
        server.working = false;
        whenReachable(server, () -> send(server, null, server.kb, Outcome.ONLINE, ReportCode.PRESENT, null));
    }

    private void send(
            Server server,
            @Nullable Command command,
            String kb,
            Outcome outcome,
            @Nullable ReportCode code,
            @Nullable RestartCause cause) {
        world.log(server, outcome + " " + kb + (code == null ? "" : " " + (cause == null ? code : cause)));
        world.fleet.heartbeat(server.number, server.seq);
        try {
            world.fleet.report(
                    new NodeReport(
                            server.number,
                            ++server.seq,
                            world.now,
                            command == null ? 0 : command.id(),
                            kb,
                            outcome,
                            code == null ? null : code.name(),
                            0,
                            0,
                            command != null && outcome == Outcome.RESTARTED ? RESTART_MINUTES * 60 : 0,
                            null,
                            cause,
                            code == ReportCode.NOT_OFFERED
                                    ? world.vendor.offeredTo(server, world.month, world.now)
                                    : null,
                            command != null
                                            && outcome.installs()
                                            && !command.others().isEmpty()
                                    ? OtherResult.allInstalled(command)
                                    : List.of(),
                            new ReportMeaning(code, null)),
                    true);
        } catch (ReportRefused e) {
            // The agent drops the result of a command that has ended, and states what the server has instead.
            if (command == null) {
                throw e;
            }
            world.log(server, e);
            send(server, null, server.kb, Outcome.ONLINE, ReportCode.PRESENT, null);
        }
    }
}
