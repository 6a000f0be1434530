package io.hotfleet.patch.monthly;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.postgres.Database;
import io.hotfleet.report.monthly.MonthlyReport;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class MonthlyReportTest extends LiveTest {
    private static final String ROLLOUT = "2025-01-windows-server-2025";
    private static final String BASELINE = "KB5050009";
    private static final Duration DAY = Duration.ofDays(1);

    @Inject
    MonthCloser closer;

    @Inject
    ObjectMapper json;

    @Inject
    Database database;

    @AfterEach
    void forgetImports() {
        Api.call("DELETE", "fixed-cves/windows-server-2025/" + BASELINE, null).ok();
    }

    @Test
    void aMonthIsTheSameAYearLater() {
        importCves("CVE-2025-0001", "CVE-2025-0002");
        List<String> names = List.of("done", "found", "gone", "held", "skipped");
        inJanuary(
                        "{'approvalRequired': true, 'deadlineMinutes': 20160, 'otherUpdates': 'with-restart', 'excludeOtherUpdates': ['KB5000002']}")
                .machines(null, names)
                .entitled(names);
        settle(DAY);
        offer("done", "KB5066131", "KB5000002");
        Api.put(fleet.path("/holds/close"), Map.of("machine", "held", "reason", "=year-end <close>"))
                .ok();
        fleet.steer(ROLLOUT, "skip?machine=skipped&machine=found&reason=retired");
        Api.put(fleet.path("/approvals/" + ROLLOUT), Map.of("reference", "CHG1001"))
                .ok();
        settle(DAY);
        for (JsonNode command : fleet.commands()) {
            fleet.report(
                    command.get("machine").asText(),
                    Map.of(
                            "command",
                            command.get("id"),
                            "kb",
                            BASELINE,
                            "outcome",
                            "RESTARTED",
                            "others",
                            command.path("others")
                                    .valueStream()
                                    .map(kb -> Map.of("kb", kb, "outcome", "INSTALLED"))
                                    .toList()));
        }
        offer("done", "KB5000002");
        settle(DAY);
        fleet.report("found", Map.of("outcome", "ONLINE", "state", "present", "kb", BASELINE));
        fleet.report("done", Map.of("outcome", "RESTARTED", "cause", "CLEAN"));
        fleet.leave("gone");
        fleet.steer(ROLLOUT, "pause?reason=storage");
        settle(DAY);
        fleet.steer(ROLLOUT, "resume");
        settle(Duration.ofDays(24));
        // February has begun, but January is still open.
        fleet.delete("/holds/close");
        fleet.report("skipped", Map.of("outcome", "RESTARTED", "kb", "KB5051987"));
        fleet.machines(null, List.of("new"));
        offer("done", "KB5000003");
        pruneHistory();
        MonthlyReport provisional = january();

        assertThat(provisional.closed()).isFalse();
        assertThat(provisional.machines())
                .map(one -> "%s %s days=%s restarts=%s cves=%s %s"
                        .formatted(
                                one.name(),
                                one.state(),
                                one.exposure().days(),
                                one.restarts(),
                                one.cvesClosed(),
                                one.missing().others()))
                .containsExactly(
                        "done PATCHED days=2.0 restarts=2 cves=2 [KB5000002]",
                        "found PATCHED days=3.0 restarts=0 cves=2 []",
                        "gone PATCHED days=2.0 restarts=1 cves=2 []",
                        "held MISSING days=28.0 restarts=0 cves=0 []",
                        "skipped MISSING days=28.0 restarts=0 cves=0 []");
        assertThat(provisional.machines().getFirst().events())
                .map(one -> one.kind() + " " + one.kb())
                .containsExactly("INSTALLED " + BASELINE, "INSTALLED KB5066131", "RESTARTED null");
        assertThat(provisional.machines().getFirst().exposure())
                .returns(27.0, MonthlyReport.MonthlyExposure::otherDays)
                .returns(List.of("KB5000002"), MonthlyReport.MonthlyExposure::overdue);
        assertThat(Api.get(fleet.path("/machines/done/updates")).findValues("others"))
                .map(JsonNode::toString)
                .containsExactly("[]", "[\"KB5066131\"]");
        assertThat(Api.get(fleet.path("/inventory")).findValuesAsText("dotNet")).containsOnlyOnce("KB5066131");
        assertThat(Stream.concat(provisional.approvals().stream(), provisional.exceptions().stream()))
                .map(one -> "%s %s %s %s".formatted(one.kind(), one.by(), one.text(), one.ended()))
                .containsExactly(
                        "APPROVAL anonymous CHG1001 null",
                        "EXCLUSION null null null",
                        "HOLD anonymous =year-end <close> null",
                        "SKIP anonymous retired null",
                        "SKIP anonymous retired null",
                        "ROLLOUT_PAUSED anonymous storage 2025-01-18T19:00:00Z");
        assertThat(provisional.machines().get(3).exceptions()).containsExactly(2, 5);
        assertThat(provisional.machines())
                .as("the causes at the end of January, although both have ended since")
                .map(one -> one.cause() == null ? null : one.cause().cause())
                .containsExactly(null, null, null, "ON_HOLD", "LEFT_OUT");

        settle(DAY);
        closer.pass();
        importCves("CVE-2025-0003");
        fleet.leave("done");
        fleet.delete("/approvals/" + ROLLOUT);
        Api.put(fleet.path("/policy"), Map.of("deadlineMinutes", 60, "approvalRequired", false))
                .ok();
        settle(Duration.ofDays(365));
        pruneHistory();
        closer.pass();

        assertThat(january().closed()).isTrue();
        assertThat(january())
                .usingRecursiveComparison()
                .ignoringFields("closed")
                .isEqualTo(provisional);
    }

    @Test
    void aCrashIsKnownByItsCause() {
        inJanuary("{}").machines(null, List.of("crashing"));
        for (String cause : List.of("STOP_ERROR", "POWER_LOSS", "CLEAN")) {
            fleet.report("crashing", Map.of("outcome", "RESTARTED", "cause", cause));
        }
        settle(DAY);

        database.inTransaction(transaction -> transaction.rows(
                "update history set state = 'other words' where fleet = (select fleet from fleet where id = $1)",
                fleet.id().toString()));

        assertThat(january().machines().getFirst().events())
                .map(one -> one.kind().name())
                .containsExactly("STOP_ERROR", "POWER_LOSS", "RESTARTED");
    }

    @Test
    void reportKeepsWhatADeletedServerLacked() {
        inJanuary("{'deadlineMinutes': 4320}").machines(null, List.of("web"));
        offer("web", "KB5000002");
        fleet.report("web", Map.of("outcome", "RESTARTED", "kb", BASELINE));
        settle(Duration.ofDays(11));
        MonthlyReport.MonthlyMachine before = january().machines().getFirst();
        assertThat(before.exposure().overdue()).containsExactly("KB5000002");

        fleet.leave("web");
        settle(Duration.ofDays(20));
        closer.pass();

        assertThat(january().closed()).isTrue();
        assertThat(january().machines().getFirst())
                .usingRecursiveComparison()
                .comparingOnlyFields("exposure", "missing")
                .isEqualTo(before);
    }

    @Test
    void exceptionsStayOnRecordAfterTheyEnd() {
        inJanuary("{}").machines(null, List.of("a"));
        settle(Duration.ZERO);
        Api.put(fleet.path("/holds/h"), Map.of("reason", "first")).ok();
        Api.put(fleet.path("/blocks/" + BASELINE), Map.of("reason", "breaks printing"))
                .ok();
        Api.post(fleet.path("/pause"), Map.of("reason", "audit")).ok();
        fleet.steer(ROLLOUT, "skip?machine=a");
        settle(DAY);
        Api.put(fleet.path("/holds/h"), Map.of("reason", "second", "until", "2025-01-16T19:00:00Z"))
                .ok();
        fleet.delete("/blocks/" + BASELINE);
        Api.post(fleet.path("/resume"), "").ok();
        fleet.steer(ROLLOUT, "offer?machine=a");
        settle(DAY);

        assertThat(january().exceptions())
                .allMatch(one -> one.since().plus(DAY).equals(one.ended()))
                .map(one -> one.kind() + " " + one.text())
                .containsExactly(
                        "HOLD first", "BLOCK breaks printing", "FLEET_PAUSED audit", "SKIP null", "HOLD second");
    }

    @Test
    void anExpediteAndAnAcceptedMachineAreExceptions() {
        inJanuary("{}").machines(null, List.of("a")).entitled(List.of("a"));
        Api.put(fleet.path("/holds/h"), Map.of("reason", "audit")).ok();
        settle(Duration.ZERO);
        fleet.steer(ROLLOUT, "expedite?reason=exploited");
        fleet.steer(ROLLOUT, "accept?machine=a&reason=lab");
        settle(DAY);
        fleet.steer(ROLLOUT, "expedite?restartMinutes=60");
        fleet.steer(ROLLOUT, "offer?machine=a");
        settle(DAY);
        Api.call("DELETE", fleet.path("/rollouts/" + ROLLOUT + "/expedite"), null)
                .ok();

        assertThat(january().exceptions().stream().skip(1))
                .allMatch(one -> one.since().plus(DAY).equals(one.ended()) && "anonymous".equals(one.by()))
                .map(one -> one.kind() + " " + one.machine() + " " + one.text())
                .containsExactly(
                        "ROLLOUT_EXPEDITED null expedite --soak 60m: exploited",
                        "ACCEPTED a accept a: lab",
                        "ROLLOUT_EXPEDITED null expedite --soak 60m --allow-restarts");
    }

    @Test
    void aRequestIsAnExceptionOfEachOfItsMachinesUntilItEnds() {
        inJanuary("{}").machines(null, List.of("a", "b"));
        Api.put(fleet.path("/holds/h"), Map.of("reason", "audit")).ok();
        settle(Duration.ZERO);
        Api.put(fleet.path("/requests/u"), Map.of("action", "UPDATE", "targets", List.of("a"), "reason", "exploited"))
                .ok();
        Api.put(fleet.path("/requests/r"), Map.of("action", "RESTART", "targets", List.of("b")))
                .ok();
        settle(Duration.ofHours(1));
        Api.post(fleet.path("/requests/r/cancel"), "").ok();
        settle(Duration.ZERO);
        assertThat(requests()).containsExactly("UPDATE_REQUESTED a exploited open", "RESTART_REQUESTED b null PT1H");

        settle(DAY);
        assertThat(requests()).containsExactly("UPDATE_REQUESTED a exploited PT4H", "RESTART_REQUESTED b null PT1H");
        assertThat(january().machines().getFirst().exceptions()).hasSize(2);
    }

    private Stream<String> requests() {
        return january().exceptions().stream().skip(1).map(one -> "%s %s %s %s"
                .formatted(
                        one.kind(),
                        one.machine(),
                        one.text(),
                        one.ended() == null ? "open" : Duration.between(one.since(), one.ended())));
    }

    @Test
    void resumingAHeldRolloutIsOneExceptionWithItsCause() {
        inJanuary("{'rings': [{'machines': ['a'], 'soakMinutes': 120}, {'sharePercent': 100}]}")
                .machines(null, List.of("a", "b", "c", "d"))
                .entitled(List.of("a", "b", "c", "d"));
        settle(Duration.ofMinutes(1));
        fleet.commands().forEach(fleet::done);
        settle(Duration.ofMinutes(5));
        fleet.report("a", Map.of("outcome", "OFFLINE"));
        settle(Duration.ofHours(3));
        fleet.steer(ROLLOUT, "resume?reason=driver");
        fleet.steer(ROLLOUT, "expedite");
        settle(DAY);

        assertThat(january().exceptions())
                .filteredOn(one -> one.kind().name().equals("ACCEPTED") && one.machine() == null)
                .singleElement()
                .satisfies(one -> assertThat(one.text())
                        .contains("driver", "down")
                        .endsWith(one.message().toString()));
    }

    @Test
    void monthsOutsideTheLifeOfTheFleetHaveNoReport() {
        inJanuary("{}");

        assertThat(Stream.of("2024-12", "2025-01", "2025-02", "2025-13"))
                .map(month -> Api.call("GET", fleet.path("/monthly-reports/" + month), null)
                        .status())
                .containsExactly(404, 200, 404, 400);
    }

    private MonthlyReport january() {
        return json.convertValue(Api.get(fleet.path("/monthly-reports/2025-01")), MonthlyReport.class);
    }

    private void offer(String machine, String... kbs) {
        Api.put(
                        fleet.path("/machines/" + machine + "/offered-updates"),
                        Map.of(
                                "restartPending",
                                false,
                                "updates",
                                Stream.of(kbs)
                                        .map(kb -> Map.of(
                                                "kb",
                                                kb,
                                                "title",
                                                kb,
                                                "classification",
                                                "SECURITY",
                                                "product",
                                                "DOTNET",
                                                "mayRestart",
                                                true))
                                        .toList()))
                .ok();
    }

    private static void importCves(String... cves) {
        Api.put("fixed-cves", List.of(Map.of("product", "windows-server-2025", "kb", BASELINE, "cves", List.of(cves))))
                .ok();
    }
}
