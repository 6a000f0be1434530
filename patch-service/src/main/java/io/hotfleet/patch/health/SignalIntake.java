package io.hotfleet.patch.health;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.health.Observation;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.UnknownMachine;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.planner.action.HealthVerdicts;
import io.hotfleet.planner.action.InterruptionChecks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;

/// Stores a batch of signals, whole or not at all. It takes neither the fleet's lock nor that of a node, and uses only
/// some of the database connections, so rounds and reports do not wait for it. Only the checks of a server that was
/// interrupted need that lock afterwards.
@Singleton
final class SignalIntake {
    private static final int WRITERS_MAX = 2;
    private static final int WAITING_OBSERVATIONS_MAX = 5_000;
    private static final Duration AHEAD_MAX = Duration.ofHours(2);

    /// A check that fails so soon after an installation is judged before the next installation begins.
    private static final int URGENT_MINUTES = 60;

    private final LiveFleets fleets;
    private final Semaphore room = new Semaphore(WAITING_OBSERVATIONS_MAX);
    private final Semaphore writers = new Semaphore(WRITERS_MAX, true);
    private final Counter stored;
    private final Counter ignored;

    SignalIntake(LiveFleets fleets, MeterRegistry metrics) {
        this.fleets = fleets;
        this.stored = Counter.builder("hotfleet_patch_signals")
                .description("Hourly observations of machines that were stored")
                .register(metrics);
        this.ignored = Counter.builder("hotfleet_patch_signals_ignored")
                .description("Observations that were too old, or ahead of their fleet's clock")
                .register(metrics);
    }

    /// @param ignored observations that are older than the retention, or more than two hours ahead
    record SignalReceipt(int stored, int ignored) {}

    SignalReceipt take(FleetId fleet, List<SignalBody> batch) {
        int size = Math.max(1, batch.size());
        if (!room.tryAcquire(size)) {
            throw new ProblemException(
                    ProblemType.OVERLOADED, "Too many signals are waiting to be stored. Retry later.");
        }
        writers.acquireUninterruptibly();
        try {
            List<InterruptionChecks.Results> afterInterruptions = new ArrayList<>();
            int count = fleets.beside(fleet, in -> {
                LiveContext context = PostgresLiveState.context(in, in.known());
                int taken = store(in, context, batch);
                afterInterruptions.addAll(checksAfterInterruptions(context, batch));
                return taken;
            });
            if (!afterInterruptions.isEmpty()) {
                fleets.run(fleet, in -> new InterruptionChecks(PostgresLiveState.context(in, in.known()))
                        .record(afterInterruptions));
            }
            stored.increment(count);
            ignored.increment(batch.size() - count);
            return new SignalReceipt(count, batch.size() - count);
        } finally {
            writers.release();
            room.release(size);
        }
    }

    private record Sent(String pointer, SignalBody body) {}

    /// The results that may change what is known of an interrupted application, in order of time.
    private static List<InterruptionChecks.Results> checksAfterInterruptions(LiveContext in, List<SignalBody> batch) {
        Topology topology = in.topology();
        if (topology.dependencies().needs().isEmpty()) {
            return List.of();
        }
        List<InterruptionChecks.Results> results = new ArrayList<>();
        for (SignalBody body : batch) {
            Map<String, Boolean> checks = body.checks();
            if (checks != null) {
                int machine = topology.find(body.machine()).orElseThrow().number();
                results.add(new InterruptionChecks.Results(machine, Minutes.of(body.hour()), checks));
            }
        }
        Map<Integer, UnitSnapshot> units = in.load(results.stream()
                .map(one -> topology.unitNumberOf(one.machine()))
                .distinct()
                .toList());
        return results.stream()
                .filter(one -> one.concern(Objects.requireNonNull(units.get(topology.unitNumberOf(one.machine())))
                        .node(one.machine())
                        .marks()))
                .sorted(Comparator.comparingLong(InterruptionChecks.Results::hour))
                .toList();
    }

    private static int store(LiveTransaction in, LiveContext context, List<SignalBody> batch) {
        Map<SignalTables.Key, List<Sent>> byDay = byDay(context, batch);
        SignalTables tables = new SignalTables(in.sql(), in.fleet());
        boolean changed = false;
        Set<Integer> failing = new HashSet<>();
        for (Map.Entry<SignalTables.Key, byte[]> day :
                tables.lock(byDay.keySet()).entrySet()) {
            List<Sent> sent = Objects.requireNonNull(byDay.get(day.getKey()));
            byte[] merged = merge(day.getValue(), sent);
            if (!Arrays.equals(merged, day.getValue())) {
                tables.write(day.getKey(), merged);
                changed = true;
                if (sent.stream().anyMatch(one -> one.body().hasFailedCheck())) {
                    failing.add(day.getKey().machine());
                }
            }
        }
        if (changed) {
            new HealthVerdicts(context).signalsArrived(!failing.isEmpty() && hasJustInstalled(context, failing));
        }
        return byDay.values().stream().mapToInt(List::size).sum();
    }

    private static Map<SignalTables.Key, List<Sent>> byDay(LiveContext in, List<SignalBody> batch) {
        Instant now = Minutes.instant(in.minute());
        Instant keptFrom = SignalTables.keptFrom(now, in.policy());
        Map<SignalTables.Key, List<Sent>> byDay = new HashMap<>();
        for (int i = 0; i < batch.size(); i++) {
            SignalBody body = batch.get(i);
            String pointer = "/" + i;
            Member member = in.topology()
                    .find(body.machine())
                    .orElseThrow(() -> new UnknownMachine(pointer + "/machine", body.machine()));
            if (!body.hour().isBefore(keptFrom) && !body.hour().isAfter(now.plus(AHEAD_MAX))) {
                byDay.computeIfAbsent(
                                new SignalTables.Key(member.number(), SignalDay.of(body.hour())),
                                _ -> new ArrayList<>())
                        .add(new Sent(pointer, body));
            }
        }
        return byDay;
    }

    private static byte[] merge(byte[] stored, List<Sent> sent) {
        Map<Instant, Observation> hours = new TreeMap<>();
        SignalDay.read(stored).forEach(hour -> hours.put(hour.hour(), hour));
        for (Sent one : sent) {
            Observation earlier = hours.get(one.body().hour());
            Observation merged = one.body().over(earlier);
            if (earlier != null) {
                merged.validate(one.pointer());
            }
            hours.put(merged.hour(), merged);
        }
        return SignalDay.write(hours.values())
                .orElseThrow(() -> new ProblemException(
                        ProblemType.TOO_LARGE,
                        "%s: the signals of '%s' have too many different names for one day. Send fewer or shorter names."
                                .formatted(
                                        sent.getLast().pointer(),
                                        sent.getLast().body().machine())));
    }

    private static boolean hasJustInstalled(LiveContext in, Set<Integer> machines) {
        int[] units = machines.stream()
                .mapToInt(in.topology()::unitNumberOf)
                .sorted()
                .distinct()
                .toArray();
        return in.state().load(units).stream()
                .flatMap(unit -> unit.nodes().stream())
                .anyMatch(node ->
                        machines.contains(node.machine()) && node.marks().installedAt() + URGENT_MINUTES > in.minute());
    }
}
