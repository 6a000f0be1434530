package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.check.CheckReport;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The README's `check` and `rehearse` in the two years after the shipped catalogue ends.
@Tag("seeds")
@Tag("thorough")
class AgelessExamplesTest {
    private static final String PRODUCT = "windows-server-2025";
    private static final VendorData SHIPPED = VendorFiles.shipped();
    private static final YearMonth END =
            SHIPPED.catalogue().newestMonth(PRODUCT).orElseThrow();
    private static final int MONTHS = 24;

    /// Every eighth month covers each position in a quarter; the long tier takes them all.
    private static final int STEP = Boolean.getBoolean("hotfleet.all-seeds") ? 1 : 8;

    /// Nothing is imported, imports stop after five months, or every month is imported.
    @ParameterizedTest
    @ValueSource(ints = {0, 5, MONTHS})
    void checkFindsTheSameServersEligibleOnEveryDay(int imports) {
        for (int months = 0; months <= MONTHS; months += STEP) {
            Assessments assessments = new Assessments(imported(Math.min(months, imports)));
            YearMonth month = END.plusMonths(months);
            month.atDay(1).datesUntil(month.plusMonths(1).atDay(1)).forEach(day -> {
                CheckReport report = assessments.check(
                        example("fabrikam"),
                        true,
                        day.atStartOfDay(ZoneOffset.UTC).toInstant());

                assertThat(List.of(
                                report.eligibility().eligible(),
                                report.eligibility().blocked()))
                        .as("%s", day)
                        .containsExactly(18, 2);
            });
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, MONTHS})
    void theNextYearSavesEightRestartsForEachEligibleServer(int imports) throws InterruptedException {
        for (int months = 0; months <= MONTHS; months += STEP) {
            String from = END.plusMonths(months + 1L).toString();
            JsonNode report = rehearse("fabrikam", from, imported(Math.min(months, imports)));

            assertThat(saved(report)).as(from).isEqualTo(18 * 8);
            assertThat(report.at("/headline/0").asText()).as(from).startsWith("Forecast: Hotpatching saves");
        }
    }

    @Test
    void importsDoNotChangeAPastYear() throws InterruptedException {
        assertThat(saved(rehearse("contoso", null, imported(MONTHS)))).isEqualTo(992);
    }

    private static int saved(JsonNode report) {
        return Rehearsal.restarts(report, "CUMULATIVE") - Rehearsal.restarts(report, "HOTPATCH");
    }

    private static JsonNode rehearse(String name, String from, VendorData vendor) throws InterruptedException {
        RehearsalPlan plan = RehearsalPlanner.prepare(
                new Assessments(vendor).fleet(example(name), true),
                RehearsalParameters.parse(from, null, null, null, "3", null),
                vendor,
                List.of());
        return Rehearsal.parse(new String(JsonReport.render(new LocalRehearsal(plan).run()), StandardCharsets.UTF_8));
    }

    private static List<Source> example(String name) {
        return Rehearsal.ofFiles(Rehearsal.ROOT.resolve("examples/" + name + ".yaml"))
                .files();
    }

    /// With made-up releases that follow the planned cadence.
    private static VendorData imported(int months) {
        List<Release> rows = new ArrayList<>();
        String baseline = SHIPPED.catalogue().baselines(PRODUCT).getLast().kb();
        for (int i = 1; i <= months; i++) {
            YearMonth month = END.plusMonths(i);
            if (Cadence.planned(month) == Release.Kind.BASELINE) {
                baseline = "KB" + (6_000_000 + 2 * i);
                rows.add(row(month, 2 * i, Release.Kind.BASELINE, Release.TrackEffect.SETS, baseline));
            } else {
                rows.add(row(month, 2 * i, Release.Kind.HOTPATCH, Release.TrackEffect.KEEPS, baseline));
                rows.add(row(month, 2 * i + 1, Release.Kind.CUMULATIVE, Release.TrackEffect.BREAKS, baseline));
            }
        }
        return new VendorData(SHIPPED.catalogue().overlaid(rows), SHIPPED.pricePlans(), SHIPPED.images());
    }

    private static Release row(
            YearMonth month, int number, Release.Kind kind, Release.TrackEffect track, String baseline) {
        Release.Restart restart = kind == Release.Kind.HOTPATCH ? Release.Restart.NEVER : Release.Restart.ALWAYS;
        return new Release(
                PRODUCT,
                month,
                PatchTuesday.of(month),
                kind,
                "KB" + (6_000_000 + number),
                26_100,
                60_000 + number,
                true,
                restart,
                track,
                baseline,
                "high",
                "test",
                null,
                null);
    }
}
