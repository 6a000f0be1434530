package io.hotfleet.stack.supervisor;

import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.inventory.vendor.VendorDocument;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.stack.client.ServiceClient;
import io.hotfleet.stack.imports.ImportDelivery;
import io.hotfleet.stack.imports.ImportFolder;
import io.hotfleet.stack.imports.ImportFolder.Origin;
import io.hotfleet.stack.postgres.DataDirectory;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.postgres.StoredImports;
import io.hotfleet.stack.process.Activity;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.Ports;
import io.hotfleet.stack.process.PrivateFile;
import io.hotfleet.stack.process.ProcessMark;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.process.WaitLimits;
import io.hotfleet.stack.process.Watchdog;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// The imported vendor data of a home: exactly what its stack serves, or would serve after `hotfleet up`.
///
/// That is the content of the databases with the pending imports on top. Normally both come from the [ImportFolder],
/// with no process or socket. The databases themselves are read only when the folder's copies may be outdated:
///
/// - If an earlier release last ran the embedded PostgreSQL, or it was restored, it is started once to renew them.
/// - While a stack starts and has not yet renewed them, its database is read each time.
/// - With `HOTFLEET_DATABASE_URL` and no running stack, that database is read each time: others can change it.
@NullMarked
public final class HomeImports {
    private final Home home;
    private final Optional<DatabaseAddress> external;
    private final Consumer<String> messages;
    private final ImportFolder folder;

    /// @param external the database that `up` would use in place of the embedded one
    /// @param messages receives warnings, and a note when a database has to be started
    public HomeImports(Home home, Optional<DatabaseAddress> external, Consumer<String> messages) {
        this.home = home;
        this.external = external;
        this.messages = messages;
        this.folder = new ImportFolder(home);
    }

    public VendorDocument read() {
        VendorDocument pending = folder.pending();
        return stored().overlaid(pending);
    }

    /// The same as [#read], but empty if that would start the embedded PostgreSQL.
    public Optional<VendorDocument> readWithoutStarting() {
        boolean needsDatabase = SupervisorState.read(home).isEmpty()
                && external.isEmpty()
                && PostgresServer.latestStart(home)
                        .filter(database -> !areCopiesOf(database))
                        .isPresent();
        return needsDatabase ? Optional.empty() : Optional.of(read());
    }

    /// Imports into the home, and into its stack if that is running. Imports of one home run one after the other.
    ///
    /// @param changes computes the entries to store from those imported so far; if it throws, nothing changes
    /// @throws Failure if a running service rejects the entries
    public VendorDocument add(UnaryOperator<VendorDocument> changes) {
        return folder.locked(() -> {
            VendorDocument before = folder.pending();
            VendorDocument changed = changes.apply(stored().overlaid(before));
            // Written before we look for a stack: one that is not ready yet delivers the file when it is.
            folder.writePending(before.overlaid(changed));
            SupervisorClient.find(home).ifPresent(running -> deliver(running, before));
            return changed;
        });
    }

    /// @param before the pending imports to restore if a service rejects the new ones
    private void deliver(SupervisorClient running, VendorDocument before) {
        VendorDocument pending = folder.pending();
        Optional<StackStatus> status = pending.isEmpty() ? Optional.empty() : running.status();
        if (status.isEmpty()) {
            return;
        }
        ImportDelivery delivery = delivery(home, status.get()::url);
        for (Section<?> section : Section.ALL) {
            Service owner = ImportDelivery.owner(section);
            if (pending.rows(section).isEmpty()) {
                continue;
            }
            if (!status.get().member(owner).state().equals(StackStatus.READY)) {
                messages.accept("%s is not ready; it gets the imported %s when hotfleet up completes"
                        .formatted(owner.module(), section.noun()));
            } else {
                send(delivery, section, pending, before);
                pending = pending.with(section, List.of());
                folder.writePending(pending);
            }
        }
    }

    private void send(ImportDelivery delivery, Section<?> section, VendorDocument pending, VendorDocument before) {
        try {
            delivery.send(section, pending);
        } catch (Failure failure) {
            if (ImportDelivery.isRejection(failure)) {
                folder.writePending(before);
                throw failure;
            }
            throw Failure.of(
                    "the import is saved, but the running stack does not have all of it yet; run"
                            + " hotfleet up to complete it",
                    failure);
        }
    }

    private VendorDocument stored() {
        AtomicReference<Optional<VendorDocument>> found = new AtomicReference<>(Optional.empty());
        new ProgressWait("the database of " + home.folder(), Activity.UNSEEN, WaitLimits.current(), messages)
                .until(() -> {
                    Optional<VendorDocument> stored = storedNow();
                    found.set(stored);
                    return stored.isPresent();
                });
        return found.get().orElseThrow();
    }

    /// Empty while another process is starting or stopping the database.
    private Optional<VendorDocument> storedNow() throws IOException, InterruptedException {
        // Without the file, a command need not wait for the JSON mapper of SupervisorState to load.
        Optional<SupervisorState> running = Files.exists(home.state()) ? SupervisorState.read(home) : Optional.empty();
        if (running.isPresent()) {
            return keepsCopiesCurrent(running) ? Optional.of(folder.copies()) : fromRunningDatabase();
        }
        if (external.isPresent()) {
            return Optional.of(fromExternal(external.get()));
        }
        Optional<String> database = PostgresServer.latestStart(home);
        if (database.isEmpty()) {
            return Optional.of(VendorDocument.EMPTY);
        }
        return areCopiesOf(database.get()) || renewCopies() ? Optional.of(folder.copies()) : Optional.empty();
    }

