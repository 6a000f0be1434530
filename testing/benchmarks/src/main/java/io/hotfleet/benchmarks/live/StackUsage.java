package io.hotfleet.benchmarks.live;

import io.hotfleet.stack.Service;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.supervisor.StackLease;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// What all processes of a stack have used so far. Java's compiler threads are omitted: they dominate a short run, and
/// fall idle in a long one.
///
/// @param threadTicks hundredths of a second, by thread
@NullMarked
record StackUsage(long nanos, Map<ThreadOf, Long> threadTicks, Duration database, long transactions, long rows) {
    /// Of `utime` in a thread's `stat`, counted from the field after its name.
    private static final int USER_TICKS = 11;

    record ThreadOf(String process, String id) {}

    /// @param processorMs by the name of the process
    record Used(double seconds, Map<String, Double> processorMs, long transactions, long rows) {
        double processorMs(String process) {
            return processorMs.getOrDefault(process, 0.0);
        }

        double totalMs() {
            return processorMs.values().stream().mapToDouble(ms -> ms).sum();
        }
    }

    static StackUsage of(StackLease lease, PatchProcess patch, Postgres postgres) {
        Map<String, Long> pids = new HashMap<>();
        lease.status().members().forEach(member -> pids.put(member.name(), member.pid()));
        pids.put(Service.PATCH.module(), patch.mark().pid());
        pids.remove(PostgresServer.NAME);
        Map<ThreadOf, Long> ticks = new HashMap<>();
        pids.forEach((process, pid) -> {
            for (File thread :
                    Objects.requireNonNullElse(new File("/proc/" + pid + "/task").listFiles(), new File[0])) {
                ticks.put(new ThreadOf(process, thread.getName()), ticks(thread));
            }
        });
        return new StackUsage(
                System.nanoTime(),
                ticks,
                postgres.processorTime(),
                postgres.number("select sum(xact_commit + xact_rollback)::bigint from pg_stat_database"),
                postgres.number("select sum(tup_fetched)::bigint from pg_stat_database"));
    }

    Used since(StackUsage before) {
        Map<String, Double> ms = new HashMap<>();
        threadTicks.forEach((thread, ticks) -> ms.merge(
                thread.process(),
                10.0 * Math.max(0, ticks - before.threadTicks.getOrDefault(thread, 0L)),
                Double::sum));
        ms.put(PostgresServer.NAME, (double) database.minus(before.database).toMillis());
        return new Used((nanos - before.nanos) / 1e9, ms, transactions - before.transactions, rows - before.rows);
    }

    private static long ticks(File thread) {
        try {
            String stat = Files.readString(thread.toPath().resolve("stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return stat.contains(" Compiler")
                    ? 0
                    : Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[USER_TICKS + 1]);
        } catch (IOException ended) {
            return 0;
        }
    }
}
