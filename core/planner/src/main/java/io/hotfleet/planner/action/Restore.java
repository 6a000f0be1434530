package io.hotfleet.planner.action;

import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.state.HoldStore;
import io.hotfleet.planner.state.RestoreStore;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/// A live fleet after a restore from a backup. Its machines went on after the backup was taken, so:
///
/// 1. The fleet is paused, and every machine is missing until it has reported its present state.
/// 2. Every request is cancelled, and every open command is withdrawn, started or not: it may have been carried out.
/// 3. Command ids continue from the time in milliseconds. That is above every id that was issued after the backup, even
///    if the same backup was restored before, and so above every agent's cursor.
/// 4. A unit with a missing machine is held, even if somebody resumes the fleet.
/// 5. Only a person ends the pause, because the backup lacks the blocks, holds and freezes that were added after it.
/// 6. The steps that the backup may lack are owed from then on ([io.hotfleet.planner.step.LostSteps]).
@NullMarked
public record Restore(HoldStore holds, long minute) {
    /// @param missing the names of the unit's missing machines
    public static FleetHold hold(String unit, String missing) {
        return FleetHold.automatic(FleetHold.RESTORE, unit, HoldText.STATE_AWAITED.of(missing), Instant.EPOCH);
    }

    public void begin(Instant real) {
        RestoreStore store = holds.restore();
        store.awaitAll();
        store.skipIds(real.toEpochMilli());
        store.cancelRequests();
        store.withdrawCommands(minute);
        if (holds.pause().isEmpty()) {
            holds.savePause(FleetPause.afterRestore(real));
        }
        new Wakeups(holds, minute).fleetChanged();
    }

    /// Releases the units whose machines have reported. Call it before each round.
    public void settle() {
        holds.restore().releaseReported(minute);
    }
}
