package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.scenario.InMemoryScenario;
import io.hotfleet.report.scenario.ScenarioVerdict;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Files that ask for no protection.
class SafeByDefaultTest {
    private static final String WEEKLY =
            "defaults: {product: windows-server-2025, kb: up-to-date, window: 'saturday 22:00-04:00 Europe/Berlin'}\n";
    private static final String CRASHES = "scenario: {from: 2026-11, faulty: ['KB5131077:boot-loop']}";
    private static final YearMonth OCTOBER = YearMonth.of(2026, 10);

    @Test
    void controllersRestartInTurn() {
        ScenarioVerdict verdict =
                run("servers: [{name: 'ad-[1-2]', roles: [domain-controller]}]\nscenario: {from: 2026-10}");

        assertThat(verdict.figures()).containsEntry("groupsDown", 0L).containsEntry("notUpdated", 0L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "servers: [{name: 'books-[01-20]', roles: [books]}]",
                "clusters: [{name: db, nodes: 3, witness: cloud}]",
                "servers: ['www-[1-2]']\nneverTogether: [{name: www, machines: ['www-[1-2]']}]\npolicy: {clusterSoak: 30m}"
            })
    void aBootLoopHarmsOneMachine(String fleet) {
        ScenarioVerdict verdict = run(fleet + "\n" + CRASHES);

        assertThat(verdict.figures())
                .containsEntry("harmed", 1L)
                .containsEntry("quorumLosses", 0L)
                .containsEntry("groupsDown", 0L);
        assertThat(verdict.passed()).isTrue();
    }

    @Test
    void aStoppedServiceStaysWithThePilots() {
        ScenarioVerdict verdict = run("""
                servers: [{name: "lease-[1-8]", roles: [dhcp]}]
                policy:
                  rings: [{name: first, machines: [lease-1, lease-2], soak: 2d}, {name: rest, share: 100%}]
                scenario: {from: 2026-11, faulty: ["KB5131077:service@dhcp"]}
                """);

        assertThat(verdict.figures()).containsEntry("harmed", 2L);
    }

    @Test
    void harmWithoutPilotsFailsUnlessTheScenarioExpectsIt() {
        String fleet = "servers: ['books-[1-6]']\npolicy: {rings: [{name: all, share: 100%}]}\n";

        assertThat(run(fleet + CRASHES).failures())
                .extracting(ScenarioVerdict.Finding::figure)
                .containsExactly("harmed");
        assertThat(run(fleet + CRASHES.replace("]}", "], expect: {harmed: 6}}")).passed())
                .isTrue();
    }

    @Test
    void aStatedLimitLeavesTheOtherDefaultsInForce() {
        ScenarioVerdict verdict = run("""
                servers: [a, b]
                events: [{from: 2026-10-01, for: 90d, machine: b, offline: true}]
                scenario: {from: 2026-10, expect: {restartsPerMachine: 1}}
                """);

        assertThat(verdict.failures())
                .extracting(ScenarioVerdict.Finding::figure)
                .containsExactly("notUpdated");
    }

    @Test
    void aServerThatDoesNotFitIntoItsNightCostsTheNextRingNothing() {
        UpdatePlan plan = october("""
                zone: Europe/Berlin
                defaults: {product: windows-server-2025, kb: up-to-date}
                servers:
                  - {name: "shop-[1-3]", window: "third saturday 22:00-23:30"}
                  - {name: "share-[1-2]", window: "fourth saturday 22:00-04:00"}
                neverTogether: [{name: shop, machines: ["shop-[1-3]"]}]
                policy:
                  rings: [{name: one, machines: ["shop-*"], pilot: false, soak: 1d}, {name: two, share: 100%}]
                """);

        assertThat(days(plan))
                .containsAllEntriesOf(
                        Map.of("shop-1", "10-17", "shop-2", "10-17", "share-1", "10-24", "share-2", "10-24"));
        assertThat(codes(plan)).contains(DiagnosticCode.PLAN_OMITS_OTHER_UPDATES);
    }

    @Test
    void dotNetComesWithTheRestart() {
        assertThat(october(WEEKLY + "servers: [a]").timed())
                .singleElement()
                .satisfies(entry -> assertThat(entry.others()).containsExactly("KB5127690"));
    }

