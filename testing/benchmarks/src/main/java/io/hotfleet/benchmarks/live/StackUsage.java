package io.hotfleet.benchmarks.live;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// What all processes of a stack have used so far. Java's compiler threads are omitted: they dominate a short run, and
/// fall idle in a long one.
///
/// @param threadTicks hundredths of a second, by the id of the thread
@NullMarked
record StackUsage(long nanos, Map<String, Long> threadTicks, Duration database, long transactions, long rows) {
    /// Of `utime` in a thread's `stat`, counted from the field after its name.
    private static final int USER_TICKS = 11;

    record Used(double seconds, double processorMs, long transactions, long rows) {}

    /// @param pids of the Java processes
    static StackUsage of(List<Long> pids, Postgres postgres) {
        Map<String, Long> ticks = new HashMap<>();
        for (long pid : pids) {
            for (File thread :
                    Objects.requireNonNullElse(new File("/proc/" + pid + "/task").listFiles(), new File[0])) {
                ticks.put(thread.getName(), ticks(thread));
            }
        }
        return new StackUsage(
                System.nanoTime(),
                ticks,
                postgres.processorTime(),
                postgres.number("select sum(xact_commit + xact_rollback)::bigint from pg_stat_database"),
                postgres.number("select sum(tup_fetched)::bigint from pg_stat_database"));
    }

    Used since(StackUsage before) {
        long ticks = threadTicks.entrySet().stream()
                .mapToLong(
                        thread -> Math.max(0, thread.getValue() - before.threadTicks.getOrDefault(thread.getKey(), 0L)))
                .sum();
        return new Used(
                (nanos - before.nanos) / 1e9,
                10.0 * ticks + database.minus(before.database).toMillis(),
                transactions - before.transactions,
                rows - before.rows);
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
