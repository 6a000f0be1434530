package io.hotfleet.planner.step;

import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.progress.KeptSteps;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.StepStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What a step's script fetches. That waits for no round, and is idempotent, like [StepAnswers].
public record StepItems(FleetTransaction in, String step) {
    /// How often the machine of an "afterwards" that waits is looked at again.
    static final long HARM_REVIEW_MINUTES = 15;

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
            describedAgain(ready).forEach(run -> items.add(new Item(Phase.AFTERWARDS, run)));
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

    /// The backup may have lacked the facts of a lost attempt's machine, such as its hardware id.
    private List<StepRun> describedAgain(List<StepRun> ready) {
        List<StepRun> lost = ready.stream().filter(StepRun::isLost).toList();
        if (lost.isEmpty()) {
            return ready;
        }
        Map<StepRun.Offer, StepRun> described = new HashMap<>();
        new StepSubjects(in).describe(lost).forEach(run -> described.put(run.offer(), run));
        return ready.stream()
                .map(run -> described.getOrDefault(run.offer(), run))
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
}
