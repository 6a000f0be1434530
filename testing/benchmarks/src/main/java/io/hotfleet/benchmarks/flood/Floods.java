package io.hotfleet.benchmarks.flood;

import io.hotfleet.stack.process.ProgressWait;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/// What a hostile client does. Each flood tells in a line what became of it.
record Floods(URI service, String token) {
    static final String FLEET = "/api/v1/fleets/flooded";
    private static final String REPORTS = "POST " + FLEET + "/reports";
    private static final int CALM_CONNECTIONS = 8;
    private static final int CONNECTIONS = 2_500;
    private static final int IDLE = 5_000;
    private static final int SLOW = 500;
    private static final int CHUNK_BYTES = 65_536;
    private static final long HUGE_BYTES = 10_000_000_000L;

    /// Longer than the service waits for anybody.
    private static final Duration SLOW_MAX = Duration.ofSeconds(80);

    /// A page of 1,000 machines: little to ask, much to answer.
    static String page(String token) {
        return Wire.request("GET " + FLEET + "/machines?limit=1000", token, "");
    }

    /// Pages a second, for a few callers that wait for their answers.
    double sustainable(Duration duration) {
        return send(page(token), CALM_CONNECTIONS, 0, duration).getOrDefault(200, 0L) / (double) duration.toSeconds();
    }

    String atRate(String request, double rate, Duration duration) {
        Map<Integer, Long> answers = send(request, CONNECTIONS, (long) (1e9 / rate), duration);
        long sent = answers.values().stream().mapToLong(Long::longValue).sum();
        return "%,d requests/s for %d s; by status %s"
                .formatted(sent / duration.toSeconds(), duration.toSeconds(), answers);
    }

    /// Half of the writers never complete their heads, the others their bodies: a byte a second.
    String idleAndSlow() throws IOException {
        List<Wire> all = new ArrayList<>();
        for (int i = 0; i < IDLE + SLOW; i++) {
            all.add(new Wire(service));
        }
        List<Wire> slow = new ArrayList<>(all.subList(IDLE, IDLE + SLOW));
        String head = Wire.head(REPORTS, token, "Content-Length: 100000");
        for (int i = 0; i < SLOW; i++) {
            slow.get(i).write(i % 2 == 0 ? head : head.strip());
        }
        int seconds = 0;
        for (; !slow.isEmpty() && seconds < SLOW_MAX.toSeconds(); seconds++) {
            ProgressWait.pause(Duration.ofSeconds(1));
            slow.removeIf(wire -> !takes(wire, " "));
        }
        long cutOff = all.stream().filter(Wire::isCutOff).count();
        for (Wire wire : all) {
            wire.close();
        }
        return "%,d of %,d cut off within %d s".formatted(cutOff, all.size(), seconds);
    }

    String hugeBodies() throws IOException {
        String blanks = " ".repeat(CHUNK_BYTES);
        return "announced: %s; in chunks: %s"
                .formatted(
                        huge("Content-Length: " + HUGE_BYTES, blanks),
                        huge(
                                "Transfer-Encoding: chunked",
                                Integer.toHexString(CHUNK_BYTES) + "\r\n" + blanks + "\r\n"));
    }

    private String huge(String length, String chunk) throws IOException {
        try (Wire wire = new Wire(service)) {
            wire.write(Wire.head(REPORTS, token, length));
            long sent = 0;
            while (sent < HUGE_BYTES && takes(wire, chunk)) {
                sent += CHUNK_BYTES;
            }
            return "%d after %,d MiB".formatted(wire.read().status(), sent >> 20);
        }
    }

    private static boolean takes(Wire wire, String text) {
        try {
            wire.write(text);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    /// @return answers by status; 0 counts connections that broke
    private Map<Integer, Long> send(String request, int connections, long nanosBetween, Duration duration) {
        Map<Integer, Long> answers = new ConcurrentSkipListMap<>();
        AtomicLong next = new AtomicLong(System.nanoTime());
        long end = next.get() + duration.toNanos();
        Runnable sender = () -> {
            try (Wire wire = new Wire(service)) {
                for (long due = next.getAndAdd(nanosBetween);
                        Math.max(due, System.nanoTime()) < end;
                        due = next.getAndAdd(nanosBetween)) {
                    LockSupport.parkNanos(due - System.nanoTime());
                    answers.merge(wire.ask(request).status(), 1L, Long::sum);
                }
            } catch (IOException broken) {
                answers.merge(0, 1L, Long::sum);
            }
        };
        try (ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, connections).forEach(_ -> senders.execute(sender));
        }
        return answers;
    }
}
