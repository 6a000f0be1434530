package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Witness hosts, storage pools and groups in a live fleet, for commands and for slots.
@QuarkusTest
@Tag("thorough")
class RelatedMachinesLiveTest extends LiveTest {
    private static final String EXTERNAL = "{'installer': 'external'}";

    @Test
    void theWitnessHostAndTheNodesRestartOneAfterTheOther() {
        inJanuary("{}");
        pair("sql", "fs");
        fleet.machines(null, List.of("fs"));

        settle(Duration.ZERO);
        JsonNode host = only(fleet.commands(), "fs");
        fleet.gone("fs");
        settle(Duration.ofMinutes(1));

        assertThat(fleet.commands()).isEmpty();
        assertThat(units())
                .contains("RELATED_MACHINE", "fs has not completed its restart, and it hosts the witness of sql");
        assertThat(cluster("sql").get("witnessState").asText()).isEqualTo("restarting");
        assertThat(cluster("sql").get("quorumMargin").asInt()).isZero();

        fleet.report("fs", Map.of("outcome", "ONLINE"));
        fleet.done(host);
        settle(Duration.ofMinutes(1));
        only(fleet.commands(), "sql-1");
        assertThat(cluster("sql").get("quorumLosses").asInt()).isZero();
    }

    @Test
    void aHostThatIsDownTakesItsWitnessAlongUntilItIsDeleted() {
        inJanuary("{}");
        pair("sql", "FS.example.com");
        fleet.machines(null, List.of("fs"));
        fleet.gone("fs");
        settle(Duration.ZERO);

        assertThat(fleet.commands()).isEmpty();
        assertThat(units()).contains("fs is down, and it hosts the witness of sql");
        assertThat(fleet.slot("sql-1").status()).isEqualTo(409);

        fleet.leave("fs");
        settle(Duration.ofMinutes(1));
        only(fleet.commands(), "sql-1");
        assertThat(cluster("sql").get("witnessState").asText()).isEqualTo("unregistered");
    }

    @Test
    void losingTheHostAndANodeStopsATwoNodeCluster() {
        inJanuary(EXTERNAL);
        pair("sql", "fs");
        fleet.machines(null, List.of("fs"));
        fleet.gone("sql-2");
        settle(Duration.ofMinutes(1));
        assertThat(cluster("sql").get("votes").asInt()).isEqualTo(3);
        assertThat(refusal("fs")).contains("sql-2 is down");

        fleet.gone("fs");
        settle(Duration.ofMinutes(1));

        assertThat(cluster("sql").get("serves").asBoolean()).isFalse();
        assertThat(cluster("sql").get("quorumLosses").asInt()).isEqualTo(1);
    }

    @Test
    void ofRelatedMachinesThatRequestSlotsAtOnceOneGetsIt() {
        List<String> names = List.of("dc-1", "dc-2", "dc-3", "dc-4", "dc-5", "dc-6");
        inJanuary(EXTERNAL).machines(null, names);
        group("dcs", names);
        settle(Duration.ZERO);

        List<CompletableFuture<Api.Answer>> asked = names.stream()
                .map(name -> CompletableFuture.supplyAsync(() -> fleet.slot(name), Thread::startVirtualThread))
                .toList();

        assertThat(asked.stream().map(answer -> answer.join().status()))
                .containsOnly(200, 409)
                .containsOnlyOnce(200);
        String first = Api.get(fleet.path("/slots")).at("/items/0/machine").asText();
        String other = first.equals("dc-1") ? "dc-2" : "dc-1";
        assertThat(refusal(other)).contains(first + " holds a restart slot", "both are in group dcs");
        assertThat(Api.get(fleet.path("/slots/" + other)).get("code").asText()).isEqualTo("RELATED_MACHINE");
        fleet.delete("/slots/" + first);
        fleet.slot(other).ok();
    }

    @Test
    void slotsAndCommandsOfAGroupWaitForEachOther() {
        inJanuary("{}").machines(null, List.of("dc-1", "dc-2"));
        group("dcs", List.of("dc-1", "dc-2"));
        fleet.slot("dc-2").ok();
        settle(Duration.ZERO);
        assertThat(fleet.commands()).isEmpty();

        fleet.delete("/slots/dc-2");
        settle(Duration.ZERO);

        only(fleet.commands(), "dc-1");
        assertThat(refusal("dc-2")).contains("dc-1 has not completed its restart");
        fleet.slot("dc-1").ok();
    }

    @Test
    void aSilentMachineCountsAsDownBeforeTheLeaderNotices() {
        fleet = new LiveFleetDriver("{\"heartbeatSeconds\": 60, \"policy\": {\"installer\": \"external\"}}")
                .machines(null, List.of("dc-1", "dc-2"));
        group("dcs", List.of("dc-1", "dc-2"));
        clock.move(Duration.ofHours(1));
        fleet.beat("dc-1");

        assertThat(refusal("dc-1")).contains("dc-2 has no recent heartbeat");
    }

