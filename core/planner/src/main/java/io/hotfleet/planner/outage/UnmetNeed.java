package io.hotfleet.planner.outage;

import java.time.Duration;
import java.util.Set;

/// A server keeps running, but lacks a server, cluster or group that it needs. All times are minutes.
///
/// @param causes the machines whose downtime is behind it, in order of name
/// @param to when everything that it needs serves again
/// @param renewed when it has next restarted or run its reconnect script; [Minutes#NEVER] if it never does
public record UnmetNeed(String server, Set<String> causes, long from, long to, long renewed) {

    /// A restart or reconnect script belongs to the same night if it follows within this time.
    public static final long NIGHT_MINUTES = Duration.ofHours(12).toMinutes();

    public boolean isRenewedThatNight() {
        return renewed <= to + NIGHT_MINUTES;
    }
}
