package io.hotfleet.planner.round;

import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.CumulativeRollout;
import io.hotfleet.planner.action.MachineDecisions;
import io.hotfleet.planner.action.RolloutUndo;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.Suspicions;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutEvent;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.RestraintStore;
import io.hotfleet.planner.state.RolloutStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Begins, holds, stops, finishes and reopens a fleet's rollouts, as their counts demand.
///
/// The changed units are counted once for all rollouts that can still change, and [HarmRecorder] records their harm.
/// Then, in this order:
///
/// 1. An open rollout opens rings ([RingOpening]) and takes the state that its counts demand. An undo follows its
///    removals.
/// 2. An ended rollout is watched for harm, and reopens if machines turn up that lack its update.
/// 3. A release without a rollout gets one, as does the cumulative update of an undone month.
/// 4. Each rollout learns what its machines beyond the pilots wait for ([Clearances]).
///
/// Guarantees:
///
/// - A paused or stopped rollout with outstanding work runs again only by an operator's action.
/// - Only what has just happened starts an automatic undo: the stop itself, or further strong evidence.
/// - A change of state that affects what units may do wakes them in the same transaction.
@NullMarked
final class RolloutLifecycle {
    private final LiveContext in;
    private final FleetMemory memory;
    private final RoundRollouts rollouts;
    private final RolloutCounts counts;
    private final RolloutStore tables;
    private final RestraintStore holds;
    private final UnitReader reader;
    private final RingOpening rings;
    private final long minute;

    RolloutLifecycle(LiveContext in, FleetMemory memory, RoundRollouts rollouts, boolean upToDate) {
        this.in = in;
        this.memory = memory;
        this.rollouts = rollouts;
        this.counts = memory.counts();
        this.tables = in.state().rollouts();
        this.holds = in.state().restraints();
        this.reader = new UnitReader(in, rollouts.gates());
        this.rings = new RingOpening(in, reader, counts, upToDate);
        this.minute = in.minute();
    }

    void advance() {
        List<Rollout> open = new ArrayList<>();
        List<Rollout> ended = new ArrayList<>();
        Map<Rollout, Rollout> cumulatives = new LinkedHashMap<>();
        List<Rollout> unended = new ArrayList<>(rollouts.all());
        unended.removeIf(rollout -> rollout.state().ended());
        for (Rollout rollout : rollouts.all()) {
            if (rollout.removes(in.plan())) {
                open.add(rollout);
                new CumulativeRollout(in)
                        .candidate(rollout)
                        .filter(candidate -> !rollouts.has(candidate.key().id().value()))
                        .ifPresent(candidate -> cumulatives.put(rollout, candidate));
            } else if (!rollout.state().ended()) {
                open.add(rollout);
            } else if (isWatched(rollout, unended)) {
                ended.add(rollout);
            }
        }
        List<Rollout> candidates = new ArrayList<>();
        for (String product : in.topology().products()) {
            for (Offer offer : rollouts.missing(product)) {
                RingState first = RingState.first(offer.appears());
                candidates.add(Rollout.begun(offer, new RolloutState.Running(), first, minute));
            }
        }
        List<Rollout> counted = new ArrayList<>();
        List.of(open, ended, candidates, cumulatives.values()).forEach(counted::addAll);
        counts.forgetIfOutdated(reader, rollouts.all());
        counts.count(reader, counted);
        long nextCure = new HarmRecorder(reader, counts, rollouts).update();
        open.replaceAll(this::stored);
        ended.replaceAll(this::stored);

        for (Rollout rollout : open) {
            if (rollout.state().undoes()) {
                advanceUndo(rollout);
            } else {
                advance(withSparedRestarts(withFailuresByMachine(rollout)));
            }
        }
        ended.forEach(this::watch);
        candidates.forEach(this::begin);
        cumulatives.forEach((month, candidate) -> {
            if (counts.of(candidate).progress().outstanding() > 0) {
                beginCumulative(month);
            }
        });
        new Clearances(
                        in,
                        reader,
                        counts,
                        rollouts,
                        rings.upToDate(),
                        memory.pilots().areMissing())
                .update(nextCure);
    }

    private Rollout stored(Rollout rollout) {
        return Objects.requireNonNull(rollouts.get(rollout.key().id().value()));
    }

    /// A number of accepted failures, as a reopening leaves it, would also cover other machines.
    private Rollout withFailuresByMachine(Rollout rollout) {
        if (rollout.accepted().length == 0) {
            return rollout;
        }
        Rollout now = new MachineDecisions(in, reader, rollout, counts.of(rollout)).attributeFailures();
        counts.recount(reader, now, tally -> tally.failed() > 0);
        rollouts.write(now);
        return now;
    }