    @ParameterizedTest
    @CsvSource({
        "'', UNKNOWN",
        "'defaults: {hotpatching: enabled}', ELIGIBLE",
        "'defaults: {hotpatching: disabled}', BLOCKED"
    })
    void checkPassesOmittedFactsOnlyIfTheFileSaysSo(String defaults, String status) {
        List<Source> file = List.of(Setups.source("fleet.yaml", defaults + "\nservers: [a, b]"));

        assertThat(new Assessments(VendorFiles.shipped())
                        .check(file, true, Instant.parse("2026-11-30T00:00:00Z"))
                        .machines())
                .hasSize(2)
                .allSatisfy(machine -> assertThat(machine.status()).isEqualTo(status));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            , witness: file-share                   | 1 | WITNESS_HOST_NOT_SPECIFIED
            , witness: file-share, witnessHost: nas | 3 | WITNESS_HOST_NOT_MANAGED
            ''                                      | 3 | PLAN_WITNESS_ASSUMED
            """)
    void nodesWaitForTheServerOfTheirShare(String witness, int updated, DiagnosticCode warning) {
        UpdatePlan plan = october(WEEKLY + "servers: [share]\nclusters: [{name: db, nodes: 2%s}]".formatted(witness));

        assertThat(plan.timed()).hasSize(updated);
        assertThat(codes(plan)).contains(warning);
    }

    @Test
    void withOneMonthlyWindowThePilotGoesFirstInTheSameNight() {
        String table = IntStream.rangeClosed(1, 8)
                .mapToObj("books%d,Windows Server 2025 Standard,Books,3rd saturday 22:00-04:00\n"::formatted)
                .collect(Collectors.joining("", "Server,Operating system,Role,Maintenance window\n", ""));

        UpdatePlan plan = Setups.plan(Setups.fleet(Setups.propose(Setups.in("Europe/Berlin"), table), table), OCTOBER);

        assertThat(days(plan).values()).hasSize(8).containsOnly("10-17");
        assertThat(plan.timed().get(1).start())
                .isAfter(plan.timed().getFirst().end().plus(Duration.ofMinutes(30)));
        assertThat(codes(plan)).contains(DiagnosticCode.PLAN_SOAK_SHORTENED);
    }

    @Test
    void aWindowWithoutRoomForASoakIsNamed() {
        UpdatePlan plan =
                october("defaults: {kb: up-to-date, window: 'third saturday 20:00-22:00 UTC'}\nservers: ['s-[1-4]']");

        assertThat(days(plan).values()).hasSize(4).containsOnly("10-17");
        assertThat(codes(plan)).contains(DiagnosticCode.PLAN_NO_SOAK_FITS);
    }

    @Test
    void aStatedSoakNeverShrinks() {
        UpdatePlan plan = october("""
                defaults: {kb: up-to-date, window: "third saturday 20:00-02:00 UTC"}
                servers: [first, second]
                policy: {rings: [{name: pilot, machines: [first], soak: 1d}, {name: rest, share: 100%}]}
                """);

        assertThat(days(plan)).containsEntry("second", "11-21");
    }

    @Test
    void aTableThatLacksTheAnswerAboutHotpatchingIsPlannedWithRestarts() {
        Fleet table = FleetReader.read(List.of(Setups.source(
                "t.csv", "Name,OS,KB,Window\nsolo,Windows Server 2025 Standard,KB5126646,Sat 22:00-04:00 UTC\n")));

        UpdatePlan plan = Setups.plan(table, YearMonth.of(2026, 11));

        assertThat(plan.timed()).singleElement().satisfies(entry -> assertThat(entry.restart())
                .isTrue());
        assertThat(codes(plan)).contains(DiagnosticCode.PLAN_ELIGIBILITY_UNKNOWN);
    }

    private static ScenarioVerdict run(String file) {
        return InMemoryScenario.verdict(
                Setups.read(WEEKLY + file), VendorFiles.shipped().catalogue());
    }

    private static UpdatePlan october(String file) {
        return Setups.plan(Setups.read(file), OCTOBER);
    }

    /// By machine, the month and day of its start in UTC.
    private static Map<String, String> days(UpdatePlan plan) {
        return plan.timed().stream().collect(Collectors.toMap(UpdatePlan.Entry::name, entry -> entry.start()
                .toString()
                .substring(5, 10)));
    }

    private static List<DiagnosticCode> codes(UpdatePlan plan) {
        return plan.diagnostics().stream().map(Diagnostic::code).toList();
    }
}
