package io.hotfleet.planner.ahead;

import io.hotfleet.domain.fleet.LateMachines;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What machines still lack at one moment, and the engine's reason.
final class Leftovers {

    /// The code of a machine that only waits for its time.
    static final String LATER = "LATER";

    private static final String EARLIER_MACHINES = "EARLIER_MACHINES";

    private final LiveContext in;
    private final UnitReader reader;
    private final boolean unfinished;

    /// The rollouts that no later month has replaced, the oldest first.
    private final Map<Rollout, Offer> current = new LinkedHashMap<>();

    /// @param code the name of a [WaitCode], or one of the codes that only plans have
    /// @param settled whether it has been decided that the machine goes without the update
    record Why(String code, Message reason, boolean settled) {

        static Why waits(WaitCode code, Message reason) {
            return new Why(code.name(), reason, false);
        }
    }

    record Left(
            int machine,
            Command.Action action,
            @Nullable String kb,
            boolean restart,
            @Nullable Offer offer,
            Why why) {

        /// A plan cannot know which build a removal leaves, but the agent will report it.
        Left afterRemoval() {
            return why.reason().is(WaitText.TRACK_UNKNOWN) || why.reason().is(WaitText.INSTALLED_UNKNOWN)
                    ? new Left(
                            machine,
                            action,
                            null,
                            false,
                            offer,
                            new Why(why.code(), WaitText.KNOWN_AFTER_REMOVAL.of(), true))
                    : this;
        }
    }

    /// @param unfinished whether more would happen if time went on
    Leftovers(LiveContext in, boolean unfinished) {
        List<Rollout> rollouts = in.state().rollouts().all().get();
        this.in = in;
        this.reader = new UnitReader(in, in.gates(rollouts));
        this.unfinished = unfinished;
        for (Rollout rollout : rollouts.stream()
                .sorted(Comparator.comparingLong(Rollout::appeared))
                .toList()) {
            rollout.offer(in.plan()).ifPresent(offer -> {
                current.values()
                        .removeIf(older ->
                                offer.ownKb() == null && older.product().equals(offer.product()));
                current.put(rollout, offer);
            });
        }
    }

    /// At most one for each machine.
    Stream<Left> all() {
        return in.topology()
                .units()
                .flatMap(unit -> reader.read(IntStream.of(unit.number())).stream())
                .flatMap(
                        unit -> unit.snapshot().unit().members().stream().flatMap(member -> of(unit, member).stream()));
    }

    boolean areSettled() {
        return all().allMatch(left -> left.why().settled());
    }

    /// What a machine that lacks a release of this minute waits for now.
    DeadlineWatch.Delay delay(Member member, long released) {
        UnitReader.Facts unit = unitOf(member);
        for (Map.Entry<Rollout, Offer> rollout : current.entrySet()) {
            Offer offer = rollout.getValue();
            if (offer.product().equals(member.product()) && offer.appears() >= released) {
                UnitProgress progress = new UnitProgress(reader, unit, rollout.getKey(), offer);
                Optional<Left> left = lacks(progress, offer, member);
                if (left.isPresent()) {
                    return DeadlineWatch.Delay.of(left.get().why(), progress);
                }
            }
        }
        return new DeadlineWatch.Delay(LateMachines.LateCause.NOT_OFFERED, null);
    }

    boolean awaitsRestart(Member member) {
        return of(unitOf(member), member)
                .filter(left -> left.restart() && left.offer() != null)
                .isPresent();
    }

    private UnitReader.Facts unitOf(Member member) {
        return reader.read(IntStream.of(in.topology().unitNumberOf(member.number())))
                .getFirst();
    }

    private Optional<Left> of(UnitReader.Facts unit, Member member) {
        Node node = unit.snapshot().node(member.number());
        if (in.plan().removes(member.product(), node.kb())) {
            return Optional.of(
                    new Left(member.number(), Command.Action.UNINSTALL, node.kb(), true, null, obstacle(unit)));
        }
        if (node.fix() == Node.Fix.PENDING && !node.hasGivenUp(Command.Action.FIX)) {
            return Optional.of(new Left(member.number(), Command.Action.FIX, null, true, null, obstacle(unit)));
        }
        return current.entrySet().stream()
                .filter(rollout -> rollout.getValue().product().equals(member.product()))
                .flatMap(rollout -> lacks(
                        new UnitProgress(reader, unit, rollout.getKey(), rollout.getValue()),
                        rollout.getValue(),
                        member)
                        .stream())
                .min(Comparator.comparing(left -> left.why().settled()));
    }

    private Optional<Left> lacks(UnitProgress unit, Offer offer, Member member) {
        List<OtherLedger.Entry> owed = unit.owedOthers(member);
        if (!owed.isEmpty()) {
            return Optional.of(new Left(
                    member.number(),
                    Command.Action.INSTALL,
                    owed.getFirst().kb(),
                    owed.stream().anyMatch(OtherLedger.Entry::mayRestart),
                    offer,
                    pending(unit)));
        }
        Why why =
                switch (unit.stage(member)) {
                    case DONE -> null;
                    case PENDING, FAILED -> pending(unit);
                    case SKIPPED -> new Why("SKIPPED", WaitText.SKIPPED_IN_ROLLOUT.of(offer.rollout()), true);
                    case GIVEN_UP -> new Why("GIVEN_UP", WaitText.GIVEN_UP.of(), true);
                    case SUPERSEDED -> new Why(WaitCode.SUPERSEDED.name(), WaitText.ONLY_LATER_OFFERED.of(), true);
                    case NOT_OFFERED ->
                        offer instanceof Offer.Regular && unit.covers(member)
                                ? new Why(WaitCode.NOT_OFFERED.name(), WaitText.THIS_MONTH_WITHHELD.of(), true)
                                : null;
                };
        if (why == null) {
            return Optional.empty();
        }
        Optional<Selection> selection =
                reader.towards(offer, unit.facts().snapshot().node(member.number()), member);
        Optional<SelectedUpdate> update = selection.map(Selection::update);
        Obstacle doubt = selection.map(Selection::doubt).orElse(null);
        if (doubt != null && why.code().equals(EARLIER_MACHINES)) {
            // It would still wait once its ring had opened.
            why = Why.waits(doubt.code(), doubt.message());
        }
        return Optional.of(new Left(
                member.number(),
                Command.Action.INSTALL,
                update.map(SelectedUpdate::kb).orElse(null),
                update.filter(SelectedUpdate::restart).isPresent(),
                offer,
                why));
    }

    private Why pending(UnitProgress unit) {
        Rollout rollout = unit.rollout();
        RolloutState state = rollout.state();
        if (state.halted()) {
            return new Why(WaitCode.ROLLOUT_HALTED.name(), halted(rollout), state.ended());
        }
        Optional<Obstacle> own = unit.held();
        if (own.isPresent()) {
            return new Why(
                    own.get().code().name(), own.get().message(), own.get().code() == WaitCode.HOST_HELD);
        }
        if (rollout.failedHealthCheck()) {
            return Why.waits(WaitCode.ROLLOUT_HELD, rollout.waiting().message());
        }
        return rollout.waiting() != null && (!unfinished || state instanceof RolloutState.Held)
                ? new Why(
                        EARLIER_MACHINES,
                        WaitText.EARLIER_MACHINES.of(rollout.waiting().message()),
                        false)
                : obstacle(unit.facts());
    }

    private static Why obstacle(UnitReader.Facts unit) {
        Obstacle held = unit.held();
        return held == null
                ? new Why(LATER, WaitText.AFTER_THE_PLAN.of(), false)
                : Why.waits(held.code(), held.message());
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
}
