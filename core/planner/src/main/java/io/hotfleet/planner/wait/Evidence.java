package io.hotfleet.planner.wait;

import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.machine.Mark;
import org.jspecify.annotations.NullMarked;

/// Why a machine counts as unhealthy in one rollout. Weak evidence can hold a rollout, whereas an undo restarts
/// machines and needs strong evidence.
///
/// @param kb the update that was running, or was being installed
/// @param what completes a sentence that begins with the machine's name
/// @param blocksPeers whether it keeps the update from cluster peers and related machines. A rollout that reopens
///     accepts earlier removals for its gate, but only an operator accepts them for the peers
/// @param mark what has happened, and when
@NullMarked
public record Evidence(Weight weight, String kb, Message what, boolean accepted, boolean blocksPeers, Mark.Event mark) {
    /// Whether it has its weight by itself, and not because weak evidence has lasted or returned.
    public boolean justifiesUndo() {
        return weight == Weight.REMOVAL
                || (weight == Weight.STOP_ERROR
                        && (mark.kind() == Mark.Kind.STOP_ERROR || mark.kind() == Mark.Kind.RETURNED_WITHOUT));
    }

    /// Whether it holds the rollout whatever the gate's limits are.
    public boolean holdsAlone() {
        boolean isRepeated = mark.kind() != Mark.Kind.STILL_FAILING && mark.kind() != Mark.Kind.GUESTS_OFF;
        return weight == Weight.MALFUNCTION && !accepted && isRepeated;
    }

    /// From the strongest to the weakest.
    public enum Weight {
        REMOVAL,
        STOP_ERROR,
        /// The machine runs, but reports lasting or repeated harm. That counts towards the limits like a stop error,
        /// but only holds the rollout, and never starts an undo.
        MALFUNCTION,
        WEAK
    }
}
