package io.hotfleet.assessment.monthly;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.assessment.monthly.MachineLog.Offered;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.ExploitedCve;
import io.hotfleet.domain.catalog.FixedCves;
import io.hotfleet.domain.catalog.Vulnerabilities;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyCve;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMissing;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyState;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// November 2026 lasts 28 days, and the deadline is 14.
class MonthAssessorTest {
    private static final String PRODUCT = "windows-server-2025";
    private static final PatchMonth NOVEMBER = new PatchMonth(YearMonth.of(2026, 11));
    private static final Map<String, String> KBS = Map.of(
            "sep",
            "KB5122871",
            "oct",
            "KB5126646",
            "hot",
            "KB5131077",
            "lcu",
            "KB5131080",
            "fix",
            "KB5138318",
            "dec",
            "KB5134633");
    private static final Catalogue CATALOGUE = VendorFiles.shipped()
            .catalogue()
            .with(new Vulnerabilities(
                    List.of(
                            new FixedCves(PRODUCT, KBS.get("oct"), List.of("CVE-2026-1001")),
                            new FixedCves(PRODUCT, KBS.get("hot"), List.of("CVE-2026-1101")),
                            new FixedCves(PRODUCT, KBS.get("lcu"), List.of("CVE-2026-1101", "CVE-2026-1102"))),
                    List.of(new ExploitedCve("CVE-2026-1101", LocalDate.of(2026, 11, 10), null))));

    private final MonthAssessor assessor = assessor(CATALOGUE);

    /// A story is the first update, followed by `day=update` for a reported change and `day~update` for a noticed one.
    @ParameterizedTest
    @CsvSource({
        "oct 2=hot,              PATCHED, 2,  false, false, 1",
        "sep 15=lcu,             PATCHED, 15, false, true,  3",
        "sep 2=lcu,              PATCHED, 2,  false, true,  3",
        "oct,                    MISSING, 28, false, true,  0",
        "oct 29=dec,             MISSING, 28, false, true,  0",
        "oct 2=hot 29=dec,       PATCHED, 2,  false, false, 1",
        "oct 1=hot 16=fix,       PATCHED, 1,  false, false, 1",
        "oct 1=hot 3=oct 16=fix, PATCHED, 14, false, true,  1",
        "oct 1=hot 20~oct,       MISSING, 9,  false, true,  0",
        "oct 20~lcu,             PATCHED, 20, true,  ,      2",
        "? 1~oct 2=hot,          PATCHED, 2,  false, false, 1",
        "? 5~hot,                PATCHED, 5,  true,  false, 1",
        "hot,                    PATCHED, ,   false, ,      1",
        "oct 2=hot 5~?,          UNKNOWN, ,   false, ,       ",
        "?,                      UNKNOWN, ,   false, ,       "
    })
    void exposureIsTheTimeWithoutTheUpdate(
            String story, MonthlyState state, Double days, boolean atMost, Boolean late, Integer cves) {
        MonthlyMachine line = assessor.add(log(story));

        assertThat(Arrays.<Object>asList(
                        line.state(),
                        line.exposure().days(),
                        line.exposure().atMost(),
                        line.exposure().late(),
                        line.cvesClosed()))
                .containsExactly(state, days, atMost, late, cves);
    }

    @ParameterizedTest
    @CsvSource({
        "hot 29=dec 30=oct 31=hot, false, 1440",
        "hot 29=dec 30=oct 32=hot, true,  2880",
        "hot 29=dec 37=oct,        true,  1440",
        "hot 29=dec 30~oct 31=hot, true,",
        "oct 29=dec 30=oct 31=hot, true,  1440"
    })
    void anEarlierUpdateThatIsReinstalledWithinADayMissesNoDeadline(String story, boolean late, Long minutes) {
        Policy policy = Policy.DEFAULT.with(PolicySetting.DEADLINE, 14 * 1_440);
        MonthlyMachine line =
                new MonthAssessor(NOVEMBER.next(), day(38), CATALOGUE, policy, row -> false, List.of()).add(log(story));

        assertThat(line.exposure().late()).isEqualTo(late);
        assertThat(line.exposure().lapseMinutes()).isEqualTo(minutes);
    }

    @Test
    void anUpdateThatWasNotImportedHasADeadlineToo() {
        PatchMonth december = NOVEMBER.next();
        MonthlyMachine line = new MonthAssessor(
                        december,
                        december.start().plus(Duration.ofDays(19)),
                        CATALOGUE,
                        Policy.DEFAULT.with(PolicySetting.DEADLINE, 14 * 1_440),
                        row -> false,
                        List.of())
                .add(new MachineLog(
                        "a",
                        null,
                        null,
                        null,
                        "windows-server-2019",
                        "KB5131085",
                        true,
                        null,
                        null,
                        List.of(),
                        List.of(),
                        List.of(),
                        true,
                        hold -> false));

        assertThat(line.state()).isEqualTo(MonthlyState.MISSING);
        assertThat(line.exposure().late()).isTrue();
    }

