package io.hotfleet.planner.decision;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds what keeps a machine from removing an update, however long it waits.
@NullMarked
public final class RemovalObstacles {
    private RemovalObstacles() {}

    /// Null if nothing is known to be in the way.
    public static @Nullable Obstacle of(FleetPlan plan, Node node, Member member, String kb, long minute) {
        Mark.NotRemovable refusal = node.marks().first(Mark.NotRemovable.class);
        if (refusal != null) {
            return new Obstacle(
                    WaitCode.REMOVAL_FAILED,
                    WaitText.NOT_REMOVABLE.of(
                            member.name(),
                            node.kb(),
                            refusal.reason().isEmpty()
                                    ? WaitText.NO_REASON_REPORTED.of()
                                    : Message.english(refusal.reason())));
        }
        // Whatever has brought the update back would do so again, and each removal costs a restart.
        if (node.hasUndoneUpdateAgain()
                && plan.removes(member.product(), node.kb())
                && !node.marks().isRequested(RequestAction.UNDO, minute)) {
            return new Obstacle(WaitCode.REMOVAL_FAILED, WaitText.RETURNED_AFTER_UNDO.of(member.name(), node.kb()));
        }
        if (node.hasGivenUp(Command.Action.UNINSTALL)) {
            return new Obstacle(
                    WaitCode.REMOVAL_FAILED,
                    WaitText.REMOVAL_FAILED.of(member.name(), Node.Failure.ATTEMPTS_MAX, node.kb()));
        }
        if (node.uninstalls().covers(plan.isCumulative(member.product(), kb))
                || plan.definition().policy().installer() == Policy.Installer.EXTERNAL
                || !plan.definition().live()) {
            return null;
        }
        WaitText text = node.canUninstall() ? WaitText.AGENT_REMOVES_ONLY_HOTPATCHES : WaitText.AGENT_CANNOT_UNINSTALL;
        return new Obstacle(WaitCode.AGENT_OUTDATED, text.of(member.name(), kb));
    }
}
