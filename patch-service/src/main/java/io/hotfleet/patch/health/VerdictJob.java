package io.hotfleet.patch.health;

import io.hotfleet.api.RolloutHealth;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.fleet.FleetWorkers;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.leadership.Leadership;
import io.hotfleet.patch.leadership.TermEnded;
import io.hotfleet.patch.leadership.Terms;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.patch.rollout.SignalJudge;
import io.hotfleet.planner.action.HealthVerdicts;
import io.hotfleet.planner.progress.HealthGate;
import io.hotfleet.planner.progress.WatchedMachines;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rehearsal.health.RolloutAnalysis;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Periodic;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Judges the fleets whose signals have changed, as long as this instance leads.
///
/// It judges two fleets at a time, so that a large or locked one delays no other. It takes a fleet's lock only to store
/// the result. That transaction is fenced, and also clears the backlog that the verdicts have covered, so a new leader
/// finds whatever work is left.
@Singleton
final class VerdictJob implements SignalJudge {
    private static final Duration POLL = Duration.ofMillis(250);

    /// Fleets without new signals are judged this often, and expired signals are deleted then.
    private static final Duration SWEEP = Duration.ofHours(1);

    /// A fleet rests this many times as long as its verdicts took, unless its installations wait for them.
    private static final int REST_FACTOR = 30;

    private static final int THREADS = 2;
    private static final Duration REST_MAX = Duration.ofMinutes(5);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private static final String WITH_SIGNALS = """
            select f.id from live_fleet l join fleet f using (fleet)
            cross join lateral (select from signal_day where fleet = l.fleet limit 1) s
            where l.steps_until is null""";

    /// It begins with the backlog, which is small, so that a fleet without new signals costs nothing.
    private static final String WITH_BACKLOG = """
            select (select id from fleet where fleet = b.fleet) from (select distinct fleet from signal_backlog) b
            cross join lateral (select from live_fleet where fleet = b.fleet and steps_until is null offset 0) l""";

    private final LiveFleets fleets;
    private final Terms terms;
    private final Leadership leadership;
    private final Timer duration;
    private final Periodic thread = new Periodic("health-verdicts", POLL);
    private final Map<FleetId, Instant> resting = new ConcurrentHashMap<>();
    private final Set<FleetId> failing = ConcurrentHashMap.newKeySet();
    private final Set<FleetId> warned = ConcurrentHashMap.newKeySet();
    private final FleetWorkers workers = new FleetWorkers();
    private final Set<FleetId> unswept = ConcurrentHashMap.newKeySet();
    private Instant sweepAt = Instant.MIN;

    VerdictJob(LiveFleets fleets, Terms terms, Leadership leadership, MeterRegistry metrics) {
        this.fleets = fleets;
        this.terms = terms;
        this.leadership = leadership;
        this.duration = Timer.builder("hotfleet_patch_verdict")
                .description("Time that the leader takes for the health verdicts of one fleet")
                .register(metrics);
    }

    void start(@Observes StartupEvent event) {
        workers.start("health-verdict", THREADS);
        thread.start(() -> {
            leadership.term().ifPresent(term -> pass(term, workers::offer));
            return false;
        });
    }

    void stop(@Observes ShutdownEvent event) {
        thread.stop();
        workers.stop();
    }

    /// On the caller's thread.
    void pass(long term) {
        pass(term, (_, work) -> work.run());
    }

    private void pass(long term, BiConsumer<FleetId, Runnable> runner) {
        Instant now = fleets.clock().instant();
        resting.values().removeIf(until -> !until.isAfter(now));
        if (!now.isBefore(sweepAt)) {
            unswept.addAll(ids(WITH_SIGNALS));
            sweepAt = now.plus(SWEEP);
        }
        Set<FleetId> due = new LinkedHashSet<>(ids(WITH_BACKLOG));
        due.addAll(unswept);
        due.forEach(id -> runner.accept(id, () -> attempt(term, id, unswept.remove(id))));
    }

    private List<FleetId> ids(String query) {
        return fleets.database().snapshotByKeys(sql -> sql.list(query, row -> new FleetId(row.getString(0))));
    }

