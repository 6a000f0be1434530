package io.hotfleet.planner.step;

import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.progress.KeptSteps;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.StepStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    /// Returns the step with the answer that counts.
    ///
    /// @throws ActionRefused if no such item was fetched, or if it is an "afterwards" that is not due yet
    public StepRun answer(String id, Phase phase, StepAnswer.Result result, String note) {
        Matcher parts = ID.matcher(id);
        StepRun run = (parts.matches()
                        ? in.steps().lock(step, Long.parseLong(parts.group(1)))
                        : Optional.<StepRun>empty())
                .filter(found -> found.offer().id().equals(id) && found.isFetched())
                .orElseThrow(() -> new ActionRefused(
                        ActionRefused.Why.STEP_NOT_FOUND,
                        "Step '%s' of fleet '%s' has no item '%s'.".formatted(step, in.name(), id)));
        StepRun.CleanUp cleanUp = run.cleanUp();
        if (phase == Phase.AFTERWARDS && (cleanUp == null || cleanUp.due() > in.minute())) {
            throw new ActionRefused(
                    ActionRefused.Why.STEP_NOT_DUE, "The afterwards of item '%s' is not due yet.".formatted(id));
        }
        StepAnswer answer = new StepAnswer(result, note, in.minute());
        StepRun answered = phase == Phase.BEFORE ? run.answered(answer) : run.cleanedUp(answer);
        if (!answered.equals(run)) {
            in.steps().save(List.of(answered));
        }
        return answered;
    }
}
