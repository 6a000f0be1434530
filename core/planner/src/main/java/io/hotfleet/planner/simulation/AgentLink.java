package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.simulation.UpdateCycle;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.memory.VirtualTime.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The reports of one simulated machine. They wait while it is down or cut off. Simulated fleets have no heartbeats, so
/// OFFLINE and ONLINE are reported for it.
public final class AgentLink {
    private static final UpdateCycle NO_TIME = new UpdateCycle(0, 0, 0);

    private final SimulatedSite site;
    private final int number;
    private final List<Runnable> waiting = new ArrayList<>(0);
    private int seq;
    private boolean isAway;
    private boolean isCutOff;
    private Node.@Nullable Memory memory;

    AgentLink(SimulatedSite site, int number) {
        this.site = site;
        this.number = number;
        Node known = site.time.fleet().node(number);
        this.seq = known.seq();
        this.isAway = !known.online();
    }

    public void setCutOff(boolean now) {
        isCutOff = now;
        update();
    }

    /// Reports whether VBS runs, as every later report does.
    public void reportVbs(String fact) {
        memory = new Node.Memory(fact, 0, 0, 0);
        sendPresence(Outcome.ONLINE, null);
    }

    /// Reports the update that is in effect, which need not be the last one that was installed.
    public void reportPresent(String kb) {
        send(site.time.minute(), 0, kb, new AgentAnswer(Outcome.ONLINE, "present", null, null), NO_TIME, null);
    }

    void reportMembership(boolean isInCluster) {
        String state = isInCluster ? ReportMeaning.REPORTING : ReportMeaning.OUTSIDE_CLUSTER;
        whenReachable(() ->
                send(site.time.minute(), 0, null, new AgentAnswer(Outcome.PROGRESS, state, null, null), NO_TIME, null));
    }

    /// Takes a step as soon as the machine can reach the services.
    public void whenReachable(Runnable step) {
        waiting.add(step);
        update();
    }

    /// Reports whether the machine is there, if that has changed, and then whatever has been waiting.
    public void update() {
        if (site.reportsEverything()) {
            site.time.at(site.time.minute(), Turn.REPORTS, this::flush);
        } else {
            flush();
        }
    }

    /// A command's result goes first, so that a crash follows the installation that caused it.
    void answer(Runnable report) {
        waiting.addFirst(report);
    }

    void notice(ReportCode code) {
        send(site.time.minute(), 0, null, new AgentAnswer(Outcome.PROGRESS, null, code, null), NO_TIME, null);
    }

    void send(Command command, AgentAnswer why) {
        if (isAwaited(command)) {
            send(site.time.minute(), command.id(), command.kb(), why, NO_TIME, null);
        }
    }

    /// @param end earlier than the job's if an outage has interrupted its restart
    void sendResult(AgentJob job, long end) {
        Command command = job.command();
        if (command != null && !isAwaited(command)) {
            return;
        }
        UpdateCycle took = job.cycle().shortened(Math.max(0, job.end() - end));
        NodeReport result = new NodeReport(
                        number,
                        ++seq,
                        took.downSeconds() > 0 ? end : site.time.minute(),
                        command == null ? 0 : command.id(),
                        job.work().kb(),
                        job.work().restarts() ? Outcome.RESTARTED : Outcome.INSTALLED,
                        null,
                        took.drainSeconds(),
                        took.installSeconds(),
                        Math.max(0, took.downSeconds()),
                        memory)
                .with(command == null ? List.of() : OtherResult.allInstalled(command));
        site.conditions.finished(site.machine(number), job, result);
        site.conditions.deliver(result, site.time);
    }

    void reportRestart(Downtime.Reason reason, @Nullable String running) {
        long from = site.time.minute();
        waiting.add(() -> {
            long end = site.machine(number).endOfDowntime(from, reason).orElseThrow();
            send(
                    end,
                    0,
                    running,
                    new AgentAnswer(Outcome.RESTARTED, null, ReportCode.UNPROMPTED_RESTART, null),
                    new UpdateCycle(0, 0, (int) Minutes.seconds(end - from)),
                    cause(reason));
        });
    }

    private boolean isAwaited(Command command) {
        return !site.reportsEverything() || site.time.fleet().isOpen(command);
    }

    private void flush() {
        Optional<Downtime.Reason> down = site.machine(number).currentDowntime().map(Downtime::reason);
        if (!site.reportsEverything() && down.equals(Optional.of(Downtime.Reason.UPDATE))) {
            return;
        }
        boolean wasAway = isAway;
        isAway = down.isPresent() || isCutOff;
        if (isAway && !wasAway) {
            // The cause of a failure would make it evidence against an update.
            RestartCause cause = cause(down.orElse(Downtime.Reason.OFFLINE));
            sendPresence(Outcome.OFFLINE, site.reportsEverything() || cause == RestartCause.CLEAN ? cause : null);
        } else if (wasAway && !isAway) {
            sendPresence(Outcome.ONLINE, null);
        }
        while (!isAway && !waiting.isEmpty()) {
            waiting.removeFirst().run();
        }
    }

    private void sendPresence(Outcome outcome, @Nullable RestartCause cause) {
        send(site.time.minute(), 0, null, new AgentAnswer(outcome, null, null, null), NO_TIME, cause);
    }

    private void send(
            long at,
            long command,
            @Nullable String kb,
            AgentAnswer what,
            UpdateCycle took,
            @Nullable RestartCause cause) {
        ReportMeaning meaning =
                what.code() == null ? ReportMeaning.ofText(what.state()) : new ReportMeaning(what.code(), null);
        site.conditions.deliver(
                new NodeReport(
                        number,
                        ++seq,
                        at,
                        command,
                        kb,
                        what.outcome(),
                        what.state(),
                        0,
                        0,
                        took.downSeconds(),
                        memory,
                        cause,
                        what.offered(),
                        List.of(),
                        meaning),
                site.time);
    }

    /// What Windows, or a machine's silence, shows of the reason.
    public static RestartCause cause(Downtime.Reason reason) {
        return switch (reason) {
            case UPDATE, REQUESTED, SHUTDOWN -> RestartCause.CLEAN;
            case STOP_ERROR -> RestartCause.STOP_ERROR;
            case POWER_LOSS, OFFLINE, BOOT_LOOP, CLUSTER_SERVICE -> RestartCause.POWER_LOSS;
        };
    }
}
