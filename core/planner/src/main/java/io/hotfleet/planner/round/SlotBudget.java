package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Keeps the commands of a fleet within the policy's `slotsMax`, because each needs a slot to begin. An instance serves
/// one round.
///
/// A command takes a place from when it is given until it is answered or overdue, and a slot for as long as it is held.
/// An agent that only reports never takes a slot, so its commands do not count.
@NullMarked
final class SlotBudget {
    /// A unit that waits is woken when a place is free. This only lets it notice the end of its window.
    private static final int REVIEW_MINUTES = 60;

    private final LiveContext in;
    private final int limit;
    private int taken;

    /// Create it after the round's withdrawals, and before its first command.
    SlotBudget(LiveContext in, WorkingSet inHand) {
        this.in = in;
        this.limit = in.policy().slotLimit();
        if (isStated()) {
            List<Integer> commanded = in.state().restraints().commanded();
            List<Integer> working = in.load(commanded).values().stream()
                    .map(stored -> inHand.has(stored.unit()) ? inHand.of(stored.unit()) : stored)
                    .filter(this::takesPlace)
                    .map(unit -> unit.unit().number())
                    .toList();
            taken = working.size() + in.state().slots().besides(working).getAsInt();
        }
    }

    private boolean isStated() {
        return limit < Policy.SLOTS_MAX;
    }

    private boolean takesPlace(UnitSnapshot unit) {
        Command open = unit.state().open();
        return open != null && needsSlot(unit, open) && in.patience().deadline(open) > in.minute();
    }

    private static boolean needsSlot(UnitSnapshot unit, Command command) {
        return !command.reconnects() && !unit.node(command.machine()).marks().isReportOnly();
    }

    /// The decision, or a wait in its place if it is a command and no place is free.
    Decision vet(UnitSnapshot unit, Decision decision) {
        if (taken < limit || !(decision instanceof Decision.Act act) || !needsSlot(unit, act.command())) {
            return decision;
        }
        // Under a limit of 0, no turn ever comes.
        WaitCode code = limit == 0 ? WaitCode.SLOT : WaitCode.SLOT_LIMIT;
        return new Decision.Hold(in.minute() + REVIEW_MINUTES, code, WaitText.SLOTS_IN_USE.of(limit));
    }

    void issued(UnitSnapshot unit) {
        taken += isStated() && takesPlace(unit) ? 1 : 0;
    }

    /// Wakes as many waiting units as there are free places, and returns whether there were any. Call it after the
    /// round has saved its units.
    boolean wakeWaiting() {
        return isStated()
                && taken < limit
                && in.state().restraints().wakeHeld(WaitCode.SLOT_LIMIT, limit - taken, in.minute());
    }
}
