package io.hotfleet.patch.rollout;

import io.hotfleet.patch.agent.changes.ChangeFeeds;
import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.fleet.FleetWorkers;
import io.hotfleet.patch.fleet.HeartbeatWriter;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.StepTables;
import io.hotfleet.patch.leadership.Leadership;
import io.hotfleet.patch.leadership.TermEnded;
import io.hotfleet.patch.leadership.Terms;
import io.hotfleet.patch.planner.store.MonthExposures;
import io.hotfleet.patch.rollout.RoundSchedule.Cause;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.round.FleetMemory;
import io.hotfleet.planner.round.FleetRound;
import io.hotfleet.planner.round.FleetRound.Turn;
import io.hotfleet.planner.round.RoundResult;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.DatabaseFault;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Periodic;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/// Gives live fleets their rounds, as long as this instance leads.
///
/// In each tick, one query finds the fleets in which something has happened ([FleetActivity], [RoundSchedule]). Their
/// rounds run on a few threads, and no tick waits for them. A round that finds its fleet locked gives up after a moment
/// and is retried. So a fleet that is large, locked or failing delays no other.
@Singleton
public final class RolloutController {
    private static final String EVERY_FLEET = "every live fleet";

    /// Half of the database's transactions.
    private static final int THREADS = 3;

    /// Rounds without a pause, while a fleet has more to decide than fits into one.
    private static final int HURRIED_MAX = 100;

    private final LiveFleets fleets;
    private final RoundMeters roundMeters;
    private final Terms terms;
    private final Leadership leadership;
    private final HeartbeatWriter heartbeats;
    private final ChangeFeeds changes;
    private final RolloutEvents publisher;
    private final Clock clock;
    private final Duration tick;
    private final int fleetsMax;
    private final Timer duration;
    private final RoundWatch watch;
    private final ChangedUnits changedUnits;
    private final Periodic ticks;
    private final FleetWorkers workers = new FleetWorkers();
    private final RoundSchedule schedule = new RoundSchedule();
    private final BulkEntry entering = new BulkEntry();
    private final Map<FleetId, Remembered> memories = new ConcurrentHashMap<>();
    private final Map<FleetId, Instant> lockedSince = new ConcurrentHashMap<>();
    private final Set<FleetId> failing = ConcurrentHashMap.newKeySet();
    private long counting;

    /// What the scheduler works with.
    @Singleton
    record Tools(
            LiveFleets fleets,
            RoundMeters roundMeters,
            HeartbeatWriter heartbeats,
            ChangeFeeds changes,
            RolloutEvents publisher,
            RoundWatch watch,
            ChangedUnits changedUnits,
            Clock clock) {}

    /// Another leader may have changed the fleet between two terms of this one.
    private record Remembered(long term, FleetMemory memory) {}

    RolloutController(Tools tools, Terms terms, Leadership leadership, ControllerConfig config, MeterRegistry metrics) {
        this.fleets = tools.fleets();
        this.roundMeters = tools.roundMeters();
        this.heartbeats = tools.heartbeats();
        this.changes = tools.changes();
        this.publisher = tools.publisher();
        this.watch = tools.watch();
        this.changedUnits = tools.changedUnits();
        this.clock = tools.clock();
        this.terms = terms;
        this.leadership = leadership;
        this.tick = Duration.ofMillis(config.tickMs());
        this.ticks = new Periodic("rollout-controller", tick);
        this.fleetsMax = config.fleetsMax();
        this.duration = Timer.builder("hotfleet_patch_round")
                .description("Duration of the reconciliation rounds on the leader")
                .register(metrics);
    }

    void start(@Observes StartupEvent event) {
        workers.start("round", THREADS);
        ticks.start(this::tick);
    }

    void stop(@Observes ShutdownEvent event) {
        ticks.stop();
        workers.stop();
    }

    private boolean tick() {
        try {
            OptionalLong term = leadership.term();
            if (term.isPresent() && schedule.isLookDue(clock.instant())) {
                Timer.Sample sample = Timer.start();
                reconcileDue(term.getAsLong()).thenRun(() -> sample.stop(duration));
            }
        } catch (TermEnded e) {
            leadership.superseded(e);
        } finally {
            watch.ended();
        }
        return false;
    }

