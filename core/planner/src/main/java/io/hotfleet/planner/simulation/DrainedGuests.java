package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.Downtime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/// Where the guests of a cluster node run at each time, and so which failures stop them.
///
/// They leave when the node is drained or leaves in order, and return when it is up again. A guest that stops with a
/// node starts again with that node.
///
/// @param drains see [FleetDowntimes#drain]
record DrainedGuests(
        Hosting hosting, Function<String, List<Downtime>> downtimes, Function<String, List<Downtime>> drains) {
    List<Downtime> stops() {
        List<Downtime> stops = new ArrayList<>();
        for (String node : hosting.carriers()) {
            for (Downtime down : downtimes.apply(node)) {
                if (hosting.stopsGuests(down) && runOn(node, down.fromSeconds())) {
                    stops.add(down);
                }
            }
        }
        return stops;
    }

    /// Whether a failure of the node in this second finds the guests there.
    boolean runOn(String node, long seconds) {
        OptionalLong left = emptiedSince(hosting.host(), seconds);
        if (node.equals(hosting.host())) {
            return left.isEmpty() || left.getAsLong() == seconds;
        }
        return left.isPresent()
                && hosting.refuges().stream()
                        .filter(refuge -> !wasDown(refuge, left.getAsLong())
                                && emptiedSince(refuge, seconds).isEmpty())
                        .limit(1)
                        .anyMatch(node::equals);
    }

    /// A node that fails during its drain or restart stays empty.
    private OptionalLong emptiedSince(String node, long seconds) {
        List<Downtime> times = new ArrayList<>(drains.apply(node));
        times.addAll(downtimes.apply(node));
        times.removeIf(time -> time.fromSeconds() > seconds || time.fromSeconds() >= time.toSeconds());
        times.sort(Comparator.comparingLong(Downtime::fromSeconds));
        long from = 0;
        long to = 0;
        for (Downtime time : times) {
            if (time.fromSeconds() <= to) {
                to = Math.max(to, time.toSeconds());
            } else if (time.reason().isOrderly()) {
                from = time.fromSeconds();
                to = time.toSeconds();
            }
        }
        return seconds < to ? OptionalLong.of(from) : OptionalLong.empty();
    }

    private boolean wasDown(String node, long seconds) {
        return downtimes.apply(node).stream().anyMatch(down -> down.fromSeconds() < seconds && down.covers(seconds));
    }
}
