package io.hotfleet.planner.state;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// When the machines of a live fleet were last seen. In a fleet without heartbeats, every query has an empty result.
@NullMarked
public interface Liveness extends StateReader.LivenessReader {
    /// A machine that went down or came up, as of its report with that number.
    record Change(int machine, int seq, boolean up) {}

    /// @param more whether there may be further changes than fit into one round
    /// @param listening false while no instance is known to receive the fleet's heartbeats
    record Found(List<Change> changes, boolean more, boolean listening) {
        public static final Found NOTHING = new Found(List.of(), false, true);
    }

    /// The machines that have been silent for too long, and those that were seen again after they were down or awaited.
    /// The units of awaited machines that were seen are woken.
    Found changed(Instant real, long minute);

    /// The silent machines, and also the awaited machines whose return is not among these changes.
    List<Integer> unconfirmed(List<Integer> machines, List<Change> changes, Instant real);

    /// The real time of each machine's last heartbeat, in milliseconds since 1970; 0 or less while it counts as down.
    /// Machines that were never seen have no entry, and neither have simulated ones.
    Map<Integer, Long> lastSeen(List<Integer> machines);

    /// @param applied changes that are not to be found again
    /// @param awaited machines whose next heartbeat is to be found as a change
    void settle(List<Change> applied, Collection<Integer> awaited, Instant real);
}
