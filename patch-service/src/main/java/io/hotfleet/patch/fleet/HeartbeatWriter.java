package io.hotfleet.patch.fleet;

import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.DatabaseFault;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.ServiceThread;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/// Keeps signs of life in memory and writes them once a second, those of many fleets in one transaction. A crash loses
/// what came in the second before, and nothing else: the machines give the next sign by themselves.
@Singleton
public final class HeartbeatWriter {
    static final Duration EVERY = LiveFleet.HEARTBEAT_DELAY;

    private static final int ROWS_MAX = 5_000;
    /// A fleet that is being removed is left out, nobody waits for it.
    private static final String FLEET = "select from fleet where fleet = $1 for key share skip locked";

    private static final String THERE = "select machine from node where fleet = $1 and machine = any($2)";

    private final Database database;
    private final MachineNames names;
    private final int waitingMax;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final Object writing = new Object();
    private final Map<Key, Sign> waiting = new ConcurrentHashMap<>();
    private final AtomicBoolean refused = new AtomicBoolean();
    private boolean failing;

    /// Everything that was received before this `System.nanoTime` has been written.
    private volatile long writtenNanos = System.nanoTime();

    HeartbeatWriter(Database database, MachineNames names, HeartbeatConfig config) {
        this.database = database;
        this.names = names;
        this.waitingMax = config.waitingMax();
    }

    private record Key(int fleet, int machine) {
        static final Comparator<Key> ORDER = Comparator.comparingInt(Key::fleet).thenComparingInt(Key::machine);
    }

    private record Sign(int machine, long ms, int seq) {
        Sign latest(Sign other) {
            return new Sign(machine, Math.max(ms, other.ms), Math.max(seq, other.seq));
        }
    }

    void start(@Observes StartupEvent event) {
        ServiceThread.start("heartbeat-writer", this::run);
    }

    void stop(@Observes ShutdownEvent event) {
        stopped.countDown();
        write();
    }

    private void run() {
        try {
            while (!stopped.await(EVERY.toMillis(), TimeUnit.MILLISECONDS)) {
                write();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// A sign of life at a time in milliseconds.
    ///
    /// @param seq the number of the machine's latest report when it sent the sign
    public void seen(int fleet, int machine, long ms, int seq) {
        waiting.merge(new Key(fleet, machine), new Sign(machine, ms, seq), Sign::latest);
    }

    /// For how long a sign may have been waiting to be written.
    Duration lag() {
        return Duration.ofNanos(System.nanoTime() - writtenNanos);
    }

    /// Whether signs were refused since the last call.
    boolean hasRefused() {
        return refused.getAndSet(false);
    }

    /// Refuses what nobody could write in time.
    void requireRoom() {
        if (waiting.size() >= waitingMax) {
            refused.set(true);
            throw new ProblemException(
                    ProblemType.OVERLOADED,
                    "Heartbeats of %,d machines are waiting to be stored, which is the limit. Retry later."
                            .formatted(waitingMax));
        }
    }

    /// Writes what has come in. What cannot be written now waits for the next time.
    public void write() {
        synchronized (writing) {
            long began = System.nanoTime();
            boolean complete = true;
            List<Map.Entry<Key, Sign>> all = new ArrayList<>();
            waiting.forEach((key, sign) -> all.add(Map.entry(key, sign)));
            all.sort(Map.Entry.comparingByKey(Key.ORDER));
            for (int from = 0; from < all.size(); from += ROWS_MAX) {
                complete &= write(all.subList(from, Math.min(all.size(), from + ROWS_MAX)));
            }
            if (complete) {
                writtenNanos = began;
            }
        }
    }

    private boolean write(List<Map.Entry<Key, Sign>> signs) {
        Map<Integer, List<Sign>> byFleet = new TreeMap<>();
        signs.forEach(one -> byFleet.computeIfAbsent(one.getKey().fleet(), _ -> new ArrayList<>())
                .add(one.getValue()));
        Map<Integer, Set<Integer>> gone = new HashMap<>();
        try {
            database.atOnce(transaction -> {
                gone.clear();
                byFleet.forEach((fleet, own) -> gone.put(fleet, write(transaction, fleet, own)));
                return gone;
            });
            gone.forEach((fleet, machines) -> machines.forEach(machine -> names.forget(fleet, machine)));
            // a newer sign that has come in meanwhile stays
            signs.forEach(one -> waiting.remove(one.getKey(), one.getValue()));
            failing = false;
        } catch (RuntimeException e) {
            if (DatabaseFault.isLocked(e)) {
                // The first fleet that was not written has a locked row. Its signs wait, but those of the others do
                // not.
                byFleet.keySet().stream()
                        .skip(gone.size())
                        .findFirst()
                        .ifPresent(locked -> writeWithout(locked, signs));
                return false;
            }
            if (!failing) {
                Log.warn("Storing heartbeats failed and will be retried", e);
            }
            failing = true;
        }
        return !failing;
    }

    private void writeWithout(int fleet, List<Map.Entry<Key, Sign>> signs) {
        write(signs.stream().filter(one -> one.getKey().fleet() != fleet).toList());
    }

    /// Returns the machines that are not there any more.
    private static Set<Integer> write(Transaction transaction, int fleet, List<Sign> signs) {
        Integer[] machines = signs.stream().map(Sign::machine).toArray(Integer[]::new);
        Long[] times = signs.stream().map(Sign::ms).toArray(Long[]::new);
        Integer[] seqs = signs.stream().map(Sign::seq).toArray(Integer[]::new);
        if (transaction.rows(FLEET, fleet).size() > 0
                && Heartbeats.seen(transaction, fleet, machines, times, seqs) == machines.length) {
            return Set.of();
        }
        Set<Integer> gone = new HashSet<>(List.of(machines));
        transaction.rows(THERE, fleet, machines).forEach(row -> gone.remove(row.getInteger(0)));
        return gone;
    }
}
