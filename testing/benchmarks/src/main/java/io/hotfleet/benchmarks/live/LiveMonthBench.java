package io.hotfleet.benchmarks.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.benchmarks.GeneratedEstate;
import io.hotfleet.benchmarks.live.StackUsage.Used;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.supervisor.RunningStack;
import io.hotfleet.stack.supervisor.StackLease;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// A hotpatch month of an estate as a live fleet. Every command succeeds at once and is reported in a batch, and the
/// fleet's clock skips idle time. The machines send no heartbeats or signals.
@NullMarked
public final class LiveMonthBench {
    private static final String FLEET = "month";
    private static final String MONTH_BEFORE = "2026-07";
    private static final String MONTH = "2026-08";
    private static final Instant START = Instant.parse("2026-08-11T16:00:00Z");

    /// The next Patch Tuesday.
    private static final Instant END = Instant.parse("2026-09-08T16:00:00Z");

    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final Duration SAMPLE_EVERY = Duration.ofSeconds(30);

    /// Only a simulated fleet's clock can skip. licensing-service's stays behind, so entitlements must last the month.
    private static final String LET_SKIP =
            "with marked as (update live_fleet set simulated = true returning 1) select count(*) from marked";

    private static final String SETTINGS = "hotfleet.licensing.token.live-validity=P60D\n";

    private final StackLease lease;
    private final PatchProcess patch;
    private final Postgres postgres;
    private final LiveFleet fleet;

    /// The number of each machine's latest report.
    private final Map<String, Integer> seqs = new HashMap<>();

    private String cursor = "0";
    private int restarts;
    private double longestRoundSeconds;
    private long heapMiB;

    private LiveMonthBench(StackLease lease, PatchProcess patch, int machines) {
        this.lease = lease;
        this.patch = patch;
        this.postgres = new Postgres(patch.settings(), lease);
        this.fleet = new LiveFleet(patch.client(), FLEET, machines, "");
    }

    /// @param arguments the seed and the number of machines
    public static void main(String[] arguments) throws IOException {
        Home home = Home.current().prepare();
        Files.writeString(home.settings(), SETTINGS);
        boolean right = RunningStack.use(true, lease -> {
            try (PatchProcess patch = new PatchProcess(home, lease)) {
                return new LiveMonthBench(lease, patch, Integer.parseInt(arguments[1]))
                        .run(Long.parseLong(arguments[0]));
            }
        });
        System.exit(right ? 0 : 1);
    }

    private boolean run(long seed) {
        Map<String, String> kbs = new HashMap<>();
        GeneratedEstate estate = GeneratedEstate.of(fleet.machines(), seed)
                .hurried()
                .having(product -> kbs.computeIfAbsent(product, this::kb));
        measure("registration", () -> {
            String definition = "{\"clock\": {\"at\": \"%s\", \"factor\": 0}}".formatted(START);
            LiveFleet.put(patch.client(), "api/v1/fleets/" + FLEET, definition);
            LiveFleet.put(patch.client(Service.LICENSING), "api/v1/fleets/" + FLEET, definition);
            AppliedEstate.start(patch, FLEET, estate);
            // As in a fleet that has been running: every machine has its entitlement.
            patch.await(
                    "the entitlements", () -> postgres.number("select count(*) from entitlement") >= fleet.machines());
            postgres.number(LET_SKIP);
        });
        measure("month", this::playMonth);
        sample();
        heapMiB = Math.max(heapMiB, patch.liveHeapMiB());
        long commands = seqs.values().stream().mapToLong(seq -> seq).sum();
        System.out.printf(
                "%,d of %,d machines got %,d commands, %,d of them with a restart.%n"
                        + "Longest round: %.1f s. patch-service's heap after full collections: at most %d MiB.%n",
                seqs.size(), fleet.machines(), commands, restarts, longestRoundSeconds, heapMiB);
        return seqs.size() == fleet.machines() && fleet.counted() == commands && isFinished();
    }

    private String kb(String product) {
        return LiveFleet.restartKb(patch.client(), product, MONTH_BEFORE);
    }

    private void measure(String what, Runnable work) {
        StackUsage before = StackUsage.of(lease, patch, postgres);
        long wal = postgres.walBytes();
        work.run();
        Used used = StackUsage.of(lease, patch, postgres).since(before);
        Map<String, Long> seconds = new TreeMap<>();
        used.processorMs().forEach((process, ms) -> seconds.put(process, Math.round(ms / 1_000)));
        System.out.printf(
                "%s: %.0f s, %.0f processor s %s, %,d transactions, %,d rows read, %,d MiB of WAL%n",
                what,
                used.seconds(),
                used.totalMs() / 1_000,
                seconds,
                used.transactions(),
                used.rows(),
                (postgres.walBytes() - wal) >> 20);
    }

    private void playMonth() {
        Instant now = START;
        long sampled = System.nanoTime();
        while (true) {
            if (System.nanoTime() - sampled > SAMPLE_EVERY.toNanos()) {
                sampled = System.nanoTime();
                sample();
                System.err.printf(
                        "%s: %,d machines updated, longest round %.1f s, heap %d MiB%n",
                        now, seqs.size(), longestRoundSeconds, heapMiB);
            }
            if (carryOutCommands()) {
                continue;
            }
            if (seqs.size() == fleet.machines() && isFinished()) {
                return;
            }
            JsonNode skipped = fleet.post("clock/skip", "{\"reportedUntil\": \"%s\"}".formatted(now));
            now = Instant.parse(skipped.path("at").asText());
            if (now.isAfter(END)) {
                System.out.println("WRONG: the month did not finish");
                return;
            }
            ProgressWait.pause(PAUSE);
        }
    }

    /// Returns whether there were any.
    private boolean carryOutCommands() {
        JsonNode page = fleet.ask("changes?limit=1000&after=" + cursor);
        cursor = page.path("next").asText();
        List<String> reports = new ArrayList<>();
        for (JsonNode command : page.path("items")) {
            String machine = command.path("machine").asText();
            boolean restart = command.path("restart").asBoolean();
            restarts += restart ? 1 : 0;
            reports.add("""
                    {"machine": "%s", "seq": %d, "command": %s, "kb": %s, "outcome": "%s"}""".formatted(
                            machine,
                            seqs.merge(machine, 1, Integer::sum),
                            command.path("id"),
                            command.path("kb"),
                            restart ? "RESTARTED" : "INSTALLED"));
        }
        if (!reports.isEmpty()) {
            fleet.post("reports", reports.toString());
        }
        return !reports.isEmpty();
    }

    private boolean isFinished() {
        return fleet.ask("rollouts")
                .path("items")
                .valueStream()
                .filter(rollout -> rollout.path("month").asText().equals(MONTH))
                .allMatch(rollout -> rollout.path("state").asText().equals("FINISHED"));
    }

    private void sample() {
        longestRoundSeconds = Math.max(longestRoundSeconds, patch.metric("hotfleet_patch_round_seconds_max"));
        heapMiB = Math.max(heapMiB, (long) patch.metric("jvm_gc_live_data_size_bytes") >> 20);
    }
}
