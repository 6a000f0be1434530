package io.hotfleet.rehearsal.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import io.hotfleet.domain.calendar.Slots;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.rehearsal.simulation.SampleReleases;
import io.hotfleet.report.rehearsal.Report.Forecast;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.List;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;

class OutlookTest {
    private static final String PRODUCT = "windows-server-2025";

    @Test
    void aHotpatchMonthGetsTwoRowsAndABaselineMonthOne() {
        assertThat(outlook(List.of(), "2025-06").planned())
                .extracting(Release::kb, Release::kind, Release::baseline)
                .containsExactly(
                        row(
                                "FORECAST-windows-server-2025-2025-04",
                                Release.Kind.BASELINE,
                                "FORECAST-windows-server-2025-2025-04"),
                        row(
                                "FORECAST-windows-server-2025-2025-05",
                                Release.Kind.HOTPATCH,
                                "FORECAST-windows-server-2025-2025-04"),
                        row(
                                "FORECAST-windows-server-2025-2025-05-CU",
                                Release.Kind.CUMULATIVE,
                                "FORECAST-windows-server-2025-2025-04"),
                        row(
                                "FORECAST-windows-server-2025-2025-06",
                                Release.Kind.HOTPATCH,
                                "FORECAST-windows-server-2025-2025-04"),
                        row(
                                "FORECAST-windows-server-2025-2025-06-CU",
                                Release.Kind.CUMULATIVE,
                                "FORECAST-windows-server-2025-2025-04"));
    }

    @Test
    void theOtherPlayHasABaselineInEveryOpenMonth() {
        assertThat(outlook(List.of(), "2025-05").allBaselines())
                .extracting(Release::kb, Release::kind, Release::planned)
                .containsExactly(
                        tuple("FORECAST-windows-server-2025-2025-04", Release.Kind.BASELINE, true),
                        tuple("FORECAST-windows-server-2025-2025-05-CU", Release.Kind.BASELINE, false));
    }

    @Test
    void aMonthThatTheOverlayTellsIsNotOpen() {
        Release told = SampleReleases.release("2025-05", "2025-05-13", "BASELINE", "KB9");

        Outlook outlook = outlook(List.of(told), "2025-05");

        assertThat(outlook.months()).containsExactly("2025-04");
        assertThat(outlook.isUncertain()).isFalse();
        assertThat(outlook.isForecast("2025-05", PRODUCT)).isFalse();
        assertThat(outlook.isForecast("2025-04", PRODUCT)).isTrue();
    }

    @Test
    void withoutOpenMonthsThereIsNoForecast() {
        assertThat(outlook(List.of(), "2025-03").isNeeded()).isFalse();
    }

    @Test
    void drawsTakeTheMonthsOfEitherPlay() {
        Outlook outlook = outlook(List.of(), "2025-06");
        FleetSummary planned = summary(100, 10, 0);
        FleetSummary allBaselines = summary(300, 100, 100);

        Forecast forecast = new Draws(outlook, 1, 1_000).combine(planned, allBaselines, new BigDecimal("12.00"));

        assertThat(forecast.months()).containsExactly("2025-04", "2025-05", "2025-06");
        // Each of the two hotpatch months becomes a baseline with a chance of 1 in 4.
        assertThat(forecast.restarts().median()).isEqualTo(new BigDecimal(100));
        assertThat(forecast.restarts().p90()).isEqualTo(new BigDecimal(200));
        assertThat(forecast.cost().p90()).isEqualTo(new BigDecimal("12.00"));
    }

    @Test
    void theSameSeedDrawsTheSame() {
        Outlook outlook = outlook(List.of(), "2025-12");
        FleetSummary planned = summary(100, 10, 0);
        FleetSummary allBaselines = summary(300, 100, 100);

        assertThat(new Draws(outlook, 5, 50).combine(planned, allBaselines, BigDecimal.ONE))
                .isEqualTo(new Draws(outlook, 5, 50).combine(planned, allBaselines, BigDecimal.ONE));
    }

    private static Outlook outlook(List<Release> overlay, String to) {
        Catalogue known = Catalogue.of(SampleReleases.CATALOGUE).overlaid(overlay);
        return Outlook.of(
                List.of(Slots.of(
                        PRODUCT, YearMonth.of(2025, 1), YearMonth.parse(to), Catalogue.of(SampleReleases.CATALOGUE))),
                known,
                YearMonth.of(2025, 1));
    }

    private static Tuple row(String kb, Release.Kind kind, String baseline) {
        return tuple(kb, kind, baseline);
    }

    /// Restarts in all, in May and in June.
    private static FleetSummary summary(int restarts, int may, int june) {
        return new FleetSummary(
                "test",
                Strategy.HOTPATCH,
                "sha256:0",
                restarts,
                0,
                null,
                restarts,
                0,
                0,
                BigDecimal.ZERO,
                0,
                1,
                null,
                List.of(month("2025-05", may), month("2025-06", june)),
                List.of(),
                0,
                List.of(),
                List.of(),
                List.of());
    }

    private static FleetSummary.Month month(String month, int restarted) {
        return new FleetSummary.Month(
                YearMonth.parse(month),
                PRODUCT,
                List.of(),
                Release.Kind.HOTPATCH,
                true,
                0,
                restarted,
                0,
                0,
                0,
                restarted,
                null,
                null);
    }
}
