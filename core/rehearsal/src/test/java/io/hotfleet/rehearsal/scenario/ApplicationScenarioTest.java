package io.hotfleet.rehearsal.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.scenario.ScenarioSections;
import io.hotfleet.report.scenario.ScenarioVerdict;
import io.hotfleet.report.scenario.ScenarioVerdict.Finding;
import io.hotfleet.report.scenario.StoryEvent;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.wording.Language;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Scenarios with applications that do, or do not, reconnect by themselves.
class ApplicationScenarioTest {
    private static final VendorData VENDOR = VendorFiles.shipped();

    /// Its database cannot be hotpatched, and its other servers can.
    private static final String ERP = """
            zone: Europe/Berlin
            defaults: {kb: up-to-date, window: "saturday 20:00-04:00"}
            assumptions: {restart: {fixed: 8m}}
            servers:
              - {name: erp-db, application: erp, product: windows-server-2022, edition: standard}
              - {name: erp-app, application: erp, needs: [erp-db]}
              - {name: erp-web, application: erp, needs: [erp-app]}
              - {name: wiki, application: wiki, window: "sunday 20:00-04:00"}
            policy: {rings: [{name: all, share: 100%}], otherUpdates: report}
            """;

    @Test
    void anApplicationThatReconnectsByItselfIsDownOnlyWithItsDatabase() {
        ScenarioVerdict verdict = verdict(ERP + "scenario: {from: 2026-11}");

        assertThat(verdict.passed()).isTrue();
        assertThat(verdict.figures()).containsEntry("applicationDownMinutes", 8L);
        assertThat(verdict.outages()).singleElement().satisfies(outage -> {
            assertThat(outage.causes()).containsExactly("erp-db");
            assertThat(outage.interrupted()).containsExactly("erp-app", "erp-web");
        });
        assertThat(Language.DE.render(new ScenarioSections(verdict)::sections))
                .extracting(Section::title)
                .contains("Ausfälle von Anwendungen");
    }

    @Test
    void theRestartsOfABaselineMonthCureOneThatDoesNot() {
        ScenarioVerdict verdict = verdict(ERP + "scenario: {from: 2026-10, doesNotReconnect: [ERP]}");

        assertThat(verdict.failures()).isEmpty();
        assertThat(verdict.outages())
                .filteredOn(outage -> outage.application().equals("erp"))
                .singleElement()
                .satisfies(outage -> assertThat(outage.causes()).containsExactly("erp-app", "erp-db", "erp-web"));
    }

    @Test
    void aHotpatchMonthLeavesItDown() {
        ScenarioVerdict verdict = verdict(ERP + "scenario: {from: 2026-10, to: 2026-11, doesNotReconnect: erp}");

        assertThat(verdict.outages().getLast().to()).isEqualTo(verdict.to());
        assertThat(verdict.failures()).singleElement().satisfies(failure -> {
            assertThat(failure.figure()).isEqualTo("notReconnected");
            assertThat(failure.text()).contains("erp-app of the application erp was interrupted by erp-db at 2026-11-");
        });
    }

    @Test
    void aRestartInALaterMonthEndsTheOutageButDoesNotPass() {
        ScenarioVerdict verdict = verdict(ERP + "scenario: {from: 2026-08, to: 2026-09, doesNotReconnect: [erp]}");

        assertThat(verdict.outages()).allMatch(outage -> outage.to().isBefore(verdict.to()));
        assertThat(verdict.failures()).extracting(Finding::figure).containsExactly("notReconnected");
    }

