package io.hotfleet.patch.rollout;

import io.hotfleet.patch.agent.LiveRound;
import io.hotfleet.patch.agent.SyncService;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleet;
import io.hotfleet.patch.planner.store.HoldTables;
import io.hotfleet.patch.policy.FleetPlan;
import io.hotfleet.patch.policy.HaltedMonths;
import io.hotfleet.patch.policy.Offer;
import io.hotfleet.patch.rollout.RolloutState.Finished;
import io.hotfleet.patch.rollout.RolloutState.Running;
import io.hotfleet.postgres.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// One fleet's turn, under the lock of its row: rollouts are counted, new ones begin, then what is due is decided.
final class FleetReconciler {
    /// A decision that came due so many rounds ago is taken for its minute, an older one for now.
    private static final int ROUNDS_LATE_MAX = 4;

    private final Transaction transaction;
    private final FleetRow fleet;
    private final KnownFleet known;
    private final LiveFleet live;
    private final RolloutTables tables;
    private final RolloutCounts counts;
    private final List<RolloutEvent> events = new ArrayList<>();
    private final HaltedMonths halts = new HaltedMonths();

    FleetReconciler(Transaction transaction, FleetRow fleet, KnownFleet known, LiveFleet live, RolloutCounts counts) {
        this.counts = counts;
        this.transaction = transaction;
        this.fleet = fleet;
        this.known = known;
        this.live = live;
        this.tables = new RolloutTables(transaction, fleet.number());
    }

    /// What is to be told once it is committed.
    ///
    /// @param commands whether nodes have something new to do
    /// @param more whether something had to stay for the next turn
    /// @param counts as they are then
    record Turn(List<RolloutEvent> events, boolean commands, boolean more, RolloutCounts counts) {}

    Turn reconcile(SyncService sync, Instant real, Duration tick) {
        long minute = live.minute(real, fleet.clock());
        long late = Math.max(1, live.clock().minutesIn(tick.multipliedBy(ROUNDS_LATE_MAX)));
        new HoldTables(transaction, fleet.number()).expire(real, live.heartbeatSeconds() != null, minute);
        LiveRound round = sync.round(
                transaction, fleet, known, live, new LiveRound.Moment(real, minute + 1, minute - late, halts));
        round.learn();
        counts.begin(fleet, known);
        counts.changed(round.units());
        advance(minute);
        begin(minute);
        counts.counted();
        halts.addAll(Rollouts.halted(transaction, fleet.number()).get());
        LiveRound.Decided decided = round.decide();
        counts.changed(round.units());
        return new Turn(events, decided.commands() > 0, decided.more(), counts);
    }

    private void advance(long minute) {
        for (Rollout rollout : Rollouts.movable(tables, plan(), minute)) {
            RolloutProgress progress = counts.progress(tables, rollout.key(), rollout.appeared());
            tables.keep(rollout.key().id(), progress);
            Rollout now = rollout.with(rollout.next(progress, plan(), minute), minute);
            if (now != rollout) {
                tables.write(now);
                events.add(RolloutEvent.changed(fleet.id(), now));
            }
        }
    }

    /// Each regular offer that has appeared since the newest rollout of its product; at first, the newest alone.
    private void begin(long minute) {
        Map<String, Long> newest = new HashMap<>();
        tables.newest().forEach(known -> newest.put(known.product(), known.appeared()));
        known.topology().products().forEach(product -> appeared(product, minute, newest.get(product))
                .forEach(offer -> begin(offer, minute)));
    }

    private List<Offer.Regular> appeared(String product, long minute, Long newest) {
        List<Offer.Regular> found = new ArrayList<>();
        for (Offer any : plan().offers(product)) {
            if (any instanceof Offer.Regular offer && offer.appears() <= minute) {
                if (newest == null) {
                    found.clear();
                }
                if (newest == null || offer.appears() > newest) {
                    found.add(offer);
                }
            }
        }
        return found;
    }

    private void begin(Offer.Regular offer, long minute) {
        Rollout.Key key = Rollout.Key.of(offer.product(), offer.month());
        RolloutProgress progress = counts.progress(tables, key, offer.appears());
        boolean nothing = progress.outstanding() == 0;
        Rollout begun = Rollout.begun(key, offer.appears(), nothing ? new Finished(null) : new Running(), minute);
        tables.write(begun);
        tables.keep(key.id(), progress);
        if (!nothing) {
            events.add(RolloutEvent.started(fleet.id(), begun));
        }
    }

    private FleetPlan plan() {
        return known.plan();
    }
}
