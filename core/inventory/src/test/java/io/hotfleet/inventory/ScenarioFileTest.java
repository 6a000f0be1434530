package io.hotfleet.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.HotpatchModel;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.ScenarioFigure;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioFileTest {
    private static final String CLUSTER = "clusters: [{name: sql, nodes: 3, witness: cloud}]\n";
    private static final String FILE = CLUSTER + """
            policy: {coordination: none}
            events:
              - {from: 2026-10-14, to: 2026-10-15, machine: sql-3, shutdown: true}
              - {whenRestarting: SQL-1, machine: SQL-2, fault: power-loss}
              - {whenRestarting: sql-1, cluster: SQL, witness: offline}
              - {whenRestarting: sql-1, to: 2026-10-20, machine: sql-3, offline: true}
              - {from: 2026-10-14, to: 2026-10-15, machine: sql-1, fault: slow-node, value: 300}
              - {at: 2026-10-16, machine: sql-1, restart: true}
            scenario:
              from: 2026-10
              to: 2026-11
              seed: 7
              faulty: KB5131077
              model: reapply
              expect: {quorumLosses: 0, restartsPerMachine: 2}
            """;

    @Test
    void readsTheSectionAndEveryEventWithTheFleetsNames() {
        Fleet fleet = Sources.read(FILE);
        Scenario scenario = fleet.scenario();

        assertThat(FleetSchema.load().complaints(FILE)).isEmpty();
        assertThat(scenario.start()).isEqualTo(Instant.parse("2026-10-13T17:00:00Z"));
        assertThat(scenario.end()).isEqualTo(Instant.parse("2026-12-08T18:00:00Z"));
        assertThat(scenario.seed()).isEqualTo(7);
        assertThat(scenario.model()).isEqualTo(HotpatchModel.REAPPLY);
        assertThat(scenario.faulty()).extracting(Scenario.Faulty::text).containsExactly("KB5131077");
        assertThat(scenario.expect())
                .isEqualTo(Map.of(ScenarioFigure.QUORUM_LOSSES, 0L, ScenarioFigure.RESTARTS_PER_MACHINE, 2L));
        assertThat(scenario.events())
                .extracting(FileEvent::target)
                .containsExactly("sql-3", "sql-2", "sql", "sql-3", "sql-1", "sql-1");
        assertThat(scenario.events().get(1).start())
                .isEqualTo(new FileEvent.When(FileEvent.Phase.RESTARTING, "sql-1", null));
        assertThat(fleet.statedPolicy().coordination()).isEqualTo(Policy.Coordination.NONE);
    }

    @Test
    void otherCommandsKeepARehearsalsEventsAndWarnOfTheRest() {
        Fleet fleet = Sources.read(FILE);

        assertThat(fleet.events()).singleElement().isInstanceOf(MachineEvent.Offline.class);
        assertThat(fleet.diagnostics())
                .extracting(Diagnostic::code)
                .contains(DiagnosticCode.SCENARIO_IGNORED, DiagnosticCode.SCENARIO_EVENTS_IGNORED);
        assertThat(fleet.conflicts()).anyMatch(line -> line.startsWith("fleet.yaml:5") && line.contains("5 in all"));
    }

    @Test
    void aScenarioNeverReachesAzure() {
        assertThatThrownBy(() ->
                        FleetReader.azureFleet(List.of(Sources.text("fleet.yaml", FILE)), true, VendorFiles.shipped()))
                .hasMessageContaining("never changes a live fleet");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            policy: {coordination: none} | allowed only in a scenario
            events: [{at: 2026-10-14, machine: sql-1, fault: power-loss}] | allowed only in a scenario
            events: [{whenRestarting: sql-1, machine: sql-2, offline: true}] | allowed only in a scenario
            events: [{whenRestarting: sql-9, machine: sql-1, restart: true}] | "sql-9" is not a machine
            events: [{whenRestarting: sql-1, at: 2026-10-14, machine: sql-1, restart: true}] | too many fields
            events: [{at: 2026-10-14, machine: sql-1, restart: true, value: 3}] | too many fields
            events: [{at: 2026-10-14, machine: sql-1, restart: true, fault: partition}] | too many fields
            events: [{from: 2026-10-14, machine: sql-1, fault: partition}] | has no to
            scenario: {to: 2026-10} | has no from
            scenario: {from: 2026-13} | a month such as
            scenario: {from: 2026-10, to: 2026-09} | a month from 2026-10 to 2028-09
            scenario: {from: 2026-10, expect: {quorumLoses: 0}} | did you mean quorumLosses
            scenario: {from: 2026-10, expect: {harmed: -1}} | whole number
            scenario: {from: 2026-10, faulty: ['KB1:fire']} | is not a fault
            scenario: {from: 2026-10, model: other} | fold-in, reapply
            """)
    void refusesABadFileWithItsLine(String line, String cause) {
        assertThatThrownBy(() -> Sources.read(CLUSTER + line))
                .hasMessageStartingWith("fleet.yaml:2")
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failsTogether: [{name: rack, machines: [sql-9]}]                                    | sql-9
            failsTogether: [{name: rack, machines: [sql-1], witnesses: [sqll]}]                 | sqll
            events: [{from: 2026-10-14, for: 2h, failsTogether: rack, offline: true}]           | rack
            events: [{from: 2026-10-14, for: soon, machine: sql-1, offline: true}]              | soon
            events: [{from: 2026-10-14, to: 2026-10-15, for: 2h, machine: sql-1, offline: true}] | for
            events: [{whenInstalling: sql-9, machine: sql-1, offline: true}]                    | sql-9
            """)
    void refusesASharedOrTimedFailureWithItsLine(String line, String named) {
        assertThatThrownBy(() -> Sources.read(CLUSTER + line + "\nscenario: {from: 2026-10}"))
                .hasMessageContainingAll(":2", named);
    }
}
