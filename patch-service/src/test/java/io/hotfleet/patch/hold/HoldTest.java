package io.hotfleet.patch.hold;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
class HoldTest extends LiveTest {

    private static final String EARLY = "2025-01-14T18:00:00Z";
    private static final String LATE = "2025-01-14T18:30:00.123456789+00:00";

    @Test
    void aHoldKeepsItsClusterAloneFromCommandsAndSlotsUntilItsTime() {
        inJanuary("{}").cluster("sql", 2, "null").cluster("files", 2, "null");

        Api.put(
                        fleet.path("/holds/accounts"),
                        Map.of(
                                "cluster",
                                "SQL",
                                "reason",
                                "annual accounts",
                                "until",
                                clock.instant().plusSeconds(600).toString()))
                .ok();

        assertThat(told(Duration.ZERO)).containsExactly("files-1");
        assertThat(fleet.slot("sql-1").body().get("detail").asText()).contains("held by accounts: annual accounts");
        assertThat(told(Duration.ofMinutes(11))).containsExactly("sql-1");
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
        assertThat(answer.body().get("detail").asText()).contains("'freeze' stands");
        fleet.delete("/holds/freeze");
        fleet.delete("/holds/freeze");
    }

    @Test
    void anAlertHoldsUntilItsLatestFiringIsResolved() {
        inJanuary("{}").cluster("sql", 2, "null");
        Map<String, String> labels = Map.of("alertname", "Shop\nErrors", "ring", "all");

        alert("firing", LATE, labels);
        alert("firing", EARLY, labels);
        alert("resolved", EARLY, labels);

        assertThat(told(Duration.ZERO)).isEmpty();
        assertThat(fleet.rollouts().at("/0/reason").asText()).isEqualTo("held by alert-0a1b: Shop Errors fires");
        alert("resolved", LATE, labels);
        assertThat(told(Duration.ZERO)).containsExactly("sql-1");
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

        Api.put(fleet.path(january), Map.of("reference", "CHG1")).ok();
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
        return Api.post(
                        fleet.path("/alerts"),
                        Map.of(
                                "version",
                                "4",
                                "alerts",
                                List.of(Map.of(
                                        "status", status, "fingerprint", "0a1b", "startsAt", since, "labels", labels))))
                .ok();
    }

    private List<String> told(Duration after) {
        settle(after);
        return fleet.commands().stream()
                .map(command -> command.get("machine").asText())
                .toList();
    }
}