    @Test
    void aCommandWaitsForTheHeartbeatOfARelatedMachineAndIsWithdrawnWhenThatGoesDown() {
        fleet = new LiveFleetDriver("{\"heartbeatSeconds\": 60, \"clock\": {\"at\": \"2025-01-14T17:00:00Z\"}}")
                .machines(null, List.of("dc-1", "dc-2"));
        group("dcs", List.of("dc-1", "dc-2"));
        settle(Duration.ZERO);
        clock.move(Duration.ofHours(2));
        fleet.beat("dc-1");
        settle(Duration.ZERO);
        assertThat(fleet.open()).isEmpty();
        assertThat(units()).containsAnyOf("dc-2 is down, and both", "waiting for a heartbeat from dc-2");

        clock.move(Duration.ofSeconds(1));
        fleet.beat("dc-2");
        settle(Duration.ZERO);
        only(fleet.commands(), "dc-1");

        fleet.gone("dc-2");
        settle(Duration.ZERO);
        assertThat(fleet.open()).isEmpty();
    }

    @Test
    void aRequestWithoutTheNewFieldsKeepsThem() {
        inJanuary(EXTERNAL);
        String old =
                "[{'cluster': 'c', 'witness': 'file-share', 'nodes': ['c-1', 'c-2', 'c-3', 'c-4', 'c-5', 'c-6']%s}]";
        put("/clusters", old.formatted("")).ok();
        assertThat(cluster("c").get("quorumMargin").asInt()).isEqualTo(3);

        JsonNode changed = put("/clusters", old.formatted(", 'witnessHost': 'fs', 'storageSpacesDirect': true"))
                .ok();
        JsonNode repeated = put("/clusters", old.formatted("")).ok();

        assertThat(changed.get("updated").asInt()).isEqualTo(1);
        assertThat(repeated.get("unchanged").asInt()).isEqualTo(1);
        assertThat(cluster("c").get("witnessHost").asText()).isEqualTo("fs");
        assertThat(cluster("c").get("quorumMargin").asInt()).isEqualTo(2);
        put("/clusters", old.formatted(", 'witnessHost': ''")).ok();
        assertThat(cluster("c").has("witnessHost")).isFalse();
        assertThat(cluster("c").get("storageSpacesDirect").asBoolean()).isTrue();
        assertThat(put("/clusters", old.formatted(", 'witnessHost': 'C-1'")).status())
                .isEqualTo(400);
    }

    @Test
    void groupsAreListedReplacedAndDeleted() {
        inJanuary(EXTERNAL).machines(null, List.of("a", "b"));
        group("g", List.of("a", "c"));
        group("G", List.of("a", "b", "typo"));
        fleet.gone("b");

        assertThat(Api.get(fleet.path("/groups")).get("items"))
                .hasToString(("[{'group':'G','kind':'general','machines':['a','b','typo'],'down':['b'],"
                                + "'unregistered':['typo']}]")
                        .replace('\'', '"'));
        assertThat(put("/groups", "[{'group': 'x', 'machines': ['a', 'A']}]").status())
                .isEqualTo(400);
        assertThat(fleet.slot("a").status()).isEqualTo(409);
        fleet.delete("/groups/g");
        fleet.slot("a").ok();
        assertThat(Api.call("DELETE", fleet.path("/groups/g"), null).status()).isEqualTo(404);
    }

    private void pair(String name, String host) {
        put(
                        "/clusters",
                        "[{'cluster': '%1$s', 'witness': 'file-share', 'witnessHost': '%2$s', 'nodes': ['%1$s-1', '%1$s-2']}]"
                                .formatted(name, host))
                .ok();
        fleet.machines(name, List.of(name + "-1", name + "-2"));
    }

    private void group(String name, List<String> machines) {
        Api.put(fleet.path("/groups"), List.of(Map.of("group", name, "machines", machines)))
                .ok();
    }

    private Api.Answer put(String below, String json) {
        return Api.put(fleet.path(below), json.replace('\'', '"'));
    }

    private JsonNode cluster(String name) {
        return Api.get(fleet.path("/clusters/" + name));
    }

    private String refusal(String machine) {
        return Api.get(fleet.path("/slots/" + machine)).get("refusal").asText();
    }

    private String units() {
        String rollout = fleet.rollouts().at("/0/id").asText();
        return Api.get(fleet.path("/rollouts/" + rollout + "/units")).toString();
    }

    private static JsonNode only(List<JsonNode> commands, String machine) {
        assertThat(commands.stream().map(command -> command.get("machine").asText()))
                .containsExactly(machine);
        return commands.getFirst();
    }
}
