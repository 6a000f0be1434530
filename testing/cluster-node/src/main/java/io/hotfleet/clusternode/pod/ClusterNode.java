package io.hotfleet.clusternode.pod;

import io.hotfleet.clusternode.agent.Departure;
import io.hotfleet.clusternode.agent.LocalNode;
import io.hotfleet.clusternode.agent.NodeConfig;
import io.hotfleet.clusternode.agent.NodePhase;
import io.hotfleet.clusternode.agent.PackageVerifier;
import io.hotfleet.clusternode.agent.PatchService;
import io.hotfleet.clusternode.agent.PatchServiceUnavailable;
import io.hotfleet.clusternode.agent.Restoration;
import io.hotfleet.clusternode.agent.SimulatedWindows;
import io.hotfleet.clusternode.agent.UpdateAgent;
import io.hotfleet.clusternode.agent.UpdateAgent.Loader;
import io.hotfleet.clusternode.election.Ordinal;
import io.hotfleet.clusternode.pod.NodeStatus.Shown;
import io.hotfleet.clusternode.workload.Sessions;
import io.quarkus.logging.Log;
import io.vertx.core.Vertx;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.IntConsumer;

/// A node with its endpoints and its threads, from start to exit.
final class ClusterNode implements AutoCloseable {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int DOUBLED_MAX = 2;
    private static final int FIRST_LABEL_ATTEMPTS = 3;

    private final NodeConfig config;
    private final Clock clock;
    private final LocalNode local;
    private final Peers peers;
    private final ClusterProtocol cluster;
    private final Sessions sessions;
    private final Drain drain;
    private final UpdateAgent agent;
    private final NodeStatus view;
    private final HttpEndpoints endpoints;
    private final Pod pod;
    private final IntConsumer exit;
    private final Vertx vertx;
    private Map<String, String> shown = Map.of();
    private volatile boolean closed;

    /// Who gives it commands, where it runs, and what serves its HTTP.
    record Outside(PatchService patch, Pod pod, Vertx vertx) {}

    /// @param exit ends the process with a code
    ClusterNode(NodeConfig config, Clock clock, Function<String, URI> addresses, Outside outside, IntConsumer exit) {
        this.config = config;
        this.clock = clock;
        this.exit = exit;
        this.local = new LocalNode(config, clock);
        new Restoration(local, config, outside.patch()).run();
        this.peers = new Peers(addresses, config.lease().dividedBy(2));
        this.cluster = new ClusterProtocol(local, peers);
        this.sessions = new Sessions(config.sessionsMax());
        this.drain = new Drain(local, cluster, sessions, config);
        SimulatedWindows machine =
                new SimulatedWindows(local.name(), local.state().software(), clock.instant());
        Loader loader = new Loader(machine, new PackageVerifier(outside.patch(), clock));
        this.agent = new UpdateAgent(local, config, loader, outside.patch(), this::leave);
        this.view = new NodeStatus(local, machine, sessions);
        this.pod = outside.pod();
        this.vertx = outside.vertx();
        this.endpoints = new HttpEndpoints(local, cluster, peers, sessions, view);
    }

    /// @return the port
    int start() {
        int port = endpoints.open(vertx, config.port());
        showBeforeJoining();
        Thread.ofVirtual().name("beat").start(() -> every(config.beat(), this::beat));
        Thread.ofVirtual().name("agent").start(this::poll);
        Thread.ofVirtual().name("tick").start(() -> every(TICK, sessions::tick));
        Thread.ofVirtual().name("alive").start(() -> every(config.heartbeat(), agent::sayAlive));
        // Virtual threads are not pre-empted, so a busy Kubernetes client on one of them would delay the beats.
        Thread.ofPlatform().daemon().name("scale-in").start(() -> every(config.heartbeat(), this::removeScaledIn));
        Thread.ofPlatform().daemon().name("show").start(() -> every(TICK, this::show));
        return port;
    }

