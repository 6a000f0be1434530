package io.hotfleet.system.live;

import static io.hotfleet.system.live.LiveStack.LICENSING;
import static io.hotfleet.system.live.LiveStack.PATCH;
import static io.hotfleet.system.live.LiveStack.SIMULATOR;
import static io.hotfleet.system.live.LiveStack.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What happens to a simulated node reaches the other two services, on one clock.
@ExtendWith(SharedStack.class)
class SimulatedMachineTest {

    private static final List<String> NODES = List.of("sql-1", "sql-2", "sql-3");
    private static final int VBS_CONFIGURED = 1;

    private final String token = SharedStack.token(SharedStack.CLI);

    @TempDir
    Path folder;

    @AfterEach
    void deleteFleet() {
        succeed("fleet", "delete", "truth", "--yes");
    }

    @Test
    void aClusterWithoutPowerDoesNotServe() throws IOException {
        apply("clusters: [{name: sql, nodes: 3}]");
        call(PATCH, "PUT", "clock", "{'factor': 0}");

        NODES.forEach(node -> call(SIMULATOR, "POST", "nodes/" + node + "/faults", "{'fault': 'power-loss'}"));

        eventually(
                () -> assertThat(get(PATCH, "clusters/sql").findValue("down")).hasSize(3));
        assertThat(get(PATCH, "clusters/sql").findValue("serves").asBoolean()).isFalse();

        call(PATCH, "PUT", "clock", "{'factor': 600}");

        eventually(
                () -> assertThat(get(PATCH, "summary").path("restarts").asInt()).isEqualTo(3));
        eventually(
                () -> assertThat(get(PATCH, "clusters/sql").findValue("serves").asBoolean())
                        .isTrue());
        assertThat(get(PATCH, "summary").path("quorumLosses").asInt()).isEqualTo(1);
    }

    @Test
    void vbsArcAndTheLicenceLeadToAHotpatchAndTheirLossToLicensing() throws IOException {
        apply("servers: [{name: web, vbs: 'off', arc: disconnected, licence: disabled}]");
        call(PATCH, "PUT", "clock", "{'factor': 600}");

        call(SIMULATOR, "POST", "nodes/web/vbs", "{'enabler': 'registry', 'on': true}");
        awaitFact("vbs", "configured");
        call(SIMULATOR, "POST", "nodes/web/restart", null);
        call(SIMULATOR, "POST", "nodes/web/arc", "{'connected': true}");
        awaitFact("vbs", "running");
        awaitFact("arc", "connected");
        call(LICENSING, "PUT", "machines/web/licence", "{'enabled': true}");
        awaitFact("licence", "enabled");
        call(PATCH, "PUT", "clock", "{'factor': 1}");
        succeed("fleet", "resume", "truth");

        eventually(
                () -> assertThat(get(PATCH, "machines/web").path("hotpatches").asInt())
                        .isPositive());
        succeed("fleet", "pause", "truth");
        Instant patched = Instant.parse(get(PATCH, "clock").path("at").asText());
        assertThat(Instant.parse(get(LICENSING, "clock").path("at").asText())).isAfter(patched.minusSeconds(60));

        call(PATCH, "PUT", "clock", "{'factor': 600}");
        call(SIMULATOR, "POST", "nodes/web/faults", "{'fault': 'vbs-lost'}");
        call(SIMULATOR, "POST", "nodes/web/restart", null);
        awaitFact("vbs", "configured");
    }

    @Test
    void aNodeWithoutVbsRestartsInsteadOfBeingPatchedInMemory() throws IOException {
        apply("servers: [{name: web, vbs: configured}]");

        succeed("fleet", "resume", "truth");
        succeed("rollout", "status", "truth", "2025-08-windows-server-2025", "--watch");

        JsonNode update = get(PATCH, "machines/web/updates")
                .path("items")
                .valueStream()
                .filter(item -> item.path("at").asText().startsWith("2025-08"))
                .findFirst()
                .orElseThrow();
        assertThat(update.path("outcome").asText()).isEqualTo("RESTARTED");
        // The fleet's clock keeps running, so the node is read as it was when the rollout had reached it.
        JsonNode node = get(SIMULATOR, "nodes/web?at=" + update.required("at").asText());
        assertThat(node.at("/vbs/status").asInt()).isEqualTo(VBS_CONFIGURED);
        assertThat(node.requiredAt("/memory/hooks").asInt()).isZero();
        assertThat(node.requiredAt("/memory/patchKiB").asInt()).isZero();
    }

