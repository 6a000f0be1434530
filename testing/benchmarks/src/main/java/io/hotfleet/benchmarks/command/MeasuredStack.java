package io.hotfleet.benchmarks.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.Multipart;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.process.ProgressWait;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// The services and the console of a checkout. They are started with that checkout's own command, so that each version
/// runs with its own options.
@NullMarked
final class MeasuredStack implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration QUIET_SPAN = Duration.ofMillis(500);
    private static final double QUIET_PROCESSOR_SECONDS = 0.05;
    private static final int QUIET_SPANS_MAX = 40;

    private final Checkout checkout;
    private final PortPlan ports = PortPlan.anyFree();
    private final Thread whenEnded;
    private final List<ProcessHandle> members = new ArrayList<>();
    private String token = "";

    MeasuredStack(Checkout checkout) {
        this.checkout = checkout;
        this.whenEnded = new Thread(checkout::stopStack);
    }

    /// Does nothing if the stack is running.
    void start() {
        if (isRunning()) {
            return;
        }
        checkout.text(List.of("build", "services"));
        Runtime.getRuntime().addShutdownHook(whenEnded);
        checkout.text(List.of(
                "up",
                "--licensing-port=" + ports.services().get(Service.LICENSING),
                "--patch-port=" + ports.services().get(Service.PATCH),
                "--simulator-port=" + ports.services().get(Service.SIMULATOR),
                "--console-port=" + ports.services().get(Service.CONSOLE),
                "--backup-every=off"));
        token = checkout.text(List.of("token", "--role=admin")).strip();
        for (JsonNode member : json(checkout.text(List.of("status", "--json"))).path("members")) {
            ProcessHandle.of(member.path("pid").asLong()).ifPresent(members::add);
        }
    }

    private boolean isRunning() {
        return !members.isEmpty();
    }

    /// What its processes have used so far; nothing if it has not been started.
    ProcessorTime used() {
        return ProcessorTime.of(members);
    }

    /// Waits until the earlier work has ended, such as the compilation that follows a request.
    void awaitQuiet() {
        for (int span = 0; isRunning() && span < QUIET_SPANS_MAX; span++) {
            ProcessorTime before = used();
            ProgressWait.pause(QUIET_SPAN);
            if (used().since(before).seconds() <= QUIET_PROCESSOR_SECONDS) {
                return;
            }
        }
    }

    String get(Service service, String path) {
        return send(service, request(service, path));
    }

    String post(Service service, String path) {
        return send(service, request(service, path).POST(HttpRequest.BodyPublishers.noBody()));
    }

    String post(Service service, String path, Multipart form) {
        return send(
                service,
                request(service, path)
                        .header("Content-Type", form.contentType())
                        .POST(form.body()));
    }

    private HttpRequest.Builder request(Service service, String path) {
        return client(service).request(path).header("Accept", service.keepsData() ? "application/json" : "text/html");
    }

    private String send(Service service, HttpRequest.Builder request) {
        try (InputStream body = client(service).send(request.build()).body()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw Failure.of("cannot read the response of " + service.module(), e);
        }
    }

    private ServiceClient client(Service service) {
        return new ServiceClient(service.module(), ports.url(service), token, new CompletableFuture<>());
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw Failure.of("the result is not valid JSON", e);
        }
    }

    @Override
    public void close() {
        if (Runtime.getRuntime().removeShutdownHook(whenEnded)) {
            checkout.stopStack();
        }
    }
}
