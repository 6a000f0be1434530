package io.hotfleet.planner.intake;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.MarkEnd;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.selection.OtherRules;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Derives a machine's [Marks] from its reports and its silence.
///
/// @param received when the report arrived. The watch starts no earlier, so a clock that is behind cannot shorten it
@NullMarked
public record ReportMarks(Supplier<FleetPlan> plan, ReportIntake.Sender sender, long received) {
    /// The node after it was found silent, or was seen again.
    public static Node reached(Node node, boolean up, long minute) {
        Marks marks = up
                ? seen(node.marks(), minute)
                : node.marks()
                        .without(Mark.Kind.DOWN)
                        .without(Mark.Kind.SILENT)
                        .with(Mark.Kind.SILENT, node.kb(), minute);
        return node.withOnline(up).with(marks);
    }

    private static Marks seen(Marks before, long minute) {
        Marks marks = before.has(Mark.Kind.OUTAGE) && before.has(Mark.Kind.SILENT)
                ? before.with(new Mark.Event(Mark.Kind.OUTAGE, null, minute, false))
                : before;
        return marks.ended(MarkEnd.CONTACT);
    }

    Marks after(AppliedReport applied) {
        NodeReport report = applied.report();
        if (report.outcome().answersReconnect()) {
            Marks before = applied.after().marks();
            return applied.answered() == null
                    ? before
                    : InterruptionMarks.afterScript(before, applied.answered(), report);
        }
        Marks marks = OpenRequest.after(applied.after().marks(), report.outcome(), applied.answered());
        if (report.outcome() == NodeReport.Outcome.RESTARTED) {
            marks = InterruptionMarks.afterRestart(marks, report.at());
        }
        if (applied.answered() != null) {
            marks = withOthers(applied, applied.answered(), marks.ended(MarkEnd.ANSWER));
            marks = report.outcome().installs() ? marks.withoutDeferrals() : marks;
        }
        if (report.confirmsWithdrawal()) {
            return marks;
        }
        return switch (report.outcome()) {
            case OFFLINE ->
                applied.before().online()
                        ? marks.with(absence(report, marks), applied.after().kb(), report.at())
                        : marks;
            case PROGRESS -> report.command() == 0 ? membership(applied, marks) : started(report, marks);
            case DEFERRED -> deferred(applied, marks);
            case RECONNECTED, NOT_RECONNECTED -> marks;
            case FAILED ->
                applied.answered() != null && applied.answered().restart() ? returned(applied, marks) : marks;
            case ONLINE, INSTALLED, RESTARTED -> {
                Marks now = restarted(applied, changed(applied, seen(marks, received)));
                now = new OtherInstallers(plan, sender, applied).marked(now, received);
                yield StatedUpdate.Statement.of(report).isPresent() ? returned(applied, now) : now;
            }
        };
    }

    private Marks deferred(AppliedReport applied, Marks marks) {
        NodeReport report = applied.report();
        if (report.is(ReportMeaning.ReportCode.LICENCE_REFUSED)) {
            return marks.withoutDeferrals().with(Mark.Kind.LICENCE_REFUSED, report.kb(), received);
        }
        return NotOffered.marked(
                marks.with(Mark.Kind.DEFERRED, report.kb(), report.at())
                        .with(Mark.Deferrals.after(marks.deferrals(), report)),
                report,
                plan,
                sender.member().product(),
                applied.after().kb());
    }

    private static Marks started(NodeReport report, Marks marks) {
        return marks.has(Mark.Kind.STARTED, report.kb())
                ? marks
                : marks.with(Mark.Kind.STARTED, report.kb(), report.at());
    }

    private static Marks membership(AppliedReport applied, Marks marks) {
        NodeReport report = applied.report();
        if (ReportMeaning.OUTSIDE_CLUSTER.equals(report.state()) && !marks.has(Mark.Kind.OUTSIDE_CLUSTER)) {
            return marks.with(Mark.Kind.OUTSIDE_CLUSTER, applied.after().kb(), report.at());
        }
        if (!ReportMeaning.isInCluster(report.state())) {
            return marks;
        }
        Marks inside = marks.ended(MarkEnd.MEMBERSHIP);
        return ReportMeaning.PAUSED.equals(report.state()) ? inside.with(Mark.Kind.PAUSED, null, report.at()) : inside;
    }

    /// An OFFLINE report that names a failure is sent for a simulated machine that has fallen silent. One that is
    /// working on a command may be silent until that is overdue.
    private static Mark.Kind absence(NodeReport offline, Marks marks) {
        boolean failed = offline.cause() == RestartCause.POWER_LOSS || offline.cause() == RestartCause.STOP_ERROR;
        return failed && !marks.has(Mark.Kind.STARTED) ? Mark.Kind.SILENT : Mark.Kind.DOWN;
    }

    /// For a report that shows what an overdue installation has left.
    private Marks returned(AppliedReport applied, Marks marks) {
        Mark.Event overdue = applied.before().marks().first(Mark.Kind.OVERDUE);
        if (overdue == null || overdue.kb() == null) {
            return marks;
        }
        Marks now = marks.without(Mark.Kind.OVERDUE);
        return isNewer(overdue.kb(), applied.after().kb())
                ? now.with(new Mark.Event(Mark.Kind.RETURNED_WITHOUT, overdue.kb(), received, true))
                : now;
    }

