package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// An agent from a package: its upgrades and exit codes, and what it sends besides reports.
@ExtendWith(AgentStack.class)
@BesideSharedStack
class AgentPackageTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    private Server server;

    @Test
    void anUpgradeNeedsNoTokenAndChangesOnlyTheOptionsThatItIsGiven() throws IOException {
        enter("{}");
        assertThat(install("-ReportOnly -NoObservations -RestartWarningMinutes 0 -HealthTimeoutSeconds 7 "
                        + server.healthScript("exit 0")))
                .isEqualTo("Installed REPORT_ONLY");
        JsonNode settings = stored("settings");
        setInPackage("token", "");
        Files.writeString(server.installed().resolve("module/Agent.ps1"), "# earlier");

        assertThat(install("")).isEqualTo("Upgraded REPORT_ONLY");
        assertThat(stored("settings")).isEqualTo(settings);
        assertThat(server.installed().resolve("hotfleet.json")).doesNotExist();

        server.call("Install-HotfleetAgent.ps1", "-ReportOnly:$false").succeeded();
        assertThat(stored("settings")).isEqualTo(((ObjectNode) settings).put("reportOnly", false));
        assertThat(fleet.patch("GET", "/inventory", null).findValuesAsText("mode"))
                .containsExactly("PATCH");
    }

    @Test
    void unattendedInstallationExitsWithWindowsInstallersCodes() throws IOException {
        enter("{}");
        assertThat(unattended("")).isEqualTo("0");
        JsonNode settings = stored("settings");

        assertThat(unattended("$Fake.taskDisabled = $true")).isEqualTo("1603");
        setInPackage("licensingUrl", fleet.network().url());
        fleet.network().loseAnswersTo("/node-tokens");
        assertThat(unattended("")).isEqualTo("1618");
        setInPackage("fleet", "other");
        assertThat(unattended("")).isEqualTo("1603");
        setInPackage("issuer", "none");
        assertThat(unattended("")).isEqualTo("1603");

        assertThat(server.log())
                .contains("is disabled", "got no response", "Uninstall the agent first", "hotfleet.json is damaged");
        assertThat(stored("settings")).isEqualTo(settings);

        Files.writeString(
                server.installed().resolve("state/settings.json"),
                ((ObjectNode) settings).put("version", "10.0.0").toString());
        assertThat(unattended("")).isEqualTo("0");
        assertThat(stored("settings")).isEqualTo(settings);
    }

    @Test
    void aMachineWhoseKeyIsNoLongerKnownEnrolsAgainWithANewPackage() throws IOException {
        enter("{}");
        install("-ReportOnly");
        fleet.licensing("DELETE", "/machines/web-1/key", null);
        assertThat(unattended("")).isEqualTo("1603");
        assertThat(server.log()).contains("used up", "hotfleet agent package");
        server.script("Remove-Item '%s/package*' -Recurse".formatted(server.folder()))
                .succeeded();
        fleet.unpack(server.folder().resolve("package"));

        assertThat(install("")).isEqualTo("Current REPORT_ONLY");
    }

    @Test
    void aServerThatTheFleetLacksEnrolsWithTheSamePackageOnceItIsAdded() throws IOException {
        enter("{}");
        install("-ReportOnly");
        Server extra = fleet.server("web-9");
        String installer = "& '%s/package/Install-HotfleetAgent.ps1' -ReportOnly".formatted(server.folder());

        assertThat(extra.script(installer).error()).contains("hotfleet agent unverified");
        assertThat(AgentStack.CLI.run("agent", "unverified", fleet.name()).out())
                .contains("web-9", "hw-web-9");

        String machine = "[{\"machine\": \"web-9\", %s}]";
        String product = "\"product\": \"windows-server-2025\"";
        fleet.licensing("PUT", "/machines", machine.formatted("\"facts\": {" + product + "}"));
        fleet.patch("PUT", "/machines", machine.formatted(product + ", \"kb\": \"" + WindowsFleet.DECEMBER + "\""));
        extra.script(installer).succeeded();
        assertThat(fleet.licensing("GET", "/unverified-machines", null).path("items"))
                .isEmpty();
    }

    @Test
    void lastingChangesOfFactsAndTheSelfTestReachTheServices() throws IOException {
        enter("{}");
        install("-ReportOnly");
        server.given("$Fake.vbs = 0; $Fake.arcBroken = $true; $Fake.sourceAway = $true");
        runAfter(60);
        server.given("$Fake.arcBroken = $false");
        runAfter(10);
        assertThat(server.log()).doesNotContain("changed facts");
        runAfter(10);

        JsonNode facts = fleet.licensing("GET", "/machines/web-1", null).path("facts");
        assertThat(Json.differences(Json.parse("{\"vbs\": \"off\", \"arc\": \"connected\", \"cores\": 8}"), facts))
                .isEmpty();
        assertThat(server.log())
                .contains("Sent the changed facts: vbs\n", "WARN  The offered updates cannot be listed")
                .containsOnlyOnce("WARN");
        assertThat(fleet.patch("GET", "/inventory", null).findValuesAsText("check"))
                .contains("Update search");
        assertThat(fleet.network().requests("/agent HTTP")).hasSize(2);
    }

    @Test
    void aCheckThatTheUpdateBreaksIsSentBeforeTheSlotIsReleased() throws IOException {
        try (ServerSocket shop = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            enter("{\"healthChecks\": [{\"name\": \"shop\", \"tcp\": %d}]}".formatted(shop.getLocalPort()));
            install("");
            fleet.awaitCommand("web-1");
            runAfter(0);
        }
        server.boot();
        runAfter(0);
        assertThat(fleet.network().requests("/signals HTTP"))
                .isNotEmpty()
                .allMatch(sent -> sent.contains("\"shop\":true"));

        fleet.network().loseAnswersTo("/signals HTTP");
        server.pass(Duration.ofMinutes(10));
        assertThat(server.run().error()).contains("/signals got no response");
        assertThat(fleet.slots()).containsExactly("web-1");
        fleet.network().heal();
        runAfter(1);

        assertThat(fleet.network().requests("/signals HTTP").getLast()).contains("\"shop\":false");
        assertThat(fleet.slots()).isEmpty();
        assertThat(fleet.standing("web-1")).containsExactly(BASELINE, 1, 0);
        assertThat(server.log()).contains("fail now: shop").doesNotContain("rejected");
    }

    @Test
    void clusterAwareUpdatingWaitsForABrokenCheckToo() throws IOException {
        try (ServerSocket shop = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            enter("{\"installer\": \"external\", \"healthChecks\": [{\"name\": \"shop\", \"tcp\": %d}]}"
                    .formatted(shop.getLocalPort()));
            install("-ReportOnly");
            server.call("cau/PreUpdate.ps1", "").succeeded();
        }
        server.given("Install-Fake KB5050009; Start-Fake");

        assertThat(server.call("cau/PostUpdate.ps1", "-WaitSeconds 0").error()).contains("a check of the policy");
        runAfter(10);

        assertThat(fleet.network().requests("/signals HTTP"))
                .anyMatch(sent -> sent.contains("\"shop\":false") && !sent.contains("services"));
        assertThat(fleet.slots()).isEmpty();
    }

    private void enter(String policy) throws IOException {
        server = fleet.enter(BASELINE, policy, "web-1");
        fleet.unpack(server.folder().resolve("package"));
        setInPackage("patchUrl", server.patchUrl());
    }

    private void setInPackage(String name, String value) throws IOException {
        Path file = server.folder().resolve("package/hotfleet.json");
        Files.writeString(
                file,
                ((ObjectNode) Json.parse(Files.readString(file)))
                        .put(name, value)
                        .toString());
    }

    private String install(String options) throws IOException {
        return server.script("$r = & '%s/package/Install-HotfleetAgent.ps1' %s; $r.Result, $r.Mode -join ' '"
                        .formatted(server.folder(), options))
                .succeeded();
    }

    private String unattended(String before) throws IOException {
        return server.script("%s; & '%s/package/Install-HotfleetAgent.ps1' -Unattended; $LASTEXITCODE"
                        .formatted(before, server.folder()))
                .succeeded();
    }

    private void runAfter(int minutes) throws IOException {
        server.pass(Duration.ofMinutes(minutes));
        server.run().succeeded();
    }

    private JsonNode stored(String document) throws IOException {
        return Json.parse(Files.readString(server.installed().resolve("state/" + document + ".json")));
    }
}
