package io.hotfleet.simulator.fleet.agent;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.node.protocol.UpdateReport;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.client.FakeFeed;
import io.hotfleet.simulator.client.LiveFeed.Halted;
import io.hotfleet.simulator.fleet.FleetService;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.SimulatedFleet.Place;
import io.hotfleet.simulator.fleet.node.InputForm;
import io.hotfleet.simulator.fleet.node.InputLog;
import io.hotfleet.simulator.fleet.node.LogCopy;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.fleet.sharding.Shard;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A simulator has copied the logs for its turn. Another one then adds inputs and acts on them, before the first
/// continues.
@QuarkusTest
class OverlappingTurnsTest {
    private static final String PATH = "/api/v1/fleets/overlapping";
    private static final Instant START = Instant.parse("2025-02-11T18:00:00Z");
    private static final long NOW = START.getEpochSecond() + 600;

    @Inject
    @RestClient
    FakeFeed patch;

    @Inject
    FleetService fleets;

    @Inject
    InputLog log;

    @Inject
    NodeCache nodes;

    @Inject
    CommandInputs commands;

    @Inject
    GuestPower guests;

    @Inject
    NodeWatch watch;

    private Present present;

    @BeforeEach
    void createFleet() {
        patch.forget();
        given().contentType("application/json")
                .body(Map.of("from", START.toString(), "nodes", List.of(Map.of("names", "n-[1-2]"))))
                .put(PATH)
                .then()
                .statusCode(201);
        present = new Present(fleets.require(new FleetId("overlapping")).fleet(), NOW);
    }

    @AfterEach
    void deleteFleet() {
        given().delete(PATH).then().statusCode(204);
    }

    @Test
    void aCommandThatTheOtherHasBegunIsNotRefusedAsBusy() {
        Place place = present.fleet().place(0);
        UpdateCommand restart = new UpdateCommand(
                1, "n-1", present.now(), UpdateCommand.Action.FIX, null, null, null, true, "STRATEGY", List.of());

        Optional<AgentAnswer> refusal = turn(() -> {
            turn(() -> {
                assertThat(commands.take(present, place, restart, Halted.NONE, true))
                        .isEmpty();
                // Leaves the busy node in the cache, as a request to the first simulator would.
                return nodes.now(present, place, Node::state);
            });
            return commands.take(present, place, restart, Halted.NONE, true);
        });

        assertThat(refusal).isEmpty();
        assertThat(inputs("n-1")).containsExactly(InputForm.Type.RESTART);
    }

    @Test
    void aGuestThatTheOtherHasStoppedWithItsHostStaysOff() {
        List<Hosting> hosts = List.of(new Hosting("n-1", false, List.of("n-2"), List.of(), List.of(), List.of()));

        turn(() -> {
            turn(() -> {
                switchOff("n-1");
                return guests.follow(present, Shard.ALL, NOW, hosts);
            });
            emptyCache();
            return guests.follow(present, Shard.ALL, NOW, hosts);
        });

        assertThat(inputs("n-2")).containsExactly(InputForm.Type.OFFLINE);
    }

    @Test
    void aNodeThatTheOtherHasReportedAsOfflineIsNotReportedAsBack() {
        turn(() -> {
            turn(() -> {
                switchOff("n-1");
                watch.turn(present, Shard.ALL)
                        .begin(List.of(), log.unreported(present.fleet().number(), 10));
                return true;
            });
            emptyCache();
            watch.turn(present, Shard.ALL).begin(List.of(), List.of());
            return true;
        });

        assertThat(patch.received()).extracting(UpdateReport::outcome).containsExactly(UpdateReport.Outcome.OFFLINE);
    }

    /// Both simulators use one cache here. A look at the past makes it forget what it has seen of the node.
    private void emptyCache() {
        Present past = new Present(present.fleet(), START.getEpochSecond());
        nodes.now(past, present.fleet().place(0), Node::state);
    }

    private <T> T turn(Supplier<T> work) {
        return log.withCopy(new LogCopy(present.fleet().number()), work);
    }

    private void switchOff(String node) {
        log.append(key(node), NOW, InputForm.of(InputForm.Type.OFFLINE), null, true);
    }

    private List<InputForm.Type> inputs(String node) {
        return log.entries(key(node)).stream()
                .map(entry -> entry.logged().input().type())
                .toList();
    }

    private InputLog.Key key(String node) {
        return new InputLog.Key(present.fleet().number(), node);
    }
}
