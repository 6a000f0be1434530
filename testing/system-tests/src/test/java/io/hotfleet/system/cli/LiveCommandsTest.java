package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Every command for live fleets, against the real services and simulated nodes.
@ExtendWith(SharedStack.class)
@Tag("slow")
class LiveCommandsTest {
    private static final String FLEET = "live-commands";
    private static final String NOVEMBER = "2026-11-windows-server-2025";
    private static final String HOTPATCH = "KB5131077";
    private static final String CUMULATIVE = "KB5131080";
    private static final Path EXAMPLE = Cli.ROOT.resolve("examples/fabrikam.yaml");

    @TempDir
    private Path folder;

    @AfterEach
    void deleteFleet() {
        SharedStack.CLI.run("fleet", "delete", FLEET, "--yes");
    }

    @Test
    void liveFleetHasTheVerdictsOfACheck() {
        Path file = Path.of("src/test/resources/live/fabrikam-november.yaml").toAbsolutePath();
        apply(file);

        JsonNode overview = json("fleet", "show", FLEET).get("overview");

        assertThat(out("check", file.toString(), "--at=2026-11-30")).contains("106 of 130");
        assertThat(overview.get("status")).isEqualTo(Json.parse("{\"eligible\":106,\"blocked\":24,\"unknown\":0}"));
        assertThat(out("machine", "list", FLEET, "--status=blocked", "--search=CU-")
                        .lines()
                        .skip(1))
                .hasSize(10)
                .allMatch(line -> line.matches(
                        "cu-\\d+ +\\d{4}-.* UTC if resumed +- +blocked +BASELINE +off +KB5131080 +compliant .*"));
        assertThat(out("machine", "list", FLEET, "--status=eligible", "--csv").lines())
                .hasSize(1 + 106);
        assertThat(out("machine", "show", FLEET, "NOVBS-01")).contains("novbs-01", "not eligible", "VBS_NOT_RUNNING");
        assertThat(out("machine", "show", FLEET, "NOVBS-01")
                        .lines()
                        .skip(1)
                        .findFirst()
                        .orElseThrow())
                .matches("Next update: .*\\d\\d:\\d\\d.*, with a restart, if the fleet is resumed now");
        assertThat(out("fleet", "show", FLEET)).containsSubsequence("State:", "Needs you:", "Machines:     130");
    }

    @Test
    void machineOfALargeFleetHasItsNextUpdate() throws IOException {
        Path file = Files.writeString(folder.resolve("large.yaml"), """
                zone: UTC
                defaults: {kb: up-to-date, window: "saturday 20:00-04:00"}
                servers: [{name: "s-[0001-2001]"}]
                """);
        apply(file);

        assertThat(out("machine", "show", FLEET, "s-2001")).containsPattern("Next update: .*\\d\\d:\\d\\d");
        assertThat(out("machine", "list", FLEET, "--search=s-2001")).containsPattern("s-2001 +\\d{4}-.* if resumed");
    }

