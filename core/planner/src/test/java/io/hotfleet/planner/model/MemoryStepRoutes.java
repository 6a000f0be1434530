package io.hotfleet.planner.model;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.planner.step.StepAnswers;
import io.hotfleet.planner.step.StepItems;
import io.hotfleet.planner.step.StepSkips;
import java.util.List;

/// The steps of a fleet in memory.
public record MemoryStepRoutes(InMemoryLiveFleet fleet) implements StepRoutes {
    @Override
    public List<Item> fetch(String step, int limit) {
        return new StepItems(fleet, step)
                .fetch(limit).stream().map(MemoryStepRoutes::item).toList();
    }

    private static Item item(StepItems.Item item) {
        StepRun run = item.run();
        return new Item(
                run.offer().id(),
                run.offer().step(),
                item.phase(),
                run.subject().machine(),
                run.offer().action() == Command.Action.UNINSTALL,
                run.before() != null && run.before().result().isOfScript()
                        ? run.before().note()
                        : null,
                run.isLost());
    }

    @Override
    public void answer(Item item, StepAnswer.Result result, String note) {
        StepAnswers answers = new StepAnswers(
                fleet.name(), item.step(), List.of(new StepAnswers.Answer(item.id(), item.phase(), result, note)));
        StepAnswers.Applied applied =
                answers.applyTo(fleet.steps().find(item.step(), answers.commands()), fleet.minute());
        fleet.steps().save(applied.changed());
        applied.refused().forEach((answer, refusal) -> {
            throw refusal;
        });
    }

    @Override
    public void skip(String machine, String step, StepItems.Phase phase) {
        StepSkips skips = new StepSkips(fleet.context(), "operator");
        switch (phase) {
            case BEFORE -> skips.skipBefore(machine, step);
            case AFTERWARDS -> skips.skipAfterwards(machine, step);
        }
    }
}
