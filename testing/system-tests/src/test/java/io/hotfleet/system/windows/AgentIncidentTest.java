package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.HOTPATCH;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.OwnStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the agent sends to the real patch-service after a crash, a return to a snapshot or a new installation.
@ExtendWith(AgentStack.class)
@BesideSharedStack
class AgentIncidentTest {
    private static final String RESTART = "RESTARTED KB5052105 restarted without a command ";
    private static final String AT_BASELINE = "ONLINE KB5050009 present; build 26100.2894";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    private Server server;

    @BeforeEach
    void enrol() throws IOException {
        server = fleet.enter(HOTPATCH, "{\"ifRestartNeeded\": \"hold\"}", "web-1");
        fleet.entitle();
        server.install("").succeeded();
        fleet.awaitCommand("web-1");
    }

    @Test
    void eachRestartIsReportedOnceWithItsWorstCause() throws IOException {
        String dump = "Add-FakeEvent WER-SystemErrorReporting 1001";
        assertThat(sentAfter("")).containsExactly(AT_BASELINE, "INSTALLED KB5052105");

        assertThat(sentAfter("Start-Fake stop-error; Start-Fake")).containsExactly(RESTART + "STOP_ERROR");
        assertThat(sentAfter(dump + "; $Fake.nowMs += 7200000")).isEmpty();
        assertThat(fleet.standing("web-1")).containsExactly(HOTPATCH, 1, 1);
        OwnStack.await(() -> fleet.patch("GET", WindowsFleet.FEBRUARY + "/units", null)
                .findValuesAsText("kind")
                .contains("RESTARTED"));
        assertThat(sentAfter("Start-Fake")).containsExactly(RESTART + "CLEAN");
        fleet.network().loseOneAnswerTo("reporting");
        assertThat(sentAfter("Start-Fake power-loss")).containsExactly(RESTART + "POWER_LOSS");
        assertThat(sentAfter(dump)).containsExactly(RESTART + "STOP_ERROR");
        assertThat(sentAfter("Start-Fake stop-error; $Fake.eventLogAway = $true"))
                .containsExactly(RESTART + "UNKNOWN");
        assertThat(sentAfter("$Fake.eventLogAway = $false")).containsExactly(RESTART + "STOP_ERROR");
        assertThat(sentAfter("Start-Fake; $Fake.events = @()")).containsExactly(RESTART + "UNKNOWN");
        assertThat(sentAfter("Install-Fake KB5049622; Start-Fake stop-error; Install-Fake KB5051987"))
                .as("while another restart is pending")
                .containsExactly(RESTART + "STOP_ERROR");
    }

    @Test
    void aStopErrorDuringTheInstallationFollowsItsResult() throws IOException {
        server.set("after", "install", "Start-Fake stop-error; throw 'interrupted'");
        assertThat(server.run().error()).contains("interrupted");

        assertThat(sentAfter("")).containsExactly("INSTALLED KB5052105", RESTART + "STOP_ERROR");
        assertThat(sentAfter("")).isEmpty();
    }

    @Test
    void aCommandThatStaysOpenHidesNoStopError() throws IOException {
        server.set("after", "install", "$Fake.sourceAway = $true; $Fake.packages.Clear()");
        server.run().succeeded();

        assertThat(sentAfter("Start-Fake stop-error")).containsExactly(RESTART + "STOP_ERROR");
        assertThat(sentAfter("$Fake.sourceAway = $false; Add-FakeHotpatch KB5052105"))
                .containsExactly("INSTALLED KB5052105");
    }

    @Test
    void aStopErrorIsChargedToTheHotpatchThatWasRemovedBecauseOfIt() throws IOException {
        server.run().succeeded();

        assertThat(sentAfter("Start-Fake stop-error; $Fake.packages.Clear(); Start-Fake"))
                .containsExactly(
                        RESTART + "STOP_ERROR", "INSTALLED KB5052105 uninstalled; build 26100.2894", AT_BASELINE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Start-Fake power-loss", "$Fake.nowMs += 600000"})
    void aReturnToASnapshotIsNeitherACrashNorARemoval(String comingBack) throws IOException {
        server.install("-ReportOnly").succeeded();
        server.run().succeeded();
        Path state = server.installed().resolve("state/state.json");
        String agent = Files.readString(state);
        ObjectNode disk = server.windows();
        assertThat(sentAfter("Install-Fake KB5052105"))
                .containsExactly("INSTALLED KB5052105", "ONLINE KB5052105 present; build 26100.3107");

        Files.writeString(state, agent);
        server.change(windows -> windows.setAll(disk));

        assertThat(sentAfter(comingBack)).containsExactly(AT_BASELINE);
        assertThat(sentAfter("")).isEmpty();
        assertThat(fleet.standing("web-1")).containsExactly(WindowsFleet.BASELINE, 0, 1);
        fleet.awaitCommand("web-1");
    }

    @Test
    void aBuildThatNoPackageExplainsIsStatedWithoutAnUpdate() throws IOException {
        server.run().succeeded();
        server.change(windows -> windows.findParent("UBR").put("UBR", 3194));

        assertThat(sentAfter("")).containsExactly("ONLINE present; build 26100.3194");
    }

    /// The reports of the next run, each as it was first sent.
    private List<String> sentAfter(String event) throws IOException {
        fleet.network().forgetRequests();
        if (!event.isEmpty()) {
            server.given(event);
        }
        server.run().succeeded();
        Map<Integer, String> sent = new TreeMap<>();
        for (JsonNode report : fleet.network().reports()) {
            sent.putIfAbsent(
                    report.path("seq").asInt(),
                    Stream.of("outcome", "kb", "state", "cause")
                            .filter(report::hasNonNull)
                            .map(field -> report.get(field).asText())
                            .collect(Collectors.joining(" ")));
        }
        return List.copyOf(sent.values());
    }
}