    /// One tick. The result completes when each fleet that needed a round has had one.
    CompletableFuture<Void> reconcileDue(long term) {
        if (term != counting) {
            schedule.clear();
            counting = term;
        }
        watch.begun(EVERY_FLEET);
        heartbeats.write();
        Instant real = clock.instant();
        List<FleetActivity> all = fleets.database().byKeys(transaction -> {
            terms.fence(transaction, term);
            return FleetActivity.ofAll(transaction, real);
        });
        watch.ended();
        Set<FleetId> ids = all.stream().map(FleetActivity::id).collect(Collectors.toSet());
        List.of(memories.keySet(), lockedSince.keySet(), failing).forEach(known -> known.retainAll(ids));
        return CompletableFuture.allOf(schedule.take(all, real, fleetsMax).stream()
                .map(due -> submit(term, due, 0))
                .toArray(CompletableFuture<?>[]::new));
    }

    /// A round for every fleet, on the caller's thread, whether or not anything has happened.
    public void reconcile(long term) {
        heartbeats.write();
        for (FleetId id : fleets.database().inTransaction(sql -> LiveFleetTables.ids(sql, "", Integer.MAX_VALUE))) {
            reconcile(term, new RoundSchedule.Due(id, Cause.NEWS), Duration.ZERO);
        }
    }

    /// After a change of leader the task fails, and the next tick steps back.
    private CompletableFuture<Void> submit(long term, RoundSchedule.Due due, int hurried) {
        AtomicReference<CompletableFuture<Void>> next = new AtomicReference<>(CompletableFuture.completedFuture(null));
        return workers.submit(due.id(), () -> {
                    if (reconcile(term, due, Database.LOCK_PATIENCE) && hurried < HURRIED_MAX) {
                        next.set(submit(term, new RoundSchedule.Due(due.id(), Cause.NEWS), hurried + 1));
                    }
                })
                .thenCompose(_ -> next.get());
    }

    /// Returns whether the fleet has more to decide at once.
    private boolean reconcile(long term, RoundSchedule.Due due, Duration patience) {
        FleetId id = due.id();
        watch.begun("fleet " + id);
        try {
            Turn turn = fleets.round(id, sql -> terms.fence(sql, term), patience, in -> round(term, in, due.cause()));
            memories.put(id, new Remembered(term, turn.memory()));
            // Only the next round counts the units that this one has read. A sweep always reads some.
            boolean hasEffect = !turn.events().isEmpty()
                    || !turn.result().equals(RoundResult.NOTHING)
                    || (due.cause() != Cause.SWEEP && !turn.isQuiet());
            if (hasEffect) {
                schedule.repeat(id);
            }
            if (hasEffect || due.cause() == Cause.NEWS) {
                changedUnits.add(id, turn.memory().counts().uncounted());
            }
            roundMeters.decided(id, turn.result());
            if (!turn.result().commands().isEmpty()) {
                changes.changed(id);
            }
            publisher.publish(turn.events());
            failing.remove(id);
            lockedSince.remove(id);
            return turn.result().more();
        } catch (TermEnded e) {
            throw e;
        } catch (FleetNotFound e) {
            Log.debugf("Fleet %s was deleted before it was reconciled", id);
        } catch (RuntimeException e) {
            failed(id, e);
        } finally {
            watch.ended();
        }
        return false;
    }

    private Turn round(long term, LiveTransaction fleet, Cause cause) {
        FleetId id = fleet.row().id();
        // nobody knows what a round has counted that was not committed: what is repeated begins anew
        Remembered before = memories.remove(id);
        FleetMemory memory = before != null && before.term() == term ? before.memory() : new FleetMemory();
        if (StepTables.end(fleet).isPresent()) {
            // A scenario's rounds belong to its steps.
            return new Turn(List.of(), RoundResult.NOTHING, memory, true, false);
        }
        if (entering.goesOn(fleet.fleet(), fleet.row().machines())) {
            schedule.repeat(id);
            return new Turn(List.of(), RoundResult.NOTHING, memory, true, false);
        }
        LiveContext in = PostgresLiveState.context(fleet, fleet.known());
        new Restore(fleet.holds(), in.minute()).settle();
        new MonthExposures(fleet.sql(), fleet.fleet())
                .recordIfEnded(in, fleet.row().lastRound());
        FleetRound round = new FleetRound(in, memory);
        return cause == Cause.MINUTE ? round.runWithoutSweep(tick) : round.run(tick);
    }

    /// Logs only the first of consecutive failures, and a lock only if it lasts.
    private void failed(FleetId id, RuntimeException why) {
        schedule.repeat(id);
        Instant real = clock.instant();
        boolean isBrieflyLocked = DatabaseFault.isLocked(why)
                && lockedSince
                        .computeIfAbsent(id, _ -> real)
                        .plus(RoundWatch.LONG)
                        .isAfter(real);
        if (!isBrieflyLocked && failing.add(id)) {
            Log.warnf(why, "Reconciling fleet %s failed and will be retried", id);
        }
    }
}
