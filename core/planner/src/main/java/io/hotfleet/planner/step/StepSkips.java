package io.hotfleet.planner.step;

import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepDelay;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.machine.StepSkip;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.state.StepStore;
import io.hotfleet.planner.state.WorkingSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// An operator lets a machine go without a step.
public record StepSkips(LiveContext in, String user) {

    /// The machine's withheld or next command does not wait for the step.
    ///
    /// @throws ActionRefused if the machine is unknown, or the step does not apply to it
    public void skipBefore(String machine, String step) {
        Member member = member(machine);
        List<String> steps = in.policy().stepsFor(member.roles()).stream()
                .map(UpdateStep::name)
                .toList();
        if (!steps.contains(step)) {
            String own = steps.isEmpty() ? "It has no steps." : "Its steps are: " + String.join(", ", steps) + ".";
            throw new ActionRefused(
                    ActionRefused.Why.STEP_NOT_FOUND,
                    "Machine '%s' has no step '%s'. %s".formatted(machine, step, own));
        }
        WorkingSet units = new WorkingSet(in.state(), in.topology());
        UnaryOperator<Marks> skip = marks -> marks.without(
                        mark -> mark instanceof StepDelay delay && delay.step().equals(step))
                .with(new StepSkip(step, user, in.minute()));
        new NearbyUnits(in, units).changeMarks(new TreeMap<>(Map.of(member.number(), skip)));
        units.put(units.ofMachine(member.number()).due(in.minute()));
        units.save();
    }

    /// Closes every "afterwards" of the step that is due for the machine, because somebody has done it by hand. A
    /// machine that has left is known by the name that its script was told.
    public void skipAfterwards(String machine, String step) {
        StepStore store = in.state().steps();
        List<StepRun> due = store.lockOwed(step, machine).stream()
                .filter(run -> Objects.requireNonNull(run.cleanUp()).due() <= in.minute())
                .toList();
        if (due.isEmpty()) {
            member(machine);
        }
        StepAnswer skipped = new StepAnswer(StepAnswer.Result.SKIPPED, user, in.minute());
        store.save(due.stream().map(run -> run.cleanedUp(skipped)).toList());
    }

    private Member member(String machine) {
        return in.topology()
                .find(machine)
                .orElseThrow(() -> new ActionRefused(
                        ActionRefused.Why.MACHINE_NOT_FOUND,
                        "Fleet '%s' has no machine '%s'.".formatted(in.name(), machine)));
    }
}
