package io.hotfleet.simulator.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.client.Licensing.FactChange;
import io.hotfleet.simulator.vendor.PatchVendorData;
import io.quarkus.rest.client.reactive.QuarkusRestClientBuilder;
import io.quarkus.test.junit.QuarkusTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Both services over HTTP, against a server that answers what the test has laid out, with the golden bodies.
@QuarkusTest
class HttpServicesTest {
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private record Asked(String method, String path, JsonNode body) {}

    private record Answer(int status, String body) {}

    private final List<Asked> asked = new ArrayList<>();
    private final Deque<Answer> answers = new ArrayDeque<>();
    private HttpServer server;
    private Licensing licensing;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        licensing = QuarkusRestClientBuilder.newBuilder().baseUri(address()).build(Licensing.class);
    }

    private URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/api/v1");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void requestsAreThoseOfTheContract() throws IOException {
        answers.add(new Answer(200, "{\"items\": []}"));

        licensing.patchMachines(
                new FleetId("f"),
                List.of(new FactChange(
                        "legacy-01",
                        Instant.parse("2025-01-01T00:09:00Z"),
                        FactChanges.fromJson(Map.of("vbs", "running")))));

        assertThat(asked.stream().map(Asked::body)).containsExactly(json("licensing/patch-machines.json"));
    }

    @Test
    void knownIssuesAreReadAsTheContractSays() throws IOException {
        answers.add(new Answer(200, golden("patch/known-issues.json")));

        assertThat(QuarkusRestClientBuilder.newBuilder()
                        .baseUri(address())
                        .build(PatchVendorData.class)
                        .knownIssues()
                        .items())
                .containsExactly(new KnownIssue(
                        "windows-11-24h2",
                        "KB5068966",
                        "the update is offered repeatedly",
                        List.of(),
                        List.of(26_200),
                        List.of("KB5072753")));
    }

    private void answer(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        asked.add(new Asked(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath(),
                body.length == 0 ? null : JSON.readTree(body)));
        Answer answer = answers.removeFirst();
        byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(answer.status(), bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private static String golden(String name) throws IOException {
        return Files.readString(Path.of("..", "testing", "contract").resolve(name));
    }

    private static JsonNode json(String name) throws IOException {
        return JSON.readTree(golden(name));
    }
}
