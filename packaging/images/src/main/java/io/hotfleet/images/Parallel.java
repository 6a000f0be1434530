package io.hotfleet.images;

import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Work of which each piece keeps one processor busy: making a cache, compressing it.
final class Parallel {
    private Parallel() {}

    @FunctionalInterface
    interface Work<T, R> {
        R on(T item) throws IOException, InterruptedException;
    }

    /// @return the results in the order of the items
    /// @throws IOException or whatever else the first item threw that failed; the others have ended by then
    static <T, R> List<R> map(List<T> items, Work<T, R> work) throws IOException, InterruptedException {
        try (ExecutorService threads =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            try {
                List<Future<R>> begun = items.stream()
                        .map(item -> threads.submit(() -> work.on(item)))
                        .toList();
                List<R> results = new ArrayList<>();
                for (Future<R> each : begun) {
                    results.add(result(each));
                }
                return results;
            } finally {
                threads.shutdownNow();
            }
        }
    }

    private static <R> R result(Future<R> begun) throws IOException, InterruptedException {
        try {
            return begun.get();
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                default -> throw Failure.of("the images cannot be built", e.getCause());
            }
        }
    }
}
