package io.hotfleet.benchmarks.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.benchmarks.GeneratedEstate;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.NullMarked;

/// Agents without work that call in turns, as the Windows agent does: through the gateway, and with a proof in each
/// request. There may be more agents than machines, because only the number of connections then differs.
@NullMarked
final class IdleAgents {
    /// As 12,000 agents make them. Fewer agents take their turns more often than once a minute.
    private static final int MINUTES_PER_SECOND = 200;

    private static final int THREADS = 8;

    /// An agent renews its token a minute before it expires, and its process ends after an hour.
    private static final int MINUTES_PER_TOKEN = 14;

    private static final int MINUTES_PER_PROCESS = 60;

    final AgentConnection.Counts counts = new AgentConnection.Counts(new LongAdder(), new LongAdder(), new LongAdder());
    private final URI gateway;
    private final SSLContext tls;
    private final String fleet;
    private final List<AgentIdentity> identities = new CopyOnWriteArrayList<>();
    private List<AgentConnection> connections = List.of();
    private int turn;

    enum Version {
        /// A heartbeat and a poll, each on a new connection.
        UNTIL_0_4,
        /// Keeps its connection, and polls only if the response to the heartbeat calls for it.
        CURRENT
    }

    IdleAgents(URI gateway, SSLContext tls, String fleet) {
        this.gateway = gateway;
        this.tls = tls;
        this.fleet = "fleets/" + fleet;
    }

    void enrol(GeneratedEstate estate, String onboardingToken) throws IOException, GeneralSecurityException {
        URI url = gateway.resolve(Service.LICENSING.prefix() + "/api/v1/connect");
        AgentConnection connection = new AgentConnection(tls, counts);
        for (String machine : estate.machines()) {
            AgentIdentity agent = AgentIdentity.create(machine, onboardingToken);
            String body = "{\"hardwareId\": \"%s\", \"machine\": \"%s\", \"facts\": {\"product\": \"%s\"}}"
                    .formatted(UUID.randomUUID(), machine, estate.product(machine));
            identities.add(agent.enrolled(
                    connection.call(agent, url, body).at("/token/accessToken").asText()));
        }
        connection.close();
    }

    /// Ends the present agents, and starts others.
    void replace(int agents) throws IOException {
        for (AgentConnection connection : connections) {
            connection.close();
        }
        connections = Stream.generate(() -> new AgentConnection(tls, counts))
                .limit(agents)
                .toList();
    }

    /// Agents each spend one idle minute. A sample of them is spread evenly, because above the
    /// gateway's limit only the first to connect keep their connections.
    void spend(int minutes, Version version) throws InterruptedException {
        long start = System.nanoTime();
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Callable<Boolean>> all = new ArrayList<>();
            for (int i = 0; i < minutes; i++) {
                int minute = turn++;
                int size = connections.size();
                AgentConnection connection =
                        connections.get((int) ((long) i * Math.max(size, minutes) / minutes % size));
                long due = start + Duration.ofSeconds(i).toNanos() / MINUTES_PER_SECOND;
                all.add(() -> {
                    LockSupport.parkNanos(due - System.nanoTime());
                    return staysIdle(connection, minute, version);
                });
            }
            for (Future<Boolean> minute : threads.invokeAll(all)) {
                if (!minute.get()) {
                    throw Failure.of("a heartbeat was not recorded, or an idle agent got a command");
                }
            }
        } catch (ExecutionException e) {
            throw Failure.of("an agent's call failed: " + e.getCause(), e);
        }
    }

    private boolean staysIdle(AgentConnection connection, int minute, Version version)
            throws IOException, GeneralSecurityException {
        int machine = minute % identities.size();
        if (minute % MINUTES_PER_PROCESS == 0) {
            connection.close();
        }
        if (minute % MINUTES_PER_TOKEN == 0) {
            AgentIdentity old = identities.get(machine);
            JsonNode token = call(old, connection, version, Service.LICENSING, "node-tokens", "{}");
            identities.set(machine, old.enrolled(token.path("accessToken").asText()));
        }
        AgentIdentity agent = identities.get(machine);
        JsonNode heard = call(
                agent,
                connection,
                version,
                Service.PATCH,
                fleet + "/heartbeats",
                "[{\"machine\": \"%s\"}]".formatted(agent.machine()));
        if (heard.has("idle") && counts.refusals().sum() > 0) {
            // A service that answers with this field is newer than 0.4.0.
            throw Failure.of("a valid proof was refused");
        }
        boolean skipsPoll = version == Version.CURRENT && heard.path("idle").asBoolean();
        return heard.path("received").asInt() == 1
                && (skipsPoll
                        || call(
                                        agent,
                                        connection,
                                        version,
                                        Service.PATCH,
                                        fleet + "/changes?after=0&machine=" + agent.machine(),
                                        "")
                                .path("items")
                                .isEmpty());
    }

    private JsonNode call(
            AgentIdentity agent, AgentConnection connection, Version version, Service service, String path, String body)
            throws IOException, GeneralSecurityException {
        JsonNode response = connection.call(agent, gateway.resolve(service.prefix() + "/api/v1/" + path), body);
        if (version == Version.UNTIL_0_4) {
            connection.close();
        }
        return response;
    }
}
