package io.hotfleet.planner.state;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.FleetDefinition;
import java.time.Duration;
import java.time.Instant;

/// @param heartbeatSeconds real seconds without a sign after which a machine is down; null where nobody listens
/// @param rebootTimeoutSeconds the same for a machine that has a command to answer or holds a slot
public record LiveFleet(int number, FleetClock clock, Integer heartbeatSeconds, int rebootTimeoutSeconds) {
    /// As Cluster-Aware Updating has it.
    private static final int REBOOT_TIMEOUT_SECONDS = 900;

    /// The longest time for which a received heartbeat normally waits to be stored.
    public static final Duration HEARTBEAT_DELAY = Duration.ofSeconds(1);

    /// How far the clock of a simulated fleet jumps while a machine is at work. That is short enough for the nodes of a
    /// cluster to fit into its window as they do in a rehearsal.
    public static final long BUSY_JUMP_MINUTES = 10;

    private static final long MS_A_SECOND = 1_000;

    public static LiveFleet of(int number, FleetClock clock, FleetDefinition definition) {
        Integer told = definition.rebootTimeoutSeconds();
        return new LiveFleet(
                number, clock, definition.heartbeatSeconds(), told == null ? REBOOT_TIMEOUT_SECONDS : told);
    }

    /// The fleet's minute at a real time, and not before what is decided already.
    ///
    /// @param decided the minute before which everything is
    public long minute(Instant real, long decided) {
        return Math.min(Math.max(clock.minute(real), decided - 1), Minutes.NEVER - 2);
    }

    /// A machine heard of later than this is up: a sign of life may wait for some time until it is written.
    public long silentBefore(Instant real) {
        return lateBefore(real) - HEARTBEAT_DELAY.toMillis();
    }

    /// The same without that allowance.
    public long lateBefore(Instant real) {
        return real.toEpochMilli() - heartbeatSeconds * MS_A_SECOND;
    }

    /// A machine with a command or a slot is expected to be heard of later than this.
    public long overdueBefore(Instant real) {
        return Math.min(silentBefore(real), real.toEpochMilli() - rebootTimeoutSeconds * MS_A_SECOND);
    }
}
