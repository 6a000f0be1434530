package io.hotfleet.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.Version;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// The chart with its included database, its backups and a Prometheus, during a patch night.
@ExtendWith(Cluster.class)
@EnabledIfEnvironmentVariable(named = Prometheus.PROGRAM, matches = ".+")
@EnabledIfEnvironmentVariable(named = DerivedImage.LOADER, matches = ".+")
@EnabledIfEnvironmentVariable(named = "HOTFLEET_TEST_POSTGRES_CLIENTS", matches = ".+")
@Isolated
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ChartOperationTest {
    private static final String FAIL_ROUNDS = """
            create function fail() returns trigger language plpgsql as $$ begin raise exception 'planted'; end $$;
            create trigger fail before update of clock on fleet for each row when (new.id = 'night') execute function fail()""";

    private static Inside inside;
    private static PatchNight night;
    private static Prometheus prometheus;

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void install(@TempDir Path folder) throws IOException, GeneralSecurityException {
        ChartRelease.createNamespace();
        ChartRelease.deploy("--wait", "--set=database.included.image=hotfleet/postgres:" + Version.number());
        prometheus = new Prometheus(folder);
        inside = new Inside(folder);
        night = new PatchNight(inside);
    }

    @AfterAll
    static void remove() throws Exception {
        for (AutoCloseable part : new AutoCloseable[] {night, inside, prometheus, Deployed::remove}) {
            if (part != null) {
                part.close();
            }
        }
    }

    /// One host's restart and the next one's command are lost with the database.
    @Test
    @Order(1)
    void manualsRestoreBringsBackADeletedDatabaseAndTheAgentsGoOn() throws IOException {
        night.awaitHostDown();
        manual(" now");
        String backup = manual(" list").lines().toList().getLast();
        night.letHostReturn();
        night.awaitHostDown();
        deleteDatabase();
        night.letHostReturn();

        manual(" --replicas=0 ");
        Deployed.awaitDeletions();
        assertThat(run(command(" restore ").replaceFirst("\\S+$", backup))).contains("restored the backup");
        ChartRelease.deploy("--wait", "--set=restoreId=" + backup);
        run(command(" --replicas=0 ").replace("=0", "=1"));
        Deployed.awaitWorkloads();

        assertThat(fleet().at("/paused/reason").asText()).startsWith("restored from a backup");
        night.whileAgentsWork().until(() -> !fleet().has("missingSinceRestore"));
        assertThat(inside.require("GET", "http://patch-service/api/v1/audit?fleet=night", "")
                        .findValuesAsText("operation"))
                .contains("start after a restore with the id " + backup);
        inside.require("POST", PatchNight.FLEET + "/resume", "");
        night.finish();
        assertThat(inside.serverErrors()).isEmpty();
    }

    @Test
    @Order(2)
    void everyMetricOfTheRulesAndTheDashboardHasASeries() {
        List<String> metrics = prometheus.metricsInUse();
        assertThat(metrics).contains("hotfleet_backup_failed", "hotfleet_rollouts_stopped", "hotfleet_hooks");

        Cluster.patiently().atMost(Duration.ofMinutes(3)).untilAsserted(() -> assertThat(
                        prometheus.query("count by (__name__) ({namespace='hotfleet'})", "__name__"))
                .containsAll(metrics));
        System.out.printf("%d metrics have a series%n", metrics.size());
    }

    @Test
    @Order(3)
    void failingRoundAndMissedBackupFireTheirAlerts() {
        String[] alerts = {"HotfleetFleetNotScheduled", "HotfleetBackupFailed"};
        Cluster.patiently().until(() -> sql("select newest > now() - interval '1 hour' from daily_backup")
                .equals("t"));
        assertThat(prometheus.firingAlerts()).doesNotContain(alerts);

        sql(FAIL_ROUNDS);
        // As if a day had passed, and pg_dump could no longer read one of the databases.
        sql("alter database licensing allow_connections false");
        Cluster.inNamespace("exec", "deployment/postgres-backup", "--", "sh", "-c", "rm -r /backups/2*Z");
        sql("update daily_backup set newest = '2025-01-01'");

        Cluster.patiently()
                .untilAsserted(() -> assertThat(prometheus.firingAlerts()).contains(alerts));
        assertThat(inside.require("GET", PatchNight.FLEET + "/problems", "").findValuesAsText("kind"))
                .contains("NOT_SCHEDULED");

        sql("drop function fail cascade; alter database licensing allow_connections true");
        Cluster.patiently()
                .untilAsserted(() -> assertThat(prometheus.firingAlerts()).doesNotContain(alerts));
    }

    private static void deleteDatabase() {
        Cluster.inNamespace("scale", "statefulset/postgres", "--replicas=0");
        Cluster.inNamespace("delete", "pvc/data-postgres-0");
        Cluster.inNamespace("scale", "statefulset/postgres", "--replicas=1");
        Cluster.inNamespace(
                "wait", "statefulset/postgres", "--for=jsonpath={.status.readyReplicas}=1", "--timeout=360s");
    }

    private static JsonNode fleet() {
        return inside.require("GET", PatchNight.FLEET, "");
    }

    /// In the database's own pod, because that of the backups may be restarting.
    private static String sql(String statement) {
        return Cluster.inNamespace(
                        "exec",
                        "statefulset/postgres",
                        "--",
                        "sh",
                        "-c",
                        "PGPASSWORD=$POSTGRES_PASSWORD psql --host=/tmp --username=postgres --dbname=patch --tuples-only --command=\"$0\"",
                        statement)
                .strip();
    }

    private static String manual(String words) throws IOException {
        return run(command(words));
    }

    /// The command of docs/backup.md that has these words.
    private static String command(String words) throws IOException {
        List<String> commands = Files.readAllLines(Cli.ROOT.resolve("docs/backup.md")).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("kubectl ") && line.contains(words))
                .toList();
        assertThat(commands).hasSize(1);
        return commands.getFirst();
    }

    private static String run(String command) {
        return Cluster.kubectl(Page.words(command).stream().skip(1).toArray(String[]::new));
    }
}