    private boolean keepsCopiesCurrent(Optional<SupervisorState> running) {
        return running.isPresent()
                && folder.origin()
                        .filter(origin ->
                                origin.supervisor().equals(name(running.get().supervisor())))
                        .isPresent();
    }

    private boolean areCopiesOf(String database) {
        return folder.origin()
                .filter(origin -> origin.database().equals(database))
                .isPresent();
    }

    private Optional<VendorDocument> fromRunningDatabase() throws IOException {
        Optional<StackStatus> status = SupervisorClient.find(home).flatMap(SupervisorClient::status);
        Optional<StackStatus.Member> database = status.stream()
                .flatMap(stack -> stack.members().stream())
                .filter(member -> member.name().equals(PostgresServer.NAME))
                .findFirst();
        if (status.isEmpty() || database.isEmpty()) {
            return Optional.empty();
        }
        String address = database.get().address();
        if (database.get().state().equals(StackStatus.READY)) {
            return Optional.of(
                    from(PostgresServer.admin(home, URI.create("//" + address).getPort())));
        }
        if (database.get().state().equals(StackStatus.NOT_READY) && !new DataDirectory(home).exists()) {
            // The first start is still creating the database.
            return Optional.of(VendorDocument.EMPTY);
        }
        return external.filter(server -> server.shown().equals(address)).map(HomeImports::from);
    }

    private VendorDocument fromExternal(DatabaseAddress server) {
        try {
            return from(server);
        } catch (Failure unavailable) {
            boolean copied = areCopiesOf(server.shown());
            messages.accept("warning: %s; %s"
                    .formatted(
                            unavailable.getMessage(),
                            copied
                                    ? "using the copy from the last run of this stack"
                                    : "releases and other vendor data stored there are not taken into account"));
            return copied ? folder.copies() : VendorDocument.EMPTY;
        }
    }

    private static VendorDocument from(DatabaseAddress server) {
        return ImportFolder.SERVICES.stream()
                .map(service -> VendorDocument.of(StoredImports.read(server, service)))
                .reduce(VendorDocument.EMPTY, VendorDocument::overlaid);
    }

    /// Starts the embedded PostgreSQL alone, copies the imports, and stops it.
    ///
    /// @return false if another process holds the home's lock
    private boolean renewCopies() throws IOException, InterruptedException {
        home.prepare();
        try (FileChannel channel = FileChannel.open(home.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock == null) {
                return false;
            }
            PrivateFile.giveToOwnerOfFolder(home.lock());
            if (PostgresServer.latestStart(home).filter(this::areCopiesOf).isPresent()) {
                return true;
            }
            messages.accept("starting PostgreSQL once, to copy the imported releases from its database");
            ProcessMark self = self();
            Path records = OrphanReaper.clear(home.records()).resolve(self.pid() + "-" + self.startTicks());
            Watchdog.watch(Files.createDirectories(records));
            PostgresServer server = PostgresServer.prepare(home, records, Ports.free(), messages);
            Child process = server.start(messages);
            try {
                copy(home, service -> server.admin(), ImportFolder.SERVICES);
                folder.writeOrigin(new Origin(PostgresServer.latestStart(home).orElse(""), ""));
            } finally {
                process.signal();
                process.awaitEnd();
            }
            Files.deleteIfExists(records);
            return true;
        }
    }

    /// Renews the copies of services that are not running. The caller holds the home's lock, and records their origin.
    static void copy(Home home, Function<Service, DatabaseAddress> accounts, List<Service> stopped) {
        ImportFolder folder = new ImportFolder(home);
        folder.forgetOrigin();
        for (Service service : stopped) {
            folder.writeCopy(service, StoredImports.read(accounts.apply(service), service));
            if (service == Service.PATCH) {
                folder.writeImportedPackages(StoredImports.hasPackages(accounts.apply(service)));
            }
        }
    }

    /// Records that the services of this process, a supervisor, keep the copies current.
    static void claimCopies(Home home, Optional<DatabaseAddress> external) {
        String database = external.map(DatabaseAddress::shown)
                .or(() -> PostgresServer.latestStart(home))
                .orElse("");
        Origin origin = new Origin(database, name(self()));
        ImportFolder folder = new ImportFolder(home);
        if (!folder.origin().equals(Optional.of(origin))) {
            folder.writeOrigin(origin);
        }
    }

    static ImportDelivery delivery(Home home, Function<Service, String> urls) {
        return new ImportDelivery(service -> new ServiceClient(
                service.module(), urls.apply(service), new StackKey(home).token(), new CompletableFuture<>()));
    }

    private static ProcessMark self() {
        return ProcessMark.of(ProcessHandle.current().pid()).orElseThrow();
    }

    private static String name(ProcessMark process) {
        return process.boot() + "/" + process.pid() + "/" + process.startTicks();
    }
}
