package io.hotfleet.planner.step;

import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.planner.machine.Command;
import java.util.List;
import java.util.function.LongPredicate;

/// How long a withheld command waits for its steps.
final class StepTimes {
    /// What a step gets beyond its usual time, because a script may have a queue.
    static final int PATIENCE_MINUTES = 15;

    private StepTimes() {}

    /// The minute by which these steps have ended in any case, if the first is offered in `minute`.
    static long latestEnd(Command command, List<UpdateStep> steps, long minute) {
        return minute + usualMinutes(steps) + (long) steps.size() * patience(command);
    }

    /// The deadline of the first of the remaining steps. One that may go unanswered must not cost the machine its
    /// window.
    ///
    /// @param fits whether the command can still be delivered in a minute
    static long deadline(Command command, List<UpdateStep> remaining, long minute, LongPredicate fits) {
        UpdateStep step = remaining.getFirst();
        int patience = patience(command);
        while (patience > 0 && step.continuesUnanswered() && !fits.test(minute + usualMinutes(remaining) + patience)) {
            patience--;
        }
        return minute + step.takesMinutes() + patience;
    }

    /// When to look at a command again: at the end of its step, or as soon as it can no longer be delivered.
    static long review(long minute, long stepEnds, LongPredicate fits) {
        long review = stepEnds;
        while (review - 1 > minute && !fits.test(review - 1)) {
            review--;
        }
        return review;
    }

    private static int patience(Command command) {
        return command.action() == Command.Action.UNINSTALL ? 0 : PATIENCE_MINUTES;
    }

    private static long usualMinutes(List<UpdateStep> steps) {
        return steps.stream().mapToLong(UpdateStep::takesMinutes).sum();
    }
}
