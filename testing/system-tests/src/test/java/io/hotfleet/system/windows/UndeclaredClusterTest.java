package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.OwnStack;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A table lists the three nodes of a cluster as plain servers with one window. Only their agents know better.
@ExtendWith(AgentStack.class)
@BesideSharedStack
class UndeclaredClusterTest {

    private static final List<String> NODES = List.of("hv-1", "hv-2", "hv-3");

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @Test
    void theNodesRestartInTurnAndKeepTheirHistoryWhenTheClusterIsRecorded() throws IOException {
        fleet.enterByTable(NODES.toArray(String[]::new));
        Map<String, Server> servers = new HashMap<>();
        for (String name : NODES) {
            Server server = fleet.server(name);
            server.given("$Fake.registry['HKLM:\\Cluster'] = @{ ClusterName = 'HVCL' }");
            server.install("").succeeded();
            server.run().succeeded();
            servers.put(name, server);
        }
        OwnStack.await(() -> withProblem("CLUSTER_CLAIMED").equals(NODES));
        fleet.patch("POST", "/resume", null);

        for (int turn = 0; turn < NODES.size(); turn++) {
            OwnStack.await(() -> !commanded().isEmpty());
            String name = commanded().getFirst();
            servers.get(name).run().succeeded();
            servers.get(name).boot();
            assertThat(commanded()).containsExactly(name);
            servers.get(name).run().succeeded();
        }
        OwnStack.await(() -> AgentStack.CLI
                        .run("machine", "record", fleet.name(), String.join(",", NODES), "--witness=cloud", "--yes")
                        .exitCode()
                == 0);

        for (String name : NODES) {
            assertThat(fleet.standing(name)).containsExactly(WindowsFleet.BASELINE, 1, 0);
        }
        assertThat(fleet.patch("GET", "/clusters/HVCL", null).path("nodes")).hasSameSizeAs(NODES);
        Server first = servers.get("hv-1");
        first.pass(Duration.ofMinutes(11));
        first.set("nodes", "hv-1", "Down");
        first.run().succeeded();
        OwnStack.await(() -> withProblem("OUTSIDE_CLUSTER").equals(List.of("hv-1")));
        first.set("nodes", "hv-1", "Up");
        first.run().succeeded();
        OwnStack.await(() -> withProblem("OUTSIDE_CLUSTER").isEmpty());
    }

    private List<String> commanded() {
        List<String> machines = fleet.patch("GET", "/changes", null).findValuesAsText("machine");
        assertThat(machines).hasSizeLessThan(2);
        return machines;
    }

    private List<String> withProblem(String kind) {
        return fleet.patch("GET", "/problems", null)
                .path("items")
                .valueStream()
                .filter(problem -> problem.path("kind").asText().equals(kind))
                .flatMap(problem -> problem.findValuesAsText("machine").stream())
                .toList();
    }
}
