package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.node.memory.MemoryView;
import io.hotfleet.node.memory.MemoryView.Counters;
import io.hotfleet.node.protocol.UpdateReport;
import io.hotfleet.node.protocol.UpdateReport.Outcome;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.Journal;
import io.hotfleet.node.workflow.Journal.Cause;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.simulator.client.LiveFeed;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.SimulatedFleet.Place;
import io.hotfleet.simulator.fleet.node.InputForm;
import io.hotfleet.simulator.fleet.node.InputLog;
import io.hotfleet.simulator.fleet.node.InputLog.Logged;
import io.hotfleet.simulator.fleet.node.InputLog.Unreported;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.fleet.sharding.Shard;
import io.quarkus.logging.Log;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reports the restarts that no command asked for: a crash caused by a faulty hotpatch, a loss of power, and a restart
/// or withdrawal by hand. In an attached fleet it also reports installations by hand.
/// Only nodes with an input that is marked as unreported are looked at.
@NullMarked
@ApplicationScoped
class UnpromptedReports {
    /// The most inputs that one exchange looks at.
    private static final int INPUTS_MAX = 10_000;
    /// With this state, a report names the update that was running, and does not claim to have installed it.
    private static final String UNPROMPTED = "restarted without a command";

    private final NodeCache nodes;
    private final InputLog log;
    private final LiveFeed feed;

    UnpromptedReports(NodeCache nodes, InputLog log, @RestClient LiveFeed feed) {
        this.nodes = nodes;
        this.log = log;
        this.feed = feed;
    }

    private sealed interface Effect {
        /// The node is down or cut off, or its crash is still to come.
        record Pending() implements Effect {}

        record None() implements Effect {}

        /// @param state null for an installation, as is `cause`
        /// @param downSeconds 0 for a hotpatch
        record Ended(
                String kb,
                @Nullable String state,
                @Nullable Cause cause,
                long atSeconds,
                int downSeconds,
                String vbs,
                Counters memory)
                implements Effect {}
    }

    List<Unreported> waiting(Present present, Shard share) {
        long fleet = present.fleet().number();
        return log.unreported(fleet, INPUTS_MAX).stream()
                .filter(input -> share.has(fleet, input.key().node()))
                .toList();
    }

    /// Returns how many reports were sent.
    int send(Present present, FleetId there, List<Unreported> inputs) {
        int sent = 0;
        for (Unreported input : inputs) {
            Optional<Place> place = present.fleet().find(input.key().node());
            if (place.isEmpty()) {
                log.reported(input);
            } else {
                switch (nodes.<Effect>now(present, place.get(), node -> effect(input, node))) {
                    case Effect.Pending _ -> {}
                    case Effect.None _ -> log.reported(input);
                    case Effect.Ended ended -> {
                        deliver(present, there, input, ended);
                        sent++;
                    }
                }
            }
        }
        return sent;
    }

    private static Effect effect(Unreported input, Node node) {
        boolean isDown = node.state() instanceof NodeState.Restarting;
        if ((isDown && input.reportSeq() == null) || node.faults().containsKey(Fault.PARTITION)) {
            return new Effect.Pending();
        }
        Logged logged = input.logged();
        if (wasIgnored(logged, node)) {
            return new Effect.None();
        }
        return switch (logged.input().type()) {
            case WITHDRAWAL -> withdrawal(logged, node);
            case RESTART -> firstRestart(logged, node, Cause.CLEAN, false);
            case FAULT ->
                logged.input().restarts()
                        ? firstRestart(
                                logged, node, Cause.POWER_LOSS, node.faults().containsKey(Fault.POWER_LOSS))
                        : new Effect.None();
            case OFFER ->
                input.installs()
                        ? installation(logged, node)
                        : firstRestart(
                                logged,
                                node,
                                Cause.STOP_ERROR,
                                node.willCrash() || ReportDraft.isUnderWay(node.state()));
            case HEAL, ENTITLEMENT, VBS, OFFLINE, SHUTDOWN, ONLINE, RESTART_REFUSED, RECONNECT -> new Effect.None();
        };
    }