    @Test
    void rolloutIsSteeredAndWatchedToItsEnd() {
        apply(EXAMPLE);
        assertThat(out("fleet", "list")).containsPattern(FLEET + " +paused +simulated");
        assertThat(exitCode("rollout", "status", FLEET, "--watch")).isEqualTo(4);

        out("hold", "add", FLEET, "Year end", "--cluster=sql", "--until=2099-01-05T18:00Z", "--reason=accounts");
        assertThat(out("hold", "list", FLEET))
                .containsPattern("Year-end +cluster sql .* 2099-01-05 18:00 UTC +accounts");
        assertThat(exitCode("hold", "add", FLEET, "Year end", "--until=1h")).isEqualTo(2);
        out("hold", "remove", FLEET, "Year end");
        assertThat(json("hold", "list", FLEET).get("items")).isEmpty();

        out("release", "block", HOTPATCH, "--fleet=" + FLEET, "--reason=under test");
        assertThat(out("release", "show", HOTPATCH)).contains("for fleet " + FLEET, "under test");
        assertThat(out("release", "list")).contains("blocked for fleet " + FLEET);
        assertThat(exitCode("release", "unblock", HOTPATCH)).isEqualTo(2);
        out("release", "unblock", HOTPATCH, "--fleet=" + FLEET);

        assertThat(out("rollout", "skip", FLEET, "--machine=web-01,web-02")).contains("2 skipped");
        out("rollout", "offer", FLEET, "--machine=web-01", "--machine=web-02");

        out("rollout", "expedite", FLEET, "--soak=2h", "--allow-restarts", "--yes");
        assertThat(out("rollout", "status", FLEET)).contains("soaks of at most 2h; restarts at any time until");
        assertThat(out("rollout", "expedite", FLEET, "--cancel")).contains("is not expedited");

        assertThat(out("rollout", "decide", FLEET)).contains("awaits no decision");
        out("rollout", "pause", FLEET, "--reason=one more look");
        assertThat(out("rollout", "status", FLEET))
                .contains("paused (by " + System.getProperty("user.name") + "): one more look")
                .contains(HOTPATCH + ", hotpatch, no restart", "fixed by KB5138318");
        out("rollout", "resume", FLEET, "2026-11");
        assertThat(out("rollout", "pause", FLEET, "2026-11", "--all-products")).contains(NOVEMBER, "): paused");
        assertThat(out("rollout", "resume", FLEET, "2026-11", "--all-products")).contains("): resumed");
        assertThat(out("rollout", "list", "--active")).containsPattern(FLEET + " +" + NOVEMBER);

        out("fleet", "resume", FLEET);
        assertThat(out("rollout", "status", FLEET, "--watch", "--timeout=8m")).contains("finished, 20 of 20 done");

        out("fleet", "pause", FLEET, "--reason=done");
        assertThat(out("fleet", "show", FLEET)).containsPattern("paused by .*: done");
        assertThat(exitCode("fleet", "delete", FLEET)).isEqualTo(2);
        out("fleet", "delete", FLEET, "--yes");
        assertThat(out("fleet", "list")).doesNotContain(FLEET);
    }

    @Test
    void stoppedRolloutShowsItsFailuresAndIsUndone() {
        apply(EXAMPLE, "--faulty=" + HOTPATCH);
        out("fleet", "resume", FLEET);

        Cli.Result stopped = SharedStack.CLI.run("rollout", "status", FLEET, "--watch", "--timeout=4m");
        assertThat(stopped.exitCode()).as("%s", stopped).isEqualTo(3);
        assertThat(stopped.out()).containsPattern(HOTPATCH + " +unexpected restart");
        assertThat(stopped.out()).contains("rollout undo " + FLEET + " " + HOTPATCH);
        assertThat(out("rollout", "undo", FLEET, CUMULATIVE, "--dry-run")).contains("This blocks " + CUMULATIVE);
        assertThat(exitCode("rollout", "resume", FLEET, CUMULATIVE)).isEqualTo(2);
        assertThat(out("rollout", "list", FLEET)).containsPattern("stopped .* \\d+ unhealthy");
        assertThat(out("machine", "list", FLEET, "--unhealthy")).contains("had a stop error with " + HOTPATCH);
        assertThat(out("rollout", "accept", FLEET)).contains("accepted)", "rollout resume");

        assertThat(exitCode("rollout", "undo", FLEET)).isEqualTo(2);
        out("rollout", "undo", FLEET, "--yes", "--reason=crashes");
        assertThat(exitCode("rollout", "status", FLEET, HOTPATCH, "--watch", "--timeout=4m"))
                .isEqualTo(5);
        assertThat(json("machine", "list", FLEET, "--kb=" + HOTPATCH).get("items"))
                .isEmpty();

        assertThat(out("release", "unblock", HOTPATCH, "--fleet=" + FLEET))
                .contains("rollout resume " + FLEET + " " + NOVEMBER);
        assertThat(out("rollout", "resume", FLEET, NOVEMBER)).contains("is running");
    }

