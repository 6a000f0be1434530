package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A baseline month of twenty servers that were registered with plain REST calls, and without any policy.
@QuarkusTest
class PlainRestMonthTest extends LiveTest {
    private static final Duration STEP = Duration.ofMinutes(35);
    private static final int STEPS_A_NIGHT = 8;
    private static final Map<String, Integer> SERVERS_BY_ROLE = Map.of("dc", 2, "web", 2, "app", 14);
    private static final List<String> SERVICES = List.of("dc-", "web-", "sql-");

    private final List<String> commanded = new ArrayList<>();

    @BeforeEach
    void register() {
        fleet = new LiveFleetDriver((ObjectNode) Api.tree("{\"clock\": {\"at\": \"2025-01-14T19:00:00Z\"}}"));
        Api.put(fleet.path("/clusters"), """
                [{"cluster": "sql", "witness": "cloud", "nodes": ["sql-1", "sql-2"]}]""").ok();
        fleet.machines("sql", List.of("sql-1", "sql-2"));
        SERVERS_BY_ROLE.keySet().stream().sorted().forEach(this::registerServers);
        Api.put(fleet.path("/groups"), """
                [{"group": "web", "machines": ["web-1", "web-2"]}]""").ok();
        fleet.entitled(fleet.machines().findValuesAsText("machine"));
    }

    private void registerServers(String role) {
        List<Map<String, Object>> servers = IntStream.rangeClosed(1, SERVERS_BY_ROLE.get(role))
                .mapToObj(number -> Map.<String, Object>of(
                        "machine",
                        role + "-" + number,
                        "product",
                        "windows-server-2025",
                        "kb",
                        "KB5048667",
                        "roles",
                        List.of(role)))
                .toList();
        Api.put(fleet.path("/machines?anyTime=true"), servers).ok();
    }

    @Test
    void aHealthyMonthUpdatesEveryServerAndStopsNoService() {
        runThreeNights(_ -> {});

        assertThat(commanded).hasSize(20).doesNotHaveDuplicates();
    }

    @Test
    void anUpdateThatCrashesServersStaysWithThePilots() {
        runThreeNights(server -> fleet.report(server, Map.of("outcome", "RESTARTED", "cause", "STOP_ERROR")));

        List<String> pilots = Api.get(fleet.path("/rollouts/2025-01-windows-server-2025/units"))
                .get("items")
                .valueStream()
                .filter(unit -> unit.get("ring").asInt() == 0)
                .map(unit -> unit.get("unit").asText())
                .toList();
        assertThat(commanded).isNotEmpty().hasSizeLessThan(6).isSubsetOf(pilots);
        assertNoServiceStops(commanded);
    }

    private void runThreeNights(Consumer<String> afterUpdate) {
        for (int step = 1; step <= 3 * STEPS_A_NIGHT; step++) {
            settle(step % STEPS_A_NIGHT == 0 ? Duration.ofDays(1) : Duration.ofMinutes(1));
            List<JsonNode> commands = fleet.commands();
            List<String> restarting = commands.stream()
                    .map(command -> command.path("machine").asText())
                    .toList();
            assertNoServiceStops(restarting);
            commanded.addAll(restarting);
            clock.move(STEP);
            commands.forEach(fleet::done);
            restarting.forEach(afterUpdate);
        }
    }

    private static void assertNoServiceStops(List<String> down) {
        for (String service : SERVICES) {
            assertThat(down).filteredOn(name -> name.startsWith(service)).hasSizeLessThan(2);
        }
    }
}
