package io.hotfleet.rehearsal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Sources;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.rehearsal.simulation.RecordedRun.Reported;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Clusters whose updating restarts their nodes without the firmware.
class SoftRestartTest {
    private static final Period PERIOD = new Period(YearMonth.of(2025, 1), YearMonth.of(2025, 1));
    private static final String FLEET = """
            clusters:
              - {name: quick, nodes: 2, platform: azure-local, restart: soft}
              - {name: slow, nodes: 2, restart: full}
            servers: [alone]
            assumptions: {restart: {fixed: 8m}%s}
            """;

    @Test
    void theClusterIsDownForTheTimeThatTheFileTells() {
        Fleet fleet = Sources.read(FLEET.formatted(", softRestart: {fixed: 3m}"));

        assertThat(downSeconds(fleet, Strategy.HOTPATCH))
                .isEqualTo(Map.of("quick-1", 180, "quick-2", 180, "slow-1", 480, "slow-2", 480, "alone", 480));
        assertThat(fleet.conflicts()).isEmpty();
    }

    @Test
    void withoutATimeRestartsAreFullAndALineSaysSo() {
        Fleet fleet = Sources.read(FLEET.formatted(""));

        assertThat(downSeconds(fleet, Strategy.HOTPATCH)).containsEntry("quick-1", 480);
        assertThat(fleet.conflicts())
                .singleElement()
                .asString()
                .startsWith("quick: full restarts are assumed because assumptions.softRestart is not set");
    }

    /// Windows are planned with the longest full restart: 8 minutes, and a draw around 6 may take 9.
    @Test
    void whatMayOutlastTheFullRestartIsNotBelieved() {
        Fleet fleet = Sources.read(FLEET.formatted(", softRestart: 6m"));

        assertThat(downSeconds(fleet, Strategy.HOTPATCH)).containsEntry("quick-1", 480);
        assertThat(fleet.conflicts()).singleElement().asString().contains("may take longer than restart");
    }

    @Test
    void outsideAzureLocalALineSaysThatNothingDocumentsIt() {
        Fleet fleet = Sources.read("""
                clusters: [{name: sql, nodes: 2, restart: soft}]
                assumptions: {softRestart: 3m}
                """);

        assertThat(fleet.clusters().getFirst().softRestart()).isTrue();
        assertThat(fleet.conflicts()).singleElement().asString().contains("documented only for Azure Local");
    }

    @Test
    void aFixRestartsTheFirmwareToo() {
        Fleet fleet = Sources.read("""
                clusters: [{name: quick, nodes: 2, platform: azure-local, restart: soft, vbs: configured}]
                assumptions: {restart: {fixed: 8m}, softRestart: {fixed: 3m}}
                """);

        assertThat(reports(fleet, Strategy.HOTPATCH_AFTER_FIXES))
                .filteredOn(report -> report.machine().equals("quick-1"))
                .extracting(Reported::downSeconds)
                .startsWith(480, 180);
    }

    private static Map<String, Integer> downSeconds(Fleet fleet, Strategy strategy) {
        return reports(fleet, strategy).stream()
                .collect(Collectors.toMap(Reported::machine, Reported::downSeconds, Integer::sum));
    }

    private static List<Reported> reports(Fleet fleet, Strategy strategy) {
        return new RecordedRun(fleet, PERIOD, strategy).reports;
    }
}
