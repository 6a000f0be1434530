package io.hotfleet.patch.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.rollout.LiveFleetDriver;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

@QuarkusTest
class FleetExportTest extends LiveTest {

    /// Dashboards and alert rules depend on these names, which the recorded calls of a release do not cover.
    @Test
    void everyReleasedGaugeKeepsItsName() {
        inJanuary("{}").cluster("sql", 2, "null");
        settle(Duration.ZERO);

        assertThat(text("/metrics").lines().map(line -> line.replaceAll("^hotfleet_|\\{.*", "")))
                .contains(
                        "machines",
                        "machines_off_track",
                        "machines_unknown_track",
                        "machines_down",
                        "machines_failed",
                        "machines_held",
                        "machines_unknown_exposure",
                        "restarts",
                        "hotpatches",
                        "exposure_days",
                        "catalogue_age_days",
                        "holds",
                        "slots",
                        "slots_overdue",
                        "rollouts_stopped",
                        "rollouts_undoing",
                        "runs_not_stopped",
                        "deliveries_dead");
    }

    @Test
    void gaugesFollowTheMachines() {
        inJanuary("{}").cluster("sql", 2, "null");
        Api.put(
                        fleet.path("/machines"),
                        List.of(Map.of("machine", "x", "product", "windows-server-2025", "kb", "unknown")))
                .ok();
        settle(Duration.ZERO);
        fleet.done(fleet.commands().getFirst());
        Api.put(fleet.path("/holds/h"), Map.of("reason", "freeze")).ok();

        settle(Duration.ofHours(47));

        assertThat(text("/metrics").replaceAll("(fleet|product|ring)=\"[^\"]*\"|cluster=|[,\"]", ""))
                .contains(
                        "hotfleet_restarts{sql} 1.0",
                        "hotfleet_machines_held{sql} 2.0",
                        "hotfleet_exposure_days{sql} 2.0",
                        "hotfleet_machines_unknown_exposure{} 1.0",
                        "hotfleet_problems{kind=HELD} 1.0",
                        "hotfleet_problems{kind=STOPPED} 0.0",
                        "hotfleet_problem_age_days{kind=STOPPED} 0.0",
                        "hotfleet_holds{} 1.0")
                .doesNotContain("hotfleet_exposure_days{}");
    }

    @Test
    void memoryFiguresThatAMachineHasNotReportedAreNull() {
        inJanuary("{}").cluster("sql", 3, "null");
        fleet.report("sql-2", Map.of("outcome", "PROGRESS", "vbs", "running"));
        fleet.report(
                "sql-3",
                Map.of("outcome", "PROGRESS", "vbs", "running", "hooks", 11, "patchKiB", 100, "retainedKiB", 0));

        List<JsonNode> machines =
                Api.get(fleet.path("/machines")).path("items").valueStream().toList();

        assertThat(machines)
                .map(machine ->
                        "%s %s %s".formatted(machine.get("hooks"), machine.get("patchKiB"), machine.get("retainedKiB")))
                .containsExactly("null null null", "null null null", "11 100 0");
        assertThat(Api.get(fleet.path("/machines/sql-2"))).isEqualTo(machines.get(1));
    }

    @Test
    void gaugesAddUpVbsHooksAndPatchMemoryButClaimNoHooksOfRealMachines() {
        inJanuary("{}").cluster("sql", 5, "null");
        fleet.report("sql-1", Map.of("outcome", "PROGRESS", "vbs", "configured"));
        fleet.report("sql-2", Map.of("outcome", "PROGRESS", "vbs", "any text"));
        assertThat(text("/metrics")).doesNotContain("hotfleet_hooks", "hotfleet_patch_memory_bytes");

        fleet.report("sql-3", Map.of("outcome", "PROGRESS", "vbs", "running", "hooks", 11, "patchKiB", 100));
        fleet.report("sql-4", Map.of("outcome", "PROGRESS", "vbs", "running", "hooks", 12, "patchKiB", 200));

        assertThat(text("/metrics").replaceAll("fleet=\"[^\"]*\"|state=|[,\"]", ""))
                .contains(
                        "hotfleet_machines_vbs{running} 2.0",
                        "hotfleet_machines_vbs{configured} 1.0",
                        "hotfleet_machines_vbs{off} 0.0",
                        "hotfleet_machines_vbs{unknown} 2.0",
                        "hotfleet_hooks{} 23.0",
                        "hotfleet_patch_memory_bytes{} 307200.0")
                .doesNotContain("any text");
    }

    @Test
    void aMonthThatBecomesALateBaselineMovesItsAppointment() {
        fleet = new LiveFleetDriver("{\"clock\": {\"at\": \"2035-02-01T00:00:00Z\"}}")
                .cluster(
                        "sql",
                        2,
                        "{\"day\": \"saturday\", \"start\": \"22:00\", \"hours\": 6, \"zone\": \"Europe/Berlin\"}")
                .machines(null, List.of("other"))
                .entitled(List.of("sql-1", "sql-2", "other"), "2020-01-01T00:00:00Z", "2040-01-01T00:00:00Z", Map.of());
        importBaseline("2035-01-09", "KB9900000");
        Map<String, String> before = secondAppointment();

        importBaseline("2035-02-20", "KB9900001");
        Map<String, String> after = secondAppointment();
        Api.call("DELETE", "releases/windows-server-2025/KB9900001", null).ok();
        Api.call("DELETE", "releases/windows-server-2025/KB9900000", null).ok();

        assertThat(before)
                .containsEntry("SUMMARY", "sql: hotpatch")
                .containsEntry("DTSTART", "20350217T210000Z")
                .containsEntry("STATUS", "TENTATIVE");
        assertThat(after)
                .containsEntry("SUMMARY", "sql: baseline\\, restart")
                .containsEntry("DTSTART", "20350224T210000Z")
                .containsEntry("UID", before.get("UID"));
        assertThat(Long.parseLong(after.get("SEQUENCE"))).isGreaterThan(Long.parseLong(before.get("SEQUENCE")));
        assertThat(text("/calendar.ics?machine=other"))
                .contains("1 machine: hotpatch")
                .doesNotContain("sql:");
        assertThat(text("/calendar.ics?machine=other&machine=sql-1")).contains("1 machine: hotpatch", "sql:");
        assertThat(text("/calendar.ics?role=misspelt")).contains("machine-not-found");
    }

    private Map<String, String> secondAppointment() {
        return text("/calendar.ics?cluster=sql")
                .replace("\r\n ", "")
                .split("BEGIN:VEVENT\r\n", -1)[2]
                .lines()
                .map(line -> line.split(":", 2))
                .collect(Collectors.toMap(line -> line[0], line -> line[1], (first, _) -> first));
    }

    private static void importBaseline(String day, String kb) {
        Api.post("releases", """
                [{"product": "windows-server-2025", "month": "%1$.7s", "releaseDate": "%1$s", "kind": "BASELINE",
                  "kb": "%2$s", "build": 26100, "revision": 9%3$s, "planned": false, "restart": "ALWAYS",
                  "track": "SETS", "baseline": "%2$s", "confidence": "primary", "source": "a test"}]""".formatted(day, kb, kb.substring(5))).ok();
    }

    private String text(String below) {
        return RestAssured.get("/api/v1/" + fleet.path(below)).asString();
    }
}
