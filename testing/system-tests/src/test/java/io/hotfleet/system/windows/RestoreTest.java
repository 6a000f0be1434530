package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.Service;
import io.hotfleet.stack.supervisor.StackStatus;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// A backup is taken during a rollout, the machines go on, and the backup is restored into an empty home.
@BesideSharedStack
@ExtendWith(AgentStack.class)
@Order(SharedStack.SPOILS_ITS_STACK)
class RestoreTest {
    private static final Cli LOST = AgentStack.CLI;
    private static final Cli RESTORED = Cli.inTarget("restored home");
    private static final String JANUARY = "/rollouts/2025-01-windows-server-2025";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    /// Its administrator's token is issued before the backup, as are the machines' keys and tokens.
    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @RegisterExtension
    static final AfterAllCallback STOP = context -> {
        AgentStack.discard(context);
        RESTORED.run("down");
    };

    @Test
    void theRolloutFinishesWithoutASecondRestart(@TempDir Path folder) throws IOException {
        RESTORED.beginAnew();
        String[] up = upOnTheSamePorts();
        Server first = withAgent(fleet.enter(BASELINE, "{}", "sql-1", "sql-2", "sql-3"));
        Server second = withAgent(fleet.server("sql-2"));
        Server third = withAgent(fleet.server("sql-3"));
        String backup = folder.resolve("backup.zip").toString();

        begin(first, "sql-1");
        run(LOST, "backup", backup);
        finish(first);
        begin(second, "sql-2");
        run(LOST, "down");
        run(RESTORED, "restore", backup);
        run(RESTORED, up);

        run(RESTORED, "audit", "verify");
        assertThat(RESTORED.run("fleet", "show", fleet.name()).out())
                .contains("restored from a backup", "waiting for the state of sql-1, sql-2, sql-3");
        assertThat(fleet.patch("GET", "/changes", null).path("items")).isEmpty();
        first.run().succeeded();
        third.run().succeeded();
        assertThat(RESTORED.run("fleet", "show", fleet.name()).out())
                .contains("paused", "waiting for the state of sql-2\n");
        finish(second);
        run(RESTORED, "fleet", "resume", fleet.name());
        begin(third, "sql-3");
        finish(third);
        OwnStack.await(
                () -> fleet.patch("GET", JANUARY, null).path("state").asText().equals("FINISHED"));

        assertThat(fleet.patch("GET", "/machines", null).findValuesAsText("kb")).containsOnly(BASELINE);
        for (Server server : List.of(first, second, third)) {
            server.run().succeeded();
            assertThat(server.calls()).isEqualTo("drain install restart resume");
            assertThat(server.log()).containsOnlyOnce("Received command").containsOnlyOnce("was restored");
        }
        run(RESTORED, "audit", "verify");
    }

    private static String[] upOnTheSamePorts() {
        StackStatus lost = new OwnStack(LOST).status();
        Stream<String> ports = Stream.of(Service.values()).map(service -> "--%s-port=%d"
                .formatted(service.database(), URI.create(lost.url(service)).getPort()));
        return Stream.concat(Stream.of("up"), ports).toArray(String[]::new);
    }

    private static Server withAgent(Server server) throws IOException {
        server.install("").succeeded();
        return server;
    }

    /// Up to the restart.
    private void begin(Server server, String name) throws IOException {
        fleet.awaitCommand(name);
        server.run().succeeded();
        assertThat(server.calls()).isEqualTo("drain install restart");
    }

    private static void finish(Server server) throws IOException {
        server.boot();
        server.run().succeeded();
    }

    private static void run(Cli cli, String... arguments) {
        Cli.Result result = cli.run(arguments);
        assertThat(result.exitCode())
                .as("%s says %s", arguments[0], result.err())
                .isZero();
    }
}
