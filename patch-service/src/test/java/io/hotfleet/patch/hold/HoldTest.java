package io.hotfleet.patch.hold;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
class HoldTest extends LiveTest {

    private static final String EARLY = "2025-01-14T18:00:00Z";
    private static final String LATE = "2025-01-14T18:30:00.123456789+00:00";
    private static final String END = "2025-01-14T18:45:00Z";

    /// What Alertmanager sends as the end of a firing alert.
    private static final String NO_END = "0001-01-01T00:00:00Z";

    @Test
    void aHoldKeepsItsClusterAloneFromCommandsAndSlotsUntilItsTime() {
        inJanuary("{}").cluster("sql", 2, "null").cluster("files", 2, "null");

        Api.put(
                        fleet.path("/holds/accounts"),
                        Map.of("cluster", "SQL", "reason", "annual accounts", "until", "2025-01-14T19:10:00Z"))
                .ok();

        assertThat(told(Duration.ZERO)).containsExactly("files-1");
        assertThat(fleet.slot("sql-1").body().get("detail").asText()).contains("held by accounts: annual accounts");
        assertThat(told(Duration.ofMinutes(11))).containsExactly("sql-1");
    }

    @Test
    void holdsAndFreezesFindRingsAndRolesInAnyScriptAndSpacing() {
        inJanuary("{'rings': [{'name': 'Волна 2', 'sharePercent': 100, 'soakMinutes': 0}]}");
        Api.put(
                        fleet.path("/machines"),
                        List.of(Map.of(
                                "machine",
                                "a",
                                "product",
                                "windows-server-2025",
                                "kb",
                                "unknown",
                                "roles",
                                List.of("本番2"))))
                .ok();
        String name = "„Abschluss“ Q1/2099";
        String freeze = fleet.path(
                "/holds/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20"));

        Api.put(fleet.path("/holds/h"), Map.of("ring", "волна2", "role", "本番 2", "reason", "می\u200cشود"))
                .ok();
        assertThat(Api.put(fleet.path("/holds/i"), Map.of("role", "検証2", "reason", "r"))
                        .status())
                .isEqualTo(400);
        Api.put(freeze, Map.of("ring", "ВОЛНА2", "from", "2099-01-01", "to", "2099-01-02", "reason", "r"))
                .ok();
        assertThat(Api.get(fleet.path("/policy")).at("/freezes/0/name").asText())
                .isEqualTo(name);

