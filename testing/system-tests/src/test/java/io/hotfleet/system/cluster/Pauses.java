package io.hotfleet.system.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Reads from each Service twice a second, and keeps the longest time between two successful responses.
final class Pauses implements AutoCloseable {
    static final List<String> SERVICES = List.of("licensing-service", "patch-service", "node-simulator");

    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(SERVICES.size());
    private final Map<String, Long> lastSuccessNanos = new HashMap<>();
    private final Map<String, Long> longestNanos = new TreeMap<>();
    private final Map<String, Integer> failures = new HashMap<>();

    @SuppressWarnings("FutureReturnValueIgnored") // The other calls of the test fail too if Inside does.
    Pauses(Inside inside) {
        for (String service : SERVICES) {
            lastSuccessNanos.put(service, System.nanoTime());
            String url = "http://%s/api/v1/fleets".formatted(service);
            threads.scheduleWithFixedDelay(
                    () -> note(service, inside.send("GET", url, "", 0).isOk()), 0, 500, TimeUnit.MILLISECONDS);
        }
    }

    private synchronized void note(String service, boolean succeeded) {
        long now = System.nanoTime();
        longestNanos.merge(service, now - lastSuccessNanos.get(service), Math::max);
        if (succeeded) {
            lastSuccessNanos.put(service, now);
        } else {
            failures.merge(service, 1, Integer::sum);
        }
    }

    synchronized int failures(String service) {
        return failures.getOrDefault(service, 0);
    }

    @Override
    public synchronized String toString() {
        return longestNanos.entrySet().stream()
                .map(pause -> "%s %.1f s (%d failed requests)"
                        .formatted(pause.getKey(), pause.getValue() / 1e9, failures(pause.getKey())))
                .collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        threads.close();
    }
}
