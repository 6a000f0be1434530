package io.hotfleet.system.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// licensing-service entitles a node, patch-service rolls a hotpatch out to it, and node-simulator applies it.
@ExtendWith(SharedStack.class)
class RolloutThroughTheSuiteTest {
    private static final String HOTPATCH = "KB5064010";
    private static final int VBS_CONFIGURED = 1;
    private static final int VBS_RUNNING = 2;

    private final String token = SharedStack.token(SharedStack.CLI);

    @AfterEach
    void deleteFleet() {
        succeed("fleet", "delete", "through", "--yes");
    }

    @Test
    void onlyTheNodeThatRunsVbsIsPatchedInMemory(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("fleet.yaml"), """
                fleet: through
                defaults: {kb: KB5062553, window: {day: wednesday, start: "02:00", hours: 6, zone: UTC}}
                servers: [web, {name: no-vbs, vbs: configured}]
                policy: {rings: [{name: all, share: 100%}]}
                """);

        succeed("apply", "--simulate", "--from=2025-08", file.toString());
        succeed("fleet", "resume", "through");
        succeed("rollout", "status", "through", "2025-08-windows-server-2025", "--watch");

        // The fleet's clock keeps running, so the nodes are read as they were when the rollout had reached them.
        JsonNode hotpatch = firstUpdate("web");
        assertThat(hotpatch.path("kb").asText()).isEqualTo(HOTPATCH);
        JsonNode web = after(hotpatch, "web");
        assertThat(web.at("/vbs/status").asInt()).isEqualTo(VBS_RUNNING);
        assertThat(web.hasNonNull("entitledUntil")).as("%s", web).isTrue();
        assertThat(web.at("/disk/release").asText()).isEqualTo("KB5062553");
        assertThat(web.at("/memory/patchKiB").asInt()).isPositive();
        assertThat(after(hotpatch, "web/hooks").path("items")).isNotEmpty().allSatisfy(hook -> {
            assertThat(hook.path("kb").asText()).isEqualTo(HOTPATCH);
            assertThat(hook.path("state").asText()).isEqualTo("active");
        });

        JsonNode cumulative = firstUpdate("no-vbs");
        assertThat(cumulative.path("outcome").asText()).isEqualTo("RESTARTED");
        JsonNode restarted = after(cumulative, "no-vbs");
        assertThat(restarted.at("/vbs/status").asInt()).isEqualTo(VBS_CONFIGURED);
        assertThat(restarted.requiredAt("/memory/hooks").asInt()).isZero();
        assertThat(restarted.requiredAt("/memory/patchKiB").asInt()).isZero();
    }

    private JsonNode firstUpdate(String machine) {
        return get(LiveStack.PATCH, "machines/" + machine + "/updates")
                .path("items")
                .valueStream()
                .filter(update -> update.path("at").asText().startsWith("2025-08"))
                .findFirst()
                .orElseThrow();
    }

    private JsonNode after(JsonNode update, String below) {
        return get(
                LiveStack.SIMULATOR,
                "nodes/" + below + "?at=" + update.required("at").asText());
    }

    private JsonNode get(String service, String below) {
        return new Api(SharedStack.url(service), token, null).get("fleets/through/" + below);
    }

    private static void succeed(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    }
}