    @Test
    void rolloutIsApprovedWithAReference() {
        apply(EXAMPLE);
        assertThat(exitCode("rollout", "status", FLEET, "--watch")).isEqualTo(4);
        assertThat(exitCode("rollout", "approve", FLEET, NOVEMBER)).isEqualTo(2);

        JsonNode approval = json("rollout", "approve", FLEET, HOTPATCH, "--reference=CHG0030017");

        assertThat(approval.path("rollout").asText()).isEqualTo(NOVEMBER);
        assertThat(approval.path("reference").asText()).isEqualTo("CHG0030017");
        assertThat(out("rollout", "approve", FLEET, NOVEMBER, "--reference=CHG0030017"))
                .contains("is approved");
    }

    @Test
    void dryRunOfAnImportNamesTheFleet() throws IOException {
        apply(EXAMPLE);
        Path release = Files.writeString(folder.resolve("release.json"), """
                [{"product": "windows-server-2025", "month": "2040-01", "releaseDate": "2040-01-10", "kind": "BASELINE",
                  "kb": "KB9400001", "planned": true, "restart": "ALWAYS", "track": "SETS", "baseline": "KB9400001"}]""");

        assertThat(out("import", "--dry-run", release.toString())).contains("""
                Live fleet live-commands would act on this import (once it is resumed):
                  KB9400001: install on up to 20 machines, with a restart, from 2040-01-10
                """);
    }

    @Test
    void abortNeedsConfirmation() {
        apply(EXAMPLE);
        assertThat(exitCode("rollout", "status", FLEET, "--watch")).isEqualTo(4);

        assertThat(exitCode("rollout", "abort", FLEET, NOVEMBER)).isEqualTo(2);
        assertThat(exitCode("rollout", "status", FLEET)).isZero();
        out("rollout", "abort", FLEET, NOVEMBER, "--yes");
        assertThat(exitCode("rollout", "status", FLEET)).isEqualTo(3);
    }

    @Test
    void savedTokenIsUsedOnlyForItsAddresses() throws IOException {
        apply(EXAMPLE);
        Cli remote = new Cli(folder.resolve("home"), null);
        String patch = SharedStack.url("patch-service");
        String token = out("token", "--role=operator", "--fleet=" + FLEET).strip();

        Cli.Result login = remote.start(
                        Map.of("HOTFLEET_TOKEN", token),
                        "login",
                        "--server=" + SharedStack.url("licensing-service"),
                        "--server=" + patch)
                .await();

        assertThat(login.exitCode()).as("%s", login).isZero();
        assertThat(Files.getPosixFilePermissions(remote.home().resolve("login.json")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        // The token covers one fleet, so its name may be omitted.
        assertThat(remote.run("machine", "list").out()).contains("web-01");
        assertThat(remote.run("rollout", "list", "--server=" + patch).exitCode())
                .isZero();
        assertThat(remote.run("fleet", "list", "--server=" + patch.replace("127.0.0.1", "localhost"))
                        .exitCode())
                .isEqualTo(1);
        assertThat(remote.run("fleet", "list", "--server=" + SharedStack.url("node-simulator"))
                        .err())
                .anyMatch(line -> line.contains("needs the address of patch-service"));
        assertThat(remote.run("logout").exitCode()).isZero();
        assertThat(remote.run("fleet", "list").err()).anyMatch(line -> line.contains("no stack is running"));
    }

    private static void apply(Path file, String... options) {
        out(Stream.concat(
                        Stream.of("apply", file.toString(), "--simulate", "--from=2026-11", "--fleet=" + FLEET),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private static JsonNode json(String... arguments) {
        return Json.parse(
                out(Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray(String[]::new)));
    }

    private static String out(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode())
                .as("%s: %s", String.join(" ", arguments), result)
                .isZero();
        return result.out();
    }

    private static int exitCode(String... arguments) {
        return SharedStack.CLI.run(arguments).exitCode();
    }
}
