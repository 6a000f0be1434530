package io.hotfleet.system.cluster;

import static io.hotfleet.system.cluster.Cluster.NAMESPACE;
import static io.hotfleet.system.cluster.Cluster.inNamespace;
import static io.hotfleet.system.cluster.Cluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/// Trouble in the services' pods delays a scenario, but does not change its figures.
@ExtendWith({Cluster.class, Deployed.class})
@Isolated
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class DisturbedScenarioTest {
    private static final String SIMULATORS = "statefulset/node-simulator";

    /// Longer than the 60 seconds after which a silent node of another simulated fleet counts as down.
    private static final Duration PENDING = Duration.ofSeconds(75);

    private static final String SCENARIO = """
            fleet: disturbed
            defaults: {product: windows-server-2025, kb: up-to-date, window: "saturday 22:00-04:00 Europe/Berlin"}
            clusters:
              - {name: sql, nodes: 3, witness: none}
              - {name: files, nodes: 4, witness: cloud}
              - {name: hv, nodes: 5, witness: none}
            events:
              - {whenRestarting: sql-1, machine: sql-2, fault: power-loss}
            scenario: {from: 2026-10, to: 2026-11, seed: 1}
            """;

    private static Tunnel tunnel;
    private static String token;
    private static JsonNode undisturbed;

    @BeforeAll
    static void runWithOneSimulator() throws IOException {
        token = inNamespace("create", "token", "hotfleet-operator", "--audience=hotfleet", "--duration=2h")
                .strip();
        // No test deletes this pod.
        tunnel = Tunnel.open("port-forward", "-n", NAMESPACE, "pod/node-simulator-0", ":8080");
        start();
        undisturbed = figures();

        assertThat(undisturbed.path("quorumLosses").asInt()).isEqualTo(1);
        assertThat(undisturbed.path("serviceDownMinutes").asInt()).isPositive();
        assertThat(undisturbed.required("notUpdated").asInt()).isZero();
    }

    @AfterAll
    static void restoreOneSimulator() {
        if (tunnel != null) {
            tunnel.close();
        }
        inNamespace("scale", SIMULATORS, "--replicas=1");
        inNamespace("wait", "--for=delete", "pod/node-simulator-1", "pod/node-simulator-2", "--timeout=120s");
    }

    @Test
    @Order(1)
    void newPodThatStaysPendingChangesNoFigure() {
        assertSameFiguresWhile(
                () -> keepPending("node-simulator-1", () -> inNamespace("scale", SIMULATORS, "--replicas=2")));
    }

    @Test
    @Order(2)
    void scalingToThreeSimulatorsChangesNoFigure() {
        assertSameFiguresWhile(() -> {
            inNamespace("scale", SIMULATORS, "--replicas=3");
            awaitReadySimulators(3);
        });
    }

    @Test
    @Order(3)
    void lostPodWhoseReplacementStaysPendingChangesNoFigure() {
        inNamespace("scale", SIMULATORS, "--replicas=3");
        awaitReadySimulators(3);

        assertSameFiguresWhile(
                () -> keepPending("node-simulator-1", () -> inNamespace("delete", "pod/node-simulator-1", "--now")));
    }

    @Test
    @Order(4)
    void deletingTheLeaderChangesNoFigure() {
        String before = leader();

        assertSameFiguresWhile(() -> {
            inNamespace("delete", "pod", "--selector=app=patch-service", "--now");
            patiently().until(() -> !leader().isEmpty() && !leader().equals(before));
            Deployed.awaitWorkloads();
        });
    }

    /// Repeats the scenario, so that it runs during the whole disturbance, however fast the machine is.
    private static void assertSameFiguresWhile(Runnable disturbance) {
        start();
        CompletableFuture<Void> ended = CompletableFuture.runAsync(disturbance, Thread::startVirtualThread);
        try {
            assertThat(figures()).isEqualTo(undisturbed);
            while (!ended.isDone()) {
                start();
                assertThat(figures()).isEqualTo(undisturbed);
            }
        } finally {
            ended.join();
        }
    }

    /// @param creation makes the StatefulSet create the pod
    private static void keepPending(String pod, Runnable creation) {
        inNamespace("cordon", "--selector=kubernetes.io/os=linux");
        try {
            creation.run();
            patiently().during(PENDING).until(() -> inNamespace(
                            "get", "pod", pod, "--ignore-not-found", "--output=jsonpath={.status.phase}")
                    .equals("Pending"));
        } finally {
            inNamespace("uncordon", "--selector=kubernetes.io/os=linux");
        }
        inNamespace("wait", "--for=condition=Ready", "pod/" + pod, "--timeout=360s");
    }

    private static void awaitReadySimulators(int count) {
        inNamespace("wait", SIMULATORS, "--for=jsonpath={.status.readyReplicas}=" + count, "--timeout=360s");
    }

    private static String leader() {
        return inNamespace("get", "lease/hotfleet-rollouts", "--output=jsonpath={.spec.holderIdentity}");
    }

    /// The request gets 503 while patch-service has no pod.
    private static void start() {
        String form = "--part\r\nContent-Disposition: form-data; name=\"files\"; filename=\"disturbed.yaml\"\r\n\r\n"
                + SCENARIO + "\r\n--part--\r\n";
        HttpRequest request = HttpRequest.newBuilder(URI.create(tunnel.address() + "/api/v1/scenarios"))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "multipart/form-data; boundary=part")
                .POST(BodyPublishers.ofString(form))
                .build();
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            HttpResponse<String> response = patiently()
                    .until(() -> http.send(request, BodyHandlers.ofString()), sent -> sent.statusCode() != 503);
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        }
    }

    private static JsonNode figures() {
        Api simulator = new Api(tunnel.address(), token, null);
        Api.Answer verdict = patiently()
                .until(
                        () -> simulator.ask("GET", "scenarios/disturbed", null),
                        answer -> answer.status() != 503
                                && Json.parse(answer.body()).path("finished").asBoolean(true));
        assertThat(verdict.status()).as(verdict.body()).isEqualTo(200);
        return Json.parse(verdict.body()).required("figures");
    }
}
