package io.hotfleet.benchmarks.live;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.ProcessMark;
import io.hotfleet.stack.process.Program;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.process.ServiceProgram;
import io.hotfleet.stack.process.WaitLimits;
import io.hotfleet.stack.supervisor.Loan;
import io.hotfleet.stack.supervisor.StackLease;
import io.hotfleet.stack.supervisor.StackStatus;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// patch-service in its place in a stack, started and ended by us.
final class PatchProcess implements AutoCloseable {
    private final Home home;
    private final Loan loan;
    private final StackStatus status;
    private final URI url;
    private final String token;
    private final Map<String, String> environment = new HashMap<>(System.getenv());
    private Child child;

    PatchProcess(Home home, StackLease lease) {
        this(home, lease, Map.of());
    }

    /// @param settings in place of the stack's
    PatchProcess(Home home, StackLease lease, Map<String, String> settings) {
        this.home = home;
        this.status = lease.status();
        this.url = URI.create(status.url(Service.PATCH));
        this.token = lease.token();
        this.loan = lease.lend(Service.PATCH);
        environment.putAll(loan.settings());
        environment.putAll(settings);
        start();
        // whoever ends a measurement before its time ends this, too
        Runtime.getRuntime().addShutdownHook(new Thread(() -> child.mark().kill()));
    }

    void start() {
        ServiceProgram program = ServiceProgram.of(Service.PATCH.module(), Service.PATCH.jar(home.checkout()));
        child = Child.start(new Child.Launch(
                Service.PATCH.module(),
                home.records().resolve("1-measured-patch-service"),
                program.command(),
                environment,
                "TERM",
                home.log("measured-patch-service")));
        ServiceClient client = client();
        await("patch-service to be ready", () -> client.answers("/q/health/ready"));
    }

    /// As long as the service lives and works.
    void await(String what, BooleanSupplier done) {
        new ProgressWait(what, child.activity(), WaitLimits.current(), _ -> {}).until(() -> {
            if (!child.alive()) {
                throw Failure.of(child.ending() + " (" + child.lastError() + ")");
            }
            return done.getAsBoolean();
        });
    }

    /// As `kill -9`.
    void kill() {
        child.mark().kill();
        new ProgressWait("patch-service to exit", child.activity(), WaitLimits.current(), _ -> {})
                .until(() -> !child.alive());
        child.forget();
    }

    ServiceClient client() {
        return client(Service.PATCH);
    }

    /// For any service of the stack. The lease's own clients refuse to work while patch-service is lent.
    ServiceClient client(Service service) {
        return new ServiceClient(service.module(), status.url(service), token, new CompletableFuture<>());
    }

    /// What every call has to bring.
    String token() {
        return token;
    }

    /// A figure that the service tells of itself.
    double metric(String name) {
        ServiceClient client = client();
        try (InputStream text = client.send(client.request("q/metrics").build()).body()) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line ->
                            line.startsWith(name + " ") || line.startsWith(name + "{") || line.startsWith(name + ","))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                    .sum();
        } catch (IOException e) {
            throw Failure.of("cannot read the metrics of patch-service", e);
        }
    }

    /// After a full collection.
    long liveHeapMiB() {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        new Program("jcmd", List.of(jcmd, Long.toString(mark().pid()), "GC.run"), Map.of(), home.log("jcmd"))
                .run(_ -> {});
        return (long) metric("jvm_memory_used_bytes{area=\"heap\"") >> 20;
    }

    URI url() {
        return url;
    }

    ProcessMark mark() {
        return child.mark();
    }

    /// Environment with which a service reaches the database.
    Map<String, String> settings() {
        return Map.copyOf(environment);
    }

    @Override
    public void close() {
        child.signal();
        try {
            child.awaitEnd();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted", e);
        } finally {
            loan.close();
        }
    }
}