    @Test
    void onlyUpdatesThatFitTheMachineAreMissing() {
        assertThat(assessor.add(log("oct")).missing().windows())
                .containsExactlyInAnyOrder(KBS.get("hot"), KBS.get("lcu"));
        assertThat(assessor.add(log("sep")).missing())
                .isEqualTo(new MonthlyMissing(
                        List.of(KBS.get("lcu")), YearMonth.of(2026, 10), List.of(), List.of(), true));
        assertThat(assessor.add(log("oct 1=hot")).missing().outOfBand()).containsExactly(KBS.get("fix"));
        assertThat(assessor.add(log("oct 1=lcu")).missing().outOfBand()).isEmpty();
        assertThat(assessor.cves())
                .containsExactly(
                        new MonthlyCve("CVE-2026-1101", true, List.of(KBS.get("hot"), KBS.get("lcu")), 2, 2),
                        new MonthlyCve("CVE-2026-1102", false, List.of(KBS.get("lcu")), 1, 2));
    }

    @Test
    void cvesThatWereNotImportedAreUnknown() {
        assertThat(assessor(CATALOGUE.with(Vulnerabilities.NONE))
                        .add(log("oct 1=hot"))
                        .cvesClosed())
                .isNull();
    }

    @Test
    void aDeadlineOfThirtyDaysIsMissedInTheFollowingMonth() {
        MonthAssessor slow = assessor(CATALOGUE, 30);

        assertThat(slow.add(log("sep 1=lcu")).exposure().late()).isFalse();
        assertThat(slow.add(log("sep 3=lcu")).exposure().overdue()).containsExactly(KBS.get("oct"));
    }

    /// The update is first offered on day 1.
    @ParameterizedTest
    @CsvSource({
        ",, 27, true, 1",
        ", 3, 2, false, 0",
        "21, 20, 19, true, 0",
        "5,, 4, false, 0",
        "20,, 19,, 0",
        "29, 29, 27, true, 1"
    })
    void anOtherUpdateHasItsOwnDaysAndDeadline(
            Integer gone, Integer installed, double days, Boolean late, int missing) {
        MonthlyMachine line =
                assessor.add(log("oct 2=hot", new Offered("KB9000001", day(1), day(gone), day(installed))));

        assertThat(line.exposure().otherDays()).isEqualTo(days);
        assertThat(line.exposure().late()).isEqualTo(late);
        assertThat(line.missing().others()).hasSize(missing);
    }

    @Test
    void aSupersededDotNetUpdateKeepsItsDeadlineAndIsClosedByItsSuccessor() {
        String september = "KB5126052";
        String october = "KB5127690";
        MonthAssessor slow = assessor(
                CATALOGUE.with(new Vulnerabilities(
                        List.of(
                                new FixedCves(PRODUCT, KBS.get("hot"), List.of("CVE-2026-1101")),
                                new FixedCves(PRODUCT, september, List.of("CVE-2026-0901"))),
                        List.of())),
                60);

        MonthlyMachine line = slow.add(log(
                "oct 2=hot",
                new Offered(september, day(-62), day(-27), null),
                new Offered(october, day(-27), day(6), day(5))));

        assertThat(line.exposure().overdue()).containsExactly(september);
        assertThat(line.exposure().otherDays()).isEqualTo(5);
        assertThat(slow.cves()).contains(new MonthlyCve("CVE-2026-0901", null, List.of(october), 1, 0));
    }

    @ParameterizedTest
    @CsvSource({"20, oct 20=hot, 20,", "20, oct 25=hot, 25, true", "27, oct, 28, true", "5, oct 6=hot, 6, false"})
    void reportOfANewServer(int joined, String story, double days, Boolean late) {
        var exposure = assessor(CATALOGUE).add(log(day(joined), story)).exposure();

        assertThat(exposure.days()).isEqualTo(days);
        assertThat(exposure.atMost()).isTrue();
        assertThat(exposure.late()).isEqualTo(late);
    }

    private static Instant day(Integer day) {
        return day == null ? null : NOVEMBER.start().plus(Duration.ofDays(day));
    }

    private static MonthAssessor assessor(Catalogue catalogue) {
        return assessor(catalogue, 14);
    }

    private static MonthAssessor assessor(Catalogue catalogue, int deadlineDays) {
        return new MonthAssessor(
                NOVEMBER,
                NOVEMBER.end(),
                catalogue,
                Policy.DEFAULT.with(PolicySetting.DEADLINE, deadlineDays * 1_440),
                row -> row.patchesInMemory(),
                List.of());
    }

    private static MachineLog log(String story, Offered... others) {
        return log(null, story, others);
    }

    private static MachineLog log(Instant joined, String story, Offered... others) {
        List<String> steps = List.of(story.split(" ", -1));
        String kb = KBS.get(steps.getFirst());
        List<MachineLog.Change> changes = new ArrayList<>();
        for (String step : steps.subList(1, steps.size())) {
            String[] parts = step.split("[=~]", 2);
            changes.add(new MachineLog.Change(
                    NOVEMBER.start().plus(Duration.ofDays(Long.parseLong(parts[0]))),
                    kb,
                    KBS.get(parts[1]),
                    step.contains("=")));
            kb = KBS.get(parts[1]);
        }
        return new MachineLog(
                "a",
                null,
                null,
                null,
                PRODUCT,
                kb,
                true,
                joined,
                null,
                List.of(),
                changes,
                List.of(others),
                true,
                hold -> true);
    }
}
