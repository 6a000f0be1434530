package io.hotfleet.planner.model;

import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.month.AwaitedDecision;
import io.hotfleet.planner.month.DecisionOption;
import io.hotfleet.planner.month.DecisionStep;
import io.hotfleet.planner.month.MonthDecisions;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.RolloutId;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Takes an option of a decision that the fleet awaits, as the console, the command and REST do. The other oracles
/// judge what follows as if the operator had taken its steps one by one.
record MonthChoices(World world, Operator operator) {

    private static final Remark REMARK = new Remark("operator", null);

    /// Returns false if no decision is awaited.
    boolean decide(Dice dice) {
        boolean alone = dice.oneIn(4);
        List<AwaitedDecision> awaited = world.fleet.with(in -> new MonthDecisions(in).awaited(alone));
        if (awaited.isEmpty()) {
            return false;
        }
        AwaitedDecision decision = dice.pick(awaited);
        DecisionOption option = dice.pick(decision.options());
        if (!isKnownToTheOracles(decision, option)) {
            return false;
        }
        List<List<Object>> before = rollouts();
        Violation.check(!send(decision, option, alone, "outdated"), "an outdated decision is refused", option);
        Violation.check(rollouts().equals(before), "an outdated decision changes nothing", option);

        Set<Machine> chosenBefore = withCumulativeChosen(option);
        boolean isDone = send(decision, option, alone, option.digest());
        world.log("decide", decision.rollout(), option.steps(), isDone ? "" : "is refused");
        if (!isDone) {
            return true;
        }
        world.coverage.judged(Coverage.Rule.DECISION);
        option.steps().forEach(step -> note(step, option, chosenBefore));
        return true;
    }

    /// What a decision can change. A rollout has an array, so it does not equal its copy from a database.
    private List<List<Object>> rollouts() {
        return world.rollouts().stream()
                .map(one -> Arrays.<Object>asList(
                        one.key(),
                        one.state(),
                        one.version(),
                        Arrays.toString(one.accepted()),
                        one.rings(),
                        one.findings(),
                        one.clearance(),
                        one.harm()))
                .toList();
    }

    /// They follow an update that the catalogue lacks only through the operator's single actions.
    private boolean isKnownToTheOracles(AwaitedDecision decision, DecisionOption option) {
        return option.kb() == null
                || world.vendor
                        .newest(one -> !one.imported && one.rollout.equals(decision.rollout()))
                        .isEmpty();
    }

    private boolean send(AwaitedDecision decision, DecisionOption option, boolean alone, String digest) {
        try {
            RolloutId rollout = new RolloutId(decision.rollout());
            // The in-memory store cannot roll back, so a copy shows first whether a step is refused.
            world.fleet.with(in -> new MonthDecisions(StateCopy.of(in).context())
                    .decide(rollout, option.choice(), alone, digest, REMARK));
            world.fleet.with(in -> new MonthDecisions(in).decide(rollout, option.choice(), alone, digest, REMARK));
            return true;
        } catch (ActionRefused refused) {
            return false;
        }
    }

    private void note(DecisionStep step, DecisionOption option, Set<Machine> chosenBefore) {
        switch (step.action()) {
            case UNDO -> noteUndo(world.vendor.find(step.kb()));
            case INSTALL_CUMULATIVE -> {
                world.rollouts().forEach(world::noteApart);
                List<String> names = withCumulativeChosen(option).stream()
                        .filter(machine -> !chosenBefore.contains(machine))
                        .map(machine -> machine.name)
                        .toList();
                world.choices.chosen(world.vendor.find(option.kb()), names);
            }
            case END_PAUSE, RESUME, RELEASE -> operator.steered(step.rollout(), FleetUnderTest.Action.RESUME);
        }
    }

    private void noteUndo(Update update) {
        String own = update.rollout + "-" + update.kb;
        if (!update.isHotpatch()
                && world.rollouts().stream()
                        .anyMatch(one -> one.key().id().value().equals(own))) {
            update.rollout = own;
        }
        operator.undone(update.rollout);
    }

    private Set<Machine> withCumulativeChosen(DecisionOption option) {
        return world.machines.stream()
                .filter(machine ->
                        option.kb() != null && world.marks(machine).has(Mark.Kind.CUMULATIVE_CHOSEN, option.kb()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
