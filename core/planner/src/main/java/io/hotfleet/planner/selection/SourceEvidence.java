package io.hotfleet.planner.selection;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import java.util.Collection;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a complete search of a machine's update source proves about hotpatching, so that no machine stays unpatched
/// for lack of an answer.
///
/// - A source offers a hotpatch only to an eligible machine. That settles an unknown eligibility.
/// - A source that still offers only the cumulative update after [#PATIENCE_MINUTES] will not offer the hotpatch,
///   whatever the machine's facts say. That holds until the next Patch Tuesday.
@NullMarked
public final class SourceEvidence {
    /// Microsoft has taken more than a day to offer a hotpatch everywhere.
    public static final long PATIENCE_MINUTES = 2 * 24 * 60;

    private SourceEvidence() {}

    /// Replaces the evidence of earlier searches.
    ///
    /// @param offered all KBs that the search has found
    /// @param isInDoubt whether the machine's eligibility is unknown; other machines need no proof of it
    public static Marks noted(
            Marks before, Collection<String> offered, long minute, FleetPlan plan, String product, boolean isInDoubt) {
        Marks marks = before.without(Mark.Kind.HOTPATCH_OFFERED).without(Mark.Kind.ONLY_CUMULATIVE_OFFERED);
        Offer.Regular month = newestMonth(plan, product, minute);
        Offer.Dated hotpatch = month == null ? null : month.hotpatch();
        if (month == null || hotpatch == null) {
            return marks;
        }
        for (String kb : offered) {
            Offer.Dated row = plan.row(product, kb);
            if (row != null && row.release().patchesInMemory() && row.appears() >= hotpatch.appears()) {
                return isInDoubt ? marks.with(Mark.Kind.HOTPATCH_OFFERED, kb, minute) : marks;
            }
        }
        Offer.Dated cumulative = month.cumulative();
        boolean isProved = cumulative != null
                && offered.contains(cumulative.release().kb())
                && minute >= hotpatch.appears() + PATIENCE_MINUTES;
        return isProved
                ? marks.with(
                        Mark.Kind.ONLY_CUMULATIVE_OFFERED, cumulative.release().kb(), minute)
                : marks;
    }

    static boolean provesEligibility(Node node) {
        return node.marks().has(Mark.Kind.HOTPATCH_OFFERED);
    }

    static boolean deniesHotpatch(Node node, long minute) {
        Mark.Event search = node.marks().first(Mark.Kind.ONLY_CUMULATIVE_OFFERED);
        // An update that the catalogue lacked at that search may be a later hotpatch.
        Mark.Event unknown = node.marks().first(Mark.Kind.UNKNOWN_OFFER);
        return search != null
                && (unknown == null || unknown.at() < search.at())
                && PatchTuesday.nextMonth(Minutes.instant(search.at()))
                        .equals(PatchTuesday.nextMonth(Minutes.instant(minute)));
    }

    private static Offer.@Nullable Regular newestMonth(FleetPlan plan, String product, long minute) {
        for (Offer offer : plan.offers(product).reversed()) {
            if (offer instanceof Offer.Regular month && month.appears() <= minute) {
                return month;
            }
        }
        return null;
    }
}
