package io.hotfleet.planner.intake;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A report and its effect on the machine: one entry of a fleet's history.
///
/// @param answered the command that the report refers to; null if none
@NullMarked
public record AppliedReport(NodeReport report, @Nullable Command answered, Node before, Node after) {

    /// Whether it belongs to a restart for fixes, which installs no release.
    public boolean fix() {
        return answered != null && answered.action() == Command.Action.FIX;
    }

    /// The update that the report shows to have been removed; null if it shows no removal.
    public @Nullable String removed() {
        if (!report.outcome().installs()) {
            return null;
        }
        if (answered != null) {
            return answered.action() == Command.Action.UNINSTALL ? answered.kb() : null;
        }
        if (report.statesRemoval()) {
            return report.kb();
        }
        boolean rolledBack = before.kb() != null && !before.kb().equals(after.kb()) && after.hasGivenUp(before.kb());
        return rolledBack ? before.kb() : null;
    }

    /// Whether the report shows a removal that neither a command nor an undo has asked for.
    public boolean isRollback() {
        String removed = removed();
        if (removed == null || answered != null) {
            return false;
        }
        boolean isGoneNow = removed.equals(before.kb()) && !removed.equals(after.kb());
        return !isGoneNow || after.hasGivenUp(removed);
    }

    /// The number of clustered roles that the machine had to move away first.
    public int drainRoles() {
        return answered == null ? 0 : answered.drainRoles();
    }

    /// The code of the command's reason; null without a command.
    public @Nullable String reason() {
        return answered == null ? null : answered.reason().code();
    }

    public List<OtherResult> otherResults() {
        return answered == null || answered.otherKbs().isEmpty() ? List.of() : OtherResult.of(answered, report);
    }

    public boolean movedTrack() {
        return !before.track().equals(after.track());
    }

    /// Progress matters to a unit only if it is a roll-back, a failed health check or an outage, or changes whether
    /// VBS or the Cluster service runs, or what the agent can do.
    public boolean concernsUnit() {
        return report.outcome() != NodeReport.Outcome.PROGRESS
                || report.isUnhealthy()
                || report.concernsAvailability()
                || report.concernsWitness()
                || (report.command() != 0 && report.is(ReportCode.ROLLED_BACK))
                || before.isOutsideCluster() != after.isOutsideCluster()
                || before.isPaused() != after.isPaused()
                || before.uninstalls() != after.uninstalls()
                || before.memory().deniesVbs() != after.memory().deniesVbs();
    }
}