    private void attempt(long term, FleetId id, boolean sweep) {
        try {
            if (sweep) {
                fleets.beside(id, in -> new SignalTables(in.sql(), in.fleet())
                        .expire(
                                Minutes.instant(in.minute()),
                                in.known().plan().definition().policy()));
                // A fleet from an earlier version gets no warning from `apply` until its files change.
                fleets.read(id, in -> in.known().plan().definition().policy().soakWarning())
                        .filter(_ -> warned.add(id))
                        .ifPresent(warning -> Log.warnf("Fleet %s: %s", id, warning.message()));
            }
            if (resting.containsKey(id) && (failing.contains(id) || !fleets.read(id, VerdictJob::isAwaited))) {
                return;
            }
            Instant start = fleets.clock().instant();
            judge(sql -> terms.fence(sql, term), id);
            Duration took = Duration.between(start, fleets.clock().instant());
            duration.record(took);
            resting.put(id, start.plus(took).plusMillis(Math.min(took.toMillis() * REST_FACTOR, REST_MAX.toMillis())));
            failing.remove(id);
        } catch (TermEnded | FleetNotFound e) {
            Log.debugf(e, "The health verdicts of fleet %s were discarded", id);
        } catch (RuntimeException e) {
            resting.put(id, fleets.clock().instant().plus(RETRY));
            if (failing.add(id)) {
                Log.warnf(e, "The health verdicts of fleet %s failed and will be retried", id);
            }
        }
    }

    /// The clock of a simulated fleet does not skip ahead of its verdicts.
    private static boolean isAwaited(LiveTransaction in) {
        return LiveFleetTables.isSimulated(in.sql(), in.fleet())
                || new HealthGate(PostgresLiveState.context(in, in.known())).isOverdue();
    }

    private record Work(int fleet, Map<Long, Integer> backlog, Map<RolloutId, RolloutJudge> judges) {}

    @Override
    public void judgeNow(FleetId id) {
        judge(_ -> {}, id);
    }

    private void judge(Consumer<Transaction> fence, FleetId id) {
        Work work = fleets.read(id, VerdictJob::work);
        Map<RolloutId, RolloutHealth> verdicts = RolloutJudge.judge(work.judges(), (machines, from) -> fleets.database()
                .snapshotByKeys(sql -> new SignalTables(sql, work.fleet()).read(machines, from)));
        List<String> news = fleets.fenced(id, fence, in -> {
            if (in.fleet() != work.fleet()) {
                // Another fleet has taken its name meanwhile.
                throw new FleetNotFound(id);
            }
            FleetHealth health = FleetHealth.of(in);
            List<String> lines = new ArrayList<>();
            verdicts.forEach((rollout, verdict) -> health.save(rollout, verdict)
                    .forEach(finding -> lines.add(
                            "%s of fleet %s has a health finding: %s".formatted(rollout, id, finding.text()))));
            new HealthVerdicts(health.in()).judged(work.backlog());
            return lines;
        });
        for (String line : news) {
            Log.info(line);
        }
    }

    /// A verdict is final once no machine with the update is watched any more.
    private static Work work(LiveTransaction in) {
        FleetHealth health = FleetHealth.of(in);
        Instant now = Minutes.instant(in.minute());
        Map<RolloutId, RolloutJudge> judges = new LinkedHashMap<>();
        for (Rollout rollout : PostgresLiveState.rolloutsOf(in)) {
            Duration watch = RolloutAnalysis.watch(rollout, health.in().policy());
            if (rollout.state().undoes()
                    || (rollout.state().ended() && rollout.changed() + watch.toMinutes() < in.minute())) {
                continue;
            }
            List<WatchedMachines.Machine> machines = WatchedMachines.of(health.in(), rollout);
            if (machines.stream().anyMatch(machine -> RolloutAnalysis.isUpdatedWithin(watch, machine, now))) {
                RolloutId id = rollout.key().id();
                Set<String> dismissed = rollout.findings()
                        .dismissing(health.tables().dismissedIds())
                        .dismissed();
                judges.put(
                        id,
                        new RolloutJudge(
                                machines,
                                health.tables().read(id),
                                dismissed,
                                now,
                                health.in().policy()));
            }
        }
        return new Work(in.fleet(), health.in().state().backlog().arrivals(), judges);
    }
}
