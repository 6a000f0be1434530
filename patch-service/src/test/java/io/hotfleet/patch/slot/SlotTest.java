package io.hotfleet.patch.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.rollout.LiveFleetDriver;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
class SlotTest extends LiveTest {

    private static final String EXTERNAL = "{'installer': 'external'}";
    private static final String SATURDAY =
            "{\"day\": \"saturday\", \"start\": \"22:00\", \"hours\": 6, \"zone\": \"UTC\"}";

    @Test
    void ofNodesThatAskAtOnceOneMayGoUntilItIsBack() {
        inJanuary(EXTERNAL).cluster("sql", 8, "null");
        settle(Duration.ZERO);

        List<CompletableFuture<Api.Answer>> asked = IntStream.rangeClosed(1, 8)
                .mapToObj(n -> CompletableFuture.supplyAsync(() -> fleet.slot("sql-" + n), Thread::startVirtualThread))
                .toList();

        assertThat(asked.stream().map(answer -> answer.join().status()))
                .containsOnly(200, 409)
                .containsOnlyOnce(200);
        assertThat(fleet.commands()).isEmpty();
        String first = Api.get(fleet.path("/slots")).at("/items/0/machine").asText();
        fleet.slot(first).ok();
        fleet.delete("/slots/" + first);
        fleet.slot(first.equals("sql-1") ? "sql-2" : "sql-1").ok();
    }

    @Test
    void aLossCountsBeforeTheLeaderKnowsOfItAlsoForWhoAsksAgain() {
        inJanuary(EXTERNAL).cluster("sql", 3, "null").slot("sql-1").ok();

        fleet.gone("sql-3");

        assertThat(refusal("sql-1")).contains("sql-3 is down");
        assertThat(Api.get(fleet.path("/slots")).get("items")).hasSize(1);
    }

    @Test
    void slotsAndCommandsWaitForEachOther() {
        inJanuary("{}").cluster("sql", 3, "null").slot("sql-3").ok();
        settle(Duration.ZERO);
        assertThat(fleet.commands()).isEmpty();
        assertThat(fleet.rollouts().at("/0/reason").asText()).contains("sql-3 has not released its slot");

        fleet.delete("/slots/sql-3");
        settle(Duration.ZERO);

        assertThat(fleet.commands()).hasSize(1);
        assertThat(refusal("sql-3")).contains("sql-1 has not reported the result");
        fleet.slot("sql-1").ok();
    }

    @Test
    void withoutSignsOfLifeAnOverdueSlotStaysUntilItsMachineLeaves() {
        inJanuary(EXTERNAL).cluster("sql", 3, "null").slot("sql-1").ok();

        settle(Duration.ofHours(1));

        assertThat(refusal("sql-2")).contains("sql-1 has not released");
        fleet.leave("sql-1");
        fleet.slot("sql-2").ok();
    }

    @Test
    void aMachineThatLeavesWithACurrentSlotHoldsItsPeersUntilTheLeaseEnds() {
        inJanuary(EXTERNAL).cluster("sql", 3, "null").slot("sql-1").ok();

        fleet.leave("sql-1");
        assertThat(refusal("sql-2")).contains("sql-1 was retired while it could be restarting");

        settle(Duration.ofHours(1));
        fleet.slot("sql-2").ok();
    }

    @Test
    void aPauseWithdrawsTheCommandOfAnAgentWhoseInstallerHasNotBegun() {
        inJanuary("{}").cluster("sql", 3, "null");
        settle(Duration.ofMinutes(1));
        Map<String, Object> agent = Map.of("holder", "agent");
        String slot = fleet.path("/slots/sql-1");
        assertThat(Api.put(slot + "?step=DOWNLOAD", agent).ok().get("step").asText())
                .isEqualTo("DOWNLOAD");
        assertThat(Api.put(slot + "?step=DOWNLOAD", Map.of("holder", "cau")).status())
                .isEqualTo(400);
        assertThat(Api.put(slot + "?step=LATER", agent).status()).isEqualTo(400);

        String rollout = fleet.rollouts().at("/0/id").asText();
        Api.call("POST", fleet.path("/rollouts/" + rollout + "/pause"), null).ok();

        Api.Answer withdrawn = Api.put(slot + "?step=APPLY", agent);
        assertThat(withdrawn.status()).isEqualTo(409);
        assertThat(withdrawn.body().get("type").asText()).endsWith(":command-withdrawn");
        assertThat(withdrawn.body().get("detail").asText()).isEqualTo(rollout + " is paused or stopped");
        Api.put(slot + "?step=FINISH", agent).ok();
        Api.put(slot, agent).ok();
    }

    @Test
    void aBlockHaltsAStartedCommand() {
        inJanuary("{}").cluster("sql", 3, "null");
        settle(Duration.ofMinutes(1));
        fleet.slot("sql-1").ok();
        assertThat(Api.call("GET", fleet.path("/halted-commands"), null).ok().get("commands"))
                .isEmpty();

        String kb = Api.call("GET", fleet.path("/changes"), null)
                .ok()
                .at("/items/0/kb")
                .asText();
        Api.put(fleet.path("/blocks/" + kb), Map.of("reason", "crashes")).ok();

        assertThat(Api.call("GET", fleet.path("/halted-commands"), null).ok().get("commands"))
                .hasSize(1);
    }

    @Test
    void withThemItEndsAndSilenceCountsWithoutALeader() {
        fleet = new LiveFleetDriver("{\"heartbeatSeconds\": 60, \"policy\": {\"installer\": \"external\"}}")
                .cluster("sql", 2, "null");
        fleet.slot("sql-1").ok();
        clock.move(Duration.ofHours(1));
        assertThat(refusal("sql-1")).contains("sql-2 is down");

        fleet.beat("sql-1", "sql-2");
        settle(Duration.ZERO);

        fleet.slot("sql-2").ok();
    }

