package io.hotfleet.planner.machine;

import org.jspecify.annotations.NullMarked;

/// How one half of a step has ended.
///
/// @param note the script's words as one line, such as the name of its snapshot; of a skip, who asked for it
/// @param at the fleet's minute
@NullMarked
public record StepAnswer(Result result, String note, long at) {
    public static final int NOTE_CHARACTERS_MAX = 500;

    /// The names are stored.
    public enum Result {
        DONE,
        FAILED,
        NOT_YET,
        /// Its deadline has passed.
        UNANSWERED,
        /// By an operator.
        SKIPPED,
        /// With a restore of the database; see [StepRun#lost].
        LOST;

        public boolean isOfScript() {
            return this != UNANSWERED && this != SKIPPED && this != LOST;
        }
    }

    public StepAnswer {
        note = note.replaceAll("\\p{C}+", " ").strip();
    }
}
