package io.hotfleet.planner.action;

import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Gives a month's cumulative update its own rollout when the hotpatch is undone, for the machines that take only that
/// update. It has the same fixes and may have the same fault, so it begins with the first ring and needs its own
/// approval. It keeps that rollout if the month is started again.
@NullMarked
public record CumulativeRollout(LiveContext in) {

    /// The paused rollout that the month would get; empty if it has no cumulative update or a later month has appeared.
    public Optional<Rollout> candidate(Rollout month) {
        return month.offer(in.plan())
                .filter(unused -> month.isCurrent(in.plan(), in.minute()))
                .flatMap(Offer::apart)
                .filter(offer -> !in.plan().removes(offer.product(), offer.ownKb()))
                .map(this::paused);
    }

    /// Writes and returns the rollout; empty if it exists, or no machine needs it.
    ///
    /// @param month as it was before its undo. If it was undone already, nobody expects further restarts from it
    public Optional<Rollout> begin(Rollout month) {
        return begin(month, !month.state().halted() || month.state() instanceof RolloutState.Stopped);
    }

    /// @param wanted false to begin it paused
    Optional<Rollout> begin(Rollout month, boolean wanted) {
        List<Rollout> all = new ArrayList<>(in.state().rollouts().all().get());
        Rollout paused = candidate(month).orElse(null);
        if (paused == null || all.stream().anyMatch(other -> other.key().equals(paused.key()))) {
            return Optional.empty();
        }
        all.add(paused);
        UnitReader reader = new UnitReader(in, in.gates(all));
        RolloutCounts counts = new RolloutCounts();
        counts.count(reader, List.of(paused));
        RolloutCount count = counts.of(paused);
        if (count.progress().outstanding() == 0) {
            return Optional.empty();
        }

        // A finding does not say which of the two updates it concerns.
        boolean suspected = month.findings().hold(in.policy()) != null
                && count.progress().total().done() > 0;
        boolean untried = hasDoneHarm(month) && !hasPilot(count.progress());
        Rollout now = wanted && !suspected && !untried ? running(reader, paused, count) : paused;
        in.state().rollouts().write(now);
        in.state().rollouts().keep(now.key().id(), count.progress());
        Wakeups.of(in).rolloutChanged();
        return Optional.of(now);
    }

    private boolean hasDoneHarm(Rollout month) {
        return month.harm() != null
                || month.failedHealthCheck()
                || month.findings().hold(in.policy()) != null;
    }

    /// Whether a pilot has the update, or is going to try it.
    private boolean hasPilot(RolloutProgress progress) {
        RolloutProgress.Ring pilots = progress.first(in.policy().lastPilotRing() + 1);
        return pilots.done() + pilots.pending() > 0;
    }

    /// The units still show the month's hold, so only the update's own failures and harm are judged.
    private Rollout running(UnitReader reader, Rollout paused, RolloutCount count) {
        RolloutCount.Verdict verdict = count.verdict(reader, paused);
        RolloutState state = new RolloutState.Running().next(count.progress(), verdict.stop(), null);
        return Rollout.begun(paused.offer(in.plan()).orElseThrow(), state, paused.rings(), in.minute())
                .waitingFor(verdict.waiting());
    }

    /// The rollout in which a cumulative update is undone. If it shares one with a hotpatch, that goes on without it.
    /// Stores nothing.
    Rollout forUndo(Rollout named) {
        return named.offer(in.plan())
                .flatMap(Offer::apart)
                .flatMap(offer -> in.state().rollouts().all().get().stream()
                        .filter(other -> other.key().equals(Rollout.Key.of(offer)))
                        .findAny()
                        .or(() -> named.undoneKb(in.plan())
                                .filter(kb -> !offer.has(kb))
                                .map(unused -> paused(offer))))
                .orElse(named);
    }

    private Rollout paused(Offer offer) {
        return Rollout.begun(offer, new RolloutState.Paused(), RingState.first(offer.appears()), in.minute());
    }
}
