package io.hotfleet.planner.decision;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.ExpediteGrant;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.Work;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Which installations need not wait for a maintenance window, by the policy or because their rollout is expedited.
/// Removals and plain restarts always wait, unless an [OpenRequest] covers them.
///
/// @param hotpatchWindow open to hotpatches beside each unit's window; null if the policy has none
@NullMarked
record WindowExemptions(
        Policy policy, RingGate gates, @Nullable MaintenanceWindow hotpatchWindow) {

    boolean arePossible() {
        return policy.hotpatchesAtAnyTime()
                || hotpatchWindow != null
                || !gates.expedited().isEmpty();
    }

    /// Whether the work may begin, now or later, while its unit's window is closed.
    boolean cover(Work work, long minute) {
        return minute < until(work) || (hotpatchWindow != null && isHotpatch(work));
    }

    /// When the work may be done unless it is exempt; null for any time.
    @Nullable
    MaintenanceWindow window(Unit unit, Work work) {
        return unit.window() != null && isHotpatch(work) ? unit.window().plus(hotpatchWindow) : unit.window();
    }

    /// Like [#until(Work)], but also counts the window for hotpatches while that is open.
    long until(Work work, long minute) {
        MaintenanceWindow.Span span = hotpatchWindow != null && isHotpatch(work) ? hotpatchWindow.at(minute) : null;
        return Math.max(until(work), span != null && span.start() <= minute ? span.end() : 0);
    }

    private static boolean isHotpatch(Work work) {
        return work.selected() != null && !work.restart() && work.selected().contents() == Command.Contents.HOTPATCH;
    }

    /// The minute before which the work may begin at any time; 0 if it is bound to its window.
    long until(Work work) {
        if (work.selected() == null || !arePossible()) {
            return 0;
        }
        Expedite expedite = expedite(work);
        if (isHotpatch(work)) {
            return expedite != null || policy.hotpatchesAtAnyTime() ? Minutes.NEVER : 0;
        }
        return expedite == null ? 0 : expedite.restartsUntil();
    }

    @Nullable
    Expedite expedite(Work work) {
        return work.selected() == null || gates.expedited().isEmpty()
                ? null
                : gates.expedite(
                        work.selected().offer().rollout(), work.member().number());
    }

    /// The first minute after this one in which an exemption ends; or NEVER.
    long nextEnd(long minute) {
        long next = Minutes.NEVER;
        for (Expedite expedite : gates.expedited().values()) {
            for (ExpediteGrant grant : expedite.grants()) {
                next = grant.restartsUntil() > minute ? Math.min(next, grant.restartsUntil()) : next;
            }
        }
        return next;
    }
}
