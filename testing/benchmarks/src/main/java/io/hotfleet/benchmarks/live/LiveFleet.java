package io.hotfleet.benchmarks.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.hotfleet.domain.Product;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.process.ProgressWait;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// A live fleet of stand-alone machines.
///
/// @param kb what they have
record LiveFleet(ServiceClient patch, String id, int machines, String kb) {
    private static final int BATCH = 1_000;
    private static final int POLLS_MAX = 12;
    private static final String PRODUCT = Product.SERVER_2025.id();
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /// Its machines have what there is, so that none of them has anything to do.
    static LiveFleet enter(ServiceClient patch, String id, int machines) {
        return enter(patch, id, machines, newest(patch), "{\"strategy\": \"CUMULATIVE\"}");
    }

    /// One whose clock stands still, a millisecond before an update appears that all its machines lack.
    static LiveFleet behind(ServiceClient patch, String id, int machines) {
        return enter(patch, id, machines, "KB5048667", """
           {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-14T17:59:59.999Z", "factor": 0}}""");
    }

    /// Clusters that lack an update that another tool installs.
    static LiveFleet clustered(ServiceClient patch, String id, int clusters, int nodes) {
        String kb = "KB5048667";
        put(patch, "api/v1/fleets/" + id, """
                {"clock": {"at": "2025-01-15T00:00:00Z"}, "heartbeatSeconds": 3600, "policy": {"installer": "external"}}""");
        IntStream.range(0, clusters * nodes)
                .mapToObj(Requests::name)
                .gather(Gatherers.windowFixed(nodes))
                .gather(Gatherers.windowFixed(BATCH / nodes))
                .forEach(batch -> {
                    ArrayNode groups = JSON.createArrayNode();
                    ArrayNode machines = JSON.createArrayNode();
                    for (List<String> names : batch) {
                        String cluster = "of-" + names.getFirst();
                        names.forEach(groups.addObject()
                                .put("cluster", cluster)
                                .put("witness", "none")
                                .putArray("nodes")::add);
                        names.forEach(name -> machines.addObject()
                                .put("machine", name)
                                .put("product", PRODUCT)
                                .put("kb", kb)
                                .put("cluster", cluster));
                    }
                    put(patch, "api/v1/fleets/" + id + "/clusters", groups.toString());
                    put(patch, "api/v1/fleets/" + id + "/machines", machines.toString());
                    ArrayNode beats = JSON.createArrayNode();
                    machines.forEach(machine -> beats.addObject().set("machine", machine.get("machine")));
                    patch.send(patch.request("api/v1/fleets/" + id + "/heartbeats")
                            .header("Content-Type", "application/json")
                            .POST(BodyPublishers.ofString(beats.toString()))
                            .build());
                });
        LiveFleet fleet = new LiveFleet(patch, id, clusters * nodes, kb);
        // No slot is granted until the heartbeats of the peers are stored.
        for (int i = 0; i < POLLS_MAX; i++) {
            if (!fleet.ask("slots/" + Requests.name((clusters - 1) * nodes)).hasNonNull("refusal")) {
                return fleet;
            }
            ProgressWait.pause(Duration.ofSeconds(2));
        }
        throw Failure.of("fleet %s grants no slots".formatted(id));
    }

    /// Lets the clock run, and waits for the first commands.
    Duration firstCommands() {
        long start = System.nanoTime();
        put(patch, "api/v1/fleets/" + id + "/clock", "{\"factor\": 1}");
        HttpRequest poll = patch.request("api/v1/fleets/" + id + "/changes")
                .header("Prefer", "wait=10")
                .build();
        for (int i = 0; i < POLLS_MAX; i++) {
            if (!get(patch, poll).path("items").isEmpty()) {
                return Duration.ofNanos(System.nanoTime() - start);
            }
        }
        throw Failure.of("fleet %s gets no commands".formatted(id));
    }

    JsonNode post(String path, String body) {
        return get(
                patch,
                patch.request("api/v1/fleets/" + id + "/" + path)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body))
                        .build());
    }

    /// @param path below the fleet's
    JsonNode ask(String path) {
        return get(patch, "api/v1/fleets/" + id + "/" + path);
    }

    static LiveFleet enter(ServiceClient patch, String id, int machines, String kb, String definition) {
        put(patch, "api/v1/fleets/" + id, definition);
        for (int from = 0; from < machines; from += BATCH) {
            String batch = IntStream.range(from, Math.min(machines, from + BATCH))
                    .mapToObj(machine -> "{\"machine\": \"%s\", \"product\": \"%s\", \"kb\": \"%s\"}"
                            .formatted(Requests.name(machine), PRODUCT, kb))
                    .collect(Collectors.joining(",", "[", "]"));
            put(patch, "api/v1/fleets/" + id + "/machines?anyTime=true", batch);
        }
        return new LiveFleet(patch, id, machines, kb);
    }

    /// The product's baseline or cumulative update of a month.
    static String restartKb(ServiceClient patch, String product, String month) {
        return get(patch, "api/v1/releases?limit=1000&product=" + product)
                .path("items")
                .valueStream()
                .filter(release -> release.path("month").asText().equals(month))
                .filter(release -> List.of("BASELINE", "CUMULATIVE")
                        .contains(release.path("kind").asText()))
                .findFirst()
                .orElseThrow()
                .path("kb")
                .asText();
    }

    private static String newest(ServiceClient patch) {
        return get(patch, "api/v1/releases?limit=1000&product=" + PRODUCT)
                .path("items")
                .valueStream()
                .filter(release -> !release.path("kind").asText().equals("HOTPATCH"))
                .filter(release -> release.path("releaseDate").isTextual())
                .max(Comparator.comparing(release -> release.path("releaseDate").asText()))
                .orElseThrow()
                .path("kb")
                .asText();
    }

    /// @param token that each of them brings
    Requests requests(String token) {
        return new Requests(this, token);
    }

    /// Reports that the service says it has taken.
    long counted() {
        return ask("reports").path("reports").asLong();
    }

    static void put(ServiceClient patch, String path, String body) {
        patch.send(patch.request(path)
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(body))
                .build());
    }

    private static JsonNode get(ServiceClient patch, String path) {
        return get(patch, patch.request(path).build());
    }

    private static JsonNode get(ServiceClient patch, HttpRequest request) {
        try (InputStream body = patch.send(request).body()) {
            return JSON.readTree(body);
        } catch (IOException e) {
            throw Failure.of(request.uri().getPath() + " did not return JSON", e);
        }
    }
}
