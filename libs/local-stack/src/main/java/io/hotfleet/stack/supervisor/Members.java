package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.backup.DataVersion;
import io.hotfleet.stack.imports.ImportFolder;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.postgres.ServiceDatabases;
import io.hotfleet.stack.postgres.ServiceDatabases.Account;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.process.ServiceJvm;
import io.hotfleet.stack.server.GatewayLaunch;
import io.hotfleet.stack.server.ServerCertificate;
import io.hotfleet.stack.server.ServerEnvironment;
import io.hotfleet.stack.server.ServerSettings;
import io.hotfleet.stack.supervisor.StackEvent.Kind;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// PostgreSQL, the three services, and the console where somebody wants to look.
///
/// Starting is done by one thread at a time; status may be asked by any.
final class Members {
    private static final String NEW_SETTINGS = "the settings have changed";

    private final Home home;
    private final PortPlan ports;
    private final Path records;
    private final EventLog events;
    private final Map<String, Child> children = new ConcurrentHashMap<>();
    private final Optional<DatabaseAddress> external = DatabaseAddress.fromEnvironment();
    /// Services that somebody else runs for a while, at their ports.
    private final Set<Service> lent = ConcurrentHashMap.newKeySet();
    private final Problems problems = new Problems();
    /// Set by `up`, so that no other command restarts a service for a file that is being edited.
    private final AtomicBoolean reload = new AtomicBoolean(true);

    private volatile ServerSettings settings = ServerSettings.NONE;
    private ServerEnvironment environment = ServerEnvironment.NONE;
    private final AppliedSettings applied;
    private final QuickStart quickStart;

    /// Whether the running services have read an earlier version of the settings file.
    private boolean outdated;

    private volatile boolean hasBeenReady;
    private PostgresServer postgres;
    private volatile boolean shown;
    private volatile boolean stopping;

    Members(Home home, PortPlan ports, Path records, EventLog events) {
        this.home = home;
        this.ports = ports;
        this.records = records;
        this.events = events;
        this.applied = new AppliedSettings(home, problems, this::warn);
        this.quickStart = new QuickStart(home);
    }

    /// Has the console started with the others from now on: a stack that serves one command does without.
    void show() {
        shown = true;
        reload.set(true);
    }

    /// Whether any work but a small scenario needs a restart first.
    boolean hasQuickStart() {
        return quickStart.isActive();
    }

    synchronized void ensureReadyFor(Purpose purpose) {
        if (purpose != Purpose.SMALL_SCENARIO && !stopping) {
            retire(
                    quickStart.modules(),
                    "the services were started for a small scenario, and restart once for other work");
            quickStart.end();
        }
        ensureReady();
    }

    /// Starts what does not run and waits until all are ready.
    private synchronized void ensureReady() {
        if (stopping) {
            return;
        }
        // Another command may ask for the console meanwhile; its own call starts it.
        List<Service> services = ours();
        if (reload.getAndSet(false)) {
            configure(ServerSettings.read(home));
        }
        requireNotStopping();
        ensureGateway();
        ensureDatabase();
        try {
            start(services);
        } catch (Failure e) {
            applied.fallBack(e);
            retire(services.stream().map(Service::module).toList(), NEW_SETTINGS);
            start(services);
        }
        applied.confirm();
        // again, because PostgreSQL may have been restarted meanwhile
        HomeImports.claimCopies(home, external);
        HomeImports.delivery(home, ports::url).deliverPending(new ImportFolder(home), services, this::warn);
        hasBeenReady = true;
    }

    /// Returns false if nothing has stopped after all, because `up` was restarting the services meanwhile.
    synchronized boolean restartStopped() {
        if (allRun()) {
            return false;
        }
        ensureReady();
        return true;
    }

    private void start(List<Service> services) {
        DatabaseAddress admin = ensureDatabase();
        List<Service> started = new ArrayList<>();
        long start = System.nanoTime();
        Map<Service, Account> accounts = new EnumMap<>(Service.class);
        for (Service service : services) {
            if (!runs(service.module())) {
                if (accounts.isEmpty()) {
                    accounts.putAll(ServiceDatabases.prepare(admin, home.secrets(), scope()));
                    copyImports(accounts);
                }
                adopt(service.module(), Child.start(launch(service, accounts.get(service))));
                started.add(service);
            }
        }
        if (!started.isEmpty()) {
            tell("starting " + started.stream().map(Service::module).collect(Collectors.joining(", ")));
        }
        for (Service service : services) {
            // without its database a service waits for ever, and that may end as late as now
            Readiness.await(
                    service, ports.url(service), children.get(service.module()), this::tell, this::ensureDatabase);
            if (started.contains(service)) {
                progress("%s on %s".formatted(service.module(), ports.url(service)), start);
            }
        }
    }

