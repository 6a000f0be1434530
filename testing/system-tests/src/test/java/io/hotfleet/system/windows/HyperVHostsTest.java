package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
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

/// Two Hyper-V hosts carry one domain controller each, and only their agents know it.
@ExtendWith(AgentStack.class)
@BesideSharedStack
class HyperVHostsTest {
    private static final Map<String, String> GUESTS = Map.of("hv-1", "dc-1", "hv-2", "dc-2");

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    private final Map<String, Server> servers = new HashMap<>();

    @Test
    void theSecondHostWaitsUntilTheFirstControllerIsBack() throws IOException {
        fleet.enterServers("hv-1", "hv-2", "dc-1", "dc-2");
        fleet.patch("PUT", "/groups", """
                [{"group": "dcs", "kind": "domain-controllers", "machines": ["dc-1", "dc-2"]}]""");
        for (String host : List.of("hv-1", "hv-2")) {
            enrol(GUESTS.get(host), "Install-Fake %s; Start-Fake".formatted(BASELINE));
            enrol(
                    host,
                    "$Fake.vmsLoadMs = 300000; $Fake.vms = @(@{ name = 'Controller'; guest = '%s.corp.example' })"
                            .formatted(GUESTS.get(host)));
        }
        fleet.patch("POST", "/resume", null);
        OwnStack.await(() -> !commanded().isEmpty());
        assertThat(commanded()).singleElement().isIn(GUESTS.keySet());
        String first = commanded().getFirst();
        String second = first.equals("hv-1") ? "hv-2" : "hv-1";

        update(first);
        assertThat(lastList(first)).isEqualTo("{\"vms\":[]}");
        assertWaits(second, GUESTS.get(first));

        servers.get(first).pass(Duration.ofMinutes(5));
        servers.get(first).run().succeeded();
        assertThat(lastList(first)).contains("\"running\":true");
        assertWaits(second, GUESTS.get(first));

        // The controller was saved, so it returns without a start of Windows.
        servers.get(GUESTS.get(first)).run().succeeded();
        fleet.awaitCommand(second);
        update(second);
    }

    private void enrol(String name, String windows) throws IOException {
        Server server = fleet.server(name);
        server.given("$Fake.nodes = @{}; " + windows);
        server.install("").succeeded();
        server.run().succeeded();
        servers.put(name, server);
    }

    private void update(String host) throws IOException {
        Server server = servers.get(host);
        server.run().succeeded();
        assertThat(server.calls()).isEqualTo("install restart");
        server.boot();
        server.run().succeeded();
        OwnStack.await(() -> fleet.standing(host).equals(List.of(BASELINE, 1, 0)));
    }

    private void assertWaits(String host, String controller) throws IOException {
        OwnStack.await(() -> fleet.patch("GET", "/slots/" + host, null)
                .path("refusal")
                .asText()
                .contains(controller));
        servers.get(host).run().succeeded();

        assertThat(commanded()).isEmpty();
        assertThat(servers.get(host).calls()).isEmpty();
    }

    private String lastList(String host) throws IOException {
        return servers.get(host).inModule("(Read-Document guests).sent");
    }

    private List<String> commanded() {
        return fleet.patch("GET", "/changes", null).findValuesAsText("machine");
    }
}