    @Test
    void scriptsReconnectItFromTheBottomTierUpWithoutARestart() throws IOException {
        ScenarioVerdict verdict =
                verdict(Files.readString(Path.of("../../examples/scenarios/application-reconnects.yaml")));

        assertThat(verdict.failures()).isEmpty();
        assertThat(verdict.story())
                .filteredOn(event -> event.kind() != StoryEvent.Kind.HOTPATCH)
                .extracting(event -> event.kind() + " " + event.machines())
                .containsExactly("RESTART [erp-db]", "RECONNECT [erp-app]", "RECONNECT [erp-web]");
        assertThat(verdict.outages())
                .extracting(ApplicationOutage::to)
                .containsExactly(verdict.story().stream()
                        .filter(event -> event.kind() == StoryEvent.Kind.RECONNECT)
                        .toList()
                        .getLast()
                        .from());
    }

    @ParameterizedTest
    @CsvSource({"'', false", "'erp-app, erp-web', true"})
    void withTheDefaultRingsOnlyScriptsKeepItUpThroughABaselineAndAHotpatch(String scripts, boolean passes) {
        String scenario = "scenario: {from: 2026-10, to: 2026-11, doesNotReconnect: [erp], reconnectScripts: [%s]}"
                .formatted(scripts);

        assertThat(verdict(ERP.replaceAll("policy:.*", "") + scenario).passed()).isEqualTo(passes);
    }

    @Test
    void aTierWithoutAScriptStaysDown() {
        ScenarioVerdict verdict =
                verdict(ERP + "scenario: {from: 2026-11, doesNotReconnect: [erp], reconnectScripts: [ERP-APP]}");

        assertThat(verdict.failures()).extracting(Finding::machines).containsExactly(List.of("erp-web"));
    }

    /// Hotfleet reconnects only after restarts that it has ordered or permitted.
    @Test
    void noScriptRunsAfterACrash() {
        ScenarioVerdict verdict = verdict(ERP + """
                events: [{at: 2026-11-25T10:00Z, machine: erp-db, fault: power-loss}]
                scenario: {from: 2026-11, doesNotReconnect: [erp], reconnectScripts: [erp-app, erp-web]}
                """);

        assertThat(verdict.failures()).singleElement().satisfies(failure -> assertThat(failure.at())
                .isEqualTo("2026-11-25T10:00:00Z"));
    }

    @Test
    void aLostQuorumInterruptsWhatNeedsTheCluster() {
        ScenarioVerdict verdict = verdict("""
                defaults: {kb: up-to-date, window: "saturday 20:00-04:00 UTC"}
                clusters: [{name: sql, nodes: 3, witness: none}]
                servers: [{name: app, application: crm, needs: [sql]}]
                events:
                  - {from: 2026-11-25T10:00Z, for: 30m, machine: sql-1, offline: true}
                  - {from: 2026-11-25T10:00Z, for: 20m, machine: sql-2, offline: true}
                scenario: {from: 2026-11, expect: {quorumLosses: 1, serviceDownMinutes: 20, applicationDownMinutes: 0}}
                """);

        assertThat(verdict.failures()).singleElement().satisfies(failure -> assertThat(failure.text())
                .startsWith("applicationDownMinutes is 20")
                .contains("the application crm was down", "sql-1, sql-2"));
    }

    @Test
    void aFleetWithoutApplicationsHasNoFiguresAboutThem() {
        assertThat(verdict("servers: [a]\nscenario: {from: 2026-11}").figures())
                .doesNotContainKeys("applicationDownMinutes", "notReconnected");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            doesNotReconnect: [erpp]     | is no machine's application; did you mean erp?
            doesNotReconnect: [wiki]     | nothing can interrupt that application
            reconnectScripts: [erp-wep]  | is not a machine of the fleet; did you mean erp-web?
            """)
    void aNameWithoutEffectIsRefusedWithItsLine(String field, String cause) {
        assertThatThrownBy(() -> verdict(ERP + "scenario: {from: 2026-11, " + field + "}"))
                .hasMessageContaining(":10: ")
                .hasMessageContaining(cause);
    }

    private static ScenarioVerdict verdict(String file) {
        return InMemoryScenario.verdict(Sources.read(file), VENDOR.catalogue());
    }
}