    private Child.Launch launch(Service service, Account account) {
        boolean isQuick = quickStart.includes(service) && !hasBeenReady;
        Child.Launch launch =
                new ServiceLaunch(home, ports, records, environment).of(service, account, isQuick, this::tell);
        // A native executable has no compilers.
        if (!isQuick || !launch.command().contains(ServiceJvm.QUICK_COMPILER)) {
            quickStart.exclude(service);
        }
        return launch;
    }

    /// Stops what runs with other settings. The gateway comes first, so that an address which cannot be served does
    /// not interrupt the services.
    private void configure(ServerSettings saved) {
        ServerEnvironment next = ServerEnvironment.of(home, saved);
        if (applied.reload(candidate -> check(candidate, next))) {
            outdated = true;
        }
        if (!saved.url().equals(settings.url())) {
            retire(List.of(GatewayLaunch.NAME), NEW_SETTINGS);
        }
        settings = saved;
        refreshCertificate();
        ensureGateway();
        if (outdated || !next.equals(environment)) {
            retire(ours().stream().map(Service::module).toList(), NEW_SETTINGS);
            environment = next;
            outdated = false;
        }
    }

    /// While no service runs, the start itself is the check.
    private void check(Map<String, String> candidate, ServerEnvironment next) {
        if (ours().stream().map(Service::module).anyMatch(this::runs)) {
            DatabaseAddress admin = ensureDatabase();
            new SettingsTrial(home, records, next, this::tell, this::requireNotStopping)
                    .run(candidate, admin, ServiceDatabases.prepare(admin, home.secrets(), scope()));
        }
    }

    private void requireNotStopping() {
        if (stopping) {
            throw Failure.of(StackLease.STOPPED);
        }
    }

