package io.hotfleet.planner.model;

import static io.hotfleet.planner.model.Violation.check;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.model.FleetUnderTest.StepVerdict;
import io.hotfleet.planner.rollout.RolloutState;
import java.util.Objects;

/// Stop means stop: an agent that asks before its installer begins gets no permission for an update that was stopped
/// during its download. All other work goes on, and a withdrawal does not count against the machine.
record StopOracle(World world) {

    /// @param hasRollout whether the command installs a Windows update that has a rollout of its own
    void checkStep(Machine machine, StepVerdict result, boolean hasRollout) {
        Machine.Work work = machine.work;
        Command command = work.command();
        if (result == StepVerdict.WITHDRAWN) {
            world.coverage.judged(Coverage.Rule.WITHDRAWAL);
            check(mayBeStopped(machine, command, hasRollout), "only a stop withdraws a command", machine, command);
        } else if (result == StepVerdict.GRANTED) {
            check(!world.paused && !world.isOnHold(machine), "no installer begins on a held machine", machine);
            if (hasRollout) {
                check(!isHalted(work.update()), "no installer begins in a halted rollout", machine, command);
                check(
                        !machine.skipped.contains(work.update().skippedAs),
                        "no installer begins on a skipped machine",
                        machine,
                        command);
            }
        }
    }

    /// Runs the report of a withdrawal, which must leave no trace of a deferral.
    void checkHarmless(Machine machine, Runnable report) {
        Mark.Deferrals before = deferrals(machine);
        report.run();
        check(Objects.equals(before, deferrals(machine)), "a withdrawal is no deferral", machine);
    }

    private boolean isHalted(Update update) {
        return world.halted.contains(update.rollout)
                || world.rollouts().stream()
                        .anyMatch(rollout -> rollout.key().id().value().equals(update.rollout)
                                && rollout.state().name() == RolloutState.Name.STOPPED);
    }

    private boolean mayBeStopped(Machine machine, Command command, boolean hasRollout) {
        if (world.isHeld(machine)
                || world.retirements.holds(machine)
                || !world.fleet.feed().contains(command)) {
            return true;
        }
        if (command.action() != Command.Action.INSTALL) {
            return false;
        }
        // A baseline and an other update can belong to the rollout of any month.
        Update update = machine.work.update();
        boolean hasOneRollout = hasRollout
                && !update.equals(update.baseline)
                && command.otherKbs().isEmpty();
        return (hasOneRollout ? isHalted(update) : !world.halted.isEmpty())
                || (hasOneRollout ? machine.skippedAt.containsKey(update.skippedAs) : !machine.skippedAt.isEmpty())
                || !world.blocked.isEmpty()
                || command.otherKbs().stream().anyMatch(world.others::isBlocked)
                || (world.policy.needsApproval() && !(hasOneRollout && world.approved.contains(update.rollout)))
                || world.suspicions.mayExist()
                || world.rollouts().stream()
                        .anyMatch(rollout ->
                                rollout.state().name() == RolloutState.Name.STOPPED || rollout.failedHealthCheck())
                || world.machines.stream().anyMatch(this::mayCountAgainstRollout);
    }

    private boolean mayCountAgainstRollout(Machine machine) {
        boolean hasFailed = !machine.failed.isEmpty() || machine.failedOther;
        return hasFailed || !machine.evidence.isEmpty() || world.isMissing(machine);
    }

    private Mark.Deferrals deferrals(Machine machine) {
        return world.marks(machine).deferrals();
    }
}
