package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What the lists and gauges show of machines that need attention, and the routes that decide about them.
@QuarkusTest
class ConcernsTest extends OwnCatalogueTest {
    private static final List<String> ALL = List.of("a", "b", "c");

    @BeforeEach
    void importReleases() {
        releases.january().february();
    }

    @Test
    void aCrashIsShownEverywhereUntilItIsAccepted() {
        begin();
        fleet.commands().forEach(fleet::done);
        settle(MINUTES);
        fleet.report("b", Map.of("outcome", "RESTARTED", "cause", "STOP_ERROR"));
        settle(MINUTES);

        assertThat(concerns()).containsExactly("b STOP_ERROR false");
        assertThat(Api.get(fleet.path("/inventory?unhealthy=true")).findValuesAsText("machine"))
                .containsOnly("b");
        assertThat(Api.get(fleet.path("/overview")).get("unhealthy").asInt()).isOne();
        assertThat(gauge("machines_unhealthy")).isOne();

        // As a body, the name would be ignored, and every machine accepted.
        for (String body : List.of("{\"machine\": \"a\"}", "reason=x&machine=a")) {
            assertThat(Api.post(fleet.path("/rollouts/" + FEBRUARY + "/accept"), body)
                            .toString())
                    .contains("machine: belongs in the address");
        }
        assertThat(Api.post(
                        fleet.path("/rollouts/" + FEBRUARY + "/accept?machine=z"), "{\"machine\": \"z\", \"x\": 1}"))
                .as("any other body is ignored")
                .isEqualTo(post("accept?machine=z"));
        assertThat(Api.post(fleet.path("/rollouts/" + FEBRUARY + "/skip"), "{\"reason\": \"x\"}"))
                .as("a reason is ignored")
                .isEqualTo(post("skip"));
        assertThat(concerns()).containsExactly("b STOP_ERROR false");

        assertThat(post("accept?machine=b&reason=memory").ok().get("accepted").asInt())
                .isOne();

        assertThat(concerns()).containsExactly("b STOP_ERROR true");
        assertThat(gauge("machines_unhealthy")).isZero();
        assertThat(fleet.rollout(FEBRUARY).get("unhealthy").asInt()).isOne();
        assertThat(Api.get(fleet.path("/rollouts/" + FEBRUARY + "/decisions")).findValuesAsText("note"))
                .contains("accept b: memory");
        assertThat(fleet.rollout(FEBRUARY).get("note").isNull())
                .as("the scheduler finished it")
                .isTrue();
    }

    @Test
    void skippedMachinesAreListedAndCanBeOfferedTheUpdateAgain() {
        begin();
        post("skip?machine=a&machine=b").ok();
        settle(MINUTES);

        assertThat(fleet.open()).containsExactly("c KB9000201");
        assertThat(concerns()).containsExactly("a SKIPPED false", "b SKIPPED false");
        assertThat(gauge("machines_skipped")).isEqualTo(2);

        post("offer?machine=a").ok();
        settle(MINUTES);

        assertThat(fleet.open()).containsExactlyInAnyOrder("a KB9000201", "c KB9000201");
    }

    @Test
    void aMissingOrUnknownMachineChangesNothing() {
        begin();
        assertThat(Stream.of("skip", "offer", "accept?machine=", "skip?machine=a&machine=z"))
                .map(action -> post(action).status())
                .containsExactly(400, 400, 400, 404);
        assertThat(concerns()).isEmpty();
    }

    @Test
    void anOfferedUpdateIsUnknownUntilItIsImportedAndThenCountsAsMissed() {
        begin();
        JsonNode command = fleet.commands().getFirst();
        fleet.report(
                command.get("machine").asText(),
                Map.of(
                        "outcome",
                        "DEFERRED",
                        "command",
                        command.get("id"),
                        "kb",
                        "KB9000201",
                        "state",
                        "not offered by the update source",
                        "offered",
                        List.of("KB9000301")));

        assertThat(Api.get(fleet.path("/overview")).at("/unknownOffers/0").asText())
                .isEqualTo("KB9000301");

        releases.month("2025-03-11", "KB9000301", "KB9000302");
        assertThat(gauge("unknown_offers")).isZero();
        assertThat(gauge("machines_two_releases_behind")).isZero();
        settle(Duration.ofDays(30));
        assertThat(gauge("machines_two_releases_behind")).isEqualTo(3);
    }

    @Test
    void aNodeWithoutAnAgentIsNeitherUpNorDown() {
        inFebruary("'heartbeatSeconds': 600");
        Api.put(fleet.path("/clusters"), List.of(Map.of("cluster", "c", "nodes", List.of("c-1", "c-2"))))
                .ok();
        Api.put(
                        fleet.path("/machines"),
                        List.of(Map.of(
                                "machine",
                                "c-2",
                                "cluster",
                                "c",
                                "product",
                                ImportedReleases.PRODUCT,
                                "kb",
                                ImportedReleases.BASELINE)))
                .ok();
        settle(Duration.ofHours(1));
        fleet.machines("c", List.of("c-1"));

        JsonNode cluster = Api.get(fleet.path("/clusters/c"));
        assertThat(cluster.get("neverSeen")).map(JsonNode::asText).containsExactly("c-2");
        assertThat(cluster.get("down")).isEmpty();
    }

    private void begin() {
        inFebruary("").machines(null, ALL).entitled(ALL);
        settle(MINUTES);
    }

    private Api.Answer post(String action) {
        return Api.post(fleet.path("/rollouts/" + FEBRUARY + "/" + action), "");
    }

    private List<String> concerns() {
        return Api.get(fleet.path("/rollouts/" + FEBRUARY + "/concerns"))
                .get("items")
                .valueStream()
                .map(one -> one.get("machine").asText() + " " + one.get("kind").asText() + " " + one.get("accepted"))
                .toList();
    }

    private double gauge(String name) {
        String line = RestAssured.get("/api/v1/" + fleet.path("/metrics"))
                .asString()
                .lines()
                .filter(one -> one.startsWith("hotfleet_" + name + "{"))
                .findFirst()
                .orElseThrow();
        return Double.parseDouble(line.substring(line.lastIndexOf(' ')));
    }
}
