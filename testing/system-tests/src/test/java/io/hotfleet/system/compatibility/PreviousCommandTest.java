package io.hotfleet.system.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.Service;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.PublicStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The command of the newest recorded release, built from the repository's history, works with
/// today's services through their gateway.
@BesideSharedStack
@Tag("slow")
class PreviousCommandTest {
    private static final String WINDOW = "window: \"saturday 22:00-04:00 UTC\"";
    private static final Cli TODAY = Cli.inTarget("previous command stack");

    private static PublicStack stack;
    private static Cli previous;

    @BeforeAll
    static void signIn() throws IOException {
        previous = new Cli(
                Cli.inTarget("previous command home").home(),
                null,
                built(Release.newest().commit()));
        stack = PublicStack.start(TODAY, Map.of());
        // A cold gateway's first handshake can outlast the command's time limit for connecting.
        stack.certificate();
        Cli.Result login = previous.start(
                        Map.of("HOTFLEET_TOKEN", stack.token()),
                        "login",
                        "--server=" + stack.url(),
                        "--ca-cert=" + stack.caCert())
                .await();
        assertThat(login.exitCode()).as("%s", login).isZero();
    }

    @AfterAll
    static void stop() {
        TODAY.run("down");
    }

    @Test
    void itChecksRehearsesAndImports() throws IOException {
        String file = file("checked.yaml", "fleet: checked\nservers: [a]\n");
        String simulator = "--server=" + stack.url(Service.SIMULATOR);
        String authority = "--ca-cert=" + stack.caCert();
        Map<String, String> token = Map.of("HOTFLEET_TOKEN", stack.token());
        String images = file("images.json", """
                {"images": [{"publisher": "p", "offer": "o", "sku": "s", "hotpatch": true}]}""");

        assertThat(run(token, "check", file, simulator, authority)).contains("can be hotpatched");
        assertThat(run(token, "rehearse", file, "--from=2026-10", "--to=2026-11", simulator, authority))
                .containsIgnoringCase("restarts");
        assertThat(run(token, "import", images, "--server=" + stack.url(), authority))
                .contains("1 added");
        assertThat(run(token, "audit", "verify", "--server=" + stack.url(), authority))
                .contains("intact");
    }

    @Test
    void itSteersAFleetOfRealMachines() throws IOException {
        String text = """
                fleet: real
                defaults: {kb: KB5122871, %s}
                clusters: [{name: sql, nodes: 2, witness: cloud}]
                servers: [web-1, web-2]
                policy: {failureGate: auto}
                """.formatted(WINDOW);
        assertThat(run("apply", file("real.yaml", text))).contains("was created");
        String edited = file("real.yaml", text.replace("web-2", "web-2, web-3"));
        assertThat(run("apply", "--dry-run", edited)).contains("web-3");
        run("apply", edited);

        run("hold", "add", "audit", "--fleet=real", "--machine=web-1", "--reason=books");
        run("release", "block", "KB5131080", "--fleet=real", "--reason=faulty");
        run("fleet", "resume", "real");

        assertThat(run("hold", "list", "--fleet=real")).contains("books");
        assertThat(run("fleet", "show", "real")).contains("sql");
        assertThat(run("machine", "list", "real")).containsPattern("(?m)^web-3 ");
        assertThat(run("machine", "show", "real", "sql-1")).contains("KB5122871");
        assertThat(run("plan", "--fleet=real")).contains("Update plan for real");
        assertThat(run("fleet", "export", "real")).contains("failureGate");
        run("fleet", "delete", "real", "--yes");
    }

    @Test
    void itFollowsAndReportsASimulatedRollout() throws IOException {
        String rollout = "2026-11-windows-server-2025";
        String file = file("simulated.yaml", """
                fleet: simulated
                defaults: {kb: KB5126646, %s}
                servers: [a, b]
                policy: {outOfBand: none}
                """.formatted(WINDOW));
        run("apply", "--simulate", "--from=2026-11", file);
        run("fleet", "resume", "simulated");
        run("rollout", "status", "simulated", rollout, "--watch");
        run("fleet", "pause", "simulated");

        assertThat(run("rollout", "list", "simulated")).contains(rollout);
        assertThat(run("machine", "show", "simulated", "a")).contains("KB5131077");
        assertThat(run("report", "simulated", "--month=2026-11")).contains("November 2026");
        run("fleet", "delete", "simulated", "--yes");
    }

    /// A later run finds the command built.
    private static Path built(String commit) throws IOException {
        Path checkout = Path.of("target", "release-" + commit).toAbsolutePath();
        if (!Files.exists(checkout.resolve("cli/target/cli.jar"))) {
            String archive = checkout + ".tar";
            execute(List.of("git", "archive", "--output=" + archive, commit));
            execute(List.of(
                    "tar",
                    "-xf",
                    archive,
                    "-C",
                    Files.createDirectories(checkout).toString()));
            Cli.Result build = new Cli(checkout.resolve("target/home"), null, checkout)
                    .start(Map.of("HOTFLEET_NO_BUILD", ""), "build", "cli")
                    .await();
            assertThat(build.exitCode()).as("%s", build).isZero();
        }
        return checkout;
    }

    private static String execute(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .directory(Cli.ROOT.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue())
                .as("%s needs a clone with its whole history: %s", command, output)
                .isZero();
        return output;
    }

    private static String file(String name, String text) throws IOException {
        return new OwnStack(previous).file(name, text);
    }

    private static String run(String... arguments) {
        return run(Map.of(), arguments);
    }

    private static String run(Map<String, String> environment, String... arguments) {
        Cli.Result result = previous.start(environment, arguments).await();
        assertThat(result.exitCode()).as("%s: %s", List.of(arguments), result).isZero();
        return result.out();
    }
}
