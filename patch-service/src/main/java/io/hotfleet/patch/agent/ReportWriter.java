package io.hotfleet.patch.agent;

import io.hotfleet.patch.agent.LiveReports.Answer;
import io.hotfleet.patch.agent.ReportBuffer.Call;
import io.hotfleet.patch.agent.ReportBuffer.Taken;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.fleet.HeartbeatWriter;
import io.hotfleet.patch.fleet.MachineNames;
import io.hotfleet.planner.machine.Uninstalls;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.DatabaseFault;
import io.hotfleet.rest.Batch;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.ServiceThread;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/// Writes what live nodes report, many calls in one commit: while one transaction is under way, what comes in meanwhile
/// is the next one. Each call is answered after the commit.
@Singleton
final class ReportWriter {
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);
    private static final int BYTES_A_REPORT = 150;

    private final Database database;
    private final Fleets fleets;
    private final MachineNames names;
    private final HeartbeatWriter heartbeats;
    private final Clock clock;
    private final ReportBuffer buffer;
    private final int batchMax;
    private final Semaphore second = new Semaphore(1);
    private final Counter written;

    /// What reports are written with.
    @Singleton
    record Tools(Database database, Fleets fleets, MachineNames names, HeartbeatWriter heartbeats, Clock clock) {}

    ReportWriter(Tools tools, ReportConfig config, MeterRegistry metrics) {
        this.database = tools.database();
        this.fleets = tools.fleets();
        this.names = tools.names();
        this.heartbeats = tools.heartbeats();
        this.clock = tools.clock();
        this.batchMax = config.batchMax();
        this.buffer = new ReportBuffer(config.waitingMax());
        this.written = Counter.builder("hotfleet_patch_reports")
                .description("Reports from machines that were stored")
                .register(metrics);
        Gauge.builder("hotfleet_patch_reports_waiting", buffer, ReportBuffer::waiting)
                .description("Reports that are waiting to be written")
                .register(metrics);
    }

    void start(@Observes StartupEvent event) {
        ServiceThread.startBusy("report-writer", this::run);
    }

    void stop(@Observes ShutdownEvent event) {
        buffer.close();
    }

    /// Refuses what would not fit, as far as its length tells: to read it first would take the time of those who wait.
    void requireRoom(FleetId fleet, long bytes) {
        buffer.requireRoom(fleet, (int) Math.min(Batch.ITEMS_MAX, bytes / BYTES_A_REPORT));
    }

    /// Answered after the commit.
    CompletionStage<Taken> take(FleetId fleet, List<ReportBody> reports, Uninstalls uninstalls) {
        Instant received = clock.instant();
        ReportBody.check(reports, "", true);
        Call call = Call.of(fleet, reports, uninstalls, received);
        buffer.add(call);
        return call.answer();
    }

    private void run() {
        try {
            for (List<Call> calls = buffer.take(batchMax); !calls.isEmpty(); calls = buffer.take(batchMax)) {
                if (buffer.waiting() >= batchMax && second.tryAcquire()) {
                    ServiceThread.start("second-report-writer", this::catchUp);
                }
                write(calls.stream().filter(this::inTime).toList());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// One session keeps one processor of the database busy: a second one joins while whole batches wait.
    private void catchUp() {
        for (List<Call> calls = buffer.takeFull(batchMax); !calls.isEmpty(); calls = buffer.takeFull(batchMax)) {
            write(calls.stream().filter(this::inTime).toList());
        }
        second.release();
    }

    /// Who has waited for too long is told so: by now its caller may have gone away.
    private boolean inTime(Call call) {
        boolean late = call.received().plus(WAIT_MAX).isBefore(clock.instant());
        if (late) {
            call.answer()
                    .completeExceptionally(new ProblemException(
                            ProblemType.DATABASE_UNAVAILABLE,
                            "The database did not respond in time. Retry the request."));
        }
        return !late;
    }

    private void write(List<Call> calls) {
        if (calls.isEmpty()) {
            return;
        }
        try {
            Instant real = clock.instant();
            LiveReports.Result result =
                    database.atOnce(transaction -> LiveReports.take(transaction, fleets, names, calls, real));
            result.heard()
                    .forEach(last -> heartbeats.seen(last.fleet(), last.machine(), real.toEpochMilli(), last.seq()));
            written.increment(result.reports());
            for (int i = 0; i < calls.size(); i++) {
                answer(calls.get(i), result.answers().get(i));
            }
        } catch (RuntimeException e) {
            failed(calls, e);
        }
    }

    private static void answer(Call call, Answer answer) {
        switch (answer) {
            case Answer.Accepted(Taken taken) -> call.answer().complete(taken);
            case Answer.Refused(RuntimeException why) -> call.answer().completeExceptionally(why);
        }
    }

    /// Unless the database is unavailable, one of the calls may be to blame, and only that one shall fail. Writing a
    /// call again is harmless even if it was committed: its reports are stale then.
    private void failed(List<Call> calls, RuntimeException why) {
        if (DatabaseFault.isLocked(why)) {
            writeAroundLock(calls);
            return;
        }
        if (calls.size() == 1
                || why instanceof ProblemException busy && busy.type() == ProblemType.OVERLOADED
                || DatabaseFault.isUnreachable(why)) {
            calls.forEach(call -> call.answer().completeExceptionally(why));
            return;
        }
        Log.debugf(why, "Writing %d report requests together failed; writing them one by one", calls.size());
        calls.forEach(call -> write(List.of(call)));
    }

    /// The calls of a fleet with locked rows queue again until their time is up, and other fleets go first.
    private void writeAroundLock(List<Call> calls) {
        Map<FleetId, List<Call>> byFleet = calls.stream().collect(Collectors.groupingBy(Call::fleet));
        if (byFleet.size() > 1) {
            byFleet.values().forEach(this::write);
        } else {
            buffer.putBack(calls);
        }
    }
}