    /// Whether it offered an update that the node had begun earlier. That work has its own reports.
    private static boolean wasIgnored(Logged logged, Node node) {
        List<Journal.Event> events = node.journal().events().stream()
                .filter(event -> event.kb().equals(logged.input().kb()))
                .toList();
        return logged.input().type() == InputForm.Type.OFFER
                && events.stream().anyMatch(event -> event.atSeconds() < logged.atSeconds())
                && events.stream()
                        .anyMatch(event ->
                                event.kind() == Journal.Kind.OFFER_IGNORED && event.atSeconds() == logged.atSeconds());
    }

    private static Effect installation(Logged logged, Node node) {
        return node.journal().updates().stream()
                .filter(update -> update.atSeconds() >= logged.atSeconds()
                        && update.kb().equals(logged.input().kb()))
                .findFirst()
                .map(update -> ended(node, update.kb(), null, null, update.atSeconds()))
                .orElse(ReportDraft.isUnderWay(node.state()) ? new Effect.Pending() : new Effect.None());
    }

    private static Effect withdrawal(Logged logged, Node node) {
        return node.journal().updates().stream()
                .filter(update -> update.how() == Journal.How.UNINSTALLED && update.atSeconds() == logged.atSeconds())
                .findFirst()
                .map(update -> ended(node, update.kb(), "uninstalled", Cause.CLEAN, update.atSeconds()))
                .orElse(new Effect.None());
    }

    private static Effect firstRestart(Logged logged, Node node, Cause cause, boolean mayStillCome) {
        return node.journal().restarts().stream()
                .filter(restart -> restart.cause() == cause && restart.atSeconds() >= logged.atSeconds())
                .filter(restart -> cause != Cause.STOP_ERROR
                        || restart.kb().equals(logged.input().kb()))
                .findFirst()
                .map(restart -> ended(node, restart.kb(), UNPROMPTED, cause, restart.atSeconds()))
                .orElse(mayStillCome ? new Effect.Pending() : new Effect.None());
    }

    /// The report has the time at which the node was up again, however long ago that is.
    private static Effect ended(Node node, String kb, @Nullable String state, @Nullable Cause cause, long atSeconds) {
        long upSeconds = node.journal().downtimes().stream()
                .filter(down -> down.fromSeconds() == atSeconds && down.toSeconds() != NodeState.NEVER)
                .mapToLong(Downtime::toSeconds)
                .max()
                .orElse(atSeconds);
        return new Effect.Ended(
                kb,
                state,
                cause,
                upSeconds,
                (int) (upSeconds - atSeconds),
                ReportDraft.vbs(node),
                MemoryView.counters(node.memory()));
    }

    /// A report that patch-service refuses, for example of a machine that it does not have, is not sent again.
    private void deliver(Present present, FleetId there, Unreported input, Effect.Ended restart) {
        UpdateReport report = new UpdateReport(
                input.key().node(),
                log.reportNumber(input),
                Instant.ofEpochSecond(restart.atSeconds()),
                0,
                restart.kb(),
                restart.cause() == null && restart.downSeconds() == 0 ? Outcome.INSTALLED : Outcome.RESTARTED,
                restart.state(),
                0,
                ReportDraft.downSeconds(present, restart.atSeconds(), restart.downSeconds()),
                restart.vbs(),
                restart.memory().hooks(),
                restart.memory().patchKib(),
                restart.memory().retainedKib(),
                restart.cause(),
                List.of());
        try {
            feed.report(there, List.of(report));
        } catch (CallRefused e) {
            Log.warnf(
                    "patch-service rejected the restart report of %s, which is dropped: %s",
                    report.machine(), e.getMessage());
        }
        log.reported(input);
    }
}
