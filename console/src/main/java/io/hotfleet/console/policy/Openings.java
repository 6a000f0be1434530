package io.hotfleet.console.policy;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;

/// When the schedules that a form shows are open, and when the fleet is frozen.
///
/// @param now on the fleet's clock
record Openings(Policy policy, Instant now) {
    public WeekGrid week() {
        return WeekGrid.of(policy);
    }

    public FreezeCalendar calendar() {
        return FreezeCalendar.of(policy, now);
    }

    /// None for a text that is empty or invalid; the form reports that itself.
    public List<Instant> of(String text) {
        try {
            return Window.parse(text).resolve(policy).openings(now, 3).stream()
                    .map(ZonedDateTime::toInstant)
                    .toList();
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }
}
