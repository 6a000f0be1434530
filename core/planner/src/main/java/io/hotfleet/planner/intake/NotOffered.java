package io.hotfleet.planner.intake;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.OfferAge;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.machine.ComponentPatches;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.selection.SourceEvidence;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A commanded update that the machine's update source does not offer. That says nothing about the update's quality,
/// so it must not count for the failure gate: the command is deferred, and the rollout waits with the reason.
@NullMarked
public final class NotOffered {
    /// Each attempt costs a search for updates, and the source's approvals change slowly.
    public static final long RETRY_MINUTES = 60;

    /// How agents that lack the field `offered` begin the result of a complete search.
    public static final String COMPLETE_SEARCH = ReportMeaning.NOT_OFFERED + "; it offers ";

    private NotOffered() {}

    public static boolean isReported(NodeReport report) {
        return report.outcome() == Outcome.DEFERRED && report.is(ReportCode.NOT_OFFERED);
    }

    /// Notes what the machine's source offers in place of the commanded update.
    static Marks marked(
            Marks before, NodeReport report, Supplier<FleetPlan> plans, String product, @Nullable String installed) {
        Offer.Dated wanted = isReported(report) ? plans.get().row(product, report.kb()) : null;
        if (wanted == null) {
            return before;
        }
        FleetPlan plan = plans.get();
        Marks marks = before.without(Mark.Kind.UNKNOWN_OFFER)
                .without(Mark.Kind.SUPERSEDED, report.kb())
                .without(Mark.Kind.SUCCESSOR, report.kb());
        boolean isOfThisMonth = !wanted.release()
                .month()
                .isBefore(PatchTuesday.nextMonth(Minutes.instant(report.at())).minusMonths(1));
        // In the text of earlier agents, an unknown KB may be a later hotpatch, or no update of Windows at all.
        boolean isUnderstood =
                report.offered() != null || offered(report).stream().allMatch(kb -> plan.row(product, kb) != null);
        if (isOfThisMonth && isUnderstood && !offered(report).isEmpty()) {
            marks = SourceEvidence.noted(marks, offered(report), report.at(), plan, product, /* isInDoubt= */ true);
        }
        for (String kb : offered(report)) {
            Offer.Dated row = plan.row(product, kb);
            if (row != null && supersedes(row, wanted)) {
                marks = marks.with(Mark.Kind.SUPERSEDED, report.kb(), report.at())
                        .with(Mark.Kind.SUCCESSOR, kb, report.at());
                for (Offer.Dated other : alternatives(plan, wanted, plan.row(product, installed), product)) {
                    if (supersedes(row, other)
                            && !offered(report).contains(other.release().kb())) {
                        marks = marks.with(Mark.Kind.SUPERSEDED, other.release().kb(), report.at());
                    }
                }
            } else if (row == null
                    && report.offered() != null
                    && !OfferAge.predates(kb, installed, plan.catalogue(), product)) {
                // The text of earlier agents also lists updates that are not those of Windows.
                marks = marks.with(Mark.Kind.UNKNOWN_OFFER, kb, report.at());
            }
        }
        return marks;
    }

    /// The updates that the machine would be given next in place of the wanted one. A complete search answers for them
    /// too. If each needed a command of its own, the first could be due for its retry before the successor is
    /// reached.
    private static List<Offer.Dated> alternatives(
            FleetPlan plan, Offer.Dated wanted, Offer.@Nullable Dated installed, String product) {
        return plan.offers(product).stream()
                .flatMap(offer -> offer.rows().stream())
                .filter(row -> installed != null && row.appears() > installed.appears())
                .filter(row -> row.release().track() == wanted.release().track())
                .toList();
    }

    private static List<String> offered(NodeReport report) {
        if (report.offered() != null) {
            return report.offered();
        }
        return report.state() != null && report.state().startsWith(COMPLETE_SEARCH)
                ? List.of(report.state().substring(COMPLETE_SEARCH.length()).split(", ", -1))
                : List.of();
    }

    /// A source that offers the same month's cumulative update instead of a hotpatch shows that the machine is not
    /// enrolled, and not that the hotpatch is out of date.
    public static boolean supersedes(Offer.Dated later, Offer.Dated wanted) {
        Release successor = later.release();
        if (successor.patchesInMemory()) {
            return ComponentPatches.replaces(later, wanted);
        }
        return later.appears() > wanted.appears()
                && (!wanted.release().patchesInMemory()
                        || successor.track() == Release.TrackEffect.SETS
                        || !successor.month().equals(wanted.release().month()));
    }
}