    @Test
    void aLeaseThatEndsBeforeSilenceIsNoticedFreesNobody() {
        fleet = new LiveFleetDriver("{\"heartbeatSeconds\": 3600, \"policy\": {\"installer\": \"external\"}}")
                .cluster("sql", 2, "null");
        fleet.slot("sql-1").ok();

        settle(Duration.ofMinutes(11));

        assertThat(refusal("sql-2")).contains("sql-1 has not released");
    }

    @Test
    void anUpdateThatIsOnlyAssumedSparesNoApproval() {
        inJanuary("{'approvalRequired': true}");

        Api.put(fleet.path("/machines"), List.of(Map.of("machine", "m", "product", "windows-server-2025")))
                .ok();

        assertThat(refusal("m")).contains("waits for its approval");
    }

    @Test
    void windowAndSoakAreKept() {
        inJanuary("{'installer': 'external', 'clusterSoakMinutes': 30}").cluster("sql", 2, SATURDAY);
        assertThat(refusal("sql-1")).contains("from 2025-01-18T22:00:00Z to 2025-01-19T04:00:00Z");

        settle(Duration.ofHours(99));
        fleet.slot("sql-1").ok();
        fleet.delete("/slots/sql-1");

        assertThat(refusal("sql-2")).contains("is in its soak time until 2025-01-18T22:30:00Z");
    }

    @Test
    void whoNamesItselfGivesBackOnlyItsOwnSlot() {
        String holder = inJanuary(EXTERNAL)
                .cluster("sql", 2, "null")
                .slot("sql-1")
                .body()
                .get("holder")
                .asText();

        fleet.delete("/slots/sql-1?holder=another");
        assertThat(refusal("sql-2")).contains("sql-1 has not released");

        fleet.delete("/slots/sql-1?holder=" + holder);
        fleet.slot("sql-2").ok();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SQL-1", "sql-01", "sql"})
    void whoGivesBackTheSlotOfNoMachineIsToldSo(String name) {
        inJanuary(EXTERNAL).cluster("sql", 2, "null").slot("sql-1").ok();

        assertThat(Api.call("DELETE", fleet.path("/slots/" + name), null).status())
                .isEqualTo(404);
        assertThat(refusal("sql-2")).contains("sql-1 has not released");
        fleet.delete("/slots/sql-1");
        fleet.delete("/slots/sql-1");
    }

    @Test
    void theUpdateOfARealMachineIsNotGuessed() {
        fleet = new LiveFleetDriver("{}");

        Api.Answer answer =
                Api.put(fleet.path("/machines"), List.of(Map.of("machine", "m", "product", "windows-server-2025")));

        assertThat(answer.body().path("detail").asText()).startsWith("/0/kb");
    }

    @Test
    void linuxNeighboursTakeTurnsWithTheNodesOfTheirCluster() {
        inJanuary(EXTERNAL).cluster("sql", 2, "null");

        assertThat(fleetLock("pre-reboot", "a1", "sql").statusCode()).isEqualTo(200);
        assertThat(fleetLock("pre-reboot", "a1", "sql").statusCode()).isEqualTo(200);
        assertThat(fleetLock("steady-state", "b2", "sql").statusCode()).isEqualTo(200);
        assertThat(fleetLock("pre-reboot", "b2", "sql").jsonPath().getString("value"))
                .contains("a1 has not released");
        assertThat(refusal("sql-1")).contains("a1 has not released");
        fleetLock("steady-state", "a1", "sql");
        fleet.slot("sql-1").ok();
        fleetLock("steady-state", "sql-1", "sql");
        assertThat(fleetLock("pre-reboot", "b2", "sql").statusCode()).isEqualTo(409);
    }

    @Test
    void aGroupWithoutWindowsMachinesHasItsWindow() {
        inJanuary(EXTERNAL);
        Api.put(
                        fleet.path("/clusters"),
                        "[{\"cluster\": \"etcd\", \"witness\": \"none\", \"nodes\": [\"a1\"], \"window\": %s}]"
                                .formatted(SATURDAY))
                .ok();

        assertThat(fleetLock("pre-reboot", "a1", "etcd").asString()).contains("the window of etcd");
        assertThat(fleetLock("pre-reboot", "a1", "default").asString()).contains("no cluster 'default'");
        settle(Duration.ofHours(99));
        assertThat(fleetLock("pre-reboot", "a1", "etcd").statusCode()).isEqualTo(200);
    }

    @Test
    void aProblemNamesTheFieldOfFleetLockInEnglish() {
        inJanuary("{}");

        Response answer = RestAssured.given()
                .header("fleet-lock-protocol", "true")
                .header("Accept-Language", "de")
                .body("{}")
                .post("/api/v1/" + fleet.path("/fleetlock/v1/pre-reboot"));

        assertThat(answer.jsonPath().getString("errors[0].pointer")).isEqualTo("/client_params");
        assertThat(answer.asString()).contains("must not be null");
    }

    /// Its clients do not say that they send JSON.
    private Response fleetLock(String call, String id, String group) {
        return RestAssured.given()
                .header("fleet-lock-protocol", "true")
                .body(Api.text(Map.of("client_params", Map.of("id", id, "group", group))))
                .post("/api/v1/" + fleet.path("/fleetlock/v1/" + call));
    }

    private String refusal(String machine) {
        Api.Answer answer = fleet.slot(machine);
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(409);
        assertThat(Api.get(fleet.path("/slots/" + machine)).get("refusal"))
                .isEqualTo(answer.body().get("detail"));
        return answer.body().get("detail").asText();
    }
}
