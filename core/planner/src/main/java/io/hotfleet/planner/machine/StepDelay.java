package io.hotfleet.planner.machine;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StepText;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A step has cost the machine its command. Others take their turn until the next attempt.
///
/// @param answer that of the last attempt
/// @param since the end of the first of these attempts
/// @param failures how many of them in a row have failed or got no answer
@NullMarked
public record StepDelay(String step, StepAnswer answer, long since, int failures) implements Mark {
    private static final long PAUSE_MINUTES = 5;
    private static final long PAUSE_MINUTES_MAX = 60;
    private static final int DOUBLED_MAX = 4;

    public static StepDelay after(@Nullable StepDelay before, String step, StepAnswer answer) {
        StepDelay series =
                before != null && before.step.equals(step) ? before : new StepDelay(step, answer, answer.at(), 0);
        int failures = answer.result() == StepAnswer.Result.NOT_YET ? 0 : series.failures + 1;
        return new StepDelay(step, answer, series.since, failures);
    }

    /// The first minute of the next attempt.
    public long until() {
        return answer.at() + Math.min(PAUSE_MINUTES << Math.clamp(failures - 1, 0, DOUBLED_MAX), PAUSE_MINUTES_MAX);
    }

    public Message reason(String machine) {
        StepText text =
                switch (answer.result()) {
                    case NOT_YET -> StepText.STEP_NOT_READY;
                    case UNANSWERED, LOST -> StepText.STEP_UNANSWERED;
                    case FAILED, DONE, SKIPPED -> StepText.STEP_HAS_FAILED;
                };
        return text.of(machine, step);
    }

    @Override
    public boolean replaces(Mark earlier) {
        return earlier instanceof StepDelay;
    }
}