    /// Somebody asks the process to end; one that ends by itself has left already.
    void stop() {
        if (!(local.phase() instanceof NodePhase.Gone)) {
            boolean scaledIn = pod.wanted().stream().anyMatch(count -> Ordinal.of(local.name()) >= count);
            leave(scaledIn ? Departure.EVICTION : Departure.SHUTDOWN);
        }
    }

    NodeStatus view() {
        return view;
    }

    /// Goes down in order. Returns only where the node was to restart, and could not hand over or was asked to stop
    /// meanwhile: it then stays up, or goes for that other reason.
    void leave(Departure why) {
        try {
            boolean hurries = why == Departure.RESTART && !config.drains();
            boolean drained = hurries || drain.run(why);
            if (!drained && why == Departure.RESTART) {
                if (local.move(phase -> phase instanceof NodePhase.Draining draining ? draining.back() : phase)) {
                    cluster.takeBack();
                }
                return;
            }
            if (!hurries) {
                drain.linger();
            }
            if (why != Departure.RESTART && config.patchUrl().isPresent()) {
                agent.sayGoodbye(why);
            }
            if (local.move(phase -> phase.gone(why))) {
                local.close(why);
                exit.accept(why.exitCode());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// As if the power failed: nothing is said, nothing is noted.
    @Override
    public void close() {
        closed = true;
        local.halt();
        endpoints.close();
        peers.close();
    }

    private void beat() {
        local.move(this::inTime);
        if (!local.phase().isSilent()) {
            cluster.beat();
        }
        if (!local.serves() && local.phase().takesPart()) {
            sessions.cut();
        }
    }

    /// Nodes that were down when they were scaled in cannot go by themselves: the owner takes them out.
    private void removeScaledIn() {
        if (local.serves() && config.cluster().isPresent()) {
            pod.wanted().ifPresent(count -> {
                cluster.evict(count);
                agent.evict(count);
            });
        }
    }

    /// The first call to Kubernetes can stall a new process for longer than a lease, so the node makes it before the
    /// cluster relies on its vote. It also joins if Kubernetes cannot be reached.
    private void showBeforeJoining() {
        for (int attempt = 0; attempt < FIRST_LABEL_ATTEMPTS && shown.isEmpty(); attempt++) {
            show();
        }
    }

    private void show() {
        Shown now = view.show();
        Map<String, String> all = new HashMap<>(now.labels());
        all.putAll(now.annotations());
        if (!all.equals(shown) && pod.show(now.labels(), now.annotations())) {
            shown = all;
        }
    }

    private NodePhase inTime(NodePhase phase) {
        return switch (phase) {
            case NodePhase.Booting booting when clock.millis() >= booting.untilMs() -> booting.up();
            case NodePhase.Quarantined quarantined
            when clock.millis() >= quarantined.untilMs() -> quarantined.released();
            case NodePhase.Booting _,
                    NodePhase.Quarantined _,
                    NodePhase.Up _,
                    NodePhase.Patching _,
                    NodePhase.Draining _,
                    NodePhase.Gone _ -> phase;
        };
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    /// While patch-service does not answer the pauses grow, and are spread by half: it shall not be asked by all nodes
    /// at once when it is back.
    private void poll() {
        try {
            int failures = 0;
            while (!closed) {
                failures = attempt(agent::run) ? 0 : Math.min(failures + 1, DOUBLED_MAX);
                double spread =
                        failures == 0 ? 1 : 0.5 + ThreadLocalRandom.current().nextDouble();
                Thread.sleep((long) (config.poll().toMillis() * (1 << failures) * spread));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void every(Duration pause, Work work) {
        try {
            while (!closed) {
                attempt(work);
                Thread.sleep(pause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// What fails now is tried again after the pause. Returns whether patch-service answered, where it was asked.
    private boolean attempt(Work work) throws InterruptedException {
        try {
            work.run();
            return true;
        } catch (PatchServiceUnavailable e) {
            Log.debugf("%s is waiting for patch-service: %s", local.name(), e.getMessage());
            return false;
        } catch (RuntimeException e) {
            Log.errorf(e, "A background task of %s failed and will be retried", local.name());
            return true;
        }
    }
}
