package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static io.hotfleet.system.windows.WindowsFleet.DECEMBER;
import static io.hotfleet.system.windows.WindowsFleet.HOTPATCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The agent carries out commands of the real patch-service: the slots, the reports, and the network between them.
/// What the agent decides alone is in [AgentDecisionTest].
@ExtendWith(AgentStack.class)
@BesideSharedStack
class AgentCommandTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @Test
    void theNodesOfAClusterRestartOneAfterTheOther() throws IOException {
        Server first = node();
        Server second = fleet.server("sql-2");
        second.install("").succeeded();

        first.run().succeeded();
        first.run().succeeded();
        second.run().succeeded();
        assertThat(first.calls()).isEqualTo("drain install restart");
        assertThat(second.calls()).isEmpty();
        assertThat(fleet.slots()).containsExactly("sql-1");
        first.boot();
        first.run().succeeded();
        fleet.awaitCommand("sql-2");
        cycle(second);

        assertThat(List.of(first.calls(), second.calls())).containsOnly("drain install restart resume");
        assertThat(fleet.standing("sql-1")).containsExactly(BASELINE, 1, 0);
        assertThat(fleet.standing("sql-2")).containsExactly(BASELINE, 1, 0);
        assertThat(fleet.slots()).isEmpty();
    }

    @Test
    void aHotpatchMovesNoRoleAndASecondRunKeepsOutOfIt() throws IOException {
        Server server = hotpatching();
        server.set("after", "install", "Invoke-HotfleetRun");

        server.run().succeeded();
        server.pass(Duration.ofHours(2));
        server.run().succeeded();

        assertThat(server.calls()).isEqualTo("install");
        assertThat(server.log()).containsOnlyOnce("verify");
        assertThat(fleet.standing("sql-1")).containsExactly(HOTPATCH, 0, 1);
    }

    @Test
    void aRestartBeforeTheUpdateIsNotBlamedOnIt() throws IOException {
        Server server = hotpatching();
        server.boot();

        server.run().succeeded();
        server.run().succeeded();

        assertThat(fleet.standing("sql-1")).containsExactly(HOTPATCH, 0, 1);
    }

    @Test
    void whatIfTellsTheCommandAndDoesNothing() throws IOException {
        Server server = node();

        String said = server.call("Invoke-HotfleetAgent.ps1", "-WhatIf").succeeded();

        assertThat(said).contains("install KB5050009 with a restart");
        assertThat(server.calls()).isEmpty();
        assertThat(fleet.slots()).isEmpty();
        assertThat(fleet.reports("PROGRESS")).isZero();
    }

    @Test
    void killedAfterEachChangeItMakesNoneTwice() throws IOException {
        Server server = node();

        for (String call : List.of("drain", "install", "restart", "resume")) {
            server.set("after", call, call.equals("restart") ? "Start-Fake; Stop-Abruptly" : "Stop-Abruptly");
            assertThat(server.run().error()).isEqualTo(PowerShell.KILLED);
        }
        server.run().succeeded();

        assertEnded(server, "RESTARTED", BASELINE, "drain install restart resume");
    }

    @Test
    void withoutAnswersTheNodeIsResumedAndItsReportCountsOnce() throws IOException {
        Server server = node();
        server.run().succeeded();
        server.boot();

        fleet.network().loseAnswersTo("HTTP");
        assertThat(server.run().error()).contains("got no response");
        assertThat(server.calls()).endsWith("resume");
        fleet.network().loseAnswersTo("RESTARTED");
        assertThat(server.run().error()).contains("reports got no response");
        fleet.network().heal();
        server.run().succeeded();

        assertEnded(server, "RESTARTED", BASELINE, "drain install restart resume");
    }

    @Test
    void aCommandThatIsNoLongerOpenRestartsNothingThoughTheSlotIsGranted() throws IOException {
        Server server = node();
        server.script("""
                & (Import-Module '%s/module/Hotfleet.psm1' -PassThru) {
                    $s = Read-State; $s.work = New-Work (Get-OpenCommand); $s.work.command = 999; Save-State $s
                }""".formatted(server.installed())).succeeded();

        server.run().succeeded();

        assertThat(fleet.network().reports().getFirst().path("state").asText())
                .isEqualTo("the command is no longer open");
        assertThat(server.calls()).isEmpty();
        assertThat(fleet.slots()).isEmpty();
    }

    @Test
    void aYesThatIsLostIsANo() throws IOException {
        Server server = node();
        fleet.network().loseAnswersTo("\"holder\"");

        server.run().succeeded();

        assertEnded(server, "DEFERRED", "the request for the slot failed", "");
    }

    @Test
    void theSlotOfAnotherHolderIsLeftToIt() throws IOException {
        Server server = node();
        fleet.patch("PUT", "/slots/sql-1", "{\"holder\": \"anna\"}");

        server.run().succeeded();

        assertThat(server.calls()).isEmpty();
        assertThat(fleet.reports("DEFERRED")).isOne();
        assertThat(fleet.slots()).containsExactly("sql-1");
    }

    @Test
    void aNodeThatFailsDuringTheInstallationPutsOffTheRestart() throws IOException {
        Server server = node();
        fleet.skip("sql-2");
        server.set("after", "install", "$Fake.nodes['sql-2'] = 'Down'");

        server.run().succeeded();
        assertEnded(server, "DEFERRED", "node sql-2 is Down", "drain install resume");
        server.set("nodes", "sql-2", "Up");
        fleet.awaitCommand("sql-1");
        cycle(server);

        assertEnded(server, "RESTARTED", BASELINE, "drain install resume drain restart resume");
    }

    @Test
    void anUpdateThatIsRolledBackHasFailed() throws IOException {
        Server server = node();
        server.set("offers", BASELINE, "rolls-back");

        cycle(server);
        server.run().succeeded();

        assertEnded(server, "FAILED", "may have rolled it back", "drain install restart resume");
        assertThat(fleet.standing("sql-1")).startsWith(DECEMBER);
    }

    @Test
    void afterARequestedRestartVbsIsTold() throws IOException {
        Server server = fleet.enter(HOTPATCH, "{\"ifRestartNeeded\": \"hold\"}", "web-1");
        server.change(windows -> windows.put("vbs", 1));
        server.set("after", "restart", "$Fake.vbs = 2");
        server.install("").succeeded();
        fleet.patch("PUT", "/requests/vbs", "{\"action\": \"RESTART\", \"targets\": [\"web-1\"]}");
        fleet.awaitCommand("web-1");

        cycle(server);

        assertEnded(server, "RESTARTED", "", "restart");
        assertThat(fleet.patch("GET", "/machines/web-1", null).path("vbs").asText())
                .isEqualTo("running");
    }

    @Test
    void anotherKindOfUpdateIsNamedAndIsNoFailure() throws IOException {
        Server server = hotpatching();
        server.given("$Fake.offers = @{ KB5051987 = 'restart' }");

        server.run().succeeded();

        assertEnded(server, "DEFERRED", "not offered by the update source; it offers KB5051987", "");
        assertThat(fleet.network().reports().get(1).path("offered")).hasToString("[\"KB5051987\"]");
        assertThat(fleet.reports("FAILED")).isZero();
    }

    @Test
    void aDeferralWithACodeIsAccepted() throws IOException {
        Server server = node();
        server.given("$Fake.offers.KB5050009 = 'fails'; $Fake.hresult = 0x80070070");

        server.run().succeeded();

        assertEnded(server, "DEFERRED", " failed", "drain install resume");
        assertThat(fleet.network().reports())
                .extracting(report -> report.path("code").asText())
                .contains("DISK_FULL");
    }

    private Server node() throws IOException {
        return told(fleet.enter(BASELINE, "{}", "sql-1", "sql-2"));
    }

    private Server hotpatching() throws IOException {
        Server server = fleet.enter(HOTPATCH, "{\"ifRestartNeeded\": \"hold\"}", "sql-1", "sql-2");
        fleet.entitle();
        return told(server);
    }

    private Server told(Server server) throws IOException {
        server.install("").succeeded();
        fleet.awaitCommand("sql-1");
        return server;
    }

    private static void cycle(Server server) throws IOException {
        server.run().succeeded();
        server.boot();
        server.run().succeeded();
    }

    private void assertEnded(Server server, String outcome, String reason, String calls) throws IOException {
        assertThat(server.log().lines())
                .anyMatch(line -> line.contains("Reported " + outcome) && line.contains(reason));
        assertThat(server.calls()).isEqualTo(calls);
        assertThat(fleet.reports(outcome)).isOne();
        assertThat(fleet.slots()).isEmpty();
    }
}
