package io.hotfleet.planner.step;

import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.step.StepItems.Phase;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What one request of a step's script answers. It is idempotent, and needs nothing of the fleet but its time,
/// so a store can read that together with the steps.
public record StepAnswers(String fleet, String step, List<Answer> answers) {
    private static final Pattern ID = Pattern.compile("([0-9]{1,18})-[0-9]{1,10}");

    public record Answer(String id, Phase phase, StepAnswer.Result result, String note) {}

    /// @param changed to be saved
    /// @param refused no such item was fetched, or it is an "afterwards" that is not due yet
    public record Applied(Collection<StepRun> changed, Map<Answer, ActionRefused> refused) {}

    /// The withheld commands whose steps the caller has to lock.
    public List<Long> commands() {
        return answers.stream()
                .map(answer -> ID.matcher(answer.id()))
                .filter(Matcher::matches)
                .map(parts -> Long.valueOf(parts.group(1)))
                .toList();
    }

    public Applied applyTo(List<StepRun> locked, long minute) {
        Map<String, StepRun> runs = new HashMap<>();
        locked.stream()
                .filter(StepRun::isFetched)
                .forEach(run -> runs.put(run.offer().id(), run));

        Map<Answer, ActionRefused> refused = new LinkedHashMap<>();
        Map<String, StepRun> changed = new LinkedHashMap<>();
        for (Answer answer : answers) {
            StepRun run = runs.get(answer.id());
            if (run == null) {
                refused.put(answer, notFound(answer.id()));
            } else if (answer.phase() == Phase.AFTERWARDS && !isDue(run.cleanUp(), minute)) {
                refused.put(answer, notDue(answer.id()));
            } else {
                StepAnswer given = new StepAnswer(answer.result(), answer.note(), minute);
                StepRun answered = answer.phase() == Phase.BEFORE ? run.answered(given) : run.cleanedUp(given);
                runs.put(answer.id(), answered);
                changed.put(answer.id(), answered);
            }
        }
        return new Applied(changed.values(), refused);
    }

    private static boolean isDue(StepRun.@Nullable CleanUp cleanUp, long minute) {
        return cleanUp != null && cleanUp.due() <= minute;
    }

    private ActionRefused notFound(String id) {
        return new ActionRefused(
                ActionRefused.Why.STEP_NOT_FOUND,
                "Step '%s' of fleet '%s' has no item '%s'.".formatted(step, fleet, id));
    }

    private static ActionRefused notDue(String id) {
        return new ActionRefused(
                ActionRefused.Why.STEP_NOT_DUE, "The afterwards of item '%s' is not due yet.".formatted(id));
    }
}
