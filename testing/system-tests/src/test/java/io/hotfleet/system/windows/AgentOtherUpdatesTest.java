package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static io.hotfleet.system.windows.WindowsFleet.HOTPATCH;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The agent reports what its source offers, and installs the other updates that the real patch-service commands.
@ExtendWith(AgentStack.class)
@BesideSharedStack
class AgentOtherUpdatesTest {
    private static final String DOTNET = "KB5049622";
    private static final String RUNTIME = "KB5050525";
    private static final String SQL_SERVER = "KB5046862";
    private static final String STACK = "KB5050109";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    private Server server;

    @Test
    void withThePolicyReportUpdatesAreOnlyListed() throws IOException {
        start(HOTPATCH, "{\"otherUpdates\": \"report\", \"ifRestartNeeded\": \"hold\"}", "sql-1");
        for (String update : List.of(DOTNET, SQL_SERVER, "KB5050577", "driver")) {
            server.set("offers", update, "restart");
        }

        nextCommand();

        assertThat(server.calls()).isEqualTo("install");
        assertThat(machine().findValuesAsText("classification"))
                .containsExactly("SECURITY", "SECURITY", "DRIVER", "OTHER");
        assertThat(AgentStack.CLI
                        .run("machine", "show", fleet.name(), "sql-1")
                        .out()
                        .toString())
                .contains("no: KB5046862, KB5049622", "nobody: set policy.otherUpdates", "you or another tool");
        assertThat(AgentStack.CLI.run("doctor").out().toString()).contains(fleet.name() + ": by its policy");

        server.given("$Fake.offers = @{}; $Fake.searchResult = 3; $Fake.nowMs += 6 * 3600000");
        server.run().succeeded();
        assertThat(security()).as("after an incomplete search").startsWith("MISSING");
        server.given("$Fake.searchResult = 2; $Fake.nowMs += 3600000");
        server.run().succeeded();
        assertThat(security()).isEqualTo("UP_TO_DATE []");
    }

    @ParameterizedTest
    @CsvSource({
        "fails, 1, install install install install install restart",
        "rolls-back, 1, install install install restart",
        "no-download, 3, install install restart"
    })
    void theyShareTheBaselinesRestartAndFailSeparately(String offer, int runs, String calls) throws IOException {
        start(BASELINE, "{\"otherUpdates\": \"with-restart\"}", "sql-1");
        server.set("offers", DOTNET, offer);
        server.set("offers", RUNTIME, "restart");
        server.set("offers", SQL_SERVER, "restart");
        nextCommand();
        assertThat(server.calls())
                .as("for the command that was issued before the search")
                .isEmpty();

        fleet.awaitCommand("sql-1");
        for (int run = 0; run < runs; run++) {
            assertThat(server.run().error().isEmpty()).isEqualTo(run == runs - 1);
        }
        server.boot();
        server.run().succeeded();

        assertThat(server.calls()).isEqualTo(calls);
        assertThat(fleet.network().reports().getLast().path("others").findValuesAsText("outcome"))
                .containsExactly(offer.equals("no-download") ? "DEFERRED" : "FAILED", "INSTALLED");
        assertThat(fleet.standing("sql-1")).containsExactly(BASELINE, 1, 0);
        assertThat(security()).isEqualTo("MISSING [KB5046862,KB5049622]");
    }

    @ParameterizedTest
    @CsvSource({"restart, install drain install restart resume, 1", "no-restart, install drain install resume, 0"})
    void aCommandOfTheirOwnRestartsOnlyIfWindowsRequiresIt(String offer, String calls, int restarts)
            throws IOException {
        start(HOTPATCH, "{\"otherUpdates\": \"install\", \"ifRestartNeeded\": \"hold\"}", "sql-1", "sql-2");
        server.set("offers", DOTNET, offer);
        fleet.skip("sql-2");
        nextCommand();

        nextCommand();
        if (restarts > 0) {
            server.boot();
        }
        server.run().succeeded();

        assertThat(server.calls()).isEqualTo(calls);
        assertThat(fleet.standing("sql-1")).containsExactly(HOTPATCH, restarts, 1);
        assertThat(security()).isEqualTo("UP_TO_DATE []");
        assertThat(fleet.slots()).isEmpty();
    }

    @Test
    void theAgentJudgesEachUpdateAgain(@TempDir Path folder) throws IOException {
        String script = """
                & (Import-Module '%s/module/Hotfleet.psm1' -PassThru) {
                    foreach ($kb in 'KB5049622', 'KB5049624', 'KB5050525', 'KB5050109', 'KB5046862', 'KB5050577', 'KB5051987', 'KB5053636', 'driver') {
                        foreach ($restart in $true, $false) {
                            if (-not (Get-OtherRefusal @{ restart = $restart } (New-FakeUpdate $kb))) { "$kb $restart" }
                        }
                    }
                }""".formatted(PowerShell.AGENT);

        assertThat(Server.create(SHELL, folder, "a").script(script).succeeded().lines())
                .containsExactly(
                        "KB5049622 True", "KB5049624 True", "KB5050525 True", "KB5050109 True", "KB5050109 False");
    }

    @ParameterizedTest
    @CsvSource({DOTNET + ", install install restart", STACK + ", ''"})
    void theServicingStackComesFirstUnlessItIsExcluded(String excluded, String calls) throws IOException {
        start(
                BASELINE,
                "{\"otherUpdates\": \"report\", \"excludeOtherUpdates\": [\"%s\"]}".formatted(excluded),
                "sql-1");
        server.set("offers", STACK, "no-restart");

        nextCommand();

        assertThat(server.calls()).isEqualTo(calls);
    }

    private void start(String due, String policy, String... machines) throws IOException {
        server = fleet.enter(due, policy, machines);
        fleet.entitle();
        server.install("").succeeded();
        fleet.awaitCommand("sql-1");
    }

    private void nextCommand() throws IOException {
        fleet.awaitCommand("sql-1");
        server.run().succeeded();
    }

    private JsonNode machine() {
        return fleet.patch("GET", "/inventory/sql-1", null);
    }

    private String security() {
        JsonNode security = machine().at("/machine/security");
        return (security.get("state") + " " + security.get("missing")).replace("\"", "");
    }
}
