package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// When the rings of a rollout open, and how many failures each bears. Rings without a machine are left out.
///
/// @param at the fleet's time
public record RingSchedule(Instant at, List<ScheduledRing> rings) {
    /// @param name null where the policy gives none
    /// @param opens null while a ring before it is not through, or has not passed its health check
    /// @param soakLeftMinutes until it opens, 0 once it has; null with `opens`
    /// @param failuresMax one more stops the rollout; null if only the automatic rules apply
    /// @param autoGate always true, because the automatic rules always apply
    public record ScheduledRing(
            int ring,
            @Nullable String name,
            @Nullable Instant opens,
            @Nullable Long soakLeftMinutes,
            @Nullable Integer failuresMax,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean autoGate) {}

    /// Null for a ring that the policy no longer has.
    public @Nullable ScheduledRing of(int ring) {
        return rings.stream().filter(one -> one.ring() == ring).findFirst().orElse(null);
    }

    /// The ring's number if it has no name.
    public String nameOf(int ring) {
        return Optional.ofNullable(of(ring)).map(ScheduledRing::name).orElse(String.valueOf(ring));
    }
}
