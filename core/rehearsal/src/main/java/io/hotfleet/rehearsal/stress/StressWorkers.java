package io.hotfleet.rehearsal.stress;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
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
    private volatile boolean isOutOfTime;

    StressWorkers(FleetStress.Progress progress) {
        this.progress = progress;
    }

    /// Stays true once it is. May be called from any thread.
    boolean isOutOfTime() {
        return isOutOfTime;
    }

    /// For long loops. A simulation checks in each of its minutes.
    static void checkCancelled() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("The stress test was cancelled");
        }
    }

    <R> R run(Supplier<R> work) {
        return await(threads.submit(work::get), "", () -> false).orElseThrow();
    }

    /// For the short steps that every report needs, which continue when the time has run out. The results have the
    /// order of the items.
    ///
    /// @param untilPercent the progress of the whole test afterwards, unless that is further already
    <T, R> List<R> map(List<T> items, Function<T, String> subject, int untilPercent, Function<T, R> work) {
        return map(items, subject, untilPercent, work, () -> false);
    }

    /// The same for simulations. If the time runs out, it returns the results of the first items, and cancels the rest.
    <T, R> List<R> mapInTime(List<T> items, Function<T, String> subject, int untilPercent, Function<T, R> work) {
        return isOutOfTime ? List.of() : map(items, subject, untilPercent, work, this::isOutOfTime);
    }

    private <T, R> List<R> map(
            List<T> items,
            Function<T, String> subject,
            int untilPercent,
            Function<T, R> work,
            BooleanSupplier givesUp) {
        List<Future<R>> parts = items.stream()
                .map(item -> threads.submit(() -> work.apply(item)))
                .toList();
        List<R> results = new ArrayList<>();
        int from = percent;
        for (Future<R> part : parts) {
            Optional<R> result = await(part, subject.apply(items.get(results.size())), givesUp);
            if (result.isEmpty()) {
                // From the end, so that no interrupted thread begins a further part.
                parts.reversed().forEach(unfinished -> unfinished.cancel(true));
                break;
            }
            results.add(result.get());
            percent = from + Math.max(0, untilPercent - from) * results.size() / parts.size();
        }
        return results;
    }

    private <R> Optional<R> await(Future<R> part, String subject, BooleanSupplier givesUp) {
        while (true) {
            progress.reached(percent, subject);
            isOutOfTime = isOutOfTime || progress.isOutOfTime();
            if (givesUp.getAsBoolean()) {
                return Optional.empty();
            }
            try {
                return Optional.of(part.get(PROGRESS_MILLIS, TimeUnit.MILLISECONDS));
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
