package io.hotfleet.api;

import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// Whether a machine has all security updates, and not only the month's Windows update.
///
/// @param missing the other security updates that its source offers, by KB or else by title
/// @param searchedAt the fleet's time of its last complete search for updates; null if it has reported none
/// @param dotNet the newest of the catalogue's .NET security updates that Hotfleet has installed on it
public record MachineSecurity(
        @Schema(implementation = SecurityState.class) String state,
        List<String> missing,
        boolean restartPending,
        @Nullable Instant searchedAt,
        @Nullable String dotNet) {
    public enum SecurityState {
        UP_TO_DATE,
        MISSING,
        UNKNOWN
    }
}
