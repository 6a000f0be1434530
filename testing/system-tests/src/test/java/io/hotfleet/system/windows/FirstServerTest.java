package io.hotfleet.system.windows;

import static io.hotfleet.system.console.Visitor.follow;
import static io.hotfleet.system.console.Visitor.press;
import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Page;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.console.Visit;
import io.hotfleet.system.console.Visitor;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Follows the console's checklist with a real agent, and runs the commands that the page shows.
@ExtendWith({SharedStack.class, Visit.class})
class FirstServerTest {
    private static final String FLEET = "fleets/first";
    private static final String AUTOMATIC_UPDATES = "HKLM:\\SOFTWARE\\Policies\\Microsoft\\Windows\\WindowsUpdate\\AU";
    /// "reg add" in the Windows commands reference
    private static final String REG = """
            function reg($Verb, $Key) {
                $Fake.registry[$Key -replace '^HKLM', 'HKLM:'][$args[$args.IndexOf('/v') + 1]] = [int] $args[$args.IndexOf('/d') + 1]
                Save-Fake
            }
            """;
    /// The fleet and its servers are in January 2025, but the self-test compares the clock with the HTTP header Date.
    private static final String REAL_TIME_FOR_PROBES = """
            function global:Get-Date {
                if ('Get-Probe' -in (Get-PSCallStack).Command) { [datetime]::Now } else { ConvertTo-FakeDate $Fake.nowMs }
            }
            """;

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    private final Api patch = api("patch-service");
    private Page page;

    @AfterEach
    void deleteFleet() {
        SharedStack.CLI.run("fleet", "delete", "first", "--yes");
    }

    @Test
    void oneServerIsPatchedWhileTheOthersGetNothing(Visitor visitor) throws IOException {
        List<String> barriers = new ArrayList<>();
        createPausedFleet();
        Server spare = server("spare");
        spare.given("$Fake.registry['%s'] = @{ AUOptions = 4 }".formatted(AUTOMATIC_UPDATES));
        page = visitor.signedIn("operator", new NewContextOptions());
        page.navigate("/" + FLEET + "/setup");
        assertThat(page.innerText("#missing")).doesNotContain("Install the agent on");

        follow(page, "Patch a first server");
        assertThat(page.innerText("#untried")).contains("has never run on Windows", "spare");
        barriers.addAll(visitor.barriersInBothLanguages(page, "first-choice"));
        page.selectOption("[name=server]", "spare");
        press(page, "Continue");

        // The stack has only a loopback address.
        awaitCurrent("ADDRESS");
        assertThat(page.locator("main :is(.btn-primary, .btn-danger)").count()).isZero();
        barriers.addAll(visitor.barriersInBothLanguages(page, "first-address"));
        page.click("#step-PACKAGE summary");
        Path zip = page.waitForDownload(() -> press(page, "Download agent package"))
                .path();
        page.navigate("/" + FLEET + "/first-server");
        awaitCurrent("ADDRESS");
        assertThat(page.locator("#step-PACKAGE.done").count()).isZero();
        try (Page colleague = visitor.signedIn("operator", new NewContextOptions())) {
            colleague.navigate("/" + FLEET + "/first-server");
            assertThat(colleague.url()).endsWith("/servers/spare");
        }

        unpack(spare, zip);
        runCommands(spare, "ENROLMENT", AgentGuideTest.DOWNLOADED);
        awaitCurrent("SELF_TEST");
        page.navigate("/" + FLEET + "/first-server");
        awaitCurrent("SELF_TEST");
        runSelfTest(spare);
        page.getByText("Windows Update still installs updates by itself").waitFor();
        barriers.addAll(visitor.barriers(page, "first-self-test"));
        runCommands(spare, "SELF_TEST", REG);
        runSelfTest(spare);
        awaitCurrent("FULL_MODE");
        runCommands(spare, "FULL_MODE", "");
        runSelfTest(spare);
        awaitCurrent("FIRST_UPDATE");
        page.locator("#step-FIRST_UPDATE button").waitFor();
        barriers.addAll(visitor.barriersInBothLanguages(page, "first-hold"));

        // The pilot is due, its window is open, and its agent takes commands.
        Server pilot = server("pilot");
        Path other = SHELL.machines().resolve("other.zip");
        succeed("agent", "package", "first", "-o", other.toString());
        unpack(pilot, other);
        pilot.script("& '%s/package/Install-HotfleetAgent.ps1'".formatted(pilot.folder()))
                .succeeded();

        // The choice still counts once two servers have an agent.
        page.navigate("/" + FLEET + "/first-server");
        press(page, "Hold the other servers and resume");
        page.fill("[name=reference]", "CHG1");
        barriers.addAll(visitor.barriers(page, "first-approval"));
        press(page, "Approve the rollout");
        page.navigate("/" + FLEET + "/first-server");
        page.getByText("Update and restart spare now").waitFor();
        assertThat(page.innerText("#step-FIRST_UPDATE")).contains("Install " + BASELINE + " and restart");
        barriers.addAll(visitor.barriers(page, "first-server"));
        assertThat(commands()).isEmpty();
        press(page, "Update and restart spare now");
        page.locator("#updating").waitFor();
        OwnStack.await(() -> !commands().isEmpty());
        spare.run().succeeded();
        spare.boot();
        spare.run().succeeded();
        page.locator("#patched").waitFor();
        pilot.run().succeeded();

        assertThat(spare.calls()).isEqualTo("install restart");
        assertThat(pilot.calls()).isEmpty();
        assertThat(commands()).isEmpty();
        assertThat(page.innerText("#steps-done")).isEqualTo("8 of 8 steps done");
        barriers.addAll(visitor.barriersInBothLanguages(page, "first-patched"));

        press(page, "Lift the hold on the other servers");
        assertThat(page.innerText("#missing"))
                .contains("Install the agent on one server")
                .doesNotContain("first server", "on hold");
        OwnStack.await(() -> commands().equals(List.of("pilot")));
        assertThat(barriers).isEmpty();
    }

