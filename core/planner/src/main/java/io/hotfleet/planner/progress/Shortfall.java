package io.hotfleet.planner.progress;

import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Why a machine lacks the update of one rollout. Plans show this, and [Exposures] builds on it.
///
/// @param code the name of a [WaitCode], or one of the codes that only plans have
/// @param settled whether it has been decided that the machine goes without the update
@NullMarked
public record Shortfall(String code, Message reason, boolean settled) {
    /// The code of a machine that only waits for its time.
    public static final String LATER = "LATER";

    private static final String EARLIER_MACHINES = "EARLIER_MACHINES";

    /// The rollouts that no later month has replaced, the oldest first.
    public static Map<Rollout, Offer> currentRollouts(FleetPlan plan, List<Rollout> all) {
        Map<Rollout, Offer> current = new LinkedHashMap<>();
        for (Rollout rollout : all.stream()
                .sorted(Comparator.comparingLong(Rollout::appeared)
                        .thenComparing(one -> one.key().kb() != null))
                .toList()) {
            rollout.offer(plan).ifPresent(offer -> {
                current.values()
                        .removeIf(older ->
                                offer.ownKb() == null && older.product().equals(offer.product()));
                current.put(rollout, offer);
            });
        }
        return current;
    }

    /// Empty if the machine has the update, or the rollout is not for it.
    ///
    /// @param unfinished whether more would happen if time went on
    public static Optional<Shortfall> of(UnitProgress unit, Member member, boolean unfinished) {
        Offer offer = Objects.requireNonNull(unit.offer());
        Shortfall why =
                switch (unit.stage(member)) {
                    case DONE -> null;
                    case PENDING, FAILED -> pending(unit, unfinished);
                    case SKIPPED ->
                        unit.isOutOfSupport(member)
                                ? new Shortfall(WaitCode.NOT_OFFERED.name(), WaitText.OUT_OF_SUPPORT.of(), true)
                                : new Shortfall("SKIPPED", WaitText.SKIPPED_IN_ROLLOUT.of(offer.rollout()), true);
                    case GIVEN_UP -> new Shortfall("GIVEN_UP", WaitText.GIVEN_UP.of(), true);
                    case SUPERSEDED ->
                        new Shortfall(WaitCode.SUPERSEDED.name(), WaitText.ONLY_LATER_OFFERED.of(), true);
                    case NOT_OFFERED ->
                        offer instanceof Offer.Regular && unit.covers(member)
                                ? new Shortfall(
                                        WaitCode.NOT_OFFERED.name(),
                                        unit.reader().whyWithheld(unit.facts(), member),
                                        true)
                                : null;
                };
        if (why == null || !why.code().equals(EARLIER_MACHINES)) {
            return Optional.ofNullable(why);
        }
        // With an unknown fact, it would still wait once its ring had opened.
        return Optional.of(unit.reader()
                .towards(offer, unit.facts().snapshot().node(member.number()), member)
                .map(Selection::doubt)
                .map(doubt -> waits(doubt.code(), doubt.message()))
                .orElse(why));
    }

    public static Shortfall pending(UnitProgress unit, boolean unfinished) {
        Rollout rollout = unit.rollout();
        RolloutState state = rollout.state();
        if (state.halted()) {
            return new Shortfall(WaitCode.ROLLOUT_HALTED.name(), halted(rollout), state.ended());
        }
        Optional<Obstacle> own = unit.held();
        if (own.isPresent()) {
            return new Shortfall(
                    own.get().code().name(), own.get().message(), own.get().code() == WaitCode.HOST_HELD);
        }
        if (rollout.failedHealthCheck()) {
            return waits(WaitCode.ROLLOUT_HELD, rollout.waiting().message());
        }
        return rollout.waiting() != null && (!unfinished || state instanceof RolloutState.Held)
                ? new Shortfall(
                        EARLIER_MACHINES,
                        WaitText.EARLIER_MACHINES.of(rollout.waiting().message()),
                        false)
                : obstacle(unit.facts());
    }

    public static Shortfall obstacle(UnitReader.Facts unit) {
        Obstacle held = unit.held();
        return held == null
                ? new Shortfall(LATER, WaitText.AFTER_THE_PLAN.of(), false)
                : waits(held.code(), held.message());
    }

    private static Message halted(Rollout rollout) {
        RolloutState state = rollout.state();
        RolloutReason code =
                switch (state.name()) {
                    case PAUSED -> RolloutReason.IS_PAUSED;
                    case STOPPED -> RolloutReason.IS_STOPPED;
                    case ABORTED -> RolloutReason.IS_ABORTED;
                    case UNDOING -> RolloutReason.IS_UNDOING;
                    case UNDONE -> RolloutReason.IS_UNDONE;
                    case RUNNING, HELD, FINISHED -> throw new IllegalArgumentException(state + " is not halted");
                };
        Message what = code.of(rollout.key().id().value());
        Message why = state.message() == null ? what : CommonText.EXPLAINED.of(what, state.message());
        return state.ended() ? RolloutReason.LACKS_FIXES.of(why) : why;
    }

    private static Shortfall waits(WaitCode code, Message reason) {
        return new Shortfall(code.name(), reason, false);
    }
}
