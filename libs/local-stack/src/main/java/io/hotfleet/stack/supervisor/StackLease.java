package io.hotfleet.stack.supervisor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.SourceBuild;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.supervisor.StackEvent.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/// The right to a running stack, for as long as it is open. The first of all users starts it, the last one ends it and
/// waits for that, unless it was told to stay.
public final class StackLease implements AutoCloseable {
    /// What [#died] completes with after `hotfleet down`.
    public static final String STOPPED = "the stack was stopped";

    private static final int TRIES_MAX = 5;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final SupervisorClient supervisor;
    private final InputStream stream;
    private final BufferedReader lines;
    private final long lease;
    private final Consumer<String> progress;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<String> died = new CompletableFuture<>();
    private boolean closed;

    private StackLease(SupervisorClient supervisor, InputStream stream, Consumer<String> progress) throws IOException {
        this.supervisor = supervisor;
        this.stream = stream;
        this.lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
        this.lease = JSON.readTree(lines.readLine()).path("lease").asLong();
        this.progress = progress;
        Thread.ofVirtual().start(this::listen);
    }

    /// For work that nobody looks at.
    public static StackLease take(Home home, PortPlan ports, Consumer<String> progress) {
        return take(home, ports, Purpose.SERVICES, progress);
    }

    /// Uses the stack that runs, or starts one; {@link #awaitReady()} comes next.
    ///
    /// @param progress is told what is being started, line by line
    public static StackLease take(Home home, PortPlan ports, Purpose purpose, Consumer<String> progress) {
        boolean console = purpose == Purpose.CONSOLE;
        // A command that merely uses a running stack does not rebuild the jars from under it.
        if (console) {
            SourceBuild.STACK.update();
        } else if (SupervisorClient.find(home).isEmpty()) {
            SourceBuild.BACKEND.update();
        }
        try {
            for (int tries = 0; tries < TRIES_MAX; tries++) {
                Optional<SupervisorClient> running = SupervisorClient.find(home);
                SupervisorClient supervisor =
                        running.isPresent() ? running.get() : start(home, ports, console, progress);
                Optional<InputStream> stream = supervisor.lease(purpose);
                if (stream.isPresent()) {
                    return new StackLease(supervisor, stream.get(), progress);
                }
                // it was just ending
                supervisor.awaitEnd();
            }
            throw Failure.of("cannot use the stack in %s, because it keeps being stopped".formatted(home.folder()));
        } catch (IOException e) {
            throw Failure.of("the supervisor is not responding", e);
        }
    }

    /// A stack that serves one command ends with it, and is no concern of systemd.
    private static SupervisorClient start(Home home, PortPlan ports, boolean console, Consumer<String> progress) {
        SystemdUnit unit = SystemdUnit.of(home);
        return console && unit.ownsStack() && !unit.isCaller()
                ? unit.start(progress)
                : SupervisorLaunch.start(home, ports, progress);
    }

    /// @throws Failure if the stack cannot be started
    public StackLease awaitReady() {
        try {
            ready.get();
            return this;
        } catch (ExecutionException e) {
            throw Failure.of(e.getCause().getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted");
        }
    }

    public StackStatus status() {
        return supervisor.status().orElseThrow(() -> Failure.of(STOPPED));
    }

    /// To call a service as the administrator. A call ends when any member does.
    public ServiceClient client(Service service) {
        return new ServiceClient(service.module(), status().url(service), token(), died);
    }

    /// With which every service takes a call for the administrator's.
    public String token() {
        return new StackKey(Home.current()).token();
    }

    /// Completes with one line when a member ends, or when the stack is stopped by somebody else.
    public CompletableFuture<String> died() {
        return died;
    }

    /// Takes a service's place until the loan is closed.
    public Loan lend(Service service) {
        return supervisor.lend(service);
    }

    /// Makes the stack stay when this lease ends.
    public void pin() {
        if (!supervisor.pin()) {
            throw Failure.of("the stack is being stopped");
        }
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (stream) {
            if (supervisor.alive() && supervisor.release(lease)) {
                supervisor.awaitEnd();
            }
        } catch (IOException e) {
            throw Failure.of("cannot close the connection to the supervisor", e);
        }
    }

    private void listen() {
        try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode event = JSON.readTree(line);
                hear(
                        Kind.valueOf(event.path("kind").asText()),
                        event.path("text").asText());
            }
            end(STOPPED);
        } catch (IOException e) {
            end("the stack's supervisor has exited");
        }
    }

    private void hear(Kind kind, String text) {
        switch (kind) {
            case PROGRESS -> progress.accept(text);
            case READY -> {
                // An earlier lease's start may not have had this command's settings. Older supervisors name no lease.
                if (text.equals(String.valueOf(lease)) || text.equals("ready")) {
                    ready.complete(null);
                }
            }
            case FAILED -> ready.completeExceptionally(Failure.of(text));
            case DIED -> {
                // before the stack is ready the supervisor says more: FAILED
                if (ready.isDone()) {
                    died.complete(text);
                }
            }
            case STOPPING -> end(STOPPED);
            case BEAT -> {}
        }
    }

    private void end(String why) {
        ready.completeExceptionally(Failure.of(why));
        died.complete(why);
    }
}
