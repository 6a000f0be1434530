package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Prints how long the polled pages take with 1,000 and with 100,000 machines in a running rollout. Its name keeps it
/// out of the suite: `-Dtest=MapBench` runs it.
///
/// Requests for the two fleets alternate, so both meet the same load. Each has a token that sees only its own fleet.
@ExtendWith(SharedStack.class)
class MapBench {
    private static final String PATCH = "patch-service";
    private static final List<Integer> SIZES = List.of(1_000, Integer.getInteger("hotfleet.machines", 100_000));
    private static final List<String> PAGES =
            List.of("/fleets/F", "/", "/rollouts", "/fleets/F/rollouts/2025-01-windows-server-2025");
    private static final int BATCH = 1_000;
    private static final int CLUSTERS_PER_BATCH = 100;
    private static final int WARM_UPS = 50;
    private static final int SAMPLES = 100;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void measure() throws IOException, InterruptedException {
        List<SampleFleet> fleets = List.of(enter(SIZES.get(0)), enter(SIZES.get(1)));
        System.out.printf("%-50s %9d %9d  (machines; median and p95 in ms)%n", "", SIZES.get(0), SIZES.get(1));
        for (String page : PAGES) {
            double[][] ms = new double[2][SAMPLES];
            for (int sample = -WARM_UPS; sample < SAMPLES; sample++) {
                for (int fleet = 0; fleet < 2; fleet++) {
                    ms[fleet][Math.max(0, sample)] = time(fleets.get(fleet), page);
                }
            }
            Arrays.stream(ms).forEach(Arrays::sort);
            int median = SAMPLES / 2;
            int p95 = SAMPLES * 95 / 100;
            System.out.printf(
                    "%-50s %4.0f %4.0f %4.0f %4.0f  ratio %.2f%n",
                    page, ms[0][median], ms[0][p95], ms[1][median], ms[1][p95], ms[1][median] / ms[0][median]);
        }
    }

    /// A fifth of the machines are nodes of two-node clusters. Returns when the leader has counted them all.
    private SampleFleet enter(int machines) throws IOException, InterruptedException {
        SampleFleet fleet = new SampleFleet(http, SharedStack.token(SharedStack.CLI), "of-" + machines);
        fleet.put(PATCH, "", """
                {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-15T00:00:00Z", "factor": 1}, "policy": {"rings": [
                  {"name": "pilot", "sharePercent": 5, "soakMinutes": 1440}, {"name": "broad", "sharePercent": 100}]}}""");
        for (int number = 0; number < machines / BATCH; number++) {
            int batch = number;
            fleet.put(PATCH, "/clusters", array(CLUSTERS_PER_BATCH, i -> """
                    {"cluster": "c%1$d-%2$d", "witness": "cloud", "nodes": ["m%1$d-%3$d", "m%1$d-%4$d"]}""".formatted(batch, i, 2 * i, 2 * i + 1)));
            fleet.put(PATCH, "/machines", array(BATCH, i -> """
                    {"machine": "m%d-%d", "cluster": %s, "product": "windows-server-2025", "kb": "KB5048667"}""".formatted(
                            batch, i, i / 2 < CLUSTERS_PER_BATCH ? "\"c%d-%d\"".formatted(batch, i / 2) : "null")));
        }
        Awaitility.await()
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> Json.parse(fleet.send(PATCH, "GET", "/map", ""))
                                .at("/census/rings")
                                .valueStream()
                                .mapToInt(ring -> ring.get("machines").asInt())
                                .sum()
                        == machines);
        String viewer = SharedStack.CLI
                .run("token", "--role=viewer", "--fleet=" + fleet.fleet())
                .out()
                .strip();
        return new SampleFleet(http, viewer, fleet.fleet());
    }

    private static String array(int size, IntFunction<String> element) {
        return IntStream.range(0, size).mapToObj(element).toList().toString();
    }

    private double time(SampleFleet fleet, String page) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(SharedStack.url("console") + page.replace("F", fleet.fleet())))
                .header("Authorization", "Bearer " + fleet.token())
                .build();
        long start = System.nanoTime();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        double ms = (System.nanoTime() - start) / 1e6;
        assertThat(response.body()).contains(fleet.fleet(), "January 2025");
        return ms;
    }
}
