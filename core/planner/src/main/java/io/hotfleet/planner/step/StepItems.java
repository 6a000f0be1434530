package io.hotfleet.planner.step;

import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.progress.KeptSteps;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.StepStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a step's script fetches and answers. Neither waits for a round, and both are idempotent.
public record StepItems(FleetTransaction in, String step) {
    /// How often the machine of an "afterwards" that waits is looked at again.
    static final long HARM_REVIEW_MINUTES = 15;

    private static final Pattern ID = Pattern.compile("([0-9]{1,18})-[0-9]{1,10}");

    public enum Phase {
        BEFORE,
        AFTERWARDS
    }

    /// @param run has been fetched
    public record Item(Phase phase, StepRun run) {}

    public record Answer(String id, Phase phase, StepAnswer.Result result, String note) {}

    /// What is to be done now, with every "before" first. An item is returned until it has an answer.
    ///
    /// @throws ActionRefused if the policy lacks the step, and nothing of it is owed
    public List<Item> fetch(int limit) {
        StepStore store = in.steps();
        List<Item> items = new ArrayList<>();
        List<StepRun> offered = store.lockOffered(step, in.minute(), limit);
        described(offered).forEach(run -> items.add(new Item(Phase.BEFORE, run)));
        boolean mayHaveMore = true;
        while (items.size() < limit && mayHaveMore) {
            int wanted = limit - items.size();
            List<StepRun> due = store.lockDue(step, in.minute(), wanted);
            List<StepRun> ready = unharmed(due);
            ready.forEach(run -> items.add(new Item(Phase.AFTERWARDS, run)));
            // Those that are ready would be found again.
            mayHaveMore = due.size() == wanted && ready.isEmpty();
        }
        if (items.isEmpty() && !isInPolicy() && !store.hasOpen(step)) {
            throw new ActionRefused(
                    ActionRefused.Why.STEP_NOT_FOUND,
                    "The policy of fleet '%s' has no step '%s'.".formatted(in.name(), step));
        }
        return items;
    }

    private boolean isInPolicy() {
        return in.plan().definition().policy().allSteps().stream()
                .anyMatch(one -> one.name().equals(step));
    }

    private List<StepRun> described(List<StepRun> offered) {
        List<StepRun> fresh = offered.stream().filter(run -> !run.isFetched()).toList();
        if (fresh.isEmpty()) {
            return offered;
        }
        List<StepRun> fetched = new StepSubjects(in).describe(fresh);
        in.steps().save(fetched);
        return Stream.concat(offered.stream().filter(StepRun::isFetched), fetched.stream())
                .toList();
    }

    /// Postpones the others.
    private List<StepRun> unharmed(List<StepRun> due) {
        if (due.stream().noneMatch(StepRun::changed)) {
            return due;
        }
        List<StepRun> kept = new KeptSteps(in.context()).among(due);
        in.steps()
                .save(kept.stream()
                        .map(run -> run.postponed(in.minute() + HARM_REVIEW_MINUTES))
                        .toList());
        return due.stream().filter(run -> !kept.contains(run)).toList();
    }

    /// Stores the answers, and returns those that are refused: no such item was fetched, or it is an "afterwards" that
    /// is not due yet.
    public Map<Answer, ActionRefused> answer(List<Answer> answers) {
        List<Long> commands = answers.stream()
                .map(answer -> ID.matcher(answer.id()))
                .filter(Matcher::matches)
                .map(parts -> Long.valueOf(parts.group(1)))
                .toList();
        Map<String, StepRun> runs = new HashMap<>();
        in.steps().lock(step, commands).stream()
                .filter(StepRun::isFetched)
                .forEach(run -> runs.put(run.offer().id(), run));

        Map<Answer, ActionRefused> refused = new LinkedHashMap<>();
        Map<String, StepRun> changed = new LinkedHashMap<>();
        for (Answer answer : answers) {
            StepRun run = runs.get(answer.id());
            if (run == null) {
                refused.put(answer, notFound(answer.id()));
            } else if (answer.phase() == Phase.AFTERWARDS && !isDue(run.cleanUp())) {
                refused.put(answer, notDue(answer.id()));
            } else {
                StepAnswer given = new StepAnswer(answer.result(), answer.note(), in.minute());
                StepRun answered = answer.phase() == Phase.BEFORE ? run.answered(given) : run.cleanedUp(given);
                runs.put(answer.id(), answered);
                changed.put(answer.id(), answered);
            }
        }
        in.steps().save(changed.values());
        return refused;
    }

    private boolean isDue(StepRun.@Nullable CleanUp cleanUp) {
        return cleanUp != null && cleanUp.due() <= in.minute();
    }

    private ActionRefused notFound(String id) {
        return new ActionRefused(
                ActionRefused.Why.STEP_NOT_FOUND,
                "Step '%s' of fleet '%s' has no item '%s'.".formatted(step, in.name(), id));
    }

    private static ActionRefused notDue(String id) {
        return new ActionRefused(
                ActionRefused.Why.STEP_NOT_DUE, "The afterwards of item '%s' is not due yet.".formatted(id));
    }
}
