package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.postgres.ServiceDatabases;
import io.hotfleet.stack.process.LogFiles;
import io.hotfleet.stack.server.BackupSchedule;
import io.hotfleet.stack.supervisor.Problems.Topic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// What the supervisor does unasked for a stack that `hotfleet up` started. Each job has its own thread, so that a long
/// backup does not delay a restart.
@NullMarked
final class Upkeep {
    private static final Duration BACKUP_RETRY = Duration.ofMinutes(15);

    private final Home home;
    private final Members members;
    private final Leases leases;
    private final StartCaches caches;
    private final RestartDelay delay = new RestartDelay();
    private final ScheduledExecutorService jobs = Executors.newScheduledThreadPool(6);
    private Optional<BackupSchedule> failedSchedule = Optional.empty();
    private long failedNanos;
    private boolean hasHadRealFleet;

    Upkeep(Home home, Members members, Leases leases, StartCaches caches) {
        this.home = home;
        this.members = members;
        this.leases = leases;
        this.caches = caches;
    }

    void start() {
        every(1, this::recover);
        every(10, members::refreshCertificate);
        every(10, this::backUp);
        every(5, () -> members.problems().publish(home));
        every(10, this::rotateLogs);
        every(60, () -> {
            if (members.isServing()) {
                caches.createOnce();
            }
        });
    }

    void stop() {
        jobs.shutdown();
    }

    /// A stack that is not pinned ends with its command instead, as does that of `up --foreground`.
    private void recover() {
        boolean running = members.allRun();
        if (running) {
            members.problems().set(Topic.RECOVERY, Optional.empty());
        }
        if (leases.pinned() && delay.tick(running)) {
            try {
                if (members.restartStopped()) {
                    Problems.log("restarted the parts that had stopped");
                }
            } catch (Failure e) {
                members.problems()
                        .set(Topic.RECOVERY, Optional.of("a restart failed and will be retried: " + e.getMessage()));
            }
        }
    }

    private void rotateLogs() {
        try {
            LogFiles.rotate(home.logs());
        } catch (IOException e) {
            Problems.log("cannot rotate the logs: " + e);
        }
    }

    private void backUp() {
        if (!members.isServing()) {
            return;
        }
        Optional<BackupSchedule> schedule = BackupSchedule.of(home, members.settings(), this::hasHadRealFleet);
        boolean failedRecently = schedule.isPresent()
                && schedule.equals(failedSchedule)
                && System.nanoTime() - failedNanos < BACKUP_RETRY.toNanos();
        if (failedRecently) {
            return;
        }
        try {
            if (schedule.isPresent()) {
                schedule.get().runIfDue(Instant.now(), new HomeBackups(home)::backUp);
            }
            failedSchedule = Optional.empty();
            members.problems().set(Topic.BACKUP, Optional.empty());
        } catch (IOException | RuntimeException e) {
            failedSchedule = schedule;
            failedNanos = System.nanoTime();
            members.problems()
                    .set(
                            Topic.BACKUP,
                            Optional.of("the scheduled backup failed and will be retried: " + e.getMessage()));
        }
    }

    /// Simulations can be run again, so a stack that has only those is not backed up unless somebody asks for it.
    private boolean hasHadRealFleet() {
        hasHadRealFleet = hasHadRealFleet
                || members.includedDatabase()
                        .filter(ServiceDatabases::hasRealFleet)
                        .isPresent();
        return hasHadRealFleet;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The job logs its own failures.
    private void every(int seconds, Runnable job) {
        jobs.scheduleWithFixedDelay(
                () -> {
                    try {
                        job.run();
                    } catch (RuntimeException e) {
                        Problems.log(e.toString());
                    }
                },
                seconds,
                seconds,
                TimeUnit.SECONDS);
    }
}
