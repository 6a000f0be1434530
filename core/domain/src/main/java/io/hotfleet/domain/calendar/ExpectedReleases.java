package io.hotfleet.domain.calendar;

import io.hotfleet.domain.calendar.Slots.Open;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Release.Kind;
import io.hotfleet.domain.catalog.SharedHistory;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Placeholder releases for the months that the catalogue does not have yet.
@NullMarked
public final class ExpectedReleases {

    private static final String CONFIDENCE = "forecast";

    private ExpectedReleases() {}

    /// As the cadence plans them, from the end of the catalogue to a month.
    public static List<Release> through(YearMonth last, Collection<String> products, Catalogue known) {
        return products.stream()
                .map(SharedHistory::calendarOf)
                .distinct()
                .flatMap(product -> known.newestMonth(product).stream()
                        .flatMap(newest -> of(
                                product,
                                Slots.of(product, newest, last, known).open(),
                                known.baselines(product).reversed().stream()
                                        .findFirst()
                                        .orElse(null),
                                slot -> false)
                                .stream()))
                .toList();
    }

    /// @param known the newest baseline before these months
    /// @param becomesBaseline the hotpatch months that get an unplanned baseline
    public static List<Release> of(
            String product, List<Open> months, @Nullable Release known, Predicate<Open> becomesBaseline) {
        List<Release> rows = new ArrayList<>();
        String baseline = known == null ? null : known.kb();
        for (Open slot : months) {
            String kb = "FORECAST-" + product + "-" + slot.month();
            if (slot.kind() == Kind.CUMULATIVE) {
                rows.add(row(product, slot, Kind.CUMULATIVE, kb + "-CU", baseline));
            } else if (slot.kind() != Kind.HOTPATCH || becomesBaseline.test(slot)) {
                // An unplanned baseline is the cumulative update that the month has anyway.
                baseline = slot.kind() == Kind.HOTPATCH ? kb + "-CU" : kb;
                rows.add(row(product, slot, Kind.BASELINE, baseline, baseline));
            } else {
                rows.add(row(product, slot, Kind.HOTPATCH, kb, baseline));
                rows.add(row(product, slot, Kind.CUMULATIVE, kb + "-CU", baseline));
            }
        }
        return rows;
    }

    public static boolean isPlaceholder(Release release) {
        return CONFIDENCE.equals(release.confidence());
    }

    private static Release row(String product, Open slot, Kind kind, String kb, @Nullable String baseline) {
        YearMonth month = slot.month();
        boolean planned = kind != Kind.BASELINE || slot.kind() != Kind.HOTPATCH;
        return new Release(
                product,
                month,
                slot.date(),
                kind,
                kb,
                null,
                null,
                planned,
                kind == Kind.HOTPATCH ? Release.Restart.NEVER : Release.Restart.ALWAYS,
                switch (kind) {
                    case BASELINE -> Release.TrackEffect.SETS;
                    case HOTPATCH -> Release.TrackEffect.KEEPS;
                    case CUMULATIVE, OUT_OF_BAND -> Release.TrackEffect.BREAKS;
                },
                baseline,
                CONFIDENCE,
                "planned cadence",
                null,
                null);
    }
}
