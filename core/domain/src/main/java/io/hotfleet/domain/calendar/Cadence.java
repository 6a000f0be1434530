package io.hotfleet.domain.calendar;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Release.Kind;
import io.hotfleet.domain.catalog.Release.Restart;
import io.hotfleet.domain.catalog.Release.TrackEffect;
import io.hotfleet.domain.catalog.SharedHistory;
import io.hotfleet.domain.time.PatchTuesday;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What the vendor plans: a baseline in the first month of each quarter, hotpatches in the others, on second Tuesdays.
public final class Cadence {
    private static final int MONTHS_OF_A_QUARTER = 3;
    private static final Map<String, YearMonth> HOTPATCHES_END =
            Map.of(Product.SERVER_2022_AZURE_EDITION.id(), YearMonth.of(2027, 10));

    private Cadence() {}

    /// The last month with hotpatches, where the vendor has set one.
    public static Optional<YearMonth> hotpatchesEnd(String product) {
        return Optional.ofNullable(HOTPATCHES_END.get(product));
    }

    /// The same for a product: after its hotpatches have ended, a cumulative update each month.
    public static Kind planned(String product, YearMonth month) {
        boolean ended = hotpatchesEnd(SharedHistory.calendarOf(product))
                .filter(month::isAfter)
                .isPresent();
        return ended || Product.predatesHotpatching(product) ? Kind.CUMULATIVE : planned(month);
    }

    public static Kind planned(YearMonth month) {
        return (month.getMonthValue() - 1) % MONTHS_OF_A_QUARTER == 0 ? Kind.BASELINE : Kind.HOTPATCH;
    }

    public static LocalDate patchTuesday(YearMonth month) {
        return PatchTuesday.of(month);
    }

    /// The month of the first baseline that appears after then: a known one, or else the next planned one of a month
    /// that the catalogue does not know.
    public static YearMonth nextBaseline(String product, Instant after, Catalogue catalogue) {
        return catalogue.baselines(product).stream()
                .filter(baseline -> baseline.appears().isAfter(after))
                .findFirst()
                .map(Release::month)
                .orElseGet(() -> nextPlanned(product, after, catalogue));
    }

    /// Baselines that were planned to appear by then, in months that the catalogue does not know, as releases. Their
    /// KBs are made up, as a rehearsal's forecast makes them up.
    public static Stream<Release> plannedBaselines(String product, Instant until, Catalogue catalogue) {
        String calendar = SharedHistory.calendarOf(product);
        YearMonth last = YearMonth.from(until.atZone(ZoneOffset.UTC));
        return catalogue.newestMonth(calendar).stream()
                .flatMap(newest -> Stream.iterate(
                        newest.plusMonths(1), month -> !month.isAfter(last), month -> month.plusMonths(1)))
                .filter(month -> planned(calendar, month) == Kind.BASELINE)
                .filter(month -> !Release.appears(patchTuesday(month)).isAfter(until))
                .map(month -> forecast(calendar, month));
    }

    private static Release forecast(String product, YearMonth month) {
        String kb = "FORECAST-%s-%s".formatted(product, month);
        return new Release(
                product,
                month,
                patchTuesday(month),
                Kind.BASELINE,
                kb,
                null,
                null,
                true,
                Restart.ALWAYS,
                TrackEffect.SETS,
                kb,
                "forecast",
                "planned cadence",
                null,
                null);
    }

    private static YearMonth nextPlanned(String product, Instant after, Catalogue catalogue) {
        YearMonth now = YearMonth.from(after.atZone(ZoneOffset.UTC));
        YearMonth month = catalogue
                .newestMonth(product)
                .map(newest -> newest.plusMonths(1))
                .filter(now::isBefore)
                .orElse(now);
        while (planned(month) != Kind.BASELINE
                || !Release.appears(patchTuesday(month)).isAfter(after)) {
            month = month.plusMonths(1);
        }
        return month;
    }
}
