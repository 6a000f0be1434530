package io.hotfleet.system.cluster;

import static io.hotfleet.system.cluster.Cluster.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/// The suite as the commands of docs/kubernetes.md and then `helm upgrade` leave it. It takes the namespace over from
/// the overlay's tests, which JUnit runs before the isolated classes.
@ExtendWith(Cluster.class)
@Isolated
@Tag("cluster")
class ChartDeploymentTest extends DeploymentChecks {
    /// The images are on the nodes, under the default prefix.
    private static final HelmGuide GUIDE = HelmGuide.read("hotfleet", Cluster.command());

    private static String tokenBefore;
    private static List<JsonNode> secretsBefore;
    private static List<String> jobsBefore;

    @BeforeAll
    static void installAndUpgrade() throws IOException, InterruptedException {
        Rendering.helmProgram();
        Deployed.remove();
        assertThat(Cluster.kubectl(GUIDE.createNamespace().toArray(String[]::new)))
                .contains("namespace/hotfleet created");
        assertThat(Cluster.kubectl(GUIDE.labelNamespace().toArray(String[]::new)))
                .contains("namespace/hotfleet labeled");

        assertThat(deploy(GUIDE.install(), "console.enabled=false"))
                .contains("STATUS: deployed", "hotfleet token --role admin");
        tokenBefore = token("operator");
        secretsBefore = secrets();
        jobsBefore = jobs();
        assertThat(putFleet()).isEqualTo(201);

        // A host name changes the settings, and so replaces the Job and the pod of each service.
        deploy(
                List.of("upgrade", "hotfleet", Rendering.CHART.toString(), "--namespace=" + NAMESPACE),
                "licensingService.ingress.host=licensing.contoso.example");
    }

    @AfterAll
    static void remove() {
        Deployed.remove();
    }

    @Test
    void upgradeKeepsTheDataAndTheTokens() throws IOException, InterruptedException {
        assertThat(putFleet()).as("the fleet exists already").isEqualTo(200);
    }

    @Test
    void upgradeRunsANewJobThatKeepsTheKeysAndPasswords() {
        assertThat(jobs()).hasSize(1).doesNotContainAnyElementsOf(jobsBefore);
        assertThat(secrets()).hasSize(6);
        assertThat(secrets().equals(secretsBefore))
                .as("the Secrets are unchanged")
                .isTrue();
    }

    @Test
    void upgradeRestartsTheServices() {
        assertThat(Cluster.json("get", "replicasets", "-n", NAMESPACE, "-l", "app=patch-service")
                        .path("items"))
                .hasSize(2);
    }

    @Test
    void consoleSignsInAndReachesAllThreeServices() throws IOException, InterruptedException {
        Cluster.kubectl("rollout", "status", "-n", NAMESPACE, "--timeout=360s", "deployment/console");
        String token = Rendering.succeeded(HERE.run(GUIDE.token().toArray(String[]::new)))
                .strip();
        try (Tunnel tunnel = Tunnel.open(GUIDE.portForward().toArray(String[]::new))) {
            ConsoleVisit.requirePages(tunnel.address(), token);
        }
    }

    private static String deploy(List<String> command, String value) {
        String output = Rendering.succeeded(Rendering.helm(
                command,
                "--kubeconfig=" + Cluster.KUBECONFIG,
                "--timeout=360s",
                "--values=" + Rendering.CHART.resolve("examples/test.yaml"),
                "--set=" + value));
        Deployed.awaitWorkloads();
        // A port-forward could otherwise choose a pod that is shutting down.
        Deployed.awaitDeletions();
        Cluster.kubectl("wait", "jobs", "--all", "-n", NAMESPACE, "--for=condition=complete", "--timeout=180s");
        return output;
    }

    private static int putFleet() throws IOException, InterruptedException {
        try (Tunnel tunnel = Tunnel.to("licensing-service");
                HttpClient http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(tunnel.address() + "/api/v1/fleets/kept"))
                    .header("Authorization", "Bearer " + tokenBefore)
                    .header("Content-Type", "application/json")
                    .PUT(BodyPublishers.ofString("{}"))
                    .build();
            return http.send(request, BodyHandlers.discarding()).statusCode();
        }
    }

    /// Of `hotfleet-access` only the signing key is compared, because each new token is listed there.
    private static List<JsonNode> secrets() {
        return Cluster.json("get", "secrets", "-n", NAMESPACE, "-l", "app.kubernetes.io/part-of=hotfleet")
                .path("items")
                .valueStream()
                .map(secret -> secret.path("data"))
                .map(data -> data.has("signing-key.json") ? data.path("signing-key.json") : data)
                .toList();
    }

    private static List<String> jobs() {
        return Cluster.kubectl("get", "jobs", "-n", NAMESPACE, "-o", "name")
                .lines()
                .toList();
    }
}
