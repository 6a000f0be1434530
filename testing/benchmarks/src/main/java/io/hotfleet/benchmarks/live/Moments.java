package io.hotfleet.benchmarks.live;

import io.hotfleet.stack.process.ProgressWait;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/// What no table of rates shows: many who wait at once, more than can be taken, and how long the leader needs.
final class Moments {
    private static final String WAITING_MAX = "10000";
    private static final int READINGS = 101;
    /// Files that both processes have open besides.
    private static final int FILES = 1_000;

    private static final int STORM_CONNECTIONS = 128;

    private static final int STORM_FACTOR = 10;
    private static final Duration STORM = Duration.ofSeconds(10);
    private static final int BATCH = 1_000;
    private static final int CALM_CONNECTIONS = 32;
    private static final int CHANGES_A_ROUND = 100;
    private static final int ROUNDS_A_SECOND = 2;

    /// One period of the sweep, whose round takes longer than the others.
    private static final Duration ROUNDS = Duration.ofSeconds(10);

    private static final Duration RECOVERY = Duration.ofSeconds(5);
    private static final Duration LOOK_EVERY = Duration.ofMillis(50);

    private final PatchProcess patch;
    private final LiveFleet fleet;
    private final Requests requests;
    private final Proof proof;
    private final PrintStream out;

    Moments(PatchProcess patch, LiveFleet fleet, Requests requests, Proof proof, PrintStream out) {
        this.patch = patch;
        this.fleet = fleet;
        this.requests = requests;
        this.proof = proof;
        this.out = out;
    }

    /// @param filesMax that a process may have open
    boolean longPolls(long filesMax) {
        int accepted = Integer.parseInt(patch.settings().getOrDefault("HOTFLEET_CHANGES_WAITING_MAX", WAITING_MAX));
        int count = (int) Math.min(accepted, filesMax - FILES);
        long before = patch.liveHeapMiB();
        try (Connections connections = Connections.open(patch.url(), count)) {
            Traffic polls = requests.longPolls();
            CompletableFuture<Load> answered = CompletableFuture.supplyAsync(() -> connections.once(polls));
            while (patch.metric("hotfleet_patch_changes_waiting") < count && !answered.isDone()) {
                ProgressWait.pause(LOOK_EVERY);
            }
            double waiting = patch.metric("hotfleet_patch_changes_waiting");
            out.printf(
                    "%,.0f concurrent long polls: %,d MiB more live heap, %,d MiB for the whole service%n",
                    waiting, patch.liveHeapMiB() - before, patch.mark().ownMiB());
            Load load = answered.join();
            out.printf("  %,d of them returned 200%n", load.done());
            return waiting == count && load.done() == count;
        }
    }

    /// @param calmRate single reports a second when there is nothing else
    /// @param batchRate the same in batches
    boolean overload(double calmRate, double batchRate) {
        long before = patch.mark().residentMiB();
        try (Connections storm = Connections.open(patch.url(), STORM_CONNECTIONS);
                Connections calm = Connections.open(patch.url(), CALM_CONNECTIONS)) {
            Load load = storm.atRate(requests.reports(BATCH), STORM, STORM_FACTOR * batchRate / BATCH);
            Load after = calm.atRate(requests.reports(1), RECOVERY, calmRate / 2);
            proof.acknowledged(load.done() + after.done());
            out.printf(
                    "%d times the sustainable load, in batches of %,d: %,.0f reports/s accepted, p99 %.0f ms; %,d"
                            + " calls rejected; %+d MiB%n",
                    STORM_FACTOR,
                    BATCH,
                    load.rate(),
                    load.ms(99),
                    load.refused(),
                    patch.mark().residentMiB() - before);
            out.printf(
                    "  the next %d s, at half the sustainable rate: p50 %.1f ms, p99 %.1f ms, %,d rejected; %s%n",
                    RECOVERY.toSeconds(), after.ms(50), after.ms(99), after.refused(), proof.told());
            return proof.holds();
        }
    }

    /// A leader's turn for the fleet, without news and with some.
    boolean rounds() {
        Rounds idle = rounds(() -> ProgressWait.pause(ROUNDS));
        Rounds busy = rounds(() -> {
            try (Connections connections = Connections.open(patch.url(), 1)) {
                Traffic changes = requests.installations(CHANGES_A_ROUND);
                proof.acknowledged(
                        connections.atRate(changes, ROUNDS, ROUNDS_A_SECOND).done());
            }
        });
        out.printf(
                "the leader's round with %,d machines: %.1f ms without changes, %.1f ms with %d; %s%n",
                fleet.machines(), idle.ms(), busy.ms(), CHANGES_A_ROUND, proof.told());
        return proof.holds();
    }

    /// What people ask of the fleet.
    boolean reading() {
        String page = "machines?after=" + Requests.name(fleet.machines() / 2);
        double status = medianMs("status");
        int counted = fleet.ask("status").path("machines").asInt();
        out.printf(
                "its status: %.1f ms, %,d machines counted; its rollouts: %.1f ms; a page from its middle: %.1f ms%n",
                status, counted, medianMs("rollouts"), medianMs(page));
        return counted == fleet.machines();
    }

    private double medianMs(String path) {
        double[] ms = new double[READINGS];
        for (int i = 0; i < ms.length; i++) {
            long start = System.nanoTime();
            fleet.ask(path);
            ms[i] = (System.nanoTime() - start) / 1e6;
        }
        Arrays.sort(ms);
        return ms[READINGS / 2];
    }

    /// Mean of some rounds.
    private record Rounds(double seconds, double count) {
        double ms() {
            return seconds * 1e3 / Math.max(1, count);
        }
    }

    private Rounds rounds(Runnable meanwhile) {
        double seconds = patch.metric("hotfleet_patch_round_seconds_sum");
        double count = patch.metric("hotfleet_patch_round_seconds_count");
        meanwhile.run();
        return new Rounds(
                patch.metric("hotfleet_patch_round_seconds_sum") - seconds,
                patch.metric("hotfleet_patch_round_seconds_count") - count);
    }
}
