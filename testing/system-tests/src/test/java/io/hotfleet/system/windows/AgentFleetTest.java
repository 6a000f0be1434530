package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.PublicStack;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The life of a fleet's agents behind one HTTPS address. `-Dhotfleet.servers` sets the size of the fleets.
@Tag("seeds")
@BesideSharedStack
@Tag("slow")
class AgentFleetTest {
    private static final int SERVERS = Integer.getInteger("hotfleet.servers", 3);
    private static final Instant START = Instant.parse("2025-01-15T12:00:00Z");
    private static final Path RELEASED_AGENT = Cli.ROOT.resolve("testing/releases/cdbf530a/agent/scripts.zip");

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    /// The released agent knows only the system's authorities, so it gets a PowerShell that has Hotfleet's among them.
    @RegisterExtension
    static final PowerShell TRUSTING = PowerShell.unshared();

    @AutoClose
    private final PublicStack stack =
            PublicStack.start(Cli.inTarget("agents home").home());

    private final Path network = SHELL.machines();

    @Test
    void serversAreEnrolledPatchedAndUpgradedAndStayConnected() throws IOException {
        List<Server> fresh = createFleet("contoso");
        String fromTheGuide =
                AgentGuideTest.commands(AgentGuideTest.agentGuide()).get(2);
        assertThat(deploy("contoso", "--machines=" + SERVERS, fromTheGuide + " -ComputerName gone"))
                .startsWith("gone Failed")
                .endsWith("exit 2")
                .filteredOn(line -> line.endsWith(" Installed PATCH"))
                .hasSize(SERVERS);
        patch("contoso", fresh);

        List<Server> earlier = createFleet("fabrikam");
        installReleasedAgent(earlier);
        List<String> options = options(earlier);
        assertThat(deploy("fabrikam", "--no-token", fromTheGuide))
                .startsWith("fabrikam-1 Upgraded REPORT_ONLY")
                .endsWith("exit 0")
                .filteredOn(line -> line.endsWith(" Upgraded PATCH"))
                .hasSize(SERVERS - 1);
        assertThat(options(earlier)).isEqualTo(options);
        assertThat(Json.parse(call("GET", "patch", "fabrikam/inventory", "")).findValuesAsText("mode"))
                .hasSize(SERVERS)
                .containsOnlyOnce("REPORT_ONLY");

        stack.renewCertificate();
        patch("fabrikam", earlier.subList(1, SERVERS));
        runAnHourLater(fresh);

        stack.backUpAndRestore(Cli.inTarget("agents restored home").home());
        for (List<Server> servers : List.of(fresh, earlier)) {
            runAnHourLater(servers);
            for (Server server : servers) {
                assertThat(server.log()).containsOnlyOnce("was restored").doesNotContain("WARN");
                assertThat(server.calls()).isEqualTo(server.equals(earlier.getFirst()) ? "" : "install restart");
                assertThat(server.installed().getParent()).isDirectoryNotContaining("glob:**/Hotfleet-setup*");
            }
        }
    }

    /// Its servers lack January's baseline, and none waits for a pilot.
    private List<Server> createFleet(String fleet) throws IOException {
        List<Server> servers = new ArrayList<>();
        List<String> machines = new ArrayList<>();
        List<String> members = new ArrayList<>();
        for (int number = 1; number <= SERVERS; number++) {
            String name = fleet + "-" + number;
            Server server = Server.create(SHELL, network.resolve(name), name);
            server.given("$Fake.hotfixes = @('%s'); $Fake.offers = @{ %s = 'restart' }; Update-FakeBuild"
                    .formatted(WindowsFleet.DECEMBER, BASELINE));
            servers.add(server);
            members.add(WindowsFleet.UNLICENSED.formatted(name));
            machines.add("{\"machine\": \"%s\", \"product\": \"windows-server-2025\", \"kb\": \"%s\"}"
                    .formatted(name, WindowsFleet.DECEMBER));
        }
        String clock = "{\"clock\": {\"at\": \"%s\", \"factor\": 1}}".formatted(START);
        call("PUT", "licensing", fleet, clock);
        call("PUT", "licensing", fleet + "/machines", members.toString());
        call("PUT", "patch", fleet, clock);
        call("PUT", "patch", fleet + "/policy", "{\"rings\": [{\"name\": \"all\", \"sharePercent\": 100}]}");
        call("PUT", "patch", fleet + "/machines", machines.toString());
        return servers;
    }