    /// The spare server is in the last ring, and its window is days away.
    private void createPausedFleet() throws IOException {
        String clock = "{\"clock\": {\"at\": \"2025-01-15T12:40:00Z\", \"factor\": 1}";
        // The agents run only when the test tells them to.
        patch.change("PUT", FLEET, clock + ", \"heartbeatSeconds\": 3600}");
        api("licensing-service").change("PUT", FLEET, clock + "}");
        patch.change("POST", FLEET + "/pause", "{}");
        Path folder = Files.createDirectories(SHELL.machines());
        Path table = Files.writeString(folder.resolve("servers.csv"), """
                name,product,window
                pilot,windows-server-2025,daily 06:00-22:00 UTC
                spare,windows-server-2025,sunday 02:00-06:00 UTC
                web-01,windows-server-2025,daily 06:00-22:00 UTC
                """);
        Path policy = Files.writeString(folder.resolve("fleet.yaml"), """
                policy:
                  approvalRequired: true
                  rings:
                    - {name: test, machines: [pilot]}
                    - {name: production, share: 100%}
                """);
        succeed("apply", policy.toString(), table.toString(), "--fleet", "first");
    }

    /// It lacks January's baseline.
    private static Server server(String name) throws IOException {
        Server server = Server.create(SHELL, SHELL.machines().resolve(name), name);
        server.given("$Fake.hotfixes = @('%s'); $Fake.offers = @{ %s = 'restart' }; Update-FakeBuild"
                .formatted(WindowsFleet.DECEMBER, BASELINE));
        return server;
    }

    private static void unpack(Server server, Path zip) throws IOException {
        server.script("[IO.Compression.ZipFile]::ExtractToDirectory('%s', '%s/package')"
                        .formatted(zip, server.folder()))
                .succeeded();
    }

    /// @param functions stand in for the commands that the fake Windows lacks
    private void runCommands(Server server, String step, String functions) throws IOException {
        String commands =
                String.join("\n", page.locator("#step-" + step + " pre").allTextContents());
        server.script("Set-Location '%s/package'; %s%s".formatted(server.folder(), functions, commands))
                .succeeded();
    }

    private static void runSelfTest(Server server) throws IOException {
        server.pass(Duration.ofMinutes(11));
        server.script(REAL_TIME_FOR_PROBES + "& '%s/Invoke-HotfleetAgent.ps1'".formatted(server.installed()))
                .succeeded();
    }

    /// The page is not reloaded.
    private void awaitCurrent(String step) {
        page.locator("#step-" + step + "[aria-current] details[open]").waitFor();
    }

    /// The machines that have an open command.
    private List<String> commands() {
        return List.of("pilot", "spare", "web-01").stream()
                .filter(name -> !patch.get(FLEET + "/changes?machine=" + name)
                        .path("items")
                        .isEmpty())
                .toList();
    }

    private static Api api(String service) {
        return new Api(SharedStack.url(service), SharedStack.token(SharedStack.CLI), null);
    }

    private static void succeed(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s", result.err()).isZero();
    }
}
