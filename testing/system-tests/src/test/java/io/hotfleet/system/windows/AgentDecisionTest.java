package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static io.hotfleet.system.windows.WindowsFleet.HOTPATCH;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// When a cluster node's agent installs, restarts, waits or gives up. The services are
/// `FakeService.ps1`; [AgentCommandTest] has the real ones.
@BesideSharedStack
@Tag("essential")
class AgentDecisionTest {
    private static final String UPDATED = "drain install restart resume";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    private Server server;

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(files = "../contract/agent-decisions.csv", numLinesToSkip = 1)
    void theAgentFollowsTheSharedTableOfDecisions(ArgumentsAccessor row) throws IOException {
        boolean restarts = row.getString(1).equals("yes");
        String steps = """
                $case, $restart, $peerDown, $witnessDown, $poolResyncing, $superseded, $null = '%s' -split ', '
                $Fake.s2d = $true
                if ($peerDown -eq 'yes') { $Fake.nodes.peer = 'Down' }
                if ($witnessDown -eq 'yes') { $Fake.witness = 4 }
                if ($poolResyncing -eq 'yes') { $Fake.repairUntilMs = $Fake.nowMs + $HourMs }
                if ($superseded -eq 'yes') { $Fake.offers += @{ KB5053598 = 'restart'; KB5053636 = 'hotpatch' } }
                Run; if ($Fake.calls -contains 'restart') { Start-Fake; Run }""".formatted(row.toList());

        JsonNode fake = restarts ? baseline(steps) : hotpatch(steps);

        if (row.getString(6).equals("return")) {
            assertEnded(fake, "DEFERRED", restarts ? BASELINE : HOTPATCH, "");
        } else if (restarts) {
            assertEnded(fake, "RESTARTED", BASELINE, UPDATED);
        } else {
            assertEnded(fake, "INSTALLED", HOTPATCH, "install");
        }
    }

    @ParameterizedTest
    @CsvSource({"restart, ''", "restart-untold, install"})
    void aHotpatchThatNeedsARestartGetsNone(String offer, String calls) throws IOException {
        JsonNode fake = hotpatch("$Fake.offers.KB5052105 = '%s'; Run".formatted(offer));

        assertEnded(fake, "FAILED", "which the command does not allow", calls);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.nodes['sql-1'] = 'Paused'  | DEFERRED  | node sql-1 is Paused
        $Fake.nodes['sql-1'] = 'Down'    | DEFERRED  | cluster service is not running
        $Fake.disk = 'Warning'           | DEFERRED  | csv-1 is not healthy
        $Fake.nowMs += 7 * 86400000      | DEFERRED  | window may have ended
        $Fake.witness = 4                | DEFERRED  | Witness is not online
        $Fake.installerBusy = $true      | DEFERRED  | Windows Update is busy
        $Fake.offers.Clear()             | DEFERRED  | it offers nothing
        Add-FakeHistory KB5050009 2      | DEFERRED  | not offered
        $Fake.silentlyInstalled = 'KB5050009'; $Fake.offers.Clear() | INSTALLED | KB5050009""")
    void aMachineIsLeftAsItIs(String when, String outcome, String reason) throws IOException {
        assertEnded(baseline(when + "; Run"), outcome, reason, "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fails       | $Fake.hresult = 0x80004005     | 3 | FAILED   | ''                 | drain install install install resume
        fails       | $Fake.hresult = 0x80070070     | 1 | DEFERRED | DISK_FULL          | drain install resume
        no-download | $Fake.hresult = 0x80070005     | 3 | DEFERRED | PREPARATION_FAILED | ''
        restart     | $Fake.searchError = 0x80244022 | 3 | DEFERRED | SOURCE_UNREACHABLE | ''
        restart     | $Fake.after.drain = '$Fake.sourceAway = $Fake.cacheLost = $true' | 3 | DEFERRED | SOURCE_UNREACHABLE | drain resume
        restart     | $Fake.roleStays = $true        | 1 | DEFERRED | DRAIN_FAILED       | drain resume""")
    void onlyAnErrorOfTheInstallerIsAFailure(
            String offer, String when, int runs, String outcome, String code, String calls) throws IOException {
        String failedRuns = "try { Run } catch { $Fake.failedRuns++ }; ".repeat(runs - 1);

        JsonNode fake = baseline("$Fake.offers.KB5050009 = '%s'; %s; %s Run".formatted(offer, when, failedRuns));

        assertEnded(fake, outcome, " failed", calls);
        assertThat(fake.path("failedRuns").asInt()).isEqualTo(runs - 1);
        assertThat(fake.at("/service/reports"))
                .extracting(JsonNode::asText)
                .anyMatch(report -> report.startsWith(code.isEmpty() ? "FAILED 0x" : outcome + " " + code));
    }

