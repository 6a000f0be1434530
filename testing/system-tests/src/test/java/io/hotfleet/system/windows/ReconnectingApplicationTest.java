package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.HOTPATCH;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.process.Child;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import io.hotfleet.system.stack.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A hotpatch month with real agents, a real PostgreSQL and an application that never reconnects. The application's
/// server gets the hotpatch; the database's server is not licensed for it, and restarts.
@ExtendWith(AgentStack.class)
@BesideSharedStack
@Order(SharedStack.SPOILS_ITS_STACK)
class ReconnectingApplicationTest {
    private static final String CUMULATIVE = "KB5051987";
    private static final String DB = "erp-db";
    private static final String APP = "erp-app";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    static final AfterAllCallback DISCARD = AgentStack::discard;

    private static PostgresServer database;
    private static Child databaseProcess;

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @AutoClose
    private FragileApplication application;

    private Server db;
    private Server app;

    @BeforeAll
    static void startDatabase() {
        Cli owner = Cli.inTarget("erp database home");
        owner.beginAnew();
        Home home = new Home(owner.home(), Cli.ROOT).prepare();
        database = PostgresServer.prepare(home, home.records(), TestPorts.next(), _ -> {});
        databaseProcess = database.start(_ -> {});
    }

    @AfterAll
    static void stopDatabase() throws InterruptedException {
        databaseProcess.signal();
        databaseProcess.awaitEnd();
    }

    @Test
    void withoutNeedsTheMonthEndsWithADeadApplication() throws Exception {
        enter("[]");

        hotpatchApplication();
        restartDatabase();
        awaitEndOfMonth();

        assertThat(application.works()).isFalse();
        assertThat(application.restarts()).isZero();
    }

    @Test
    void withNeedsTheApplicationWorksAgainEvenAcrossAPause() throws Exception {
        enter("[\"erp-db\"]");

        shutDatabaseDown();
        fleet.patch("POST", "/pause", "{}");
        runApplicationsAgent();
        assertThat(application.restarts()).as("while the database is down").isZero();
        bringDatabaseBack();
        OwnStack.await(() -> fleet.standing(DB).contains(CUMULATIVE));
        runApplicationsAgent();
        assertThat(application.restarts()).as("while the fleet is paused").isZero();
        fleet.patch("POST", "/resume", "{}");
        reconnect();

        assertMonthEndsWell(1);
    }

    @Test
    void theAgentIsKilledBeforeAndAfterItsScriptHasRestartedTheApplication() throws Exception {
        enter("[\"erp-db\"]");
        restartDatabase();
        awaitReconnectCommand();

        for (String moment : List.of("kill-before", "kill-after")) {
            Files.createFile(app.folder().resolve(moment));
            assertThat(app.run().error()).isEqualTo(PowerShell.KILLED);
        }
        reconnect();

        assertMonthEndsWell(2);
    }

    @Test
    void patchServiceIsKilledWhileTheDatabaseIsDownAndBeforeItAcknowledgesTheResult() throws Exception {
        enter("[\"erp-db\"]");

        shutDatabaseDown();
        fleet.killPatchService();
        fleet.awaitPatchService();
        runApplicationsAgent();
        bringDatabaseBack();
        awaitReconnectCommand();
        fleet.network().loseAnswersIf(request -> {
            boolean isResult = request.contains("\"RECONNECTED\"");
            if (isResult) {
                fleet.network().heal();
                fleet.killPatchService();
            }
            return isResult;
        });
        assertThat(app.run().error()).contains("/reports got no response");
        fleet.awaitPatchService();
        db.run().succeeded();
        app.run().succeeded();

        assertMonthEndsWell(1);
    }

    @Test
    void aScriptThatCuresNothingIsAProblemThatNamesTheApplicationAndItsDatabase() throws Exception {
        enter("[\"erp-db\"]");
        app.install("-ReconnectScript '%s'"
                        .formatted(Files.writeString(app.folder().resolve("idle.ps1"), "exit 0")))
                .succeeded();
        restartDatabase();
        awaitReconnectCommand();

        app.run().succeeded();
        app.pass(Duration.ofMinutes(10));
        app.run().succeeded();

        OwnStack.await(() -> !problems().isEmpty());
        assertThat(problems().toString()).contains("billing", DB, APP, "still fail after the reconnect script: login");
        assertThat(reportedOutages()).singleElement().matches(outage -> !outage.has("confirmed"));
        assertThat(application.works()).isFalse();
    }

