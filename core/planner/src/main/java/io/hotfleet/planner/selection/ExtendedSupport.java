package io.hotfleet.planner.selection;

import io.hotfleet.domain.catalog.EndOfServicing;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import org.jspecify.annotations.NullMarked;

/// Whether a server may have the updates after its end of servicing, which need Extended Security Updates.
@NullMarked
public enum ExtendedSupport {
    LICENSED,
    /// It gets no such update.
    NONE,
    /// It gets what its source offers, but nobody waits for it once the source has offered nothing.
    UNKNOWN;

    /// Windows' own refusal outranks the fact, until the fact is stated anew or the update is offered again.
    public static ExtendedSupport of(Node node, Entitlements entitlements, long minute) {
        Entitlement entitlement = entitlements.latest(node.machine(), minute);
        Boolean stated = entitlement == null ? null : entitlement.extendedUpdates();
        Mark.Event refusal =
                node.marks().has(Mark.Kind.LICENCE_REFUSED) ? node.marks().first(Mark.Kind.LICENCE_REFUSED) : null;
        if (entitlement == null || stated == null) {
            return refusal == null ? UNKNOWN : NONE;
        }
        return stated && (refusal == null || refusal.at() < entitlement.from()) ? LICENSED : NONE;
    }

    /// Whether the offer is one that only a licensed server gets.
    public static boolean isNeededFor(Offer offer) {
        return EndOfServicing.isExtended(offer.rows().getFirst().release());
    }
}
