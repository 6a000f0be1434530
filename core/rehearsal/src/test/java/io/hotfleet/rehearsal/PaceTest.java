package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.apply.PaceOption;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.ProtectionDays;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.memory.InMemoryLiveFleet;
import io.hotfleet.report.plan.PlanReport;
import io.hotfleet.report.rehearsal.FirstPage;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.wording.Language;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The days until a fleet is protected, and what the pace `prompt` makes of them.
class PaceTest {
    private static final VendorData VENDOR = VendorFiles.shipped();
    private static final Path TEMPLATE = Path.of("../../cli/src/main/resources/io/hotfleet/cli/command/fleet.yaml");
    private static final YearMonth JANUARY = YearMonth.of(2027, 1);
    private static final String RINGS = """
        - {name: test, machines: ["test-*"], soak: 1d}
        - {name: pilot, share: 5%, perRole: 1, soak: 2d}
        - {name: broad, share: 100%, batch: 50%, batchSoak: 1h}
        """.indent(4);

    /// Sixty servers, of which eighteen cannot be hotpatched.
    private static final String WEEKLY = """
        fleet: weekly
        zone: Europe/Berlin
        defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00"}
        clusters:
          - {name: sql, nodes: 2, witness: cloud, roles: [sql-server]}
          - {name: hv, nodes: 4, witness: cloud, roles: [hyper-v]}
        servers:
          - {name: "test-[01-03]", window: "wednesday 10:00-16:00"}
          - {name: "dc-[01-03]", roles: [domain-controller], window: "sunday 03:00-06:00"}
          - {name: "web-[01-20]", roles: [web-server]}
          - {name: "erp-[01-10]", roles: [erp]}
          - {name: "app-[01-04]", roles: [app-server], vbs: "off"}
          - {name: "old-[01-14]", roles: [file-server], product: windows-server-2022}
        neverTogether:
          - {name: dcs, kind: domain-controllers, machines: ["dc-[01-03]"]}
        policy:
          failureGate: auto
          healthFindings: hold
          clusterSoak: 30m
          otherUpdates: with-restart
          rings:
        """ + RINGS;

    private static final String MIXED = WEEKLY.replace("[erp]", "[erp], window: \"last saturday 22:00-04:00\"");

    static Stream<Named<String>> fleets() throws IOException {
        return Stream.of(
                Named.of("init", Files.readString(TEMPLATE)), Named.of("weekly", WEEKLY), Named.of("mixed", MIXED));
    }

    @ParameterizedTest
    @MethodSource("fleets")
    void promptProtectsHalfWithinFiveDaysAndHotpatchesAllWithinSeven(String file) {
        UpdatePlan plan = promptYear(file);

        assertThat(plan.totals().held()).isZero();
        assertThat(plan.days())
                .hasSize(12)
                .extracting(ProtectionDays::hotpatches)
                .contains(true, false);
        assertThat(plan.days())
                .allSatisfy(days -> assertThat(days.half()).as("%s", days).isLessThanOrEqualTo(BigDecimal.valueOf(5)));
        assertThat(plan.timed())
                .filteredOn(entry -> entry.kind() == Release.Kind.HOTPATCH)
                .isNotEmpty()
                .allSatisfy(entry -> assertThat(entry.end())
                        .as("%s", entry)
                        .isBefore(PatchTuesday.releaseInstant(PatchTuesday.of(entry.month()))
                                .plus(Duration.ofDays(7))));
    }

    @Test
    void onlyTheListedPilotsRestartOnAWeeknight() {
        List<PaceOption> options = paces(MIXED).options();
        List<String> pilots = options.getLast().policy().rings().get(1).machines();

        assertThat(pilots)
                .extracting(name -> name.replaceAll("-.*", ""))
                .containsExactly("app", "dc", "erp", "old", "web");
        assertThat(options.getLast().summary()).extracting(Text::text).anySatisfy(line -> assertThat(line)
                .contains("thursday", "19:00", "Europe/Berlin", String.join(", ", pilots)));
        assertThat(promptYear(MIXED).timed())
                .filteredOn(entry -> entry.restart() && !entry.ring().equals("test"))
                .filteredOn(entry -> entry.localStart().getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0)
                .isNotEmpty()
                .allSatisfy(entry -> {
                    assertThat(entry.name()).isIn(pilots);
                    assertThat(entry.localStart().getDayOfWeek()).isEqualTo(DayOfWeek.THURSDAY);
                    assertThat(List.of(
                                    entry.localStart().getHour(),
                                    entry.localEnd().getHour()))
                            .allMatch(hour -> hour >= 19 && hour < 23);
                });
    }

    @Test
    void bothSidesShowTheDaysAndThePilotsLead() {
        List<PaceOption> options = paces(WEEKLY).options();

        assertThat(options).extracting(PaceOption::pace).containsExactly(Pace.CAREFUL, Pace.PROMPT);
        assertThat(options.getFirst().days()).hasSize(2).allSatisfy(days -> {
            assertThat(days.half()).isBetween(new BigDecimal("11"), new BigDecimal("11.5"));
            assertThat(days.pilotLead()).isBetween(new BigDecimal("6.5"), new BigDecimal("7"));
        });
        assertThat(options.getLast().days()).hasSize(2).allSatisfy(days -> assertThat(days.pilotLead())
                .isBetween(new BigDecimal("2"), new BigDecimal("2.2")));
        assertThat(options.getLast().policy().rings().get(1).perRole()).isEqualTo(1);
    }

