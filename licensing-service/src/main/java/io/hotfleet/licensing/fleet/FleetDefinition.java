package io.hotfleet.licensing.fleet;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.rest.FleetId;
import java.time.Instant;

/// A fleet as it was set up. `clock` is null where it lives on the wall clock.
record FleetDefinition(FleetId id, Pace clock) {
    /// The fleet as it begins at a real time.
    Fleet begun(Instant real) {
        return new Fleet(id, clock == null ? FleetClock.WALL : clock.begun(real));
    }

    /// What it was set up with, to complete a sentence.
    String words() {
        return clock == null
                ? "with a real-time clock"
                : "with a clock of at=%s and factor=%s"
                        .formatted(clock.at() == null ? null : clock.at().instant(), clock.factor());
    }
}