        Api.call("DELETE", freeze, null).ok();
        assertThat(Api.get(fleet.path("/policy")).path("freezes")).isEmpty();
    }

    @Test
    void aRolloutThatWaitsAnywayShowsANewHold() {
        inJanuary("{'installer': 'external'}").cluster("sql", 2, "null");
        settle(Duration.ZERO);

        Api.put(fleet.path("/holds/h"), Map.of("reason", "freeze")).ok();
        settle(Duration.ZERO);

        assertThat(fleet.rollouts().at("/0/reason").asText()).isEqualTo("held by h: freeze");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ring", "cluster", "role"})
    void whatWouldHoldNothingIsSaid(String label) {
        inJanuary("{}").cluster("sql", 2, "null");

        assertThat(Api.put(fleet.path("/holds/h"), Map.of(label, "misspelt", "reason", "r"))
                        .status())
                .isEqualTo(400);
        assertThat(alert("firing", EARLY, Map.of(label, "misspelt"))
                        .get("passedOver")
                        .asInt())
                .isOne();
    }

    @Test
    void whoLiftsAHoldInAnotherCaseIsToldWhichStands() {
        inJanuary("{}").cluster("sql", 2, "null");
        Api.put(fleet.path("/holds/freeze"), Map.of("reason", "r")).ok();

        Api.Answer answer = Api.call("DELETE", fleet.path("/holds/Freeze"), null);

        assertThat(answer.status()).isEqualTo(404);
        assertThat(answer.body().get("detail").asText()).contains("Did you mean 'freeze'?");
        fleet.delete("/holds/freeze");
        fleet.delete("/holds/freeze");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    cluster | sqll     | the fleet has no cluster or stand-alone machine 'sqll'; did you mean 'sql'?
                    cluster | wbe-01   | the fleet has no cluster or stand-alone machine 'wbe-01'; did you mean 'web-01'?
                    cluster | SQL-2    | 'SQL-2' is a node of a cluster; hold it as a machine, or use 'sql'
                    machine | sql-2x   | the fleet has no machine 'sql-2x'; did you mean 'sql-2'?
                    ring    | canary   | the fleet has no ring 'canary'; it has all
                    role    | Exchange | no machine of the fleet has the role 'exchange'
                    """)
    void aRejectedHoldNamesTheValueAndSuggestsAnother(String field, String value, String detail) {
        inJanuary("{}").cluster("sql", 2, "null").machines(null, List.of("web-01"));

        JsonNode problem = Api.put(fleet.path("/holds/h"), Map.of(field, value, "reason", "r"))
                .body();

        assertThat(problem.at("/errors/0/pointer").asText()).isEqualTo("/" + field);
        assertThat(problem.at("/errors/0/detail").asText()).isEqualTo(detail);
    }

    @Test
    void anEndInThePastNamesTheFleetsClock() {
        inJanuary("{}").cluster("sql", 2, "null");

        JsonNode problem = Api.put(fleet.path("/holds/h"), Map.of("until", "2025-01-10T00:00:00Z", "reason", "r"))
                .body();

        assertThat(problem.at("/errors/0/detail").asText())
                .isEqualTo("2025-01-10T00:00:00Z is in the past; the fleet's clock shows 2025-01-14T19:00:00Z");
    }

    @Test
    void aHoldEndsWhenTheFleetsClockSkipsPastItsEnd() {
        inJanuary("{}").cluster("sql", 2, "null");
        Api.put(fleet.path("/holds/h"), Map.of("until", "2025-01-21T19:00:00Z", "reason", "r"))
                .ok();

        fleet.skip(Duration.ofDays(6));
        assertThat(told(Duration.ZERO)).isEmpty();
        assertThat(fleet.rollouts().at("/0/waitingFor/until").asText()).isEqualTo("2025-01-21T19:00:00Z");

        fleet.skip(Duration.ofDays(1));
        assertThat(told(Duration.ZERO)).containsExactly("sql-1");
    }

    @Test
    void anAlertHoldsUntilItsLatestFiringIsResolved() {
        inJanuary("{}").cluster("sql", 2, "null");
        Map<String, String> labels = Map.of("alertname", "Shop\nErrors", "ring", "all");

        alert("firing", LATE, labels);
        alert("firing", EARLY, labels);
        send("/alerts?graceSeconds=0", "resolved", EARLY, "2025-01-14T18:10:00Z", labels);

        assertThat(told(Duration.ZERO)).isEmpty();
        assertThat(fleet.rollouts().at("/0/reason").asText()).endsWith("alert-0a1b: Shop Errors is firing");
        send("/alerts?graceSeconds=0", "resolved", LATE, END, labels);
        assertThat(told(Duration.ZERO)).containsExactly("sql-1");
    }

    /// Alertmanager merges the alerts of two Prometheus servers and keeps the earliest start (`Alert.Merge` in
    /// prometheus/alertmanager).
    @Test
    void aResolutionWithAnEarlierStartEndsTheHold() {
        inJanuary("{}").cluster("sql", 2, "null");

        alert("firing", LATE, Map.of());
        send("/alerts?graceSeconds=0", "resolved", EARLY, END, Map.of());

        assertThat(told(Duration.ZERO)).containsExactly("sql-1");
    }

    /// An alert that Prometheus stops sending is reported as resolved (prometheus/alertmanager, docs/alerts_api.md).
    @Test
    void aResolvedAlertHoldsForTheGraceTimeWhichARepeatDoesNotExtend() {
        inJanuary("{}").cluster("sql", 2, "null");
        alert("firing", EARLY, Map.of("alertname", "ShopErrors"));

        alert("resolved", EARLY, Map.of("alertname", "ShopErrors"));
        assertThat(told(Duration.ofMinutes(14))).isEmpty();
        assertThat(fleet.rollouts().at("/0/reason").asText()).contains("ShopErrors has resolved; the grace time ends");
        alert("resolved", EARLY, Map.of("alertname", "ShopErrors"));

        assertThat(told(Duration.ofMinutes(1))).containsExactly("sql-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {EARLY, LATE})
    void anAlertThatFiresDuringItsGraceTimeHoldsUntilItResolvesAgain(String start) {
        inJanuary("{}").cluster("sql", 2, "null");
        alert("firing", LATE, Map.of());
        alert("resolved", LATE, Map.of());

        alert("firing", start, Map.of());

        assertThat(told(Duration.ofHours(1))).isEmpty();
        alert("resolved", start, Map.of());
        assertThat(told(Duration.ofMinutes(15))).containsExactly("sql-1");
    }

    @Test
    void whenTheMonitoringFailsTheMissingHeartbeatTakesOverFromTheExpiredAlert() {
        inJanuary("{}").cluster("sql", 2, "null");
        alert("firing", EARLY, Map.of());
        heartbeat("firing");

        assertThat(told(Duration.ofMinutes(4))).isEmpty();
        alert("resolved", EARLY, Map.of());
        assertThat(told(Duration.ofHours(1))).isEmpty();
        assertThat(holds()).containsExactly("alert-heartbeat");
        assertThat(fleet.slot("sql-1").body().get("detail").asText()).contains("heartbeat has stopped");

        heartbeat("firing");
        assertThat(told(Duration.ofMinutes(9))).isEmpty();
        heartbeat("firing");
        assertThat(told(Duration.ofMinutes(6))).containsExactly("sql-1");
    }

    @Test
    void aMissedHeartbeatWithdrawsCommandsThatHaveNotStarted() {
        inJanuary("{}").cluster("sql", 2, "null");
        heartbeat("firing");
        assertThat(told(Duration.ofMinutes(9))).containsExactly("sql-1");

        settle(Duration.ofMinutes(1));

        assertThat(fleet.open()).isEmpty();
    }

    @Test
    void aResolvedHeartbeatHoldsAtOnceAndRemovingTheHoldEndsTheWatch() {
        inJanuary("{}").cluster("sql", 2, "null");
        heartbeat("resolved");
        assertThat(told(Duration.ZERO)).isEmpty();

        heartbeat("firing");
        fleet.delete("/holds/alert-heartbeat");

        assertThat(told(Duration.ofHours(1))).containsExactly("sql-1");
        assertThat(holds()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"?graceSeconds=-1", "?graceSeconds=15m", "/heartbeat?timeoutSeconds=0"})
    void invalidTimesAreRejected(String query) {
        inJanuary("{}");

        assertThat(Api.post(fleet.path("/alerts" + query), Map.of("version", "4", "alerts", List.of()))
                        .status())
                .isEqualTo(400);
    }

    @Test
    void alertsThatWereLeftOutHoldEverything() {
        inJanuary("{}").cluster("sql", 2, "null");

        Api.post(fleet.path("/alerts"), Map.of("version", "4", "truncatedAlerts", 3, "alerts", List.of()))
                .ok();

        assertThat(told(Duration.ZERO)).isEmpty();
        fleet.delete("/holds/alert-overflow");
        assertThat(told(Duration.ZERO)).containsExactly("sql-1");
    }

    @Test
    void aMonthGoesOnForAsLongAsItIsApproved() {
        inJanuary("{'approvalRequired': true}").cluster("sql", 2, "null");
        String january = "/approvals/2025-01-windows-server-2025";
        assertThat(told(Duration.ZERO)).isEmpty();
        assertThat(Api.put(fleet.path("/approvals/2025-01"), Map.of("reference", "CHG1"))
                        .status())
                .isEqualTo(404);
        assertThat(Api.put(fleet.path(january), Map.of("reference", "CHG1\nCHG2"))
                        .status())
                .isEqualTo(400);

        Api.put(fleet.path(january), Map.of("reference", "CHG1")).ok();
        assertThat(Api.get(fleet.path("/approvals")).findValuesAsText("approvedBy"))
                .containsExactly("anonymous");
        settle(Duration.ZERO);
        fleet.done(fleet.commands().getFirst());
        assertThat(Api.call("DELETE", fleet.path("/approvals/2025-01"), null).status())
                .isEqualTo(404);
        fleet.delete(january);
        fleet.delete(january);

        assertThat(told(Duration.ofMinutes(5))).isEmpty();
        assertThat(fleet.rollouts().at("/0/reason").asText()).endsWith("waits for its approval");
    }

    private JsonNode alert(String status, String since, Map<String, String> labels) {
        return send("/alerts", status, since, status.equals("firing") ? NO_END : END, labels);
    }

    private void heartbeat(String status) {
        send("/alerts/heartbeat", status, EARLY, status.equals("firing") ? NO_END : END, Map.of("cluster", "k8s"));
    }

    private JsonNode send(String path, String status, String start, String end, Map<String, String> labels) {
        Map<String, Object> alert =
                Map.of("status", status, "fingerprint", "0a1b", "startsAt", start, "endsAt", end, "labels", labels);
        return Api.post(fleet.path(path), Map.of("version", "4", "alerts", List.of(alert)))
                .ok();
    }

    private List<String> holds() {
        return Api.get(fleet.path("/holds")).findValuesAsText("hold");
    }

    private List<String> told(Duration after) {
        settle(after);
        return fleet.commands().stream()
                .map(command -> command.get("machine").asText())
                .toList();
    }
}
