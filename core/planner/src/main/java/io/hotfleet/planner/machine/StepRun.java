package io.hotfleet.planner.machine;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One attempt of one step, for one command of a machine. Times are the fleet's minutes.
///
/// ```
///            answer, or deadline            the command ends      answer "done"
/// OFFERED ───────────────────────▶ WAITING ─────────────────▶ OWED ──────────▶ CLOSED
///    └───────────────────────────────────────────────────────▲  (at once, if no script has fetched it)
/// ```
///
/// @param subject null until a script has fetched it
/// @param before null until it has an answer
/// @param delivered the id under which its command was delivered; 0 until then
/// @param changed whether that command may have changed the machine
/// @param cleanUp null until its command has ended, and if nothing is to be undone
@NullMarked
public record StepRun(
        Offer offer,
        State state,
        @Nullable StepSubject subject,
        @Nullable StepAnswer before,
        long delivered,
        boolean changed,
        @Nullable CleanUp cleanUp) {

    /// How long an "afterwards" rests that was not done.
    public static final long RETRY_MINUTES = 5;

    /// The names are stored.
    public enum State {
        OFFERED,
        WAITING,
        OWED,
        CLOSED
    }

    /// What never changes.
    ///
    /// @param command the id of the withheld command
    /// @param deadline the first minute in which it counts as unanswered
    public record Offer(
            long command,
            String step,
            int machine,
            Command.Action action,
            @Nullable String kb,
            boolean restart,
            long at,
            long deadline,
            int keepMinutes) {

        /// A fleet that is created again repeats the ids of commands, but not their minutes.
        public String id() {
            return command + "-" + at;
        }
    }

    /// The "afterwards" of a step.
    ///
    /// @param due from when it has been owed
    /// @param next from when it is offered
    /// @param answer the last one; null before the first
    public record CleanUp(long due, long next, @Nullable StepAnswer answer) {}

    public static StepRun offered(Offer offer) {
        return new StepRun(offer, State.OFFERED, null, null, 0, false, null);
    }

    /// Stands for all attempts before its minute that a restored database may lack. It has only an "afterwards", and
    /// its offer's action means nothing.
    public static StepRun lost(Offer offer) {
        StepAnswer lost = new StepAnswer(StepAnswer.Result.LOST, "", offer.at);
        return new StepRun(offer, State.OWED, null, lost, 0, true, owedFrom(offer.at + offer.keepMinutes));
    }

    public boolean isLost() {
        return before != null && before.result() == StepAnswer.Result.LOST;
    }

    /// Whether its command has not ended yet.
    public boolean isActive() {
        return state == State.OFFERED || state == State.WAITING;
    }

    public boolean isFetched() {
        return subject != null;
    }

    /// Whether it has an answer that no round has seen.
    public boolean hasNews() {
        return state == State.OFFERED && before != null;
    }

    /// Whether a script is to do its "before" in this minute.
    public boolean offersBefore(long minute) {
        return state == State.OFFERED && before == null && minute < offer.deadline;
    }

    /// Whether a script is to do its "afterwards" in this minute, unless the machine is harmed.
    public boolean offersAfterwards(long minute) {
        return state == State.OWED && cleanUp != null && cleanUp.next <= minute;
    }

    public StepRun fetched(@Nullable StepSubject now) {
        return new StepRun(offer, state, now, before, delivered, changed, cleanUp);
    }

    /// The first answer of a script counts. One that comes late may have left something behind, even if the clean-up
    /// has been done meanwhile.
    public StepRun answered(StepAnswer answer) {
        boolean isDone = answer.result() == StepAnswer.Result.DONE;
        boolean replaces = before == null
                || before.result() == StepAnswer.Result.UNANSWERED
                || (before.result() == StepAnswer.Result.SKIPPED && isDone);
        if (!replaces) {
            return this;
        }
        return state == State.CLOSED && isFetched() && isDone
                ? new StepRun(offer, State.OWED, subject, answer, delivered, changed, owedFrom(answer.at()))
                : new StepRun(offer, state, subject, answer, delivered, changed, cleanUp);
    }

    /// A round has taken note of its answer.
    public StepRun waiting() {
        return new StepRun(offer, State.WAITING, subject, before, delivered, changed, cleanUp);
    }

    public StepRun deliveredAs(long command) {
        return new StepRun(offer, state, subject, before, command, changed, cleanUp);
    }

    public StepRun withChange() {
        return new StepRun(offer, state, subject, before, delivered, true, cleanUp);
    }

    /// Its command has ended, however that came about.
    public StepRun ended(long minute) {
        return isFetched()
                ? with(State.OWED, owedFrom(changed ? minute + offer.keepMinutes : minute))
                : with(State.CLOSED, null);
    }

    /// Its "afterwards" is not owed before this minute.
    public StepRun postponed(long minute) {
        return with(state, new CleanUp(minute, minute, Objects.requireNonNull(cleanUp).answer));
    }

    /// Its "afterwards" has got an answer.
    public StepRun cleanedUp(StepAnswer answer) {
        if (state != State.OWED) {
            return this;
        }
        boolean closes = answer.result() == StepAnswer.Result.DONE || answer.result() == StepAnswer.Result.SKIPPED;
        CleanUp answered = new CleanUp(Objects.requireNonNull(cleanUp).due, answer.at() + RETRY_MINUTES, answer);
        return with(closes ? State.CLOSED : State.OWED, answered);
    }

    private static CleanUp owedFrom(long minute) {
        return new CleanUp(minute, minute, null);
    }

    private StepRun with(State now, @Nullable CleanUp afterwards) {
        return new StepRun(offer, now, subject, before, delivered, changed, afterwards);
    }
}