    private void enter(String needs) throws IOException, SQLException {
        application = new FragileApplication(database.admin());
        fleet.enterServersFor(HOTPATCH, """
                {"rings": [{"name": "all", "sharePercent": 100, "soakMinutes": 0}],
                 "healthChecks": [{"name": "login", "role": "billing-app", "http": "%s/health"}]}""".formatted(application.url()), DB);
        fleet.patch("PUT", "/machines", """
                [{"machine": "erp-app", "product": "windows-server-2025", "kb": "KB5050009", "roles": ["billing-app"]}]""");
        fleet.patch("POST", "/machine-edits", """
                {"machines": ["erp-app"], "application": "billing", "needs": %s}""".formatted(needs));
        db = fleet.server(DB);
        db.given("$Fake.nodes = @{}; $Fake.offers = @{ %s = 'restart' }".formatted(CUMULATIVE));
        db.install("").succeeded();
        app = fleet.server(APP);
        app.given("$Fake.nodes = @{}");
        app.install("-ReconnectScript '%s'".formatted(reconnectScript())).succeeded();
        fleet.entitle(List.of(APP));
        fleet.patch("POST", "/resume", "{}");
    }

    /// Restarts the application. A file named after a moment lets it kill the agent, which is its parent, once.
    private Path reconnectScript() throws IOException {
        return Files.writeString(app.folder().resolve("reconnect.ps1"), """
                function Stop-Agent([string] $Moment) {
                    if (-not (Test-Path "%1$s/$Moment")) { return }
                    Remove-Item "%1$s/$Moment"
                    (Get-Process -Id $PID).Parent.Kill()
                    [Environment]::Exit(1)
                }
                Stop-Agent kill-before
                $null = Invoke-WebRequest -Method Post -Uri '%2$s/restart'
                Stop-Agent kill-after
                """.formatted(app.folder(), application.url()));
    }

    private void restartDatabase() throws IOException, InterruptedException {
        shutDatabaseDown();
        bringDatabaseBack();
    }

    private void shutDatabaseDown() throws IOException, InterruptedException {
        fleet.awaitCommand(DB);
        runApplicationsAgent();
        assertThat(application.works()).isTrue();
        db.run().succeeded();
        assertThat(db.calls()).isEqualTo("install restart");
        stopDatabase();
    }

    private void bringDatabaseBack() throws IOException {
        databaseProcess = database.start(_ -> {});
        assertThat(application.works()).isFalse();
        db.boot();
        db.run().succeeded();
    }

    /// It carries out the hotpatch if that is due by now.
    private void runApplicationsAgent() throws IOException {
        app.run().succeeded();
    }

    private void hotpatchApplication() throws IOException {
        fleet.awaitCommand(APP);
        runApplicationsAgent();
    }

    private void awaitReconnectCommand() {
        fleet.awaitCommand(APP);
        assertThat(fleet.commands(APP)).containsExactly("RECONNECT");
    }

    private void reconnect() throws IOException {
        awaitReconnectCommand();
        runApplicationsAgent();
        assertThat(application.works()).isTrue();
    }

    private void assertMonthEndsWell(int restartsOfTheApplication) throws IOException {
        if (app.calls().isEmpty()) {
            hotpatchApplication();
        }
        awaitEndOfMonth();
        assertThat(application.works()).isTrue();
        assertThat(application.restarts()).isEqualTo(restartsOfTheApplication);
        assertThat(problems()).isEmpty();
        assertThat(reportedOutages()).singleElement().matches(outage -> outage.has("confirmed"));
    }

    private JsonNode reportedOutages() {
        String month = fleet.patch("GET", "/monthly-reports", null)
                .at("/items/0/month")
                .asText();
        return fleet.patch("GET", "/monthly-reports/" + month, null).path("outages");
    }

    private void awaitEndOfMonth() throws IOException {
        fleet.awaitRollout("FINISHED");
        runApplicationsAgent();
        assertThat(fleet.standing(DB)).isEqualTo(List.of(CUMULATIVE, 1, 0));
        assertThat(fleet.standing(APP)).isEqualTo(List.of(HOTPATCH, 0, 1));
        assertThat(app.calls()).isEqualTo("install");
        assertThat(fleet.commands(APP)).isEmpty();
        assertThat(fleet.slots()).isEmpty();
    }

    /// Those of the application's server.
    private List<JsonNode> problems() {
        return fleet.patch("GET", "/problems", null)
                .path("items")
                .valueStream()
                .filter(problem -> problem.toString().contains(APP))
                .toList();
    }
}
