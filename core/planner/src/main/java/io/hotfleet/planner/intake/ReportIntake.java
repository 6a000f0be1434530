package io.hotfleet.planner.intake;

import io.hotfleet.domain.catalog.EndOfServicing;
import io.hotfleet.domain.message.WindowsError;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.Uninstalls;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Applies a report to its machine alone, so that taking reports needs no lock on the fleet. The machine's unit learns
/// of the report in the next round.
///
/// @param plan is called only for the reports that need it
/// @param lostUntil the commands up to this id were issued before a restore; 0 if there was none
/// @param received the fleet's minute in which the report arrived
@NullMarked
public record ReportIntake(Supplier<FleetPlan> plan, long lostUntil, long received) {
    /// The machine that reports.
    ///
    /// @param uninstalls what the agent can remove
    /// @param restored whether its stored state is still that of a backup
    /// @param holdsSlot is called only for what happens without a command
    /// @param blocks those of its fleet, because the plan's may be out of date; called only when a
    ///     removed update returns
    public record Sender(
            Member member,
            Node node,
            Uninstalls uninstalls,
            boolean restored,
            BooleanSupplier holdsSlot,
            Supplier<Blocks> blocks) {}

    /// @param showedState whether a restored machine has now reported its present state
    public record Taken(AppliedReport applied, boolean showedState) {}

    /// @param told has a sequence number above that of the sender's node
    /// @param open the open or withdrawn command that it names; null if there is none
    /// @throws ReportRefused if the report contradicts the commands or the catalogue
    public Taken take(Sender sender, NodeReport told, @Nullable Command open) {
        NodeReport report = open == null ? told : told.endingFrom(earliestEnd(told, open));
        if (open != null && open.reconnects()) {
            report = InterruptionMarks.asAnswerToReconnect(report);
        }
        if (isRefusedForLicence(report, sender.member())) {
            report = report.restated(
                    report.command(),
                    NodeReport.Outcome.DEFERRED,
                    report.state(),
                    new ReportMeaning(ReportMeaning.ReportCode.LICENCE_REFUSED, null));
        }
        Node before = sender.node();
        Node node = before.withAgent(sender.uninstalls());
        if (open == null && told.command() != 0 && told.command() <= lostUntil) {
            RestoredNode restored = new RestoredNode(plan.get(), sender.member());
            report = restored.withoutCommand(told);
            node = restored.answering(node, told);
        }
        ReportApplier applier = ReportApplier.fetching(plan);
        Command answered = applier.answered(open, sender.member(), report);
        Node after = applier.node(node, answered, sender.member(), report);
        Optional<Node> present = sender.restored()
                ? new RestoredNode(plan.get(), sender.member()).present(before, after, report)
                : Optional.empty();
        after = present.isPresent() ? present.get() : new StatedUpdate(plan, sender.member()).trusted(after, report);
        if (removesUndoneUpdate(sender, report, after)) {
            // The undo asks for this removal, so it is no failure, whoever has carried it out.
            after = after.failed(null);
        }
        AppliedReport unmarked = new AppliedReport(report, answered, before, after);
        Marks marks = new MalfunctionMarks(plan, sender, unmarked, received)
                .marked(new ReportMarks(plan, sender, received).after(unmarked));
        return new Taken(new AppliedReport(report, answered, before, after.with(marks)), present.isPresent());
    }

    private boolean removesUndoneUpdate(Sender sender, NodeReport report, Node after) {
        return report.statesRemoval()
                && report.kb().equals(sender.node().kb())
                && after.hasGivenUp(report.kb())
                && plan.get()
                        .with(sender.blocks().get())
                        .removes(sender.member().product(), report.kb());
    }

    /// A time that cannot be right is replaced by that of the receipt. A command and its answer may fall into one
    /// minute.
    private long earliestEnd(NodeReport report, Command open) {
        long worked = Duration.ofSeconds((long) report.drainSeconds() + report.installSeconds() + report.downSeconds())
                .toMinutes();
        return Math.max(open.at() + 1, report.at() < open.at() + worked ? received : 0);
    }

    /// That says nothing about the update. For any other release, the same error is an ordinary failure.
    private boolean isRefusedForLicence(NodeReport report, Member member) {
        if (report.outcome() != NodeReport.Outcome.FAILED
                || !WindowsError.NO_EXTENDED_UPDATES.equals(WindowsError.codeIn(report.state()))) {
            return false;
        }
        Offer.Dated row = plan.get().row(member.product(), report.kb());
        return row != null && EndOfServicing.isExtended(row.release());
    }
}