    /// This is not reported as a crash, which would end `up --foreground`.
    private void retire(List<String> names, String reason) {
        List<Child> retired =
                names.stream().filter(this::runs).map(children::remove).toList();
        if (!retired.isEmpty()) {
            tell(reason + "; stopping " + String.join(", ", names));
        }
        retired.forEach(Child::signal);
        try {
            for (Child child : retired) {
                child.awaitEnd(ServiceLaunch.END);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted");
        }
    }

    private void ensureGateway() {
        publicUrl().filter(url -> !runs(GatewayLaunch.NAME)).ifPresent(url -> {
            long start = System.nanoTime();
            adopt(GatewayLaunch.NAME, new GatewayLaunch(home, url, ports).start(records));
            progress("gateway on " + url, start);
        });
    }

    synchronized void refreshCertificate() {
        problems.set(Problems.Topic.CERTIFICATE, publicUrl().flatMap(url -> new ServerCertificate(home)
                .refresh(settings, Instant.now())));
    }

    /// A stack that serves one command is not published.
    private Optional<URI> publicUrl() {
        return settings.url().filter(url -> shown);
    }

    boolean allRun() {
        return (external.isPresent() || runs(PostgresServer.NAME))
                && (publicUrl().isEmpty() || runs(GatewayLaunch.NAME))
                && ours().stream().map(Service::module).allMatch(this::runs);
    }

    /// Whether `up` has started this stack.
    boolean isServing() {
        return shown && hasBeenReady && !stopping;
    }

    /// Empty while it does not run, and if the stack uses another server.
    Optional<DatabaseAddress> includedDatabase() {
        return runs(PostgresServer.NAME) ? Optional.of(PostgresServer.admin(home, ports.database())) : Optional.empty();
    }

    ServerSettings settings() {
        return settings;
    }

    Problems problems() {
        return problems;
    }

    /// Renews the copies of the imported vendor data before the services that keep them current start.
    private void copyImports(Map<Service, Account> accounts) {
        List<Service> stopped = ImportFolder.SERVICES.stream()
                .filter(service -> !runs(service.module()) && !lent.contains(service))
                .toList();
        if (!stopped.isEmpty()) {
            HomeImports.copy(home, service -> accounts.get(service).address(), stopped);
            HomeImports.claimCopies(home, external);
        }
    }

    /// Also goes to the supervisor's log, because a quiet command shows no progress.
    private void warn(String text) {
        Problems.log(text);
        tell(text);
    }

    /// Ends a service, for somebody else to run it in its place until it is taken back.
    ///
    /// @return the settings with which it is a member of this stack
    synchronized Map<String, String> lend(Service service) throws InterruptedException {
        DatabaseAddress admin = ensureDatabase();
        lent.add(service);
        Child child = children.remove(service.module());
        if (child != null) {
            child.signal();
            child.awaitEnd(ServiceLaunch.END);
        }
        events.add(Kind.DIED, service.module() + " was stopped so that it can run in development mode");
        Account account =
                ServiceDatabases.prepare(admin, home.secrets(), scope()).get(service);
        return new ServiceLaunch(home, ports, records, environment).settings(service, account);
    }

    void takeBack(Service service) {
        lent.remove(service);
        ensureReady();
    }

    private List<Service> ours() {
        return all().filter(service -> !lent.contains(service)).toList();
    }

    private Stream<Service> all() {
        return Arrays.stream(Service.values()).filter(service -> service != Service.CONSOLE || shown);
    }

    private DatabaseAddress ensureDatabase() {
        if (external.isPresent()) {
            return external.get();
        }
        if (!runs(PostgresServer.NAME)) {
            DataVersion.adopt(home, this::warn);
            long start = System.nanoTime();
            tell("starting PostgreSQL");
            postgres = PostgresServer.prepare(home, records, ports.database(), this::tell);
            adopt(PostgresServer.NAME, postgres.start(this::tell));
            progress(
                    "PostgreSQL %s on %s"
                            .formatted(postgres.version(), postgres.admin().shown()),
                    start);
        }
        return postgres.admin();
    }

    /// Ends all of them, the database last.
    void stop() throws InterruptedException {
        stopping = true;
        synchronized (this) {
            List<Child> services = children.values().stream()
                    .filter(child -> child != children.get(PostgresServer.NAME))
                    .toList();
            services.forEach(Child::signal);
            for (Child child : services) {
                child.awaitEnd(ServiceLaunch.END);
            }
            Child database = children.get(PostgresServer.NAME);
            if (database != null) {
                database.signal();
                database.awaitEnd();
            }
        }
    }

    List<StackStatus.Member> status() {
        List<StackStatus.Member> members = new ArrayList<>();
        members.add(
                external.isPresent()
                        ? new StackStatus.Member(
                                "postgresql",
                                StackStatus.EXTERNAL,
                                external.get().shown(),
                                0,
                                0,
                                0,
                                "")
                        : member(
                                PostgresServer.NAME,
                                "127.0.0.1:" + ports.database(),
                                runs(PostgresServer.NAME) ? StackStatus.READY : StackStatus.NOT_READY));
        all().map(service -> member(service.module(), ports.url(service), Readiness.state(service, ports.url(service))))
                .forEach(members::add);
        publicUrl()
                .ifPresent(url -> members.add(member(
                        GatewayLaunch.NAME,
                        url.toString(),
                        runs(GatewayLaunch.NAME) ? StackStatus.READY : StackStatus.NOT_READY)));
        return members;
    }

    private StackStatus.Member member(String name, String address, String health) {
        Child child = children.get(name);
        if (child == null) {
            return new StackStatus.Member(name, health, address, 0, 0, 0, "");
        }
        String state = !child.alive() ? "ended" : health;
        return new StackStatus.Member(
                name,
                state,
                address,
                child.mark().pid(),
                child.mark().residentMiB(),
                child.mark().peakMiB(),
                home.log(name).toString());
    }

    private String scope() {
        return external.map(address -> address.shown() + "/").orElse("");
    }

    private boolean runs(String name) {
        Child child = children.get(name);
        return child != null && child.alive();
    }

    private void adopt(String name, Child child) {
        children.put(name, child);
        child.onExit(() -> {
            if (!stopping && children.get(name) == child) {
                child.forget();
                Problems.log(child.ending());
                events.add(Kind.DIED, child.ending());
            }
        });
    }

    private void progress(String text, long startNanos) {
        tell("%s (%.1f s)".formatted(text, (System.nanoTime() - startNanos) / 1e9));
    }

    private void tell(String text) {
        events.add(Kind.PROGRESS, text);
    }
}
