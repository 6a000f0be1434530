package io.hotfleet.api;

import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.StepDelay;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.machine.StepSkip;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A machine's latest steps.
///
/// @param items the newest first
/// @param names the steps that the policy has for it, in order
/// @param awaited the step that its command waits for, or that has deferred it; absent if there is none
/// @param skipped the steps that its next command does not wait for
@NullMarked
public record MachineSteps(
        List<MachineStep> items,
        List<String> names,
        @Nullable String awaited,
        List<String> skipped) {
    public static MachineSteps of(List<UpdateStep> steps, List<StepRun> latest, Marks marks, long minute) {
        StepDelay delay = marks.first(StepDelay.class);
        String awaited = latest.stream()
                .filter(run -> run.state() == StepRun.State.OFFERED)
                .map(run -> run.offer().step())
                .findFirst()
                .orElse(delay == null ? null : delay.step());
        List<String> skipped = marks.entries().stream()
                .filter(StepSkip.class::isInstance)
                .map(mark -> ((StepSkip) mark).step())
                .toList();
        return new MachineSteps(
                latest.stream().map(run -> MachineStep.of(run, minute)).toList(),
                steps.stream().map(UpdateStep::name).toList(),
                awaited,
                skipped);
    }
}