    private Rollout withSparedRestarts(Rollout rollout) {
        Rollout now = new SparedRestarts(reader, counts.of(rollout)).following(rollout);
        if (SparedRestarts.exist(now) != SparedRestarts.exist(rollout)) {
            counts.recount(reader, now, tally -> tally.openUnits() > 0);
            rollouts.write(now);
            holds.wakeAll(minute);
        }
        return now;
    }

    private void beginCumulative(Rollout month) {
        new CumulativeRollout(in).begin(month).ifPresent(begun -> {
            rollouts.add(begun);
            rollouts.announce(RolloutEvent.started(in.name(), begun));
        });
    }

    /// Whether a rollout that has ended may still harm machines or reopen.
    private boolean isWatched(Rollout rollout, List<Rollout> unended) {
        return (rollout.changed() + Marks.WATCH_MINUTES >= minute
                        || rollout.isCurrent(in.plan(), minute)
                        || isCaughtUp(rollout)
                        || hasCounterpart(rollout, unended)
                        || (rollout.state() instanceof RolloutState.InstallAborted
                                && !Suspicions.isOvertaken(rollouts.all(), rollout, Minutes.NEVER))
                        || rollout.gate(in.policy()).harm() != null)
                && rollout.offer(in.plan()).isPresent();
    }

    /// Harm that is reported late still has to hold the month's other products.
    private static boolean hasCounterpart(Rollout rollout, List<Rollout> unended) {
        for (Rollout other : unended) {
            if (other.key().month().equals(rollout.key().month())
                    && !other.key().product().equals(rollout.key().product())) {
                return true;
            }
        }
        return false;
    }

    /// Whether it brought a baseline that machines catch up with a later month: the newest, or one that is still open.
    private boolean isCaughtUp(Rollout rollout) {
        String product = rollout.key().product();
        if (in.policy().missedBaseline(product) == MissedBaseline.CATCH_UP) {
            boolean needed = true;
            for (Offer offer : in.plan().offers(product).reversed()) {
                if (offer.rollout().equals(rollout.key().id().value())) {
                    return needed && offer instanceof Offer.Regular month && month.baseline() != null;
                }
                if (offer instanceof Offer.Regular month && month.appears() <= minute) {
                    needed = month.baseline() == null && (needed || rollouts.isOpen(offer.rollout()));
                }
            }
        }
        return false;
    }

    /// A finished rollout is open for all rings. If machines turn up that lack its update, it runs again, so that they
    /// are subject to its rings and failure gate. The failures that it finished with count as accepted.
    private void watch(Rollout before) {
        RolloutCount count = counts.of(before);
        RolloutProgress.Ring total = count.progress().total();
        Optional<RolloutProgress> earlier = memory.keep(tables, before.key().id(), count.progress());
        if (earlier.filter(kept -> kept.total().unhealthy() < total.unhealthy()).isPresent()) {
            rollouts.announce(RolloutEvent.harmed(in.name(), before, total.unhealthy()));
        }
        if (!(before.state() instanceof RolloutState.Finished)) {
            save(before, abandoned(before), count.progress());
            return;
        }
        if ((total.pending() + total.excused() > 0 && before.isCurrent(in.plan(), minute)) || count.owesOthers()) {
            Rollout now = withFailuresByMachine(
                    before.reopening(minute).accepting(count.progress().failures()));
            counts.recountUnhealthy(reader, now);
            rollouts.announce(RolloutEvent.changed(in.name(), now));
            holds.wakeAll(minute);
            now = rings.open(now, count.progress());
            rollouts.write(now.waitingFor(count.verdict(reader, now).waiting()));
        } else {
            save(before, count.watched(reader, before), count.progress());
        }
    }

