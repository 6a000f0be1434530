package io.hotfleet.planner.ahead;

import io.hotfleet.domain.fleet.LateMachines;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.Shortfall;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.SelectedUpdate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What machines still lack at one moment, and the engine's reason.
final class Leftovers {

    static final String LATER = Shortfall.LATER;

    private final LiveContext in;
    private final UnitReader reader;
    private final boolean unfinished;

    private final Map<Rollout, Offer> current;

    record Left(
            int machine,
            Command.Action action,
            @Nullable String kb,
            boolean restart,
            @Nullable Offer offer,
            Shortfall why) {

        /// For a removal after which the plan cannot assume a build. The agent will report it.
        Left afterRemoval() {
            return why.reason().is(WaitText.TRACK_UNKNOWN) || why.reason().is(WaitText.INSTALLED_UNKNOWN)
                    ? new Left(
                            machine,
                            action,
                            null,
                            false,
                            offer,
                            new Shortfall(why.code(), WaitText.KNOWN_AFTER_REMOVAL.of(), true))
                    : this;
        }
    }

    /// @param unfinished whether more would happen if time went on
    Leftovers(LiveContext in, boolean unfinished) {
        List<Rollout> rollouts = in.state().rollouts().all().get();
        this.in = in;
        this.reader = new UnitReader(in, in.gates(rollouts));
        this.unfinished = unfinished;
        this.current = Shortfall.currentRollouts(in.plan(), rollouts);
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
            return Optional.of(new Left(
                    member.number(), Command.Action.UNINSTALL, node.kb(), true, null, Shortfall.obstacle(unit)));
        }
        if (node.fix() == Node.Fix.PENDING && !node.hasGivenUp(Command.Action.FIX)) {
            return Optional.of(
                    new Left(member.number(), Command.Action.FIX, null, true, null, Shortfall.obstacle(unit)));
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
                    Shortfall.pending(unit, unfinished)));
        }
        Shortfall why = Shortfall.of(unit, member, unfinished).orElse(null);
        if (why == null) {
            return Optional.empty();
        }
        Optional<Selection> selection =
                reader.towards(offer, unit.facts().snapshot().node(member.number()), member);
        Optional<SelectedUpdate> update = selection.map(Selection::update);
        return Optional.of(new Left(
                member.number(),
                Command.Action.INSTALL,
                update.map(SelectedUpdate::kb).orElse(null),
                update.filter(SelectedUpdate::restart).isPresent(),
                offer,
                why));
    }
}
