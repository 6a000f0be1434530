package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static io.hotfleet.system.windows.WindowsFleet.DECEMBER;
import static io.hotfleet.system.windows.WindowsFleet.HOTPATCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.windows.PowerShell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The test does what Cluster-Aware Updating does: pre-update script, installation, restart, post-update script.
/// Both scripts run in a remote session, where Windows Update is denied.
@ExtendWith(AgentStack.class)
@BesideSharedStack
@Tag("slow")
class ClusterAwareUpdatingTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    private Server node;

    @BeforeEach
    void enrol() throws IOException {
        node = fleet.enter(BASELINE, "{\"installer\": \"external\"}", "sql-1", "sql-2");
        node.install("-ReportOnly").succeeded();
    }

    @Test
    void oneNodeGoesDownAtATimeAndTellsWhatItGot() throws IOException {
        fleet.patch("PUT", "/policy", "{\"installer\": \"external\", \"clusterSoakMinutes\": 0}");
        Server second = fleet.server("sql-2");
        second.install("-ReportOnly").succeeded();

        pre(node).succeeded();
        pre(node).succeeded();
        node.run().succeeded();
        assertThat(pre(second).error()).contains("does not allow sql-2 to be updated", "sql-1");
        // the first is an update of .NET
        node.script("Install-Fake KB5049622; Install-Fake KB5050009; Start-Fake; Install-Fake KB5052105")
                .succeeded();
        post().succeeded();
        post().succeeded();
        remotely(second, second.installed() + "/cau/PreUpdate.ps1", "").succeeded();

        assertThat(fleet.standing("sql-1")).containsExactly(HOTPATCH, 1, 1);
        assertThat(fleet.slots()).containsExactly("sql-2");
        assertThat(node.calls()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Install-Fake KB5049622;"})
    void aFailedInstallationIsToldOnceAndStopsTheRolloutThoughARestartIsPending(String before) throws IOException {
        fleet.patch("PUT", "/policy", "{\"installer\": \"external\", \"failureGate\": {\"number\": 0}}");
        pre(node).succeeded();
        node.script(before + "Add-FakeHistory KB5050009 4; Save-Fake").succeeded();

        post().succeeded();
        post().succeeded();

        assertThat(fleet.reports("FAILED")).isOne();
        OwnStack.await(() ->
                fleet.patch("GET", "/rollouts", null).findValuesAsText("state").contains("STOPPED"));
    }

    @Test
    void theExportedHistoryIsHeldAgainstARehearsal() throws IOException {
        Path folder = node.folder();
        Path servers = Files.writeString(folder.resolve("fleet.csv"), "name,kb\nsql-1," + DECEMBER);
        String report = folder.resolve("predicted.json").toString();
        AgentStack.CLI.run("rehearse", servers.toString(), "--to=2025-01", "--detail", "--json=" + report);
        node.pass(Duration.ofDays(25));
        node.script("Install-Fake KB5050009; Start-Fake").succeeded();

        node.call("Export-HotfleetInventory.ps1", "-Path '%s/inventory' -HistoryPath '%<s'".formatted(folder))
                .succeeded();
        Cli.Result result = AgentStack.CLI.run("actuals", report, folder + "/sql-1.history.json", "--csv=-");

        assertThat(result.out())
                .as("%s", result.err())
                .contains("sql-1,2025-01,LATE", "installed 2025-02-08T19:00:00Z");
    }

    @Test
    void noNodeGoesDownWhileAnotherIsPaused() throws IOException {
        node.set("nodes", "sql-2", "Paused");

        assertThat(pre(node).error()).contains("node sql-2 is Paused");
    }

    @Test
    void byDefaultANodeWaitsForItsSlotLongerThanTheDefaultSoak() throws IOException {
        fleet.patch("POST", "/pause", "{}");
        // each wait of 30 seconds lasts 10 minutes
        node.given("$Fake.sleepFactor = 20");

        String minutes = node.script("""
                        $beforeMs = $Fake.nowMs
                        try { & '%s/cau/PreUpdate.ps1' } catch { [int] (($Fake.nowMs - $beforeMs) / 60000) }""".formatted(PowerShell.AGENT)).succeeded();

        assertThat(Integer.parseInt(minutes.strip())).isGreaterThan(Policy.DEFAULT.clusterSoak());
    }

    @ParameterizedTest
    @CsvSource({"3, ''", "9, csv-1 is being repaired"})
    void aStorageRepairHasItsOwnTimeLimit(int hours, String error) throws IOException {
        // each wait of 30 seconds lasts 100 minutes
        node.given("$Fake.sleepFactor = 200; $Fake.repairUntilMs = $Fake.nowMs + %d * 3600000".formatted(hours));

        Result result = pre(node);

        assertThat(result.error().replaceFirst(".*virtual disk ", "")).isEqualTo(error);
        assertThat(fleet.slots()).hasSize(error.isEmpty() ? 1 : 0);
    }

    @Test
    void aPrimaryReplicaIsFailedOverBeforeTheDrainAndTheSlotWaitsForItsSynchronisation() throws IOException {
        node.given("$Fake.groups = @{ ag = @{ primary = 'sql-1'; replicas = @{ 'sql-1' = @{}; 'sql-2' = @{} } } }");

        pre(node).succeeded();
        assertThat(node.calls()).isEqualTo("failover");
        node.given("Install-Fake KB5050009; Start-Fake; $Fake.groups.ag.replicas['sql-1'].state = 'SYNCHRONIZING'");
        assertThat(post().error()).contains("sql-1 of availability group ag is not SYNCHRONIZED");
        assertThat(fleet.standing("sql-1")).startsWith(BASELINE);
        assertThat(fleet.slots()).containsExactly("sql-1");
        node.given("$Fake.groups.ag.replicas['sql-1'].state = 'SYNCHRONIZED'");
        node.run().succeeded();

        assertThat(fleet.slots()).isEmpty();
    }

    @Test
    void aFailedHealthScriptDeniesTheNodeAndIsReported() throws IOException {
        node.install("-ReportOnly " + node.healthScript("'backup is running'; exit 1"))
                .succeeded();

        assertThat(pre(node).error()).contains("backup is running");

        assertThat(fleet.slots()).isEmpty();
        assertThat(fleet.details("sql-1"))
                .containsExactly("health check failed: the health script exited with code 1: backup is running");
    }

    @Test
    void aRestartDespiteADenialIsAnError() throws IOException {
        node.given("$Fake.taskDisabled = $true");
        assertThat(pre(node).error()).contains("could not be started");

        node.given("$Fake.taskDisabled = $false; Install-Fake KB5050009; Start-Fake");

        assertThat(post().error()).contains("restarted although PreUpdate.ps1 had failed");
        assertThat(fleet.standing("sql-1")).startsWith(BASELINE);
    }

    @Test
    void aYesThatIsLostIsANoAndIsGivenBack() throws IOException {
        fleet.network().loseAnswersTo("\"holder\"");

        assertThat(pre(node).error()).contains("got no response");
        assertThat(fleet.slots()).containsExactly("sql-1");
        node.run().succeeded();

        assertThat(fleet.slots()).isEmpty();
    }

    @Test
    void aNodeWithoutAgentOrWithARevokedKeyIsNotUpdated() throws IOException {
        fleet.licensing("DELETE", "/machines/sql-1/key", null);
        node.pass(Duration.ofMinutes(15));

        assertThat(pre(node).error()).contains("401");
        assertThat(pre(fleet.server("sql-2")).error()).contains("Hotfleet.psm1");
    }

    @Test
    void theTaskFinishesWhatThePostUpdateScriptCouldNot() throws IOException {
        pre(node).succeeded();
        node.script("Install-Fake KB5050009; Start-Fake").succeeded();
        fleet.network().loseAnswersTo("RESTARTED");

        assertThat(post().error()).contains("got no response");
        fleet.network().heal();
        node.run().succeeded();

        assertThat(fleet.standing("sql-1")).containsExactly(BASELINE, 1, 0);
        assertThat(fleet.slots()).isEmpty();
    }

    @Test
    void anUpdateThatWaitsForItsRestartIsReportedAfterIt() throws IOException {
        pre(node).succeeded();
        node.script("Install-Fake KB5050009").succeeded();

        post().succeeded();
        assertThat(fleet.standing("sql-1")).containsExactly(DECEMBER, 0, 0);
        node.boot();
        node.run().succeeded();

        assertThat(fleet.standing("sql-1")).containsExactly(BASELINE, 1, 0);
    }

    @Test
    void anAbandonedUpdateGivesItsSlotBackOnceTheNodeIsUp() throws IOException {
        pre(node).succeeded();
        node.set("nodes", "sql-1", "Paused");
        node.pass(Duration.ofHours(4));

        node.run().succeeded();
        assertThat(node.log()).contains("node sql-1 is Paused");
        assertThat(fleet.slots()).containsExactly("sql-1");
        node.set("nodes", "sql-1", "Up");
        node.run().succeeded();

        assertThat(fleet.slots()).isEmpty();
    }

    @Test
    void anUpdateThatTheCatalogueLacksIsReportedDailyForAWhile() throws IOException {
        node.script("Install-Fake KB5049622; Start-Fake").succeeded();
        post().succeeded();
        List<Integer> attempts = new ArrayList<>();

        for (int days : List.of(0, 1, 35, 1)) {
            node.pass(Duration.ofDays(days));
            node.run().succeeded();
            attempts.add((int) fleet.network().reports().stream()
                    .filter(report -> report.path("kb").asText().equals("KB5049622"))
                    .map(report -> report.path("seq"))
                    .distinct()
                    .count());
        }

        assertThat(attempts).containsExactly(1, 2, 3, 3);
    }

    private static Result pre(Server server) throws IOException {
        return remotely(server, PowerShell.AGENT + "/cau/PreUpdate.ps1", "-WaitSeconds 0");
    }

    private Result post() throws IOException {
        return remotely(node, node.installed() + "/cau/PostUpdate.ps1", "-WaitSeconds 0");
    }

    private static Result remotely(Server server, String script, String options) throws IOException {
        server.change(windows -> windows.put("remote", true));
        Result result = server.script("& '%s' %s".formatted(script, options));
        server.change(windows -> windows.put("remote", false));
        return result;
    }
}
