package io.hotfleet.planner.model;

import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.model.FleetUnderTest.Action;
import java.util.List;

/// Something stops a rollout or a machine while agents download, and mostly ends soon after. Other events seldom fall
/// into those few minutes. The [StopOracle] judges the result.
record Stops(Simulation simulation, World world, Dice dice) {
    void happen() {
        if (!dice.oneIn(4)) {
            return;
        }
        simulation.beginCommands();
        dice.find(world.machines, machine -> machine.isDownloading).ifPresent(this::stop);
    }

    private void stop(Machine machine) {
        Operator operator = simulation.operator;
        Update update = machine.work.update() == null ? world.vendor.newestFor(machine) : machine.work.update();
        boolean hasRollout = world.rollouts().stream()
                .anyMatch(rollout -> rollout.key().id().value().equals(update.rollout));
        switch (dice.below(hasRollout ? 6 : 2)) {
            case 0 -> during(() -> operator.setPaused(true), operator::liftHolds);
            case 1 -> during(() -> operator.holdMachine(dice.pick(world.machines)), operator::liftHolds);
            case 2 -> during(() -> operator.block(update), () -> operator.unblock(update));
            case 3 -> during(() -> crashAll(update), () -> operator.steer(update.rollout, Action.RESUME, List.of()));
            default -> {
                String rollout =
                        dice.oneIn(3) ? dice.pick(world.rollouts()).key().id().value() : update.rollout;
                during(
                        () -> operator.steer(rollout, dice.oneIn(6) ? Action.ABORT : Action.PAUSE, List.of()),
                        () -> operator.steer(rollout, Action.RESUME, List.of()));
            }
        }
    }

    private void crashAll(Update update) {
        world.machines.stream()
                .filter(machine -> machine.isIdle() && machine.has.equals(update))
                .forEach(machine -> simulation.agents.restart(machine, RestartCause.STOP_ERROR));
    }

    private void during(Runnable begin, Runnable end) {
        begin.run();
        if (dice.oneIn(2)) {
            simulation.round();
        }
        simulation.passUntil(world.now + Agents.DOWNLOAD_MINUTES);
        simulation.round();
        if (!dice.oneIn(5)) {
            end.run();
        }
    }
}
