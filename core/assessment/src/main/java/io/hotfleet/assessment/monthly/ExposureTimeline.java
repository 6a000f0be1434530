package io.hotfleet.assessment.monthly;

import io.hotfleet.report.MonthlyReport.MonthlyExposure;
import io.hotfleet.report.MonthlyReport.MonthlyState;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Follows a machine's Windows update through a month, and adds up the time without the month's fixes. That includes
/// the time between an undo and its fix.
final class ExposureTimeline {
    private static final double MINUTES_PER_TENTH_DAY = 144;

    private final ProductMonth month;
    private @Nullable String kb;
    private MonthlyState state;
    private Instant position;
    private @Nullable Instant patchedAt;
    /// The last time at which the update was certainly missing.
    private Instant lacked = Instant.MIN;
    private Duration exposed = Duration.ZERO;
    private boolean atMost;
    /// Whether it was registered with the update, at an unknown time after the release.
    private final boolean undated;

    ExposureTimeline(ProductMonth month, @Nullable String first) {
        this.month = month;
        this.kb = first;
        this.state = month.state(first, MonthlyState.UNKNOWN);
        this.position = month.released();
        this.undated = state == MonthlyState.PATCHED;
    }

    void follow(MachineLog.Change change) {
        MonthlyState next = month.state(change.after(), state);
        Instant at = change.at().isAfter(position) ? change.at() : position;
        if (state != MonthlyState.PATCHED) {
            exposed = exposed.plus(Duration.between(position, at));
            boolean certain = next == MonthlyState.MISSING || (state == MonthlyState.MISSING && change.observed());
            lacked = certain ? at : lacked;
            atMost |= !certain;
            patchedAt = at;
        }
        kb = change.after();
        state = next;
        position = at;
    }

    @Nullable
    String kb() {
        return kb;
    }

    MonthlyState state() {
        return state;
    }

    MonthlyExposure end(Instant to) {
        follow(new MachineLog.Change(to, kb, kb, true));
        boolean known = !undated && state != MonthlyState.UNKNOWN;
        return new MonthlyExposure(
                state == MonthlyState.PATCHED ? patchedAt : null,
                known ? Math.round(exposed.toMinutes() / MINUTES_PER_TENTH_DAY) / 10.0 : null,
                known && atMost,
                month.due(),
                late(to));
    }

    private @Nullable Boolean late(Instant to) {
        Instant due = month.due();
        if (due == null) {
            return null;
        }
        if (lacked.isAfter(due)) {
            return true;
        }
        Instant latest = state == MonthlyState.PATCHED && patchedAt != null ? patchedAt : to;
        return latest.isAfter(due) ? null : false;
    }
}
