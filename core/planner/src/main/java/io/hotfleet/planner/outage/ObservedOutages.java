package io.hotfleet.planner.outage;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.time.Minutes;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The outages of applications that have happened. Whether an application reconnects by itself is unknown, so each
/// outage is computed both ways: it lasted at least as long as if it did, and at most as long as if it did not.
public final class ObservedOutages {
    private final List<ApplicationOutage> atLeast;

    /// By application and beginning, the end of each outage at its longest.
    private final Map<String, NavigableMap<Instant, Instant>> atMost = new HashMap<>();

    private final Instant end;

    /// @param start with `end`, the minutes to which the outages are cut
    public ObservedOutages(ApplicationLayout layout, ServerHistory history, long start, long end) {
        this.end = Minutes.instant(end);
        this.atLeast = new ApplicationOutages(layout, history, server -> Recovery.BY_ITSELF, start, end).outages();
        // The further minute tells an outage that ends in the last minute from one that goes on.
        new ApplicationOutages(layout, history, server -> Recovery.NEVER_BY_ITSELF, start, end + 1)
                .outages()
                .forEach(outage -> atMost.computeIfAbsent(outage.application(), absent -> new TreeMap<>())
                        .put(outage.from(), outage.to()));
    }

    /// In order of time. Each ends when all that its application needs serves again.
    public List<ApplicationOutage> atLeast() {
        return atLeast;
    }

    /// By when one of [#atLeast] had ended for certain; empty if no restart or reconnect script shows that.
    public Optional<Instant> confirmedEnd(ApplicationOutage outage) {
        return Optional.ofNullable(atMost.get(outage.application()))
                .map(ends -> ends.floorEntry(outage.from()))
                .map(Map.Entry::getValue)
                .filter(latest -> !latest.isAfter(end));
    }
}
