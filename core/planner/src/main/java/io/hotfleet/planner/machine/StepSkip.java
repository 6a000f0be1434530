package io.hotfleet.planner.machine;

import org.jspecify.annotations.NullMarked;

/// An operator has let the machine's next command go without a step.
@NullMarked
public record StepSkip(String step, String user, long at) implements Mark {
    @Override
    public boolean replaces(Mark earlier) {
        return earlier instanceof StepSkip other && other.step.equals(step);
    }
}
