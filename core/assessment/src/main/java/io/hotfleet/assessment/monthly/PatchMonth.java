package io.hotfleet.assessment.monthly;

import io.hotfleet.domain.time.PatchTuesday;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;

/// The time from a month's Patch Tuesday to the next.
public record PatchMonth(YearMonth month) {
    public static PatchMonth at(Instant time) {
        PatchMonth calendar = new PatchMonth(YearMonth.from(time.atZone(ZoneOffset.UTC)));
        return time.isBefore(calendar.start()) ? new PatchMonth(calendar.month.minusMonths(1)) : calendar;
    }

    public Instant start() {
        return PatchTuesday.releaseInstant(PatchTuesday.of(month));
    }

    /// Exclusive.
    public Instant end() {
        return next().start();
    }

    public PatchMonth next() {
        return new PatchMonth(month.plusMonths(1));
    }
}
