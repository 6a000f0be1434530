package io.hotfleet.inventory.merge;

import org.jspecify.annotations.NullMarked;

/// What a prerequisite of hotpatching is taken to be if no file states it, and no file has `hotpatching`.

@NullMarked
public enum OmittedFacts {
    /// For checks and real fleets.
    UNKNOWN,
    /// For forecasts, which name the assumption. It holds for the machines that only fleet files describe.
    PASS_IN_FLEET_FILES,
    /// For simulated machines, which the files define.
    PASS
}
