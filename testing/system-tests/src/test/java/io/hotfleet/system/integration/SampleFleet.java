package io.hotfleet.system.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/// A live fleet with the cluster `sql` of two nodes, which lack the baseline of January 2025.
record SampleFleet(String url, String token) {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static SampleFleet enter(Cli cli, String name, String policy) {
        SampleFleet fleet = new SampleFleet(
                SharedStack.member(cli, "patch-service").path("address").asText() + "/api/v1/fleets/" + name,
                SharedStack.token(cli));
        String machine = "{'machine': 'sql-%d', 'product': 'windows-server-2025', 'kb': 'KB5048667', 'cluster': 'sql'}";
        fleet.call(
                "PUT", "", "{'clock': {'at': '2025-01-15T00:00:00Z', 'factor': 60}, 'policy': %s}".formatted(policy));
        fleet.call("PUT", "/clusters", "[{'cluster': 'sql', 'witness': 'cloud', 'nodes': ['sql-1', 'sql-2']}]");
        fleet.call(
                "PUT",
                "/machines",
                List.of(machine.formatted(1), machine.formatted(2)).toString());
        return fleet;
    }

    JsonNode items(String below) {
        return call("GET", below, "").path("items");
    }

    JsonNode call(String method, String below, String body) {
        HttpResponse<String> answer =
                send(method, url + below, body, "Authorization", "Bearer " + token, "Content-Type", "application/json");
        assertThat(answer.statusCode()).as("%s", answer.body()).isBetween(200, 204);
        return Json.parse(answer.body());
    }

    /// @param body JSON with single quotes
    static HttpResponse<String> send(String method, String url, String body, String... headers) {
        return HTTP.sendAsync(
                        HttpRequest.newBuilder(URI.create(url))
                                .timeout(Duration.ofMinutes(1))
                                .headers(headers)
                                .method(method, BodyPublishers.ofString(body.replace('\'', '"')))
                                .build(),
                        BodyHandlers.ofString())
                .join();
    }

    static void eventually(ThrowingRunnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(200))
                .ignoreException(CompletionException.class)
                .untilAsserted(assertion);
    }
}
