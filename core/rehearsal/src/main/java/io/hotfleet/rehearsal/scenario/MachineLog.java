package io.hotfleet.rehearsal.scenario;

import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.node.signal.ActiveFault;
import io.hotfleet.node.workflow.Journal;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.report.scenario.ClusterTimeline.Activity;
import io.hotfleet.report.scenario.ClusterTimeline.Period;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What one simulated node went through in a scenario, by its own records.
///
/// @param ordered those of its downtimes that are restarts which Hotfleet ordered
/// @param running the updates that are in effect at the end: that of its files, and its hotpatch
/// @param harmedSince when a faulty update first had an effect on it
public record MachineLog(
        List<Downtime> downtimes,
        List<Downtime> ordered,
        List<Period> periods,
        List<String> running,
        Optional<Instant> harmedSince) {

    /// An input that can make a node install, remove or restart.
    ///
    /// @param kb the update to install; null for a restart or a removal
    /// @param ordered whether it is a command of Hotfleet's
    public record Request(long atSeconds, @Nullable String kb, boolean ordered) {}

    /// @param node at the scenario's end
    /// @param requests in order of time
    public static MachineLog of(Node node, List<Request> requests, Instant end) {
        long endSeconds = end.getEpochSecond();
        List<Downtime> downtimes = node.journal().downtimes().stream()
                .filter(down -> down.fromSeconds() < endSeconds)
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
                    down.fromSeconds(),
                    Math.min(down.toSeconds(), endSeconds),
                    cause.map(Request::kb).orElse(null)));
        }
        requests.forEach(request -> installation(request, node, downtimes).ifPresent(periods::add));
        periods.sort(Comparator.comparing(Period::from));
        return new MachineLog(
                downtimes,
                ordered,
                periods,
                List.of(node.running().release(), node.running().newest()),
                firstHarm(node, downtimes, endSeconds));
    }

    /// The latest request that can explain an orderly restart.
    private static Optional<Request> cause(Downtime down, List<Request> requests) {
        boolean forUpdate = down.reason() == Downtime.Reason.UPDATE;
        if (!forUpdate && down.reason() != Downtime.Reason.REQUESTED) {
            return Optional.empty();
        }
        return requests.reversed().stream()
                .filter(request -> request.atSeconds() <= down.fromSeconds() && (forUpdate || request.kb() == null))
                .findFirst();
    }

    /// From the request until the update is installed or has failed, or the node goes down.
    private static Optional<Period> installation(Request request, Node node, List<Downtime> downtimes) {
        String kb = request.kb();
        if (kb == null) {
            return Optional.empty();
        }
        Stream<Long> installed = node.journal().updates().stream()
                .filter(update -> update.kb().equals(kb))
                .map(Journal.Update::atSeconds);
        Stream<Long> ended = node.journal().events().stream()
                .filter(event -> event.kb().equals(kb))
                .filter(event -> List.of(
                                Journal.Kind.FAILED, Journal.Kind.OFFER_IGNORED, Journal.Kind.INSTALLED_ALREADY)
                        .contains(event.kind()))
                .map(Journal.Event::atSeconds);
        return Stream.of(installed, ended, downtimes.stream().map(Downtime::fromSeconds))
                .flatMap(times -> times)
                .filter(time -> time >= request.atSeconds())
                .min(Comparator.naturalOrder())
                .filter(time -> time > request.atSeconds())
                .map(time -> period(Activity.INSTALLING, request.atSeconds(), time, kb));
    }

    /// A crash is in the node's downtimes. Any other fault shows once its delay has passed, if its update is still
    /// there.
    private static Optional<Instant> firstHarm(Node node, List<Downtime> downtimes, long endSeconds) {
        Stream<Long> crashes = downtimes.stream()
                .filter(down -> down.reason() == Downtime.Reason.STOP_ERROR)
                .map(Downtime::fromSeconds);
        Stream<Long> symptoms = node.journal().updates().stream()
                .flatMap(update -> node.updateFaults().stream()
                        .filter(fault -> fault.kb().equals(update.kb()))
                        .map(fault -> update.atSeconds() + fault.delay().toSeconds()))
                .filter(time -> time < endSeconds
                        && ActiveFault.of(node, time).stream()
                                .anyMatch(fault -> fault.kind() != UpdateFault.Kind.STOP_ERROR));
        return Stream.concat(crashes, symptoms).min(Comparator.naturalOrder()).map(Instant::ofEpochSecond);
    }

    private static Period period(Activity activity, long fromSeconds, long toSeconds, @Nullable String kb) {
        return new Period(activity, Instant.ofEpochSecond(fromSeconds), Instant.ofEpochSecond(toSeconds), kb);
    }
}
