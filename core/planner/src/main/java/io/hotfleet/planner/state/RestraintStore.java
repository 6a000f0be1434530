package io.hotfleet.planner.state;

import io.hotfleet.planner.wait.WaitCode;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// What keeps the units of a live fleet waiting. To wake a unit is to make it due at a minute, unless it is due
/// earlier.
@NullMarked
public interface RestraintStore extends StateReader.RestraintReader {

    /// Removes expired holds, and expired slots whose machine has been seen since, and then calls [#wake]. An agent's
    /// slot also waits for [io.hotfleet.planner.restart.RestartSlot#CONTACT_BEFORE_EXPIRY].
    ///
    /// @param fleetTime ends holds, whereas slots end in real time
    /// @param heartbeats whether machines that are down are noticed; otherwise slots stay
    void expire(Instant real, Instant fleetTime, boolean heartbeats, long minute);

    /// Wakes the units that are held or have a command.
    void wake(long minute);

    /// Wakes up to `count` of the units that are held with this code, by number. Returns whether there were any.
    boolean wakeHeld(WaitCode code, int count, long minute);

    /// The units that have an open command.
    List<Integer> commanded();

    void wakeAll(long minute);

    void wakeUnits(int[] units, long minute);
}
