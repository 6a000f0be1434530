package io.hotfleet.simulator.fleet.agent;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.planner.simulation.AgentClusterCheck;
import io.hotfleet.rehearsal.scenario.ScenarioScript;
import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.client.LiveFeed.Halted;
import io.hotfleet.simulator.fleet.FleetService;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.SimulatedFleet;
import io.hotfleet.simulator.fleet.node.InputForm;
import io.hotfleet.simulator.fleet.node.InputLog;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/// The tests of the Windows agent and of the agent in memory read the same table.
@QuarkusTest
class AgentDecisionsTest {
    private static final String PATH = "/api/v1/fleets/decisions";
    private static final Instant START = Instant.parse("2025-02-11T18:00:00Z");
    private static final Instant NOW = START.plusSeconds(900);
    private static final List<String> NODES = List.of("c-1", "c-2", "c-3", "c-4");
    private static final int RESYNC_MINUTES = 60;

    @Inject
    FleetService fleets;

    @Inject
    InputLog inputs;

    @Inject
    CommandChecks checks;

    private SimulatedFleet fleet;

    @BeforeEach
    void createFleet() {
        given().contentType("application/json")
                .body(Map.of("from", START.toString(), "nodes", List.of(Map.of("names", "c-[1-4]"))))
                .put(PATH)
                .then()
                .statusCode(201);
        fleet = fleets.require(new FleetId("decisions")).fleet();
    }

    @AfterEach
    void deleteFleet() {
        given().delete(PATH).then().statusCode(204);
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(files = "../testing/contract/agent-decisions.csv", numLinesToSkip = 1)
    void aNodeOfAScenarioDecidesAsTheContractSays(
            String name,
            String restart,
            String peerDown,
            String witnessDown,
            String resyncing,
            String superseded,
            String decision) {
        if (peerDown.equals("yes")) {
            switchPower("c-2", InputForm.Type.OFFLINE, START);
        }
        if (resyncing.equals("yes")) {
            switchPower("c-3", InputForm.Type.OFFLINE, START);
            switchPower("c-3", InputForm.Type.ONLINE, START.plusSeconds(60));
        }
        Present present = asScenario(witnessDown.equals("yes") ? START : NOW.plusSeconds(3_600));
        boolean restarts = restart.equals("yes");
        UpdateCommand command = new UpdateCommand(
                1,
                "c-1",
                NOW,
                UpdateCommand.Action.INSTALL,
                restarts ? "KB2-CU" : "KB2",
                restarts ? "CUMULATIVE" : "HOTPATCH",
                null,
                restarts,
                "STRATEGY",
                List.of());
        Map<Long, List<String>> offered = superseded.equals("yes") ? Map.of(command.id(), List.of("KB3")) : Map.of();
        Halted halted = new Halted(Set.of(), offered, Map.of(), Map.of(), Set.of(), Set.of(), Set.of());

        boolean returns =
                checks.atStart(present, fleet.place(0), command, halted).isPresent();

        assertThat(returns ? "return" : "install").as(name).isEqualTo(decision);
    }

    private void switchPower(String node, InputForm.Type change, Instant at) {
        inputs.append(new InputLog.Key(fleet.number(), node), at.getEpochSecond(), InputForm.of(change), null, false);
    }

    private Present asScenario(Instant witnessFails) {
        ScenarioScript.Event failure = new ScenarioScript.Event(
                witnessFails, null, null, null, 0, NODES, ScenarioScript.Kind.WITNESS_OFFLINE, null, 0, Map.of());
        AgentClusterCheck.Peers cluster = new AgentClusterCheck.Peers(NODES, RESYNC_MINUTES, null);
        ScenarioScript script =
                new ScenarioScript(NOW, List.of(failure), List.of(cluster), List.of(), Set.of(), null, true, Set.of());
        SimulatedFleet scripted = new SimulatedFleet(
                fleet.number(),
                fleet.id(),
                fleet.createdAt(),
                fleet.seed(),
                fleet.fromSeconds(),
                fleet.clock(),
                fleet.retention(),
                fleet.withdrawal(),
                fleet.assumptions(),
                fleet.patchFleet(),
                fleet.groups(),
                fleet.events(),
                fleet.releases(),
                fleet.faults(),
                Optional.of(script));
        return new Present(scripted, NOW.getEpochSecond());
    }
}
