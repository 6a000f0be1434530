package io.hotfleet.planner.intake;

import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Mark.Kind;
import io.hotfleet.planner.machine.MarkEnd;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.FleetPlan;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Notes failed checks, losses of the Cluster service and returns to a snapshot after an update. A round then decides
/// what has lasted, and who is a pilot.
///
/// @param received the minute of the report's arrival, because the machine's clock may be far behind
@NullMarked
record MalfunctionMarks(Supplier<FleetPlan> plan, ReportIntake.Sender sender, AppliedReport applied, long received) {
    /// After another tool's installation, a storage repair may precede the machine's own checks for this long.
    private static final long CHECKS_BEGIN_MINUTES = Duration.ofHours(12).toMinutes();

    Marks marked(Marks marks) {
        return withReverts(withClusterLosses(withChecks(marks)));
    }

    private Marks withChecks(Marks marks) {
        NodeReport report = applied.report();
        if (applied.answered() != null && !applied.answered().reconnects()) {
            return marks.ended(MarkEnd.PASSED_CHECK);
        }
        if (!report.isUnhealthy()) {
            return marks;
        }
        Kind failed = report.failedCheck();
        if (failed == null) {
            // An agent reports only its first problem, and the cluster's come between the post-script and the rest.
            boolean isHidden = marks.has(Kind.CHECK_FAILED) && marks.has(Kind.STILL_FAILING);
            return isHidden ? marks : marks.ended(MarkEnd.PASSED_CHECK);
        }
        Mark.Event earlier = marks.failedCheck();
        if (earlier != null) {
            return marks.without(earlier::equals).with(new Mark.Event(failed, earlier.kb(), earlier.at(), true));
        }
        String kb = checkedUpdate(marks);
        return kb == null ? marks : marks.with(new Mark.Event(failed, kb, received, true));
    }

    /// Null unless the check follows an installation. An other update counts for the Windows update beneath it.
    private @Nullable String checkedUpdate(Marks marks) {
        String has = applied.after().kb();
        String commanded = applied.report().kb();
        if (applied.report().command() == 0) {
            boolean followsInstallation = received <= marks.installedAt() + CHECKS_BEGIN_MINUTES
                    && applied.after().failure() == null
                    && !marks.has(Kind.DEFERRED);
            return followsInstallation && sender.holdsSlot().getAsBoolean() ? has : null;
        }
        boolean isRestartOrRemoval = commanded == null || commanded.equals(has);
        if (isRestartOrRemoval) {
            return null;
        }
        return plan.get().row(sender.member().product(), commanded) == null ? has : commanded;
    }

    /// A node is outside its cluster after every start, and reports that before the restart itself.
    private Marks withClusterLosses(Marks marks) {
        NodeReport report = applied.report();
        if (report.concernsAvailability() || report.outcome() == NodeReport.Outcome.RESTARTED) {
            return marks.without(Kind.LEAVING_CLUSTER);
        }
        if (!marks.has(Kind.OUTSIDE_CLUSTER)) {
            return marks.withClusterLossCounted();
        }
        Node before = applied.before();
        boolean isExplained =
                !before.online() || marks.has(Kind.STARTED) || marks.has(Kind.OUTAGE) || marks.isExcusedByHost();
        return before.isOutsideCluster()
                        || isExplained
                        || marks.changedAt(before.kb()) == 0
                        || sender.holdsSlot().getAsBoolean()
                ? marks
                : marks.with(Kind.LEAVING_CLUSTER, before.kb(), received);
    }

    private Marks withReverts(Marks marks) {
        String had = applied.before().kb();
        Node after = applied.after();
        if (Objects.equals(had, after.kb())) {
            return marks;
        }
        // A build that the catalogue lacks may also be a later one.
        boolean isKnown = after.kb() != null || after.track() instanceof Track.OffTrack;
        if (applied.report().outcome() == NodeReport.Outcome.ONLINE
                && isKnown
                && !sender.restored()
                && applied.before().marks().isSoon(received)
                && isNewer(had, after.kb())) {
            return marks.with(new Mark.Event(
                    marks.has(Kind.REVERTED, had) ? Kind.REVERTED_AGAIN : Kind.REVERTED, had, received, true));
        }
        return marks.without(mark ->
                mark instanceof Mark.Event event && event.kind() == Kind.REVERTED && isNewer(after.kb(), event.kb()));
    }

    private boolean isNewer(@Nullable String kb, @Nullable String than) {
        return ReportMarks.isNewer(plan.get(), sender.member().product(), kb, than);
    }
}