    private void advance(Rollout before) {
        RolloutCount count = counts.of(before);
        RolloutProgress progress = count.progress();
        Optional<RolloutProgress> earlier = memory.keep(tables, before.key().id(), progress);
        Rollout ringed =
                rings.open(before.with(before.rings().afterRemovals(earlier.orElse(progress), in.policy())), progress);
        Rollout now;
        if (before.state().halted() && progress.outstanding() > 0) {
            now = ringed.waitingFor(ringed.failedHealthCheck() ? ringed.waiting() : null);
        } else if (isUntriedAfterUndo(before, progress)) {
            now = before.isCurrent(in.plan(), minute)
                    ? ringed
                    : ringed.with(before.state().abort(), minute);
        } else {
            now = count.judged(reader, ringed);
        }
        boolean stops =
                now.state() instanceof RolloutState.Stopped && !before.state().halted();
        boolean worse = !(before.state() instanceof RolloutState.Paused)
                && earlier.filter(kept -> strong(kept) < strong(progress)).isPresent();
        if (stops || worse) {
            now = new RolloutUndo(in).byPolicy(reader, ringed, count).orElse(now);
            if (now.state().undoes()) {
                beginCumulative(ringed);
            }
        }
        if (now.state().ended()) {
            counts.recountUnhealthy(reader, now);
            now = count.watched(reader, now);
            int unhealthy = count.progress().total().unhealthy();
            if (unhealthy > 0) {
                rollouts.announce(RolloutEvent.harmed(in.name(), now, unhealthy));
            }
        }
        save(before, now, progress);
    }

    /// A paused cumulative update of an undone month that no machine has. It must not finish when nobody needs it,
    /// because a finished rollout is open to every machine that needs it later.
    private boolean isUntriedAfterUndo(Rollout rollout, RolloutProgress progress) {
        return rollout.state() instanceof RolloutState.Paused
                && progress.total().done() == 0
                && rollout.offer(in.plan()).filter(Offer::isApart).isPresent();
    }

    /// Machines can still get an aborted baseline, or an undone and unblocked one, when they catch up for a later
    /// month.
    private Rollout abandoned(Rollout rollout) {
        return rollout.offer(in.plan()).orElse(null) instanceof Offer.Regular month && month.baseline() != null
                ? counts.of(rollout).watched(reader, rollout)
                : rollout.waitingFor(null);
    }

    private static int strong(RolloutProgress progress) {
        return progress.total().stopErrors() + progress.total().removals();
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged rollout is the same instance
    private void save(Rollout before, Rollout now, RolloutProgress progress) {
        if (now == before) {
            return;
        }
        rollouts.write(now);
        if (now.version() != before.version()) {
            rollouts.announce(RolloutEvent.changed(in.name(), now));
        }
        RolloutGates.Entry was = before.gate(in.policy());
        RolloutGates.Entry is = now.gate(in.policy());
        if ((was.harm() == null) != (is.harm() == null)
                || (before.state().halted() && now.state().ended())) {
            holds.wakeAll(minute);
        } else if (was.status() != is.status()
                || now.rings().open() < before.rings().open()) {
            wake(now, progress);
        }
    }

    /// An undo whose update has been unblocked is aborted.
    private void advanceUndo(Rollout before) {
        RolloutCount count = counts.of(before);
        RolloutState state = before.removes(in.plan())
                ? before.state().next(count.progress(), null, null)
                : before.state().abort();
        Rollout now = before.with(state, minute);
        now = state instanceof RolloutState.Aborted
                ? abandoned(now)
                : now.waitingFor(
                        state.ended() ? null : count.verdict(reader, now).waiting());
        memory.keep(tables, now.key().id(), count.progress());
        save(before, now, count.progress());
    }

    /// A rollout that finishes opens the rings for older offers that follow it, but no machine needs those any more
    /// unless it went without the update.
    private void wake(Rollout rollout, RolloutProgress progress) {
        if (!rollout.state().ended()
                || progress.total().done() < progress.total().machines()) {
            new ProductUnits(in, counts, rollout).wakeAll();
        }
    }

    /// An out-of-band release gets its rollout once it concerns a machine.
    private void begin(Rollout candidate) {
        RolloutCount count = counts.of(candidate);
        RolloutProgress progress = count.progress();
        if (candidate.key().kb() != null && progress.total().machines() == 0) {
            return;
        }
        if (progress.outstanding() == 0) {
            rollouts.write(Rollout.begun(
                    candidate.offer(in.plan()).orElseThrow(),
                    new RolloutState.Finished(null),
                    candidate.rings(),
                    minute));
        } else {
            Rollout begun = rings.open(candidate, progress);
            rollouts.write(begun.waitingFor(count.verdict(reader, begun).waiting()));
            rollouts.announce(RolloutEvent.started(in.name(), begun));
            if (count.breach(in.policy(), begun).isPresent()) {
                // Its machines have already failed the baseline that they would catch up.
                save(begun, count.judged(reader, begun), progress);
            }
            if (begun.key().kb() != null) {
                // Units that were decided before it began found the release closed.
                new ProductUnits(in, counts, begun).wakeAll();
            }
        }
        tables.keep(candidate.key().id(), progress);
    }
}
