package io.hotfleet.patch.agent;

import io.hotfleet.planner.machine.Uninstalls;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Reports that wait to be written: a bounded number of them, the fleets' in turn, each fleet's in order of arrival.
/// What does not fit is refused, never queued.
final class ReportBuffer {
    /// A fleet may fill so much of the room, so that the others are heard while it makes noise.
    private static final double SHARE_MAX = 0.75;

    private final int reportsMax;
    private final Map<FleetId, Line> lines = new LinkedHashMap<>();
    private int waiting;
    private boolean closed;

    ReportBuffer(int reportsMax) {
        this.reportsMax = reportsMax;
    }

    /// The reports of one call, and who waits for what becomes of them.
    ///
    /// @param uninstalls what the agent can remove
    record Call(
            FleetId fleet,
            List<ReportBody> reports,
            Uninstalls uninstalls,
            Instant received,
            CompletableFuture<Taken> answer) {
        static Call of(FleetId fleet, List<ReportBody> reports, Uninstalls uninstalls, Instant received) {
            return new Call(fleet, reports, uninstalls, received, new CompletableFuture<>());
        }

        private int size() {
            return Math.max(1, reports.size());
        }
    }

    /// What became of the reports of a live node.
    record Taken(int received, int applied, int stale) {}

    private static final class Line {
        private final Deque<Call> calls = new ArrayDeque<>();
        private int waiting;
    }

    /// Refuses what does not fit.
    synchronized void requireRoom(FleetId fleet, int reports) {
        Line line = lines.get(fleet);
        int own = line == null ? 0 : line.waiting;
        if (closed) {
            throw new ProblemException(ProblemType.OVERLOADED, "The service is shutting down. Retry the request.");
        }
        if (waiting + reports > reportsMax || own + reports > reportsMax * SHARE_MAX) {
            throw new ProblemException(
                    ProblemType.OVERLOADED,
                    "%,d reports are waiting to be written, and the limit for all fleets is %,d. Retry later."
                            .formatted(waiting, reportsMax));
        }
    }

    synchronized void add(Call call) {
        requireRoom(call.fleet(), call.size());
        count(call).calls.add(call);
    }

    /// Returns calls that were taken to the front of their fleet's line, even if the buffer has filled up since.
    synchronized void putBack(List<Call> calls) {
        calls.reversed().forEach(call -> count(call).calls.addFirst(call));
    }

    private Line count(Call call) {
        Line line = lines.computeIfAbsent(call.fleet(), _ -> new Line());
        line.waiting += call.size();
        waiting += call.size();
        notifyAll();
        return line;
    }

    /// Waits for reports and takes them, a call of each fleet in turn. Empty after the end.
    synchronized List<Call> take(int reportsMaxOnce) throws InterruptedException {
        while (lines.isEmpty() && !closed) {
            wait();
        }
        return next(reportsMaxOnce);
    }

    /// The same without waiting: none unless so many are there.
    synchronized List<Call> takeFull(int reports) {
        return waiting < reports ? List.of() : next(reports);
    }

    private List<Call> next(int reportsMaxOnce) {
        List<Call> taken = new ArrayList<>();
        int room = reportsMaxOnce;
        while (!lines.isEmpty()) {
            Map.Entry<FleetId, Line> first = lines.entrySet().iterator().next();
            Line line = first.getValue();
            if (!taken.isEmpty() && line.calls.getFirst().size() > room) {
                break;
            }
            Call call = line.calls.removeFirst();
            line.waiting -= call.size();
            waiting -= call.size();
            room -= call.size();
            lines.remove(first.getKey());
            if (!line.calls.isEmpty()) {
                lines.put(first.getKey(), line);
            }
            taken.add(call);
        }
        return taken;
    }

    /// Nothing more comes in; what waits is still taken.
    synchronized void close() {
        closed = true;
        notifyAll();
    }

    synchronized int waiting() {
        return waiting;
    }
}