    /// Runs a command in a new package on a workstation, whose directory lists the fleet's servers.
    private List<String> deploy(String fleet, String packageOption, String command) throws IOException {
        Path folder = network.resolve(fleet);
        Cli.Result packaged = stack.cli().run("agent", "package", fleet, packageOption, "-o", folder + ".zip");
        assertThat(packaged.exitCode()).as("%s", packaged.err()).isZero();
        return SHELL.run(network, """
                [IO.Compression.ZipFile]::ExtractToDirectory('%1$s.zip', '%1$s')
                Set-Location '%1$s'
                . '%2$s/FakeWorkstation.ps1' '%3$s'
                $Workstation.Computers = 1..%4$d | ForEach-Object { @{ name = "%5$s-$_" } }
                %6$s -ThrottleLimit 2 | ForEach-Object { "$($_.ComputerName) $($_.Status) $($_.Mode)".Trim(); if ($_.Detail) { $_.Detail } }
                "exit $LASTEXITCODE"
                """.formatted(folder, PowerShell.RESOURCES, network, SERVERS, fleet, command))
                .succeeded()
                .lines()
                .toList();
    }

    /// The first server only reports. The proxy is stored, but bypassed.
    private void installReleasedAgent(List<Server> servers) throws IOException {
        Path scripts = network.resolve("released");
        TRUSTING.trust(stack.caCert());
        TRUSTING.run(
                        network,
                        "[IO.Compression.ZipFile]::ExtractToDirectory('%s', '%s')".formatted(RELEASED_AGENT, scripts))
                .succeeded();
        Files.writeString(
                scripts.resolve("onboarding.ps1"),
                call(
                        "POST",
                        "licensing",
                        "fabrikam/onboarding-scripts",
                        "{\"membersOnly\": false, \"usesMax\": " + SERVERS + "}"));
        for (Server server : servers) {
            String options = server.healthScript("exit 0") + (server.equals(servers.getFirst()) ? " -ReportOnly" : "");
            TRUSTING.run(server.folder(), """
                    & '%1$s/Install-HotfleetAgent.ps1' '%1$s/onboarding.ps1' %2$s/patch %3$s `
                        -HealthTimeoutSeconds 300 -Proxy http://127.0.0.1:1 -NoProxy localhost""".formatted(scripts, stack.url(), options))
                    .succeeded();
        }
    }

    private static List<String> options(List<Server> servers) throws IOException {
        List<String> options = new ArrayList<>();
        for (Server server : servers) {
            Path state = server.installed().resolve("state");
            options.add(Files.readString(state.resolve("health.ps1")));
            for (String file : List.of("key.json", "proxy.json", "settings.json")) {
                Json.parse(Files.readString(state.resolve(file)))
                        .propertyStream()
                        .filter(property -> !property.getKey().matches("version|hostName|hardwareId"))
                        .map(Object::toString)
                        .sorted()
                        .forEach(options::add);
            }
        }
        return options;
    }

    private void patch(String fleet, List<Server> servers) throws IOException {
        for (Server server : servers) {
            Path name = server.folder().getFileName();
            server.run().succeeded();
            OwnStack.await(() ->
                    call("GET", "patch", fleet + "/changes?machine=" + name, "").contains(BASELINE));
            server.run().succeeded();
        }
        for (Server server : servers) {
            Path name = server.folder().getFileName();
            server.boot();
            server.run().succeeded();
            assertThat(Json.parse(call("GET", "patch", fleet + "/machines/" + name, ""))
                            .path("kb")
                            .asText())
                    .as(server.log())
                    .isEqualTo(BASELINE);
        }
    }

    /// By then an agent needs a new access token, so it calls both services.
    private static void runAnHourLater(List<Server> servers) throws IOException {
        for (Server server : servers) {
            server.pass(Duration.ofHours(1));
            server.run().succeeded();
        }
    }

    private String call(String method, String service, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("%s/%s/api/v1/fleets/%s".formatted(stack.url(), service, path)))
                .headers("Authorization", "Bearer " + stack.token(), "Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = stack.http()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return response.body();
    }
}
