package io.hotfleet.benchmarks.live;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.postgres.ServiceDatabases;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.Ports;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.supervisor.StackLease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Kills the database while nodes report, and promotes its synchronous standby. patch-service has to find it by itself:
/// for reports, for its leadership, for word of new commands, and at its next start.
public final class FailoverBench {
    private static final int REPORTS_EACH = 200;
    private static final String LISTENING =
            "select count(*) from pg_stat_activity where application_name like 'hotfleet-changes %'";

    private FailoverBench() {}

    public static void main(String[] arguments) {
        System.exit(RunningStack.use(false, FailoverBench::run) ? 0 : 1);
    }

    private static boolean run(StackLease lease) {
        Home home = Home.current();
        PostgresServer primary = server(home, "primary");
        PostgresServer standby = server(home, "standby");
        List<Child> servers = primary.startWithStandby(standby, _ -> {});
        try {
            ServiceDatabases.prepare(primary.admin(), home.secrets(), "");
            Map<String, String> settings = Map.of(
                    "HOTFLEET_DB_PORT",
                    Integer.toString(primary.admin().port()),
                    "HOTFLEET_DB_STANDBYS",
                    standby.admin().shown());
            try (PatchProcess patch = new PatchProcess(home, lease, settings)) {
                return failOver(patch, new Postgres(patch.settings(), lease), servers.getFirst(), standby);
            }
        } finally {
            servers.forEach(FailoverBench::kill);
        }
    }

    private static boolean failOver(PatchProcess patch, Postgres postgres, Child primary, PostgresServer standby) {
        ReportingFleet fleet = new ReportingFleet(patch, postgres);
        fleet.awaitReports(REPORTS_EACH);
        kill(primary);
        standby.promote();
        fleet.awaitReports(REPORTS_EACH);
        Duration outage = fleet.longestWait();
        patch.await("the notification of new commands", () -> postgres.number(LISTENING) > 0);
        LiveFleet.behind(patch.client(), "behind", 1).firstCommands();
        System.out.println("the leader is issuing commands again");
        patch.kill();
        patch.start();
        fleet.awaitReports(1);
        return fleet.end("1 failover, longest outage %,d ms".formatted(outage.toMillis()));
    }

    /// With the stack's passwords.
    private static PostgresServer server(Home stack, String name) {
        Home home = new Home(stack.folder().resolve(name), stack.checkout()).prepare();
        try {
            Files.copy(stack.secrets(), home.secrets(), StandardCopyOption.COPY_ATTRIBUTES);
        } catch (IOException e) {
            throw Failure.of("cannot write " + home.secrets(), e);
        }
        return PostgresServer.prepare(home, stack.records(), Ports.free(), _ -> {});
    }

    /// With all its sessions, so that none of them sends the standby what it still has.
    private static void kill(Child server) {
        if (server.alive()) {
            List<ProcessHandle> sessions = ProcessHandle.of(server.mark().pid()).stream()
                    .flatMap(ProcessHandle::descendants)
                    .toList();
            server.mark().kill();
            sessions.forEach(ProcessHandle::destroyForcibly);
        }
        server.forget();
    }
}
