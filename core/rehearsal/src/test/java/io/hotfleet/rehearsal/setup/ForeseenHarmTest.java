package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.scenario.InMemoryScenario;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Harm that the fleet's file lets Hotfleet foresee does not happen.
class ForeseenHarmTest {
    private static final String WEEKLY =
            "defaults: {product: windows-server-2025, kb: up-to-date, window: 'saturday 22:00-04:00 UTC'}\n";
    private static final String ONE_RING = "rings: [{name: all, share: 100%}]";
    private static final YearMonth OCTOBER = YearMonth.of(2026, 10);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                               | false
            {knownIssues: warn}              | true
            {acceptKnownIssues: [KB5122871]} | true
            """)
    void sessionHostsSkipTheUpdateThatHangsTheirLogons(String policy, boolean getIt) {
        UpdatePlan plan =
                plan("servers: [{name: 'desk-[1-3]', roles: [rds]}, share]\npolicy: " + policy, YearMonth.of(2026, 9));

        assertThat(plan.timed().stream().filter(entry -> entry.name().startsWith("desk")))
                .filteredOn(entry -> entry.kb().equals("KB5122871"))
                .hasSize(getIt ? 3 : 0);
        assertThat(plan.timed()).extracting(UpdatePlan.Entry::name).contains("share");
        assertThat(codes(plan).contains(DiagnosticCode.KNOWN_ISSUE)).isEqualTo(getIt);
    }

    @Test
    void anUnconfirmedIssueHoldsNobody() {
        UpdatePlan plan = plan("servers: [{name: db, roles: [sql-server]}]", OCTOBER);

        assertThat(plan.timed()).extracting(UpdatePlan.Entry::kb).contains("KB5126646");
        assertThat(codes(plan)).contains(DiagnosticCode.KNOWN_ISSUE);
    }

    @ParameterizedTest
    @CsvSource({"'', 0, 1", "'policy: {allowOutages: [www]}', 1, 0"})
    void aHostDoesNotStopAConfirmedPair(String policy, long groupsDown, long notUpdated) {
        Fleet fleet = read("""
                servers:
                  - {name: "host-[1-2]", roles: [hyper-v]}
                  - {name: "www-[1-2]", runsOn: host-1}
                neverTogether: [{name: www, machines: ["www-[1-2]"]}]
                scenario: {from: 2026-10}
                """ + policy);

        assertThat(InMemoryScenario.verdict(fleet, VendorFiles.shipped().catalogue())
                        .figures())
                .containsEntry("groupsDown", groupsDown)
                .containsEntry("notUpdated", notUpdated);
    }

    @Test
    void aSlowInstallationRestartsInTheNextWindow() {
        Fleet fleet = read("""
                servers: [{name: books, window: "wednesday 05:00-07:00 UTC"}]
                events: [{at: 2026-10-13, machine: books, fault: slow-node, value: 600}]
                scenario: {from: 2026-10}
                """);

        assertThat(Setups.run(fleet).logs().get("books").ordered())
                .singleElement()
                .satisfies(restart -> assertThat(Instant.ofEpochSecond(restart.fromSeconds()))
                        .isBetween(Instant.parse("2026-10-21T05:00:00Z"), Instant.parse("2026-10-21T05:30:00Z")));
    }

    @ParameterizedTest
    @CsvSource({
        "daily 10:00-02:00 UTC, 2026-10-17T22:00:00Z, false",
        "thursday 10:00-14:00 UTC, 2026-10-15T10:00:00Z, true"
    })
    void aHostWaitsForItsGuestsWindowIfTheMonthHasOne(String window, Instant earliest, boolean namesGuest) {
        UpdatePlan plan = plan(
                "servers: [{name: host, roles: [hyper-v], window: '%s'}, {name: books, runsOn: host}]\npolicy: {%s}"
                        .formatted(window, ONE_RING),
                OCTOBER);

        assertThat(start(plan, "host")).isBetween(earliest, earliest.plusSeconds(3 * 3600));
        assertThat(codes(plan).contains(DiagnosticCode.PLAN_GUESTS_OUTSIDE_WINDOW))
                .isEqualTo(namesGuest);
    }

    @Test
    void theSetUpNamesGuestsThatGoDownOutsideTheirWindows() {
        SetupProposal proposal = Setups.accepting(Setups.in("UTC"), Setups.source("t.csv", """
                Server,Operating system,Role,Runs on,Maintenance window
                host,Windows Server 2025 Datacenter,Hyper-V,,thursday 10:00-14:00
                books,Windows Server 2025 Standard,Books,host,saturday 22:00-04:00
                """));

        assertThat(proposal.diagnostics())
                .filteredOn(one -> one.code() == DiagnosticCode.PLAN_GUESTS_OUTSIDE_WINDOW)
                .flatExtracting(Diagnostic::machines)
                .containsExactly("books");
    }

    @Test
    void serversThatOthersWaitForGoBeforeTheirWitness() {
        UpdatePlan plan = Setups.plan(Setups.read("""
                defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-03:30 UTC"}
                policy: {clusterSoak: 30m, %s}
                clusters: [{name: db, nodes: [db-a, db-b], witnessHost: a-share}]
                servers: [a-share, logic, portal]
                order: [{first: [db-a, db-b], then: [logic]}, {first: [logic], then: [portal]}]
                """.formatted(ONE_RING)), OCTOBER);

        assertThat(plan.timed()).hasSize(5).allSatisfy(entry -> assertThat(entry.end())
                .isBefore("2026-10-18T04:00:00Z"));
        assertThat(start(plan, "a-share")).isAfter(start(plan, "db-b"));
    }

    @Test
    void aPlanObeysTheLimitOfSlots() {
        UpdatePlan plan = plan("servers: ['s-[1-6]']\npolicy: {slotsMax: 2, %s}".formatted(ONE_RING), OCTOBER);

        assertThat(plan.timed()).hasSize(6).allSatisfy(entry -> assertThat(plan.timed())
                .filteredOn(other ->
                        !other.start().isAfter(entry.start()) && other.end().isAfter(entry.start()))
                .hasSizeLessThanOrEqualTo(2));
    }

    @ParameterizedTest
    @CsvSource({"read-only-controller, false", "domain-controller, true"})
    void aReadOnlyControllerDoesNotStandInForWritableOnes(String role, boolean hostRestarts) {
        UpdatePlan plan = plan("""
                servers:
                  - {name: "host-[1-2]", roles: [hyper-v]}
                  - {name: "ad-[1-2]", roles: [domain-controller], runsOn: host-1}
                  - {name: branch, roles: [%s], runsOn: host-2}
                """.formatted(role), OCTOBER);

        assertThat(plan.timed().stream().anyMatch(entry -> entry.name().equals("host-1")))
                .isEqualTo(hostRestarts);
        assertThat(plan.timed()).extracting(UpdatePlan.Entry::name).contains("ad-1", "ad-2", "branch", "host-2");
    }

    @ParameterizedTest
    @CsvSource({"', extendedSecurityUpdates: true', true", "', extendedSecurityUpdates: false', false", "'', true"})
    void server2016NeedsExtendedSecurityUpdatesAfterJanuary(String fact, boolean isUpdated) {
        UpdatePlan plan = plan(
                "servers: [{name: a-old, product: windows-server-2016%s}, 'new-[1-3]']".formatted(fact),
                YearMonth.of(2027, 2));

        assertThat(plan.timed()).extracting(UpdatePlan.Entry::name).contains("new-1", "new-2", "new-3");
        assertThat(plan.timed().stream()
                        .anyMatch(entry ->
                                entry.name().equals("a-old") && entry.month().getMonthValue() == 2))
                .isEqualTo(isUpdated);
        assertThat(codes(plan).contains(DiagnosticCode.SERVER_OUT_OF_SUPPORT)).isEqualTo(!isUpdated);
    }

    @Test
    void aTableCanSayWhetherAServerHasExtendedSecurityUpdates() {
        Fleet fleet = FleetReader.read(List.of(Setups.source("t.csv", """
                Server,Operating system,Window,Extended Security Updates
                licensed,Windows Server 2016 Standard,Sat 22:00-04:00 UTC,yes
                left,Windows Server 2016 Standard,Sat 22:00-04:00 UTC,no
                """)));

        assertThat(Setups.plan(fleet, YearMonth.of(2027, 2)).diagnostics())
                .filteredOn(one -> one.code() == DiagnosticCode.SERVER_OUT_OF_SUPPORT)
                .flatExtracting(Diagnostic::machines)
                .containsExactly("left");
    }

    @Test
    void aNodeOfAStoragePoolGetsAnHourToResynchronise() {
        UpdatePlan plan = plan("clusters: [{name: c, nodes: 2, witness: cloud, storageSpacesDirect: true}]", OCTOBER);

        assertThat(plan.timed().getLast().start())
                .isAfterOrEqualTo(plan.timed().getFirst().end().plusSeconds(3600));
    }

    private static UpdatePlan plan(String file, YearMonth month) {
        return Setups.plan(read(file), month);
    }

    private static Fleet read(String file) {
        return Setups.read(WEEKLY + file);
    }

    private static Instant start(UpdatePlan plan, String machine) {
        return plan.timed().stream()
                .filter(entry -> entry.name().equals(machine))
                .findFirst()
                .orElseThrow()
                .start();
    }

    private static List<DiagnosticCode> codes(UpdatePlan plan) {
        return plan.diagnostics().stream().map(Diagnostic::code).toList();
    }
}
