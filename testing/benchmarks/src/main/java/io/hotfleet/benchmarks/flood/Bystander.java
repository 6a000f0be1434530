package io.hotfleet.benchmarks.flood;

import java.io.IOException;
import java.net.URI;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/// Asks the same at a steady rate, each time on a new connection. It keeps to a caller's limit of concurrent requests,
/// so any refusal is caused by others. A request that must wait for that limit is timed from when it was due.
final class Bystander {
    private static final long EVERY_MS = 50;

    /// A little below the default of `hotfleet.limits.caller-requests-max`, because the service counts a request until
    /// just after its response.
    private static final int AT_ONCE_MAX = 56;

    private final ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService calls = Executors.newFixedThreadPool(AT_ONCE_MAX);
    private final Histogram nanos = new ConcurrentHistogram(3);
    private final AtomicLong wrong = new AtomicLong();

    /// @param wrong answers that differ from the one before the flood, or did not come
    record Fared(long asked, long wrong, double p99Ms) {
        @Override
        public String toString() {
            return "%,d of %,d correct, p99 %.0f ms".formatted(asked - wrong, asked, p99Ms);
        }
    }

    Bystander(URI service, String request, Wire.Answer right) {
        Runnable tick = () -> {
            long due = System.nanoTime();
            calls.execute(() -> ask(service, request, right, due));
        };
        ticks.scheduleAtFixedRate(tick, 0, EVERY_MS, TimeUnit.MILLISECONDS);
    }

    Fared end() {
        ticks.close();
        calls.close();
        return new Fared(nanos.getTotalCount(), wrong.get(), nanos.getValueAtPercentile(99) / 1e6);
    }

    private void ask(URI service, String request, Wire.Answer right, long start) {
        try (Wire wire = new Wire(service)) {
            wrong.addAndGet(wire.ask(request).equals(right) ? 0 : 1);
        } catch (IOException e) {
            wrong.incrementAndGet();
        }
        nanos.recordValue(System.nanoTime() - start);
    }
}
