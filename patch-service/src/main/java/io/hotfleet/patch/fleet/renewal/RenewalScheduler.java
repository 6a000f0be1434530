package io.hotfleet.patch.fleet.renewal;

import io.hotfleet.patch.fleet.renewal.RenewalTables.Renewal;
import io.hotfleet.patch.leadership.Leadership;
import io.hotfleet.patch.leadership.TermEnded;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.Periodic;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/// Starts each live fleet's renewal when it is due, as long as this instance leads. Each runs on a thread of its own,
/// so a fleet that is large, or whose calls hang, delays no other. Fleets that were up to date at their last check
/// are checked together, and get a renewal only if that finds a change.
@Singleton
final class RenewalScheduler {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int FLEETS_A_PAGE = 1_000;

    private final Database database;
    private final Leadership leadership;
    private final FleetRenewal renewal;
    private final UnchangedFleets unchanged;
    private final Clock clock;
    private final Duration interval;
    private final Semaphore room;
    private final Periodic ticks = new Periodic("entitlement-renewal", TICK);

    private final Semaphore checking = new Semaphore(1);
    private long checkedNanos = System.nanoTime();

    /// Both by the fleet's number.
    private final Set<Integer> running = ConcurrentHashMap.newKeySet();

    private final Map<Integer, Attempt> latest = new ConcurrentHashMap<>();

    RenewalScheduler(
            Database database,
            Leadership leadership,
            FleetRenewal renewal,
            UnchangedFleets unchanged,
            Clock clock,
            RenewalConfig config,
            MeterRegistry metrics) {
        this.database = database;
        this.leadership = leadership;
        this.renewal = renewal;
        this.unchanged = unchanged;
        this.clock = clock;
        this.interval = config.interval();
        this.room = new Semaphore(config.fleetsMax(), true);
        Gauge.builder("hotfleet_patch_entitlement_renewals_failing", latest, RenewalScheduler::failing)
                .description("Live fleets whose latest renewal of entitlements failed")
                .register(metrics);
    }

    /// @param took a fleet rests at least as long, so that one whose facts never stop changing is fetched half the time
    private record Attempt(RenewalState result, long endedNanos, Duration took) {
        boolean allowsNext(Duration pause) {
            Duration rested = Duration.ofNanos(System.nanoTime() - endedNanos);
            return result != RenewalState.NOT_NEEDED
                    && rested.compareTo(pause) >= 0
                    && (result.isFailure() || rested.compareTo(took) >= 0);
        }
    }

    void start(@Observes StartupEvent event) {
        ticks.start(() -> {
            OptionalLong term = leadership.term();
            if (term.isPresent()) {
                startDue(term.getAsLong());
            } else {
                latest.clear();
            }
            return false;
        });
    }

    void stop(@Observes ShutdownEvent event) {
        ticks.stop();
    }

    private void startDue(long term) {
        List<Renewal> all = all();
        latest.keySet().retainAll(all.stream().map(Renewal::fleet).collect(Collectors.toSet()));
        Instant real = clock.instant();
        List<Renewal> settled = new ArrayList<>();
        for (Renewal fleet : all) {
            Attempt before = latest.get(fleet.fleet());
            boolean wasCurrent = before != null && before.result() == RenewalState.CURRENT;
            if (wasCurrent && fleet.state() == RenewalState.CURRENT && !fleet.isUrgent(real)) {
                settled.add(fleet);
            } else if (before == null || before.allowsNext(fleet.isUrgent(real) ? Duration.ZERO : interval)) {
                start(term, fleet);
            }
        }
        if (!settled.isEmpty() && System.nanoTime() - checkedNanos >= interval.toNanos() && checking.tryAcquire()) {
            checkedNanos = System.nanoTime();
            Thread.ofVirtual().name("renewal-check").start(() -> check(term, settled));
        }
    }

    private void check(long term, List<Renewal> settled) {
        try {
            for (Renewal fleet :
                    settled.stream().filter(unchanged.find().negate()).toList()) {
                Attempt before = latest.get(fleet.fleet());
                if (before != null && before.allowsNext(Duration.ZERO)) {
                    start(term, fleet);
                }
            }
        } finally {
            checking.release();
        }
    }

    private void start(long term, Renewal fleet) {
        if (running.add(fleet.fleet())) {
            Thread.ofVirtual().name("renewal-" + fleet.id()).start(() -> renew(term, fleet));
        }
    }

    private List<Renewal> all() {
        List<Renewal> all = new ArrayList<>();
        List<Renewal> page;
        do {
            int after = all.isEmpty() ? 0 : all.getLast().fleet();
            page = database.byKeys(transaction -> RenewalTables.page(transaction, after, FLEETS_A_PAGE));
            all.addAll(page);
        } while (page.size() == FLEETS_A_PAGE);
        return all;
    }

    private void renew(long term, Renewal fleet) {
        room.acquireUninterruptibly();
        try {
            long began = System.nanoTime();
            RenewalState result = result(term, fleet);
            long ended = System.nanoTime();
            latest.put(fleet.fleet(), new Attempt(result, ended, Duration.ofNanos(ended - began)));
        } finally {
            room.release();
            running.remove(fleet.fleet());
        }
    }

    private RenewalState result(long term, Renewal fleet) {
        try {
            return renewal.renew(term, fleet.fleet());
        } catch (TermEnded e) {
            // the rollout controller finds out as well, and steps back
            return RenewalState.PENDING;
        } catch (RuntimeException e) {
            Attempt before = latest.get(fleet.fleet());
            if (before == null || !before.result().isFailure()) {
                Log.warnf(e, "Renewing the entitlements of fleet %s failed and will be retried", fleet.id());
            }
            return RenewalState.FAILED;
        }
    }

    private static double failing(Map<Integer, Attempt> attempts) {
        return (double) attempts.values().stream()
                .filter(attempt -> attempt.result().isFailure())
                .count();
    }
}
