package io.hotfleet.licensing.fleet;

import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.JsonBody;
import jakarta.validation.Valid;

/// A fleet as it is told.
@JsonBody
record FleetBody(@Valid Pace clock) {
    /// A clock without anything is none: the fleet lives on the wall clock.
    FleetDefinition of(FleetId id) {
        return new FleetDefinition(id, clock == null || clock.isEmpty() ? null : clock);
    }
}