    /// Notes a cumulative update that was removed from the machine, until it has that or a later one.
    private Marks undone(AppliedReport applied, Marks marks) {
        String had = applied.removed();
        Marks now = had != null && plan.get().isCumulative(sender.member().product(), had)
                ? marks.with(Mark.Kind.UNDONE, had, applied.report().at())
                : marks;
        return now.has(Mark.Kind.UNDONE)
                ? now.without(mark -> mark instanceof Mark.Event event
                        && event.kind() == Mark.Kind.UNDONE
                        && !isNewer(
                                Objects.requireNonNull(event.kb()),
                                applied.after().kb()))
                : now;
    }

    private Marks changed(AppliedReport applied, Marks earlier) {
        Node before = applied.before();
        Node after = applied.after();
        long at = applied.report().at();
        if (Objects.equals(before.kb(), after.kb())) {
            return earlier;
        }
        Marks marks = undone(applied, earlier);
        if (applied.answered() == null && before.kb() != null && after.hasGivenUp(before.kb())) {
            Marks removed = marks.with(Mark.Kind.REMOVED, before.kb(), at).installed(after.kb(), 0);
            return applied.report().outcome() == NodeReport.Outcome.ONLINE
                    ? removed.with(Mark.Kind.FOUND_GONE, before.kb(), at)
                    : removed;
        }
        boolean installation = applied.report().outcome().installs() && applied.removed() == null;
        boolean reverted = applied.report().outcome() == NodeReport.Outcome.ONLINE
                && before.kb() != null
                && isNewer(before.kb(), after.kb());
        return marks.with(reverted ? marks.others().reverted() : marks.others())
                .installed(after.kb(), installation ? Math.max(at, received) : 0);
    }

    private Marks restarted(AppliedReport applied, Marks marks) {
        NodeReport report = applied.report();
        String current = applied.after().kb();
        if (report.outcome() != NodeReport.Outcome.RESTARTED || report.command() != 0 || applied.removed() != null) {
            return marks;
        }
        // Agents that give no cause name their last command, which need not be what was running.
        String running = report.cause() != null && report.kb() != null ? report.kb() : current;
        boolean unchanged = Objects.equals(applied.before().kb(), current);
        Mark.Kind kind =
                switch (Objects.requireNonNullElse(report.cause(), RestartCause.UNKNOWN)) {
                    case STOP_ERROR -> Mark.Kind.STOP_ERROR;
                    case POWER_LOSS -> Mark.Kind.POWER_LOSS;
                    case CLEAN -> null;
                    case UNKNOWN ->
                        unchanged
                                        && marks.changedAt(current) > 0
                                        && !sender.holdsSlot().getAsBoolean()
                                ? Mark.Kind.UNEXPLAINED_RESTART
                                : null;
                };
        if (kind == null || running == null || (kind != Mark.Kind.STOP_ERROR && marks.isExcusedByHost())) {
            return marks;
        }
        boolean repeated = kind != Mark.Kind.STOP_ERROR
                && Stream.of(Mark.Kind.POWER_LOSS, Mark.Kind.UNEXPLAINED_RESTART, Mark.Kind.EXCUSED_RESTART)
                        .anyMatch(earlier -> marks.has(earlier, running));
        Marks now = repeated ? marks.with(Mark.Kind.REPEATED_RESTART, running, report.at()) : marks;
        // An update that is newer than the stored one has only just been installed.
        return isNewer(running, current)
                ? now.with(new Mark.Event(kind, running, report.at(), true))
                : now.with(kind, running, report.at());
    }

    private boolean isNewer(String kb, @Nullable String than) {
        return isNewer(plan.get(), sender.member().product(), kb, than);
    }

    public static boolean isNewer(FleetPlan plan, String product, @Nullable String kb, @Nullable String than) {
        Offer.Dated one = plan.row(product, kb);
        Offer.Dated other = plan.row(product, than);
        return one != null && (other == null || one.appears() > other.appears());
    }

    private Marks withOthers(AppliedReport applied, Command answered, Marks marks) {
        if (answered.otherKbs().isEmpty()) {
            return marks;
        }
        long at = Math.max(applied.report().at(), received);
        String rollout = new OtherRules(plan.get(), RingGate.ALL)
                .offerOf(answered, applied.before(), sender.member())
                .map(Offer::rollout)
                .orElse("");
        String windows = applied.after().kb();
        OtherLedger ledger = marks.others();
        if (answered.isForOthers() && NotOffered.isReported(applied.report())) {
            ledger = ledger.after(
                    new OtherResult(answered.kb(), OtherResult.OtherOutcome.NOT_OFFERED, null), at, rollout, windows);
        }
        for (OtherResult result : applied.otherResults()) {
            ledger = ledger.after(result, at, rollout, windows);
        }
        return marks.with(ledger);
    }
}
