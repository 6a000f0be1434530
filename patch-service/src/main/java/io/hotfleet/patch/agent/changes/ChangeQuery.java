package io.hotfleet.patch.agent.changes;

import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import java.time.Duration;
import java.util.List;

/// Commands of one fleet that somebody wants to know.
///
/// @param machine null for all of the fleet
/// @param after the last command that is known
/// @param patience for how long, where there is none
record ChangeQuery(FleetId fleet, String machine, long after, int limit, Duration patience) {
    ChangeQuery from(long cursor) {
        return new ChangeQuery(fleet, machine, cursor, limit, patience);
    }

    boolean waits() {
        return patience.isPositive();
    }

    /// An answer that leaves the cursor where it is.
    Page<CommandView> nothing() {
        return new Page<>(List.of(), Long.toString(after));
    }
}
