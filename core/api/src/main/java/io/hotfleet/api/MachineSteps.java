package io.hotfleet.api;

import io.hotfleet.planner.machine.StepDelay;
import io.hotfleet.planner.machine.StepRun;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A machine's latest steps.
///
/// @param items the newest first
/// @param awaited the step that its command waits for, or that has deferred it; absent if there is none
@NullMarked
public record MachineSteps(
        List<MachineStep> items, @Nullable String awaited) {
    public static MachineSteps of(List<StepRun> latest, @Nullable StepDelay delay) {
        String awaited = latest.stream()
                .filter(run -> run.state() == StepRun.State.OFFERED)
                .map(run -> run.offer().step())
                .findFirst()
                .orElse(delay == null ? null : delay.step());
        return new MachineSteps(latest.stream().map(MachineStep::of).toList(), awaited);
    }
}