    @Test
    void patchGroupsKeepTheirMembersAndGetSuccessiveWeeknights() {
        String groups = WEEKLY.replace(", window: \"wednesday 10:00-16:00\"", "")
                .replace("share: 5%, perRole: 1", "machines: [\"web-0*\"]");

        Policy prompt = paces(groups).policy(Pace.PROMPT);

        assertThat(prompt.rings()).isEqualTo(fleet(groups).policy().rings());
        assertThat(prompt.extraWindows())
                .containsEntry("test", "wednesday 19:00-23:00")
                .containsEntry("pilot", "thursday 19:00-23:00");
    }

    @Test
    void namedPilotsThatAreAWholeRoleAreAWarning() {
        PaceOption prompt = paces(WEEKLY.replace("share: 5%, perRole: 1", "machines: [\"app-*\", web-01]"))
                .option(Pace.PROMPT);

        assertThat(prompt.summary())
                .extracting(Text::text)
                .anyMatch(line -> line.startsWith("Those are all servers of app-server, so"));
    }

    @Test
    void theRingAfterThePilotsDoesNotBecomeAPilotRing() {
        Policy prompt = paces(WEEKLY.replace("- {name: broad", "- {name: early, share: 25%}\n    - {name: broad"))
                .policy(Pace.PROMPT);

        assertThat(prompt.lastPilotRing()).isEqualTo(1);
        assertThat(prompt.extraWindows()).containsOnlyKeys("pilot");
    }

    @Test
    void aFleetWithoutWindowsGetsNone() {
        FleetPaces paces = paces(WEEKLY.replaceAll(", window: \"[^\"]*\"", ""));

        assertThat(paces.policy(Pace.PROMPT)).isEqualTo(paces.policy(Pace.CAREFUL));
    }

    @Test
    void aPlanBeginsWithTheDaysAndWhatSetsThem() {
        assertThat(verdict(MIXED))
                .contains("protected 25.1 days after its release, and all after 46.1 days")
                .containsPattern("window of erp-[0-9]+ in ring pilot");
        assertThat(verdict(WEEKLY.replace("soak: 2d", "soak: 13d"))).contains("for the soak of ring pilot");
        assertThat(verdict(WEEKLY + "  freezes: [{name: audit, from: 2027-01-20, to: 2027-01-27}]"))
                .contains("for the end of the freeze audit");
    }

    @Test
    void aWaitThatTwoProductsShareIsNamedOnce() {
        String file = """
                defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00 UTC"}
                servers: ["new-[1-6]", {name: "old-[1-2]", product: windows-server-2022}]
                policy:
                  rings: [{name: pilot, machines: [new-1, old-1], soak: 1d}, {name: broad, share: 100%}]
                """;

        assertThat(verdict(file)).containsOnlyOnce("for the maintenance window of");
    }

    @Test
    void aWindowThatTwoProductsAwaitFromDifferentDaysIsNamedOnce() {
        String file = """
                defaults: {product: windows-server-2025, kb: up-to-date, window: "fourth saturday 22:00-04:00 UTC"}
                servers:
                  - {name: test, window: "thursday 20:00-23:00 UTC"}
                  - "new-[1-6]"
                  - {name: "old-[1-2]", product: windows-server-2022}
                policy:
                  rings: [{name: pilot, machines: [test], soak: 1d}, {name: broad, share: 100%}]
                """;

        assertThat(verdict(file)).containsOnlyOnce("for the maintenance window of");
    }

    @Test
    void aRehearsalExplainsWhyHotpatchingGainsNoTime() throws InterruptedException {
        Report report = new LocalRehearsal(
                        Rehearsal.of(WEEKLY).from("2026-02").to("2026-02").prepare())
                .run();

        assertThat(String.join(" ", report.headline()))
                .contains("within 11.1 days of the release", "for the maintenance window of");
        assertThat(FirstPage.recommendation(report, Language.EN)).contains("gains no time", "The prompt pace gives");
    }

    private static String verdict(String file) {
        UpdatePlan plan = MonthPlan.of(fleet(file), JANUARY, FleetRings.DEFAULT_SEED, VENDOR, List.of());
        return String.join(" ", PlanReport.verdict(plan, Language.EN));
    }

    private static UpdatePlan promptYear(String file) {
        InMemoryLiveFleet fleet =
                MonthPlan.fleet(MonthPlan.prepare(fleet(file), JANUARY, FleetRings.DEFAULT_SEED, VENDOR, List.of()));
        fleet.setPolicy(paces(file).policy(Pace.PROMPT));
        return RunAhead.plan(fleet, new PlanScope.Through(JANUARY.plusMonths(11)), () -> false);
    }

    @Test
    void paceWhosePlanIsOutOfTimeHasNoFigures() {
        PaceOption option = paces(WEEKLY).option(Pace.CAREFUL, () -> true);

        assertThat(option.days()).isEmpty();
        assertThat(option.summary().getFirst().text()).contains("unknown", "took too long");
    }

    private static FleetPaces paces(String file) {
        return new FleetPaces(fleet(file), JANUARY, VENDOR);
    }

    private static Fleet fleet(String file) {
        return new Assessments(VENDOR).fleet(Rehearsal.of(file).files(), true);
    }
}
