package io.hotfleet.rehearsal.stress;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
/// Runs the parts of a stress test on all cores, while the caller's thread reports the progress. Closing it interrupts
/// the parts and waits for their end, so no work outlasts a test that was cancelled.

final class StressWorkers implements AutoCloseable {
    private static final long PROGRESS_MILLIS = 100;

    private final ExecutorService threads = Executors.newFixedThreadPool(
            Runtime.getRuntime().availableProcessors(),
            Thread.ofPlatform().name("stress-", 1).daemon().factory());
    private final FleetStress.Progress progress;
    private int percent;

    StressWorkers(FleetStress.Progress progress) {
        this.progress = progress;
    }

    /// For long loops. A simulation checks in each of its minutes.
    static void checkCancelled() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("The stress test was cancelled");
        }
    }

    <R> R run(Supplier<R> work) {
        return await(threads.submit(work::get), "");
    }

    /// The results have the order of the items.
    ///
    /// @param untilPercent the progress of the whole test afterwards, unless that is further already
    <T, R> List<R> map(List<T> items, Function<T, String> subject, int untilPercent, Function<T, R> work) {
        List<Future<R>> parts = items.stream()
                .map(item -> threads.submit(() -> work.apply(item)))
                .toList();
        List<R> results = new ArrayList<>();
        int from = percent;
        for (Future<R> part : parts) {
            results.add(await(part, subject.apply(items.get(results.size()))));
            percent = from + Math.max(0, untilPercent - from) * results.size() / parts.size();
        }
        return results;
    }

    private <R> R await(Future<R> part, String subject) {
        while (true) {
            progress.reached(percent, subject);
            try {
                return part.get(PROGRESS_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException unfinished) {
                // The caller gets another chance to cancel.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                checkCancelled();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