    /// The fleet stays paused, so that no baseline replaces the hotpatch.
    @Test
    void aHotpatchThatIsLostWithVbsIsMissing() throws IOException {
        apply("servers: [web]");
        call(PATCH, "PUT", "clock", "{'factor': 600}");
        call(SIMULATOR, "POST", "nodes/web/updates", "{'kb': 'KB5064010'}");
        eventually(
                () -> assertThat(get(PATCH, "machines/web").path("kb").asText()).isEqualTo("KB5064010"));

        call(SIMULATOR, "POST", "nodes/web/faults", "{'fault': 'vbs-lost'}");
        call(SIMULATOR, "POST", "nodes/web/restart", null);

        eventually(
                () -> assertThat(get(PATCH, "machines/web").path("kb").asText()).isEqualTo("KB5062553"));
    }

    @Test
    void anInstallationByHandAndAPartitionAreReported() throws IOException {
        apply("servers: [web]");
        call(PATCH, "PUT", "clock", "{'factor': 600}");

        call(SIMULATOR, "POST", "nodes/web/updates", "{'kb': 'KB5064010'}");
        eventually(
                () -> assertThat(get(PATCH, "machines/web").path("kb").asText()).isEqualTo("KB5064010"));

        call(SIMULATOR, "POST", "nodes/web/faults", "{'fault': 'partition'}");
        eventually(
                () -> assertThat(get(PATCH, "machines/web").required("online").asBoolean())
                        .isFalse());
        call(SIMULATOR, "POST", "nodes/web/faults", "{'fault': 'partition', 'heal': true}");
        eventually(
                () -> assertThat(get(PATCH, "machines/web").required("online").asBoolean())
                        .isTrue());
    }

    @Test
    void aChangedFileReachesTheNodeAndAnUnchangedOneLeavesItAlone() throws IOException {
        apply("servers: [{name: web, arc: disconnected}]");
        call(PATCH, "PUT", "clock", "{'factor': 600}");
        call(SIMULATOR, "POST", "nodes/web/faults", "{'fault': 'arc-disconnected'}");

        apply("servers: [{name: web, arc: disconnected}]");
        assertThat(get(SIMULATOR, "nodes/web").path("faults").has("arc-disconnected"))
                .isTrue();

        apply("servers: [{name: web, vbs: 'off'}]");
        call(SIMULATOR, "POST", "nodes/web/restart", null);
        eventually(() ->
                assertThat(get(PATCH, "machines/web").path("vbs").asText()).isEqualTo("off"));
        assertThat(get(SIMULATOR, "nodes/web").required("faults")).isEmpty();
        awaitFact("arc", "connected");

        apply("servers: [web]");
        awaitFact("vbs", "configured");
        call(SIMULATOR, "POST", "nodes/web/restart", null);
        awaitFact("vbs", "running");
    }

    private void apply(String machines) throws IOException {
        Path file =
                Files.writeString(folder.resolve("fleet.yaml"), "fleet: truth\ndefaults: {kb: KB5062553}\n" + machines);
        succeed("apply", "--simulate", "--any-time", "--from=2025-08", file.toString());
    }

    private void awaitFact(String fact, String value) {
        eventually(() -> assertThat(
                        get(LICENSING, "machines/web").path("facts").path(fact).asText())
                .isEqualTo(value));
    }

    private JsonNode get(String service, String below) {
        return new Api(SharedStack.url(service), token, null).get("fleets/truth/" + below);
    }

    private void call(String service, String method, String below, String body) {
        new Api(SharedStack.url(service), token, null)
                .change(method, "fleets/truth/" + below, body == null ? null : body.replace('\'', '"'));
    }

    private static void succeed(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    }
}
