package io.hotfleet.scenarios.chaos;

import io.hotfleet.scenarios.suite.Licences;
import io.hotfleet.scenarios.suite.LiveFleet;
import io.hotfleet.scenarios.suite.Outcome;
import io.hotfleet.scenarios.suite.Suite;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.ProgressWait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Sends reports and licence changes for a fleet of its own, and looks for each acknowledged one afterwards.
///
/// Simulated nodes cannot show a loss, because they report again while a command is open. Here no write is repeated
/// once it is acknowledged, and no later one replaces it.
@NullMarked
final class AcknowledgedWrites implements AutoCloseable {
    private static final int WRITES_MAX = 1_000;
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final String REPORTER = "reporter";

    private final LiveFleet fleet;
    private final Licences licences;
    private final Writer reports;
    private final Writer changes;
    private volatile boolean isClosed;

    AcknowledgedWrites(Suite suite) {
        fleet = new LiveFleet(suite.api(Service.PATCH), "acknowledged");
        licences = new Licences(suite.api(Service.LICENSING), fleet);
        reports = new Writer(number -> fleet.patch()
                .post(
                        fleet.path("/reports"),
                        List.of(Map.of("machine", REPORTER, "seq", number, "outcome", "ONLINE"))));
        changes = new Writer(number -> licences.licensing()
                .put(fleet.path("/machines/" + machine(number) + "/licence"), Map.of("enabled", true)));
    }

    void define() {
        fleet.define(Map.of("strategy", "CUMULATIVE", "clock", Map.of("at", BaselineMonth.BEGIN, "factor", 0)));
        fleet.patch()
                .put(
                        fleet.path("/machines"),
                        List.of(Map.of(
                                "machine", REPORTER, "product", BaselineMonth.PRODUCT, "kb", BaselineMonth.KB_BEFORE)));
        Object facts = Licences.facts().put("licence", "disabled");
        licences.define(
                Map.of("clock", Map.of("at", BaselineMonth.BEGIN, "factor", 0)),
                IntStream.rangeClosed(1, WRITES_MAX)
                        .mapToObj(number -> Map.of("machine", machine(number), "facts", facts))
                        .toList());
    }

    void start() {
        reports.start();
        changes.start();
    }

    Writer reports() {
        return reports;
    }

    Writer changes() {
        return changes;
    }

    @Override
    public void close() {
        isClosed = true;
    }

    void judge(Outcome outcome) {
        close();
        int sent = reports.finish();
        int changed = changes.finish();
        Set<String> enabled = licences.licensing()
                .get(fleet.path("/enrolments?limit=" + WRITES_MAX))
                .path("items")
                .valueStream()
                .filter(item -> item.at("/licence/state").asText().startsWith("Enabl"))
                .map(item -> item.path("machine").asText())
                .collect(Collectors.toSet());
        int stored = fleet.reports();
        outcome.note("acknowledged: %d reports and %d licence changes; stored: %d and %d"
                .formatted(sent, changed, stored, enabled.size()));
        outcome.promise("each acknowledged report is stored once", stored == sent);
        outcome.promise(
                "each acknowledged licence change is stored",
                enabled.equals(IntStream.rangeClosed(1, changed)
                        .mapToObj(AcknowledgedWrites::machine)
                        .collect(Collectors.toSet())));
    }

    private static String machine(int number) {
        return "licensed-%04d".formatted(number);
    }

    private record Receipt(long sentNanos, long acknowledgedNanos) {}

    /// Sends numbered writes one after another. The client retries each until it is acknowledged.
    final class Writer {
        private final IntConsumer write;
        private final List<Receipt> receipts = new CopyOnWriteArrayList<>();
        private CompletableFuture<?> running = new CompletableFuture<>();

        private Writer(IntConsumer write) {
            this.write = write;
        }

        private void start() {
            running = CompletableFuture.runAsync(this::run, Thread::startVirtualThread);
        }

        private void run() {
            for (int number = 1; number <= WRITES_MAX && !isClosed; number++) {
                long sent = System.nanoTime();
                write.accept(number);
                receipts.add(new Receipt(sent, System.nanoTime()));
                ProgressWait.pause(PAUSE);
            }
        }

        /// The time from `nanos` until a write that was first sent after it was acknowledged.
        Optional<Duration> resumedAfter(long nanos) {
            if (running.isCompletedExceptionally()) {
                finish();
            }
            return receipts.stream()
                    .filter(receipt -> receipt.sentNanos() - nanos > 0)
                    .findFirst()
                    .map(receipt -> Duration.ofNanos(receipt.acknowledgedNanos() - nanos));
        }

        boolean hasReceipts() {
            return !receipts.isEmpty() || running.isDone();
        }

        private int finish() {
            running.join();
            return receipts.size();
        }
    }
}
