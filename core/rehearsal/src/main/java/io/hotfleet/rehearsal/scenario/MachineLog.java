package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.node.memory.Installation;
import io.hotfleet.node.signal.FaultPeriod;
import io.hotfleet.node.workflow.Journal;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.planner.simulation.FleetDowntimes;
import io.hotfleet.report.scenario.ClusterTimeline.Activity;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What one simulated machine went through in a scenario, by its own records.
///
/// @param ordered those of its downtimes that are restarts which Hotfleet ordered
/// @param drains see [FleetDowntimes#drain]
/// @param stoppedServices the times in which the fault `service` had stopped a service, while Windows ran
/// @param running the updates that are in effect at the end: that of its files, and its hotpatch
/// @param harmedSince when a faulty update first had an effect on it
/// @param updates the releases of Windows that it installed or removed, oldest first
/// @param refusals by their minutes, why the agent's last check called restarts off
/// @param reconnections when its reconnect script has ended
public record MachineLog(
        List<Downtime> downtimes,
        List<Downtime> ordered,
        List<Downtime> drains,
        List<Downtime> stoppedServices,
        List<Period> periods,
        List<String> running,
        Optional<Instant> harmedSince,
        List<Journal.Update> updates,
        Map<Instant, AgentAnswer> refusals,
        List<Instant> reconnections) {
    /// Work that can make a machine install, remove or restart.
    ///
    /// @param endSeconds when the update was installed or given up, or the machine went down
    /// @param kb the update to install; null for a restart or a removal
    /// @param ordered whether it is a command of Hotfleet's
    /// @param drains whether a cluster node moves its guests away for it
    public record Request(
            long atSeconds,
            long drainedSeconds,
            long endSeconds,
            @Nullable String kb,
            boolean ordered,
            boolean drains) {
        /// Finds the end in the node's journal.
        public static Request of(
                Node node, long atSeconds, long drainedSeconds, @Nullable String kb, boolean ordered, boolean drains) {
            Stream<Long> installed = node.journal().updates().stream()
                    .filter(update -> update.kb().equals(kb))
                    .map(Journal.Update::atSeconds);
            Stream<Long> ended = node.journal().events().stream()
                    .filter(event -> kb == null || event.kb().equals(kb))
                    .filter(event -> List.of(
                                    Journal.Kind.FAILED, Journal.Kind.OFFER_IGNORED, Journal.Kind.INSTALLED_ALREADY)
                            .contains(event.kind()))
                    // A later offer that the busy node ignores does not end this work.
                    .filter(event -> event.kind() != Journal.Kind.OFFER_IGNORED || event.atSeconds() == atSeconds)
                    .map(Journal.Event::atSeconds);
            long end = Stream.of(
                            installed,
                            ended,
                            node.journal().downtimes().stream().map(Downtime::fromSeconds))
                    .flatMap(times -> times)
                    .filter(time -> time >= atSeconds)
                    .min(Comparator.naturalOrder())
                    .orElse(Downtime.LASTING);
            return new Request(atSeconds, drainedSeconds, Minutes.seconds(Minutes.notBefore(end)), kb, ordered, drains);
        }

        public static List<Downtime> drainsOf(List<Request> requests) {
            return requests.stream()
                    .filter(Request::drains)
                    .map(request -> FleetDowntimes.drain(request.atSeconds(), request.endSeconds()))
                    .toList();
        }
    }

    /// @param node at the scenario's end
    public static MachineLog of(
            Node node,
            List<Request> requests,
            Map<Instant, AgentAnswer> refusals,
            List<Instant> reconnections,
            Instant end) {
        Installation has = node.state() instanceof NodeState.Restarting ? node.installation() : node.running();
        List<Journal.Update> updates = node.journal().updates().stream()
                .filter(update -> update.how() != Journal.How.OTHER)
                .toList();
        return of(
                FaultPeriod.absences(node),
                requests,
                List.of(has.release(), has.newest()),
                FaultPeriod.of(node),
                updates,
                refusals,
                reconnections,
                end);
    }

    /// @param requests in order of time
    static MachineLog of(
            List<Downtime> all,
            List<Request> requests,
            List<String> running,
            List<FaultPeriod> faults,
            List<Journal.Update> updates,
            Map<Instant, AgentAnswer> refusals,
            List<Instant> reconnections,
            Instant end) {
        long endSeconds = end.getEpochSecond();
        List<Downtime> downtimes = all.stream()
                .filter(down -> down.fromSeconds() < endSeconds)
                .sorted(Comparator.comparingLong(Downtime::fromSeconds))
                .toList();
        List<Downtime> ordered = new ArrayList<>();
        List<Period> periods = new ArrayList<>();
        for (Downtime down : downtimes) {
            Optional<Request> cause = cause(down, requests);
            if (cause.filter(Request::ordered).isPresent()) {
                ordered.add(down);
            }
            periods.add(period(
                    down.reason().isOrderly() ? Activity.RESTARTING : Activity.DOWN,
                    Minutes.seconds(Minutes.notBefore(down.fromSeconds())),
                    Math.min(down.toSeconds(), endSeconds),
                    cause.map(Request::kb).orElse(null)));
        }
        for (Request request : requests) {
            long last = Math.min(request.endSeconds(), endSeconds);
            periods.add(period(
                    Activity.DRAINING, request.atSeconds(), Math.min(request.drainedSeconds(), last), request.kb()));
            if (request.kb() != null) {
                periods.add(period(Activity.INSTALLING, request.drainedSeconds(), last, request.kb()));
            }
        }
        periods.removeIf(period -> !period.from().isBefore(period.to()));
        periods.sort(Comparator.comparing(Period::from));
        return new MachineLog(
                downtimes,
                ordered,
                Request.drainsOf(requests),
                faults.stream()
                        .filter(fault -> fault.kind() == UpdateFault.Kind.SERVICE && fault.fromSeconds() < endSeconds)
                        .map(fault ->
                                new Downtime(fault.fromSeconds(), fault.toSeconds(), Downtime.Reason.CLUSTER_SERVICE))
                        .toList(),
                periods,
                isUnfinished(downtimes) ? List.of() : running,
                firstHarm(faults, downtimes, endSeconds),
                updates,
                refusals,
                reconnections);
    }

    /// The downtime that the count of outages sees in a minute.
    Optional<Downtime> downtimeAt(Instant minute) {
        long seconds = minute.getEpochSecond();
        return downtimes.reversed().stream()
                .filter(down -> down.covers(seconds))
                .findFirst();
    }

    /// Whether the machine has not been up since it went down for an update.
    private static boolean isUnfinished(List<Downtime> downtimes) {
        long since = Downtime.LASTING;
        for (Downtime down : downtimes.reversed()) {
            if (down.toSeconds() == since && down.reason() != Downtime.Reason.CLUSTER_SERVICE) {
                if (down.reason() == Downtime.Reason.UPDATE) {
                    return true;
                }
                since = down.fromSeconds();
            }
        }
        return false;
    }

    /// The latest request that can explain an orderly restart.
    private static Optional<Request> cause(Downtime down, List<Request> requests) {
        return requests.reversed().stream()
                .filter(request -> switch (down.reason()) {
                    case UPDATE ->
                        request.atSeconds() <= down.fromSeconds()
                                && (request.ordered() || request.endSeconds() >= down.fromSeconds());
                    case REQUESTED -> request.atSeconds() == down.fromSeconds() && request.kb() == null;
                    default -> false;
                })
                .findFirst();
    }

    /// A crash is among the downtimes. Any other fault shows once its delay has passed.
    private static Optional<Instant> firstHarm(List<FaultPeriod> faults, List<Downtime> downtimes, long endSeconds) {
        Stream<Long> crashes = downtimes.stream()
                .filter(down ->
                        down.reason() == Downtime.Reason.STOP_ERROR || down.reason() == Downtime.Reason.BOOT_LOOP)
                .map(Downtime::fromSeconds);
        Stream<Long> symptoms = faults.stream()
                .filter(fault -> !fault.kind().stopsWindows())
                .map(FaultPeriod::fromSeconds)
                .filter(time -> time < endSeconds);
        return Stream.concat(crashes, symptoms).min(Comparator.naturalOrder()).map(Instant::ofEpochSecond);
    }

    private static Period period(Activity activity, long fromSeconds, long toSeconds, @Nullable String kb) {
        return new Period(activity, Instant.ofEpochSecond(fromSeconds), Instant.ofEpochSecond(toSeconds), kb);
    }
}
