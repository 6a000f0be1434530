package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.message.Message;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Machines that lack an update at its deadline, for the same cause. Times are ISO 8601 in UTC.
///
/// @param month of the release
/// @param kb null for the month's hotpatch or cumulative update
/// @param exploitedCve the CVE that has shortened the deadline
/// @param cause what they wait for at the deadline, or now if it has passed
/// @param reason the details of a hold, in English and as `message`
/// @param installed when the last of them has the update; null if they do not get it
@NullMarked
public record LateMachines(
        String product,
        String month,
        @Nullable String kb,
        String due,
        @Nullable String exploitedCve,
        LateCause cause,
        @Nullable String reason,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Message message,
        @Nullable String installed,
        List<String> machines) {

    public enum LateCause {
        WINDOW,
        /// Their ring or batch has not opened.
        EARLIER_RINGS,
        /// They are being updated, or wait for cluster peers or related machines.
        TURN,
        HELD,
        NOT_OFFERED,
        /// The update has been released, but the catalogue lacks it.
        NOT_IMPORTED,
        /// By `otherUpdates: with-restart`.
        NEXT_RESTART,
        /// They may have the update.
        INSTALLED_UNKNOWN,
        /// The deadline had passed when the rehearsal began.
        BEFORE_START
    }

    public Instant dueAt() {
        return Instant.parse(due);
    }

    public static List<String> names(List<LateMachines> late) {
        return late.stream()
                .flatMap(group -> group.machines().stream())
                .distinct()
                .toList();
    }
}
