package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Version;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.stack.backup.RestoredTokens;
import io.hotfleet.stack.postgres.Folders;
import io.hotfleet.stack.process.Activity;
import io.hotfleet.stack.process.PortPlan;
import io.hotfleet.stack.process.PrivateFile;
import io.hotfleet.stack.process.ProcessMark;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.process.WaitLimits;
import io.hotfleet.stack.process.Watchdog;
import io.hotfleet.stack.supervisor.StackEvent.Kind;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// The process in the background: takes the home's lock, clears away what an earlier one left, holds the members until
/// it is told to stop or nobody needs them any more, and ends them before it ends itself.
public final class Supervisor {
    /// Who starts a supervisor comes for a lease at once, unless it has been ended meanwhile.
    private static final Duration FIRST_LEASE_MAX = WaitLimits.current().idle();

    private final Home home;
    private final PortPlan ports;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);

    public Supervisor(Home home, String ports) {
        this.home = home;
        this.ports = PortPlan.parse(ports);
    }

    /// Runs until the stack has ended.
    public void run() throws IOException, InterruptedException {
        try (FileChannel channel = FileChannel.open(home.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = lock(channel)) {
            if (lock.isValid()) {
                PrivateFile.giveToOwnerOfFolder(home.lock());
                keep();
            }
        } finally {
            stopped.countDown();
        }
    }

    private void keep() throws IOException, InterruptedException {
        ProcessMark self = ProcessMark.of(ProcessHandle.current().pid()).orElseThrow();
        Path records = OrphanReaper.clear(home.records()).resolve(self.pid() + "-" + self.startTicks());
        Files.createDirectories(records);
        // A service that was killed during a request has left that user's files.
        Folders.delete(home.uploads());
        Watchdog.watch(records);
        new StackKey(home).prepare();
        new RestoredTokens(home).endUnlisted();
        Problems.log("started version %s as process %d".formatted(Version.number(), self.pid()));
        EventLog events = new EventLog();
        Members members = new Members(home, ports, records, events);
        Leases leases = new Leases(members::ensureReadyFor, members::hasQuickStart, events, stop::countDown);
        StartCaches caches = new StartCaches(home, records);
        try (ControlServer control = ControlServer.start(leases, members, events, caches)) {
            Runtime.getRuntime().addShutdownHook(new Thread(this::stopAndWait));
            new SupervisorState(self, control.port(), control.secret()).write(home);
            Upkeep upkeep = new Upkeep(home, members, leases, caches);
            upkeep.start();
            if (stop.await(FIRST_LEASE_MAX.toMillis(), TimeUnit.MILLISECONDS) || !leases.unused()) {
                stop.await();
            }
            leases.close();
            events.add(Kind.STOPPING, "the stack is being stopped");
            Files.deleteIfExists(home.state());
            upkeep.stop();
            Thread cancellation = Thread.ofPlatform().start(caches::cancel);
            members.stop();
            cancellation.join();
            Problems.log("stopped");
            Files.deleteIfExists(records);
        }
    }

    private void stopAndWait() {
        stop.countDown();
        try {
            stopped.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static FileLock lock(FileChannel channel) throws IOException, InterruptedException {
        AtomicReference<FileLock> lock = new AtomicReference<>();
        Optional<ProcessHandle> command = ProcessHandle.current().parent();
        new ProgressWait("an earlier supervisor to exit", Activity.UNSEEN, WaitLimits.current(), System.out::println)
                .until(() -> {
                    lock.set(channel.tryLock());
                    if (lock.get() == null && !ProcessHandle.current().parent().equals(command)) {
                        throw Failure.of("the command that started the stack has exited");
                    }
                    return lock.get() != null;
                });
        return lock.get();
    }
}
