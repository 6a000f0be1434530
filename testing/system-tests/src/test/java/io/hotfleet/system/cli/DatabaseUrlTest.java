package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.Ports;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A PostgreSQL of the user's own in place of the embedded one.
@BesideSharedStack
class DatabaseUrlTest {

    private static final String CONTOSO =
            Cli.ROOT.resolve("examples/contoso.yaml").toString();

    @TempDir
    private Path parent;

    @Test
    void givesTheSameReportAndStartsNoPostgresql() throws Exception {
        Home somewhere = new Home(parent.resolve("theirs"), parent).prepare();
        PostgresServer server = PostgresServer.prepare(somewhere, somewhere.records(), Ports.free(), _ -> {});
        Child theirs = server.start(_ -> {});
        try {
            Cli cli = new Cli(parent.resolve("ours"), url(server.admin()));

            Cli.Result result = rehearseOnAStack(cli);

            assertThat(result.err()).isEmpty();
            assertThat(result.out()).isEqualTo(documented());
            Home home = new Home(cli.home(), Cli.ROOT);
            assertThat(home.log("patch-service")).exists();
            assertThat(home.log(PostgresServer.NAME)).doesNotExist();
            assertThat(theirs.alive()).isTrue();
        } finally {
            theirs.signal();
            theirs.awaitEnd();
        }
    }

    private static Cli.Result rehearseOnAStack(Cli cli) {
        try {
            SharedStack.up(cli, Map.of());
            return SharedStack.rehearseOnServices(cli, CONTOSO, "--from=2025-01", "--json=-", "--quiet");
        } finally {
            cli.run("down");
        }
    }

    private static String documented() throws IOException {
        return Files.readString(Cli.ROOT.resolve("testing/contract/simulator/report.json"));
    }

    private static String url(DatabaseAddress admin) {
        String password = URLEncoder.encode(admin.password(), StandardCharsets.UTF_8);
        return "postgresql://%s:%s@%s/".formatted(admin.user(), password, admin.shown());
    }
}
