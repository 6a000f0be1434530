package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;

/// In 2026, Server 2025 had six hotpatch months. Three of .NET's seven security updates came in them.
class DotNetTest {
    private static final String HOTPATCH = "/dotNet/strategies/HOTPATCH/";

    private static JsonNode year(int year, String policy) {
        return Rehearsal.of("""
                fleet: mixed
                defaults: {window: {day: saturday, start: "22:00", hours: 6, zone: UTC}}
                clusters:
                  - name: files
                    witness: cloud
                    nodes: [new, {name: old, product: windows-server-2019}]
                servers:
                  - {name: oldest, product: windows-server-2016}
                policy: {%s}
                """.formatted(policy))
                .from(year + "-01")
                .to(year + "-12")
                .detailed()
                .run();
    }

    private static void assertRestarts(JsonNode report, int ofServer2025) {
        assertThat(Rehearsal.restarts(report, "new", "HOTPATCH")).isEqualTo(ofServer2025);
        assertThat(Rehearsal.restarts(report, "HOTPATCH")).isEqualTo(ofServer2025 + 24);
        assertThat(Rehearsal.restarts(report, "CUMULATIVE")).isEqualTo(36);
        assertThat(report.at("/strategies/HOTPATCH/months")
                        .valueStream()
                        .mapToInt(month -> month.path("restarted").asInt())
                        .sum())
                .isEqualTo(ofServer2025 + 24);
        assertThat(report.at("/strategies/HOTPATCH/maxNodesDownPerCluster").asInt())
                .isEqualTo(1);
    }

    @Test
    void withReportTheHeadlineNamesWhatIsOmitted() {
        JsonNode report = year(2026, "otherUpdates: report");

        assertRestarts(report, 6);
        assertThat(report.path("headline").toString()).contains("omit .NET security updates, which can add up to 3");
    }

    @Test
    void waitingAddsNoRestartButAMonthOfExposure() {
        JsonNode report = year(2026, "otherUpdates: with-restart");

        assertRestarts(report, 6);
        // From 12 May to the night of 13 June; December's update waits beyond the period.
        assertThat(report.at(HOTPATCH + "exposureDays/max").asDouble()).isBetween(32.0, 33.0);
        assertThat(report.at(HOTPATCH + "missingAtEnd").asInt()).isEqualTo(1);
        assertThat(report.at("/dotNet/strategies/CUMULATIVE/exposureDays/max").asDouble())
                .isBetween(4.0, 5.0);
    }

    @Test
    void installingCountsASharedRestartOnce() {
        JsonNode report = year(2026, "otherUpdates: install");

        assertRestarts(report, 9);
        assertThat(report.at(HOTPATCH + "ownRestarts").asInt()).isEqualTo(3);
        assertThat(report.at(HOTPATCH + "sharedRestarts").asInt()).isEqualTo(4 + 7 + 7);
        assertThat(report.at(HOTPATCH + "exposureDays/max").asDouble()).isBetween(4.0, 5.0);
        assertThat(report.at(HOTPATCH + "exposureDaysIfWaiting/max").asDouble()).isBetween(32.0, 33.0);
    }

    @Test
    void anExcludedUpdateIsMadeUpByTheNext() {
        JsonNode report = year(2026, "otherUpdates: install, excludeOtherUpdates: [KB5087051]");

        assertRestarts(report, 8);
        assertThat(report.at(HOTPATCH + "exposureDays/max").asDouble()).isBetween(67.0, 68.0);
    }

    @Test
    void aForecastRepeatsTheMonthsOfTheLastYear() {
        JsonNode report = year(2027, "otherUpdates: install");

        assertThat(report.at("/dotNet/forecastMonths")).hasSize(7);
        // Four planned baselines, and .NET in May, August, September and December.
        assertRestarts(report, 8);
    }

    @Test
    void ringsAndBatchesAddNoRestart() {
        String fleet = """
                fleet: rings
                defaults: {window: {day: saturday, start: "22:00", hours: 6, zone: UTC}}
                servers: [{name: "web-[1-6]"}, {name: "old-[1-3]", product: windows-server-2019}]
                policy:
                  rings: [{name: pilot, share: 5%, perRole: 1, soak: 2d}, {name: broad, share: 100%, batch: 50%, batchSoak: 1h}]
                  otherUpdates:\s""";
        JsonNode waiting = Rehearsal.of(fleet + "with-restart")
                .from("2026-04")
                .to("2026-06")
                .run();
        JsonNode installing =
                Rehearsal.of(fleet + "install").from("2026-04").to("2026-06").run();

        assertThat(Rehearsal.restarts(waiting, "HOTPATCH")).isEqualTo(6 * 2 + 3 * 3);
        assertThat(waiting.at(HOTPATCH + "sharedRestarts").asInt()).isEqualTo(9 * 2);
        assertThat(Rehearsal.restarts(installing, "HOTPATCH")).isEqualTo(9 * 3);
        assertThat(Rehearsal.restarts(installing, "CUMULATIVE")).isEqualTo(9 * 3);
    }

    @Test
    void olderServersDoNotWaitForABaseline() {
        assertRestarts(year(2026, "ifRestartNeeded: hold"), 6);
    }
}
