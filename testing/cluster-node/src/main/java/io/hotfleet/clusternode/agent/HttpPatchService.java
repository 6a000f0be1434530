package io.hotfleet.clusternode.agent;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.hotfleet.node.protocol.UpdateReport;
import io.quarkus.logging.Log;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The live half of patch-service over HTTP. A call that fails is not repeated here: the node asks again by itself.
public final class HttpPatchService implements PatchService, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private static final int NOT_FOUND = 404;
    private static final int UNPROCESSABLE = 422;
    private static final String UNKNOWN = "urn:hotfleet:problem:unknown-machine";

    private final URI fleet;
    private final URI packages;
    private final TokenFile token;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();

    private volatile Optional<String> restore = Optional.empty();

    @RegisterForReflection(registerFullHierarchy = true)
    private record Heard(String restore) {}

    @RegisterForReflection(registerFullHierarchy = true)
    private record Problem(String type) {}

    private record Name(String machine) {}

    @RegisterForReflection(registerFullHierarchy = true)
    private record Names(List<Name> items) {}

    @RegisterForReflection(registerFullHierarchy = true)
    private record Formers(List<LastReport> items) {}

    /// @param service address of patch-service, without path
    public HttpPatchService(URI service, String fleet, TokenFile token) {
        this.token = token;
        this.fleet = service.resolve("/api/v1/fleets/" + fleet + "/");
        this.packages = service.resolve("/api/v1/packages/");
    }

    @Override
    public Page next(String machine, long after) {
        return read(
                body(exchange(request(fleet.resolve("changes?machine=%s&after=%d&limit=1".formatted(machine, after))))),
                Page.class);
    }

    @Override
    public boolean alive(String machine, int seq) {
        HttpResponse<byte[]> answer = send("POST", "heartbeats", List.of(Map.of("machine", machine, "seq", seq)));
        boolean known = answer.statusCode() != UNPROCESSABLE
                || !UNKNOWN.equals(read(answer.body(), Problem.class).type());
        if (known) {
            restore = Optional.ofNullable(read(body(answer), Heard.class).restore());
        }
        return known;
    }

    @Override
    public Optional<String> restore() {
        return restore;
    }

    @Override
    public Optional<LastReport> former(String machine) {
        HttpResponse<byte[]> answer = exchange(request(fleet.resolve("machines?name=" + machine)));
        return answer.statusCode() == NOT_FOUND
                ? Optional.empty()
                : read(body(answer), Formers.class).items().stream().findFirst();
    }

    @Override
    public List<String> named(String prefix) {
        HttpResponse<byte[]> answer = exchange(request(fleet.resolve("machines?limit=1000&after=" + prefix)));
        return answer.statusCode() == NOT_FOUND
                ? List.of()
                : read(body(answer), Names.class).items().stream()
                        .map(Name::machine)
                        .filter(name -> name.startsWith(prefix))
                        .toList();
    }

    @Override
    public void enter(MachineRegistration entry) {
        body(send("PUT", "machines", List.of(entry)));
    }

    @Override
    public void leave(String machine) {
        HttpResponse<byte[]> answer =
                exchange(request(fleet.resolve("machines/" + machine)).DELETE());
        // a fleet that is gone has nobody
        if (answer.statusCode() != NOT_FOUND) {
            body(answer);
        }
    }

    @Override
    public void report(UpdateReport report) {
        HttpResponse<byte[]> answer = send("POST", "reports", List.of(report));
        // A crash on an update that the catalogue lacks must not keep the node from its commands.
        if (report.cause() != null && answer.statusCode() == UNPROCESSABLE) {
            Log.warnf("patch-service rejected the restart report of %s, which is dropped", report.machine());
        } else {
            body(answer);
        }
    }

    @Override
    public Optional<byte[]> fetch(String digest) {
        HttpResponse<byte[]> answer = exchange(request(packages.resolve("./" + digest)));
        return answer.statusCode() == NOT_FOUND ? Optional.empty() : Optional.of(body(answer));
    }

    @Override
    public Trusted trusted() {
        return read(body(exchange(request(packages.resolve("trust")))), Trusted.class);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    private HttpResponse<byte[]> send(String method, String path, Object body) {
        return exchange(request(fleet.resolve(path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofByteArray(bytes(body))));
    }

    private static HttpRequest.Builder request(URI address) {
        return HttpRequest.newBuilder(address)
                .timeout(TIMEOUT)
                .header("Accept", "application/json")
                .header("Hotfleet-Capabilities", "uninstall");
    }

    private HttpResponse<byte[]> exchange(HttpRequest.Builder request) {
        try {
            return client.send(token.shownIn(request).build(), BodyHandlers.ofByteArray());
        } catch (IOException e) {
            throw new PatchServiceUnavailable(request.build().uri() + " did not respond: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PatchServiceUnavailable("interrupted");
        }
    }

    private static byte[] body(HttpResponse<byte[]> answer) {
        if (answer.statusCode() >= 300) {
            throw new PatchServiceUnavailable(answer.uri() + " returned " + answer.statusCode() + ": "
                    + new String(answer.body(), StandardCharsets.UTF_8));
        }
        return answer.body();
    }

    private static byte[] bytes(Object body) {
        try {
            return JSON.writeValueAsBytes(body);
        } catch (IOException e) {
            throw new IllegalStateException("Serialising a record as JSON failed", e);
        }
    }

    private static <T> T read(byte[] body, Class<T> type) {
        try {
            return JSON.readValue(body, type);
        } catch (IOException e) {
            throw new PatchServiceUnavailable(
                    "The response is not a valid " + type.getSimpleName() + ": " + e.getMessage());
        }
    }
}
