package io.hotfleet.system.integration;

import static io.hotfleet.system.integration.SampleFleet.eventually;
import static io.hotfleet.system.integration.SampleFleet.send;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import io.hotfleet.system.stack.TestPorts;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A real Prometheus and a real Alertmanager, set up by the files in `examples/monitoring`.
@ExtendWith(SharedStack.class)
@EnabledIf(value = "installed", disabledReason = "needs Debian's prometheus and prometheus-alertmanager")
@Tag("slow")
class MonitoringTest {

    private static final Path PROMETHEUS = Path.of("/usr/bin/prometheus");
    private static final Path ALERTMANAGER = Path.of("/usr/bin/prometheus-alertmanager");
    private static final Path SHIPPED = Cli.ROOT.resolve("k8s/components/monitoring");

    /// Fires while `web` is down, which by itself keeps no other machine from anything.
    private static final String RULE = """
            groups:
              - name: shop
                rules: [{alert: WebDown, expr: 'sum by (ring) (hotfleet_machines_down{fleet="monitored"}) > 0', labels: {hotfleet: hold}}]
            """;

    private final List<Process> started = new ArrayList<>();
    private final String prometheus = "127.0.0.1:" + TestPorts.next();
    private final String stoppedService = "127.0.0.1:" + TestPorts.next();
    private final String alertmanager = "127.0.0.1:" + TestPorts.next();

    @TempDir
    Path folder;

    private SampleFleet fleet;

    static boolean installed() {
        return Files.exists(PROMETHEUS) && Files.exists(ALERTMANAGER);
    }

    @BeforeEach
    void start() throws IOException {
        // An alert holds one ring, so the cluster must be in that of `web`.
        String policy = "{'approvalRequired': true, 'rings': [{'name': 'all', 'sharePercent': 100}]}";
        fleet = SampleFleet.enter(SharedStack.CLI, "monitored", policy);
        for (String file : List.of("prometheus.yml", "alertmanager.yml", "heartbeat.rules")) {
            Files.writeString(
                    folder.resolve(file),
                    Files.readString(Cli.ROOT.resolve("examples/monitoring").resolve(file))
                            .replace("contoso", "monitored")
                            .replace(": 1m", ": 2s")
                            .replace("graceSeconds=900", "graceSeconds=3")
                            .replace("127.0.0.1:8082", URI.create(fleet.url()).getAuthority())
                            .replace("127.0.0.1:8081", stoppedService)
                            .replace("127.0.0.1:8083", stoppedService)
                            .replace("127.0.0.1:9093", alertmanager));
        }
        Files.writeString(
                folder.resolve("operator.token"),
                SharedStack.CLI
                        .run("token", "--role=operator", "--fleet=monitored")
                        .out());
        Files.writeString(
                folder.resolve("services.token"),
                SharedStack.CLI.run("token", "--role=viewer").out());
        Files.writeString(folder.resolve("shop.rules"), RULE);
        Files.writeString(
                folder.resolve("hotfleet.rules"),
                new YAMLMapper()
                        .readTree(SHIPPED.resolve("rules.yaml").toFile())
                        .get("spec")
                        .toString()
                        .replace("\"for\":\"2m\"", "\"for\":\"2s\""));
        run(
                ALERTMANAGER.toString(),
                "--config.file=alertmanager.yml",
                "--storage.path=a",
                "--cluster.listen-address=",
                "--web.listen-address=" + alertmanager);
        startPrometheus();
        eventually(
                () -> assertThat(query("hotfleet_machines").at("/data/result")).isNotEmpty());
    }

    private void startPrometheus() throws IOException {
        run(
                PROMETHEUS.toString(),
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=p",
                // An alert expires four times this long after it was last sent.
                "--rules.alert.resend-delay=2s",
                "--web.listen-address=" + prometheus);
    }

