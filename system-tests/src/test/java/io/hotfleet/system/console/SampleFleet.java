package io.hotfleet.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.util.stream.Stream;

/// A live fleet on the shared stack, on the evening of a Patch Tuesday: one machine can hotpatch, one cannot, and of
/// one nobody knows.
record SampleFleet(HttpClient http, String token, String fleet) {
    static final String NAME = "looked-at";
    private static final String CLOCK = "{\"clock\": {\"at\": \"2025-10-14T18:00:00Z\", \"factor\": 1}";

    static void enter() throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            new SampleFleet(http, SharedStack.token(SharedStack.CLI), NAME).enterAll();
        }
    }

    /// Another fleet, for tests that change it: a cluster that has January's baseline to install.
    static void enterCluster(String fleet) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            SampleFleet sample = new SampleFleet(http, SharedStack.token(SharedStack.CLI), fleet);
            sample.put("patch-service", "", """
                {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-15T00:00:00Z", "factor": 1}}""");
            sample.put("patch-service", "/clusters", """
                [{"cluster": "sql", "witness": "cloud", "nodes": ["sql-1", "sql-2", "sql-3"], "withoutVote": ["sql-3"]}]""");
            String node = """
                {"machine": "sql-%d", "cluster": "sql", "product": "windows-server-2025", "kb": "KB5048667"}""";
            sample.put(
                    "patch-service",
                    "/machines",
                    Stream.of(1, 2, 3).map(node::formatted).toList().toString());
        }
    }

    private void enterAll() throws IOException, InterruptedException {
        put("licensing-service", "", CLOCK + "}");
        put(
                "licensing-service",
                "/machines",
                "[%s, %s, %s]"
                        .formatted(
                                machine("web-017", "running"),
                                machine("web-018", "configured"),
                                machine("web-019", "unknown")));
        put("patch-service", "", CLOCK + ", \"strategy\": \"HOTPATCH\"}");
        put("patch-service", "/machines", """
            [{"machine": "web-017", "product": "windows-server-2025", "kb": "KB5065474", "eligible": true},
             {"machine": "web-018", "product": "windows-server-2025", "kb": "KB5065474", "eligible": false},
             {"machine": "web-019", "product": "windows-server-2025", "kb": "KB5065474", "eligible": null}]
            """);
    }

    private static String machine(String name, String vbs) throws IOException {
        ObjectNode machine =
                (ObjectNode) Json.parse(Files.readString(Cli.ROOT.resolve("contract/licensing/put-machines.json")))
                        .get(0);
        ObjectNode facts = (ObjectNode) machine.put("machine", name).get("facts");
        facts.put("vbs", vbs).put("kb", "KB5065474").put("build", "26100.6584");
        return machine.toString();
    }

    private void put(String service, String path, String body) throws IOException, InterruptedException {
        URI address = URI.create(SharedStack.url(service) + "/api/v1/fleets/" + fleet + path);
        HttpResponse<String> answer = http.send(
                HttpRequest.newBuilder(address)
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/json")
                        .PUT(BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 299);
    }
}