    @ParameterizedTest
    @CsvSource({"restart, RESTARTED", "rolls-back, FAILED"})
    void withoutTheSourceThePackagesDecide(String offer, String outcome) throws IOException {
        JsonNode fake = baseline("""
                $Fake.offers.KB5050009 = '%s'; $Fake.after.restart = '$Fake.sourceAway = $true'
                Cycle; Run 61""".formatted(offer));

        assertEnded(fake, outcome, BASELINE, UPDATED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.disk = "Unhealthy"                                             | csv-1 is not healthy
        $Fake.roleStays = $true                                              | node was resumed
        $s = Get-Setting; $s.reportOnly = $true; Write-Document settings $s  | -ReportOnly""")
    void whatHappensDuringTheInstallationPutsOffTheRestart(String what, String reason) throws IOException {
        JsonNode fake = baseline("$Fake.after.install = '& (Get-Module Hotfleet) { %s }'; Run".formatted(what));

        assertEnded(fake, "DEFERRED", reason, "drain install resume");
    }

    @ParameterizedTest
    @CsvSource({"10, RESTARTED", "61, FAILED"})
    void aNodeIsResumedHoweverLateItRejoins(int minutes, String outcome) throws IOException {
        JsonNode fake = baseline("""
                $Fake.after.restart = '$Fake.nodes["sql-1"] = "Down"; $Fake.sourceAway = $true'
                Cycle; Run %d
                $Fake.nodes['sql-1'] = 'Paused'; Run
                $Fake.sourceAway = $false; Run""".formatted(minutes));

        assertEnded(fake, outcome, BASELINE, UPDATED);
    }

    @Test
    void aRestartThatDoesNotComeIsNotAskedForAgain() throws IOException {
        assertEnded(baseline("Run; Run 61"), "FAILED", "did not restart within", UPDATED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$Fake.wsus = $true; $Fake.offers.KB5051987 = 'restart'",
                "$Fake.optional = 'KB5050009'",
                "$Fake.searchResult = 3"
            })
    void anUpdateIsInstalledThoughTheDefaultSearchOmitsItOrEndsWithErrors(String when) throws IOException {
        assertEnded(baseline(when + "; Cycle"), "RESTARTED", BASELINE, UPDATED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"$Fake.offers.KB5051987 = \"restart\"", "$Fake.optional = \"KB5050009\""})
    void suchAnUpdateHasFailedIfItIsRolledBack(String meanwhile) throws IOException {
        JsonNode fake = baseline(
                "$Fake.offers.KB5050009 = 'rolls-back'; $Fake.after.restart = '%s'; Cycle; Run".formatted(meanwhile));

        assertEnded(fake, "FAILED", "may have rolled it back", UPDATED);
        assertThat(server.log()).doesNotContain("Reported RESTARTED", "Reported INSTALLED " + BASELINE);
    }

    @Test
    void absenceFromAnIncompleteSearchDoesNotProveAnInstallation() throws IOException {
        JsonNode fake = baseline("""
                $Fake.offers.KB5050009 = 'rolls-back'
                $Fake.after.restart = '$Fake.searchResult = 3; $Fake.overlooked = "KB5050009"'
                Cycle; $Fake.searchResult = 2; $Fake.overlooked = $null; Run""");

        assertEnded(fake, "FAILED", "may have rolled it back", UPDATED);
        assertThat(server.log()).contains("cannot be verified yet").doesNotContain("Reported RESTARTED");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.offers += @{ KB5053636 = 'hotpatch'; KB5051987 = 'restart'; KB5053598 = 'restart' } | ["KB5053636","KB5053598"]
        $Fake.offers = @{ KB5049622 = 'restart'; KB890830 = 'restart' }                           | []
        $Fake.offers.KB5053636 = 'hotpatch'                                                      | ["KB5053636"]
        $Fake.offers.KB5053636 = 'hotpatch'; $Fake.searchResult = 3                               | null""")
    void theReleasesThatACompleteSearchOffersInsteadAreReportedButNotInstalled(String when, String offered)
            throws IOException {
        JsonNode fake = hotpatch(when + "; Run");

        assertEnded(fake, "DEFERRED", "not offered by the update source", "");
        assertThat(fake.at("/service/offered")).hasToString(offered);
    }

    @Test
    void anUpdateThatIsWithdrawnAfterTheDrainCausesNoRestart() throws IOException {
        JsonNode fake = baseline("$Fake.after.drain = '$Fake.offers.Clear()'; Run");

        assertEnded(fake, "DEFERRED", "not offered", "drain resume");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$Fake.offersAgain = $true",
                "$Fake.after.install = '$Fake.history = @()'",
                "$Fake.after.install = '$Fake.history = @(); $Fake.packages.Clear(); $Fake.silentlyInstalled = \"KB5052105\"'"
            })
    void aHotpatchIsVerifiedIfItIsOfferedAgainOrOnlyItsPackageOrASearchShowsIt(String when) throws IOException {
        assertEnded(hotpatch(when + "; Run"), "INSTALLED", HOTPATCH, "install");
    }

