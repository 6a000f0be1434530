package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.OwnStack;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Only the agents of Hyper-V hosts know which virtual machines these carry.
@ExtendWith(AgentStack.class)
@BesideSharedStack
class HyperVHostsTest {
    private static final Map<String, String> GUESTS = Map.of("hv-1", "dc-1", "hv-2", "dc-2");
    private static final String TEMPLATE = "01020304-0506-0708-090A-0B0C0D0E0F10";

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

    @Test
    void virtualMachinesThatStayOffCountAgainstTheUpdateUntilTheyRun() throws IOException {
        fleet.enterServers("hv-1", "retired");
        enrol("hv-1", """
                $Fake.vms = @(@{ name = 'linux-1' }, @{ name = 'linux-2' }, @{ name = 'lab'; startAction = 'Nothing' },
                    @{ name = 'retired'; state = 'Off' })""");
        Server host = servers.get("hv-1");
        fleet.patch("POST", "/resume", null);
        fleet.awaitCommand("hv-1");

        host.run().succeeded();
        host.given("$Fake.vms | ForEach-Object { $_.state = 'Off' }");
        host.boot();
        host.run().succeeded();
        fleet.patch("PUT", "/clock", "{\"factor\": 1200}");
        OwnStack.await(() -> problems().contains("MALFUNCTION"));
        assertThat(problems()).doesNotContain("NOT_BACK");
        assertThat(fleet.slots()).isEmpty();

        host.given("$Fake.vms[0].state = $Fake.vms[1].state = 'Running'");
        host.pass(Duration.ofHours(1));
        host.run().succeeded();
        OwnStack.await(() -> !problems().contains("MALFUNCTION"));
    }

    @Test
    void neitherADismissedNorAStoppedCopyCountsAfterItsHostsRestart() throws IOException {
        fleet.enterServers("hv-1", "hv-2", "dc-1", "dc-2");
        String patched = "Install-Fake %s; Start-Fake".formatted(BASELINE);
        enrol("dc-1", patched);
        enrol("dc-2", patched);
        enrol(
                "hv-1",
                patched
                        + "; $Fake.vms = @(@{ name = 'dc-1'; biosGuid = 'hw-dc-1' }, @{ name = 'dc-2'; biosGuid = 'hw-dc-2' })");
        enrol("hv-2", """
                $Fake.vmsLoadMs = 300000
                $Fake.vms = @(@{ name = 'dc-1'; biosGuid = 'hw-dc-1' }, @{ name = 'dc-2'; biosGuid = 'hw-dc-2'; state = 'Off' })""");
        assertThat(placed("hv-2")).containsExactly("dc-1");

        assertThat(dismiss("dc-1", "HV-2").exitCode()).isZero();
        assertThat(dismiss("dc-1", "hv-2").err()).anyMatch(line -> line.contains("hv-2 does not report dc-1"));
        fleet.patch("POST", "/resume", null);
        fleet.awaitCommand("hv-2");
        update("hv-2");
        assertThat(lastList("hv-2")).isEqualTo("{\"vms\":[]}");
        servers.get("hv-2").pass(Duration.ofMinutes(5));
        servers.get("hv-2").run().succeeded();

        assertThat(lastList("hv-2")).contains("dc-1", "dc-2");
        assertThat(placed("hv-2")).isEmpty();
        assertThat(placed("hv-1")).containsExactly("dc-1", "dc-2");
    }

    @Test
    void aCloneEnrolsOnceTheFleetListsItAndIsMatchedByName() throws IOException {
        fleet.enterServers("hv-1", "hv-2", "dc-1", "dc-2");
        enrol("dc-1", "$Fake.biosGuid = '%s'".formatted(TEMPLATE));
        Server clone = servers.get("dc-1");
        clone.given("$Fake.name = 'dc-2'");
        fleet.renewOnboardingScript(clone);
        assertThat(clone.install("").error()).contains("add it to the fleet under its own name");

        fleet.licensing("PUT", "/machines", "[%s]".formatted(WindowsFleet.UNLICENSED.formatted("dc-2")));
        clone.install("").succeeded();
        clone.run().succeeded();
        assertThat(fleet.licensing("GET", "/machines", null).findValuesAsText("hardwareId"))
                .containsExactly(TEMPLATE, TEMPLATE);

        enrol(
                "hv-1",
                "$Fake.vms = @(@{ name = 'Copy'; guest = 'dc-2.corp.example'; biosGuid = '%s' })".formatted(TEMPLATE));
        enrol("hv-2", "$Fake.vms = @(@{ name = 'Unnamed'; biosGuid = '%s' })".formatted(TEMPLATE));
        OwnStack.await(() -> placed("hv-2").equals(List.of("dc-1", "dc-2")));
        assertThat(placed("hv-1")).containsExactly("dc-2");
    }

    private Cli.Result dismiss(String guest, String host) {
        return AgentStack.CLI.run("machine", "record", fleet.name(), guest, "--host", host, "--dismiss", "--yes");
    }

    private List<String> placed(String host) {
        return fleet.patch("GET", "/machines/" + host + "/placement", null).findValuesAsText("name");
    }

    private List<String> problems() {
        return fleet.patch("GET", "/problems", null).findValuesAsText("kind");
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