    @AfterEach
    void stop() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
        fleet.call("DELETE", "", "");
    }

    @Test
    void anAlertHoldsItsRingUntilItIsResolvedAndThenTheRestartIsSilenced() {
        fleet.call("PUT", "/webhooks/silences", "{'kind': 'alertmanager', 'url': 'http://%s'}".formatted(alertmanager));
        eventually(() -> assertThat(
                        fleet.call("GET", "/webhooks/silences/probe", "").findValuesAsText("result"))
                .containsExactly("skipped", "pass", "pass"));
        fleet.call("PUT", "/machines", "[{'machine': 'web', 'product': 'windows-server-2025', 'kb': 'KB5050009'}]");

        fleet.call("POST", "/reports", "[{'machine': 'web', 'seq': 1, 'outcome': 'OFFLINE'}]");
        eventually(() -> assertThat(fleet.items("/rollouts").toString()).contains("HELD", "WebDown is firing"));
        Instant fired = Instant.parse(fleet.items("/holds").at("/0/since").asText());
        System.out.printf(
                "from the alert to the held ring: %d ms%n",
                Duration.between(fired, Instant.now()).toMillis());
        fleet.call("PUT", "/approvals/2025-01-windows-server-2025", "{'reference': 'CHG1'}");
        fleet.call("POST", "/reports", "[{'machine': 'web', 'seq': 2, 'outcome': 'ONLINE'}]");

        eventually(() -> assertThat(fleet.items("/changes")).hasSize(1));
        assertThat(fleet.items("/holds")).isEmpty();
        onlyTheRestartingMachineIsSilenced();
    }

    @Test
    void whenPrometheusDiesItsAlertsResolveAndTheMissingHeartbeatHoldsTheFleet() throws IOException {
        // The watch begins with the first heartbeat, and Prometheus evaluates its rule groups in no fixed order.
        eventually(() -> assertThat(get(alertmanager + "/api/v2/alerts").findValuesAsText("alertname"))
                .contains("HotfleetHeartbeat"));
        fleet.call("PUT", "/machines", "[{'machine': 'web', 'product': 'windows-server-2025', 'kb': 'KB5050009'}]");
        fleet.call("POST", "/reports", "[{'machine': 'web', 'seq': 1, 'outcome': 'OFFLINE'}]");
        eventually(() -> assertThat(fleet.items("/holds").toString()).contains("WebDown is firing"));

        started.getLast().destroyForcibly().onExit().join();

        eventually(
                () -> assertThat(fleet.items("/holds").findValuesAsText("hold")).containsExactly("alert-heartbeat"));
        fleet.call("POST", "/reports", "[{'machine': 'web', 'seq': 2, 'outcome': 'ONLINE'}]");
        startPrometheus();
        eventually(() -> assertThat(fleet.items("/holds")).isEmpty());
    }

    @Test
    void rulesAndPanelsAskForGaugesThatThereAre() throws IOException {
        List<String> rules = get(prometheus + "/api/v1/rules")
                .at("/data/groups")
                .valueStream()
                .filter(group -> group.path("name").asText().equals("hotfleet-fleets"))
                .flatMap(group -> group.findValuesAsText("query").stream())
                .toList();
        List<String> panels =
                Json.parse(Files.readString(SHIPPED.resolve("hotfleet.json"))).findValuesAsText("expr");

        assertThat(rules).isNotEmpty().allSatisfy(rule -> assertThat(
                        query(rule.replaceAll(".*(hotfleet_\\w+).*", "$1")).at("/data/result"))
                .isNotEmpty());
        assertThat(panels)
                .allMatch(panel -> query(panel).path("status").asText().equals("success"))
                .filteredOn(panel -> panel.contains("by (fleet"))
                .isNotEmpty()
                .allSatisfy(panel -> assertThat(query(panel).at("/data/result")).isNotEmpty());
    }

    @Test
    void serviceThatDoesNotRespondFiresItsAlert() {
        eventually(() -> assertThat(query("up{job='patch-service'} == 1").at("/data/result"))
                .isNotEmpty());
        eventually(() -> assertThat(query("ALERTS{alertname='HotfleetServiceDown', alertstate='firing'}")
                        .findValuesAsText("job"))
                .containsExactlyInAnyOrder("licensing-service", "node-simulator"));
    }

    private void onlyTheRestartingMachineIsSilenced() {
        send(
                "POST",
                "http://" + alertmanager + "/api/v2/alerts",
                "[{'labels': {'instance': 'SQL-1.contoso.example:9182'}}, {'labels': {'instance': 'sql-10:9182'}}]",
                "Content-Type",
                "application/json");
        eventually(() -> assertThat(
                        get(alertmanager + "/api/v2/alerts?silenced=false").findValuesAsText("instance"))
                .filteredOn(instance -> !instance.equals(stoppedService))
                .containsExactly("sql-10:9182"));

        fleet.call("PUT", "/holds/enough", "{'reason': 'one restart'}");
        fleet.call(
                "POST",
                "/reports",
                "[{'machine': 'sql-1', 'seq': 1, 'command': 1, 'kb': 'KB5050009', 'outcome': 'RESTARTED'}]");

        eventually(() -> assertThat(get(alertmanager + "/api/v2/silences").findValuesAsText("endsAt"))
                .isNotEmpty()
                .allMatch(end -> Instant.parse(end).isBefore(Instant.now().plusSeconds(600))));
    }

    private JsonNode query(String expression) {
        return get(prometheus + "/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
    }

    private static JsonNode get(String address) {
        HttpResponse<String> answer = send("GET", "http://" + address, "", "Accept", "application/json");
        assertThat(answer.statusCode()).as("%s", answer.body()).isEqualTo(200);
        return Json.parse(answer.body());
    }

    private void run(String... command) throws IOException {
        started.add(new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", Path.of(command[0]).getFileName() + ".log")
                        .toFile())
                .start());
    }
}
