package io.hotfleet.patch.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.fleet.FleetWorkers;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.leadership.Leadership;
import io.hotfleet.patch.leadership.TermEnded;
import io.hotfleet.patch.leadership.Terms;
import io.hotfleet.patch.problem.FleetRevisions;
import io.hotfleet.patch.problem.FleetRevisions.Revision;
import io.hotfleet.patch.problem.ProblemLists;
import io.hotfleet.patch.rollout.BulkEntry;
import io.hotfleet.patch.rollout.ChangedUnits;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.TaskFailures;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps the census of every live fleet while this instance leads. It takes neither the fleet's lock nor a node's, so
/// no report and no round waits for it. A fleet is read after a round in which something happened, and for its sweep.
/// A sweep is skipped while the fleet's revision is that of the previous one ([FleetRevisions]).
@Singleton
public final class CensusJob {
    private static final Duration EVERY = Duration.ofSeconds(2);

    /// Per fleet and pass. In a burst of reports the census falls behind rather than taking more processor time.
    private static final int UNITS_MAX = 4_000;

    /// With the tick of the round that comes first, a change shows within ten seconds.
    private static final int PASSES_PER_SWEEP = 4;

    private static final int THREADS = 2;

    private final LiveFleets fleets;
    private final ChangedUnits changes;
    private final CensusTable table;
    private final Terms terms;
    private final ProblemLists problems;
    private final FleetRevisions revisions;
    private final FleetWorkers workers = new FleetWorkers();
    private final Map<FleetId, Kept> censuses = new ConcurrentHashMap<>();
    private final Map<FleetId, Revision> latest = new HashMap<>();
    private final Set<FleetId> failing = ConcurrentHashMap.newKeySet();
    private final BulkEntry entering = new BulkEntry();
    private long counting;
    private long passes;

    CensusJob(
            LiveFleets fleets,
            ChangedUnits changes,
            CensusTable table,
            Terms terms,
            ProblemLists problems,
            FleetRevisions revisions) {
        this.revisions = revisions;
        this.problems = problems;
        this.fleets = fleets;
        this.changes = changes;
        this.table = table;
        this.terms = terms;
    }

    private record Counted(int fleet, FleetMap.Census census, List<Problem> problems) {}

    /// @param swept the fleet's revision at its latest sweep
    private record Kept(MachineCensus census, long term, Revision swept, boolean isBehind) {}

    void start(@Observes StartupEvent event, Leadership leadership) {
        workers.start("census", THREADS);
        leadership.repeat("census", EVERY, this::startDue);
    }

    void stop(@Observes ShutdownEvent event) {
        workers.stop();
    }

    private boolean startDue(long term) {
        // The fleets have their sweeps in different passes.
        latest.putAll(revisions.of(beginPass(term).stream()
                .filter(id -> !latest.containsKey(id) || Math.floorMod(passes + id.hashCode(), PASSES_PER_SWEEP) == 0)
                .toList()));
        latest.forEach((id, revision) -> {
            Kept kept = censuses.get(id);
            if (kept == null || kept.isBehind() || !kept.swept().equals(revision) || changes.has(id)) {
                workers.offer(id, () -> attempt(term, id, revision));
            }
        });
        return false;
    }

    /// One pass over all fleets, on the caller's thread.
    public void count(long term, int unitsMax) {
        revisions.of(beginPass(term)).forEach((id, revision) -> count(term, id, revision, unitsMax));
    }

    private List<FleetId> beginPass(long term) {
        if (term != counting) {
            censuses.clear();
            counting = term;
            passes = 0;
        }
        passes++;
        List<FleetId> ids = fleets.database().inTransaction(sql -> LiveFleetTables.ids(sql, "", Integer.MAX_VALUE));
        Set<FleetId> live = Set.copyOf(ids);
        censuses.keySet().retainAll(live);
        latest.keySet().retainAll(live);
        failing.retainAll(live);
        changes.retain(live);
        return ids;
    }

    private void attempt(long term, FleetId id, Revision revision) {
        try {
            count(term, id, revision, UNITS_MAX);
            failing.remove(id);
        } catch (TermEnded e) {
            Log.debugf(e, "The census of fleet %s was discarded", id);
        } catch (RuntimeException e) {
            TaskFailures.add();
            if (failing.add(id)) {
                Log.warnf(e, "The census of fleet %s failed and will be retried", id);
            }
        }
    }

    private void count(long term, FleetId id, Revision revision, int unitsMax) {
        // Before the snapshot, which therefore contains these changes.
        BitSet changed = changes.take(id);
        try {
            fleets.read(id, in -> read(in, changed, term, revision, unitsMax))
                    .ifPresent(counted -> store(term, id, counted));
        } catch (FleetNotFound deleted) {
            Log.debugf("Fleet %s was deleted while it was counted", id);
        } catch (RuntimeException e) {
            censuses.remove(id);
            throw e;
        }
    }

    /// Empty if there is nothing new to store.
    private Optional<Counted> read(LiveTransaction in, BitSet changed, long term, Revision revision, int unitsMax) {
        FleetId id = in.row().id();
        // It is put back only at the end, so a transaction that is retried does not lose the units that it had taken.
        Kept kept = Optional.ofNullable(censuses.remove(id))
                .filter(one -> one.term() == term)
                .orElseGet(() -> new Kept(new MachineCensus(false), term, revision, true));
        MachineCensus census = kept.census();
        census.changed(changed);
        Optional<Counted> fresh = Optional.empty();
        boolean isEntering = entering.goesOn(in.fleet(), in.row().machines());
        if (!isEntering) {
            LiveContext context = PostgresLiveState.context(in, in.known());
            if (!revision.equals(kept.swept())) {
                census.sweep(context.topology());
            }
            List<Rollout> rollouts = context.state().rollouts().all().get();
            if (census.read(in, context, rollouts, unitsMax)) {
                fresh = census.sum(context)
                        .map(sum -> new Counted(
                                in.fleet(), sum, problems.complete(in, context, rollouts, census.problems())))
                        .filter(now -> !table.read(in).equals(Optional.of(now.census()))
                                || !problems.isStored(in, now.problems()));
            }
        }
        censuses.put(id, new Kept(census, term, revision, isEntering || census.isBehind()));
        return fresh;
    }

    private void store(long term, FleetId id, Counted counted) {
        fleets.beside(id, in -> {
            terms.fence(in.sql(), term);
            if (in.fleet() == counted.fleet()) {
                table.write(in, counted.census());
                problems.store(in, counted.problems());
            }
            return counted;
        });
    }
}
