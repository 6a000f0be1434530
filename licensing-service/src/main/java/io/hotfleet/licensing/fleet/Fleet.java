package io.hotfleet.licensing.fleet;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.rest.FleetId;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// A fleet and its time. The wall clock is told real time, and gives the fleet's.
///
/// @param simulated its clock follows that of patch-service, which jumps by days, so its entitlements do not expire
public record Fleet(FleetId id, FleetClock clock, boolean simulated) {
    private static final Instant END = Instant.parse("2099-12-31T00:00:00Z");

    public Fleet(FleetId id, FleetClock clock) {
        this(id, clock, false);
    }

    /// The minute from which something told now holds.
    public Instant start(Clock wall) {
        return present(wall).truncatedTo(ChronoUnit.MINUTES);
    }

    /// The time whose facts are the present ones.
    public Instant present(Clock wall) {
        return clock.at(wall.instant());
    }

    /// The last minute for which something signed now holds: whoever renews it lives in real time.
    public Instant validUntil(Clock wall, Duration validity) {
        return simulated ? END : start(wall).plus(clock.lasting(validity)).truncatedTo(ChronoUnit.MINUTES);
    }
}