    @Test
    void licenceTermsAreAcceptedBeforeTheDrain() throws IOException {
        assertEnded(baseline("$Fake.eula = $true; Cycle"), "RESTARTED", BASELINE, "accept " + UPDATED);
    }

    @ParameterizedTest
    @CsvSource({"false, RESTARTED, ' drain install restart resume'", "true, DEFERRED, ''"})
    void aMandatoryRestartIsCarriedOutFirstAndOnlyOnce(boolean sticks, String outcome, String calls)
            throws IOException {
        JsonNode fake = baseline(
                "$Fake.restartFirst = $true; $Fake.restartFirstSticks = $%b; Cycle; Note; Cycle".formatted(sticks));

        assertThat(fake.path("noted").asText()).isEqualTo("drain restart resume");
        assertThat(calls(fake)).isEqualTo("drain restart resume" + calls);
        assertThat(server.log())
                .containsPattern("Reported DEFERRED .*required a restart first")
                .contains("Reported " + outcome + " " + BASELINE + (sticks ? " Windows still" : ""))
                .doesNotContain("Reported FAILED");
        assertThat(fake.at("/service/slotUntilMs").asLong(-1)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"logon, 30", "servicing, 90"})
    void rolesReturnOnlyAfterTheSecondServicingRestart(String sign, int minutes) throws IOException {
        JsonNode fake =
                baseline("$Fake.secondRestart = '%s'; Cycle; Run %d; Note; Start-Fake; Run".formatted(sign, minutes));

        assertThat(fake.path("noted").asText()).isEqualTo("drain install restart");
        assertEnded(fake, "RESTARTED", BASELINE, UPDATED);
    }

    @Test
    void resumingIsRetriedBeyondThreeAttempts() throws IOException {
        JsonNode fake = baseline("$Fake.resumeFails = $true; Cycle; Run; Run; Run; $Fake.resumeFails = $false; Run");

        assertEnded(fake, "RESTARTED", BASELINE, UPDATED);
    }

    private JsonNode baseline(String steps) throws IOException {
        return after("Set-FakeVersion 2025", BASELINE, steps);
    }

    private JsonNode hotpatch(String steps) throws IOException {
        return after("", HOTPATCH, steps);
    }

    /// Returns the fake Windows, with the fake services under `service`.
    ///
    /// @param steps `Run` is one run of the scheduled task, and fails the test if it fails. `Cycle`
    ///     has a boot between two runs. `Note` records what has been done to the machine so far.
    private JsonNode after(String preparation, String kb, String steps) throws IOException {
        server = Server.create(SHELL, folder, "sql-1");
        return Json.parse(server.inModule("""
            . $FakeFolder/FakeService.ps1
            function Sync-Status { }
            function Watch-Machine { }
            function Run([int] $AfterMinutes) {
                $Memory.Clear(); $Fake.nowMs += $AfterMinutes * $MinuteMs; $null = Invoke-HotfleetRun 3>$null
            }
            function Cycle { Run; Start-Fake; Run }
            function Note { $Fake.noted = "$($Fake.calls)" }
            %s; Initialize-FakeAgent INSTALL %s -InCluster; $Fake.service.issuedMs = $Fake.nowMs
            %s
            Format-Fake""".formatted(preparation, kb, steps)));
    }

    private static String calls(JsonNode fake) {
        return String.join(
                " ", fake.path("calls").valueStream().map(JsonNode::asText).toList());
    }

    private void assertEnded(JsonNode fake, String outcome, String reason, String calls) throws IOException {
        assertThat(server.log().lines())
                .anyMatch(line -> line.contains("Reported " + outcome) && line.contains(reason));
        assertThat(calls(fake)).isEqualTo(calls);
        assertThat(fake.at("/service/outcome").asText()).isEqualTo(outcome);
        assertThat(fake.at("/service/reports"))
                .filteredOn(report -> report.asText().startsWith(outcome))
                .hasSize(1);
        assertThat(fake.at("/service/slotUntilMs").asLong(-1)).isZero();
    }
}
