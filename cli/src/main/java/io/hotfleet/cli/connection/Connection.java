package io.hotfleet.cli.connection;

import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.access.SigningKey;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.access.AccessLog;
import io.hotfleet.stack.access.ClusterKey;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.process.Kubectl;
import io.hotfleet.stack.supervisor.StackStatus;
import io.hotfleet.stack.supervisor.SupervisorClient;
import java.net.URI;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// The services of one deployment, or of the local stack.
public final class Connection implements AutoCloseable {

    /// A pod is back well before that.
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /// A watch may last for days, so the command signs itself a new token for each request.
    private static final Duration TOKEN_VALIDITY = Duration.ofHours(1);

    private final Map<Service, ServiceClient> clients = new EnumMap<>(Service.class);
    private final List<PortForward> forwards;

    /// The services of the local stack that were not ready when the connection was opened.
    private final Set<Service> starting = EnumSet.noneOf(Service.class);

    private Connection(List<PortForward> forwards) {
        this.forwards = forwards;
    }

    /// Whether a stack runs in this home.
    public static boolean isUp(Home home) {
        return SupervisorClient.find(home).flatMap(SupervisorClient::status).isPresent();
    }

    /// Whether a stack runs in this home, and this service of it is ready.
    public static boolean isReady(Home home, Service service) {
        return SupervisorClient.find(home).flatMap(SupervisorClient::status).stream()
                .flatMap(status -> status.members().stream())
                .anyMatch(member -> member.name().equals(service.module())
                        && List.of(StackStatus.READY, StackStatus.DISK_FULL).contains(member.state()));
    }

    /// The stack that runs in a home, as its administrator.
    public static Connection local(Home home) {
        Optional<SupervisorClient> supervisor = SupervisorClient.find(home);
        StackStatus status = supervisor
                .flatMap(SupervisorClient::status)
                .orElseThrow(() -> Failure.of("no stack is running; start one with 'hotfleet up', or name a deployment"
                        + " with --server or --kubectl"));
        StackKey key = new StackKey(home);
        Connection connection = new Connection(List.of());
        for (Service service : Service.keepingData()) {
            connection.add(service, () -> status.url(service), () -> Optional.of(key.token(user(), TOKEN_VALIDITY)));
            if (status.member(service).state().equals(StackStatus.NOT_READY)) {
                connection.starting.add(service);
            }
        }
        return connection;
    }

    static Connection to(Login login, Optional<String> token) {
        String kubectl = login.kubectl();
        return kubectl == null ? at(login, address -> token) : through(Kubectl.of(kubectl), token);
    }

    static Connection withSavedToken(Login named, Optional<Login> saved) {
        return at(named, address -> saved.flatMap(login -> login.tokenFor(address)));
    }

    private static Connection at(Login login, Function<String, Optional<String>> tokens) {
        Connection connection = new Connection(List.of());
        login.addresses()
                .forEach((service, address) -> connection.add(service, () -> address, () -> tokens.apply(address)));
        return connection;
    }

    private static Connection through(Kubectl kubectl, Optional<String> given) {
        Supplier<Optional<String>> token = given.isPresent() ? () -> given : signedBy(new ClusterKey(kubectl));
        List<PortForward> forwards = Service.keepingData().stream()
                .map(service -> new PortForward(kubectl, service))
                .toList();
        Connection connection = new Connection(forwards);
        forwards.forEach(forward -> connection.add(forward.service(), forward::address, token));
        return connection;
    }

    private static Supplier<Optional<String>> signedBy(ClusterKey cluster) {
        SigningKey key = cluster.signingKey();
        return () -> Optional.of(key.token(user(), TOKEN_VALIDITY));
    }

    /// The audit trail and a rollout's log show this name.
    private static Caller user() {
        return new Caller(AccessLog.shellUser(), Set.of(Role.ADMIN), Set.of(Caller.ALL_FLEETS));
    }

    private void add(Service service, Supplier<String> address, Supplier<Optional<String>> token) {
        clients.put(
                service,
                ServiceClient.deployed(service.module(), () -> URI.create(address.get() + "/"), token, PATIENCE));
    }

    /// Waits for the services that real machines need.
    public void awaitStart() {
        awaitStart(EnumSet.of(Service.LICENSING, Service.PATCH));
    }

    /// Waits for some services of a local stack that is still starting.
    ///
    /// @throws Failure if a service is not ready within a minute
    public void awaitStart(Set<Service> needed) {
        for (Service service : starting.stream().filter(needed::contains).toList()) {
            ServiceClient client = client(service);
            client.patiently(() -> {
                if (!client.answers("q/health/ready")) {
                    throw Failure.of(service.module() + " is not ready").unanswered();
                }
                return service;
            });
        }
    }

    /// False if `--server` names only other services.
    public boolean has(Service service) {
        return clients.containsKey(service);
    }

    public ServiceClient client(Service service) {
        ServiceClient client = clients.get(service);
        if (client == null) {
            throw Failure.badInput("this command needs the address of %s; add it with --server, or use --kubectl"
                    .formatted(service.module()));
        }
        return client;
    }

    /// Paths are relative to `/api/v1/`.
    public JsonApi api(Service service) {
        return new JsonApi(client(service), "api/v1/");
    }

    @Override
    public void close() {
        forwards.forEach(PortForward::close);
    }
}
