package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The sums that are kept of a live fleet, beside a count of its machines.
@QuarkusTest
class FleetStatusTest extends LiveTest {
    private static final int ROUNDS = 40;
    private static final String FAST = """
            {"strategy": "HOTPATCH", "clock": {"at": "2025-01-01T00:00:00Z", "factor": 86400}, "heartbeatSeconds": 20}""";

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    @Tag("thorough")
    void theyAreWhatThereIsWhoeverReportsComesGoesOrFallsSilent(long seed) {
        Random random = new Random(seed);
        fleet = new LiveFleetDriver(FAST);
        for (int round = 0; round < ROUNDS; round++) {
            fleet.machines(null, List.of("m" + round)).entitled(List.of("m" + round));
            clock.move(Duration.ofSeconds(2));
            controller.reconcile(term);
            fleet.commands().forEach(command -> answer(command, random));

            compare(Api.get(fleet.path("/status")), fleet.machines());
        }
        assertThat(Api.get(fleet.path("/status")).get("restarts").asInt()).isPositive();
    }

    @Test
    void whoFailsCountsUntilItIsMadeGood() {
        fleet = new LiveFleetDriver(FAST).machines(null, List.of("m"));
        clock.move(Duration.ofSeconds(15));
        controller.reconcile(term);

        fleet.commands().forEach(fleet::failed);
        JsonNode failed = Api.get(fleet.path("/status"));
        clock.move(Duration.ofSeconds(2));
        controller.reconcile(term);
        fleet.commands().forEach(fleet::done);

        assertThat(failed.get("failed").asInt()).isOne();
        assertThat(Api.get(fleet.path("/status")).get("failed").asInt()).isZero();
    }

    @Test
    void aLargeFleetsRolloutIsToldAsItsLeaderCountedIt() {
        fleet = new LiveFleetDriver("""
                {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-15T00:00:00Z", "factor": 60}}""");
        for (String group : List.of("a", "b", "c")) {
            fleet.machines(
                    null, IntStream.range(0, 700).mapToObj(i -> group + i).toList());
        }
        clock.move(Duration.ofSeconds(2));
        controller.reconcile(term);
        JsonNode commands = Api.get(fleet.path("/changes")).get("items");
        fleet.done(commands.get(0));
        fleet.done(commands.get(1));
        fleet.failed(commands.get(2));
        JsonNode before = Api.get(fleet.path("/rollouts")).at("/items/0");

        controller.reconcile(term);

        JsonNode after = Api.get(fleet.path("/rollouts")).at("/items/0");
        assertThat(before.get("done").asInt()).isZero();
        assertThat(Stream.of("machines", "done", "failed")
                        .map(name -> after.get(name).asInt()))
                .containsExactly(2_100, 2, 1);
    }

    private void answer(JsonNode command, Random random) {
        switch (random.nextInt(8)) {
            case 0 -> fleet.failed(command);
            case 1 -> fleet.gone(command.get("machine").asText());
            case 2 -> fleet.leave(command.get("machine").asText());
            default -> fleet.done(command);
        }
    }

    private static void compare(JsonNode status, JsonNode machines) {
        Map<String, ToIntFunction<JsonNode>> figures = Map.of(
                "machines", _ -> 1,
                "onTrack", one -> one.get("onTrack").asInt(),
                "offTrack", one -> one.get("track").asText().equals("off") ? 1 : 0,
                "lackingBaseline",
                        one -> one.get("onTrack").asInt() - one.get("hotpatch").asInt(),
                "offline", one -> 1 - one.get("online").asInt(),
                "restarts", one -> one.get("restarts").asInt(),
                "hotpatches", one -> one.get("hotpatches").asInt());
        figures.forEach((name, each) -> assertThat(status.get(name).asInt())
                .as(name)
                .isEqualTo(machines.valueStream().mapToInt(each).sum()));
        for (JsonNode installed : status.get("installed")) {
            assertThat(machines.findValues("kb"))
                    .filteredOn(installed.get("kb")::equals)
                    .hasSize(installed.get("machines").asInt());
        }
    }
}
