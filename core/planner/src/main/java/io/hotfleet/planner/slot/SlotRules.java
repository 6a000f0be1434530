package io.hotfleet.planner.slot;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.calendar.Cadence;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.decision.CommandStops;
import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.decision.WaitReasons;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.AffectedHolds;
import io.hotfleet.planner.restart.RelatedMachines;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.selection.LiveSelector;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Decides whether a machine may go down. Pure.
///
/// @param units those that ask and those of their related machines
/// @param silent numbers of machines that give no sign of life
/// @param slotsElsewhere of other units than those that ask
/// @param unobserved whether another tool installs, and no machine reports. A soak can then show nothing, so only what
///     the policy states makes a machine wait for one
record SlotRules(
        FleetModel known,
        Map<Integer, UnitSnapshot> units,
        Restraints restraints,
        RolloutGates rollouts,
        Set<Integer> silent,
        Set<Integer> neverSeen,
        int slotsElsewhere,
        long graceMinutes,
        boolean unobserved) {

    /// Why the machine may not go down; empty if it may.
    ///
    /// @param span the fleet's minutes that have to lie in the unit's window
    /// @param granted the numbers of the machines that go down for the same request
    Optional<Obstacle> refusal(SlotCandidate who, String holder, MaintenanceWindow.Span span, Set<Integer> granted) {
        Optional<UnitSnapshot> unit = Optional.ofNullable(units.get(who.unit().number()));
        boolean started = unit.map(snapshot -> snapshot.state().open()).isPresent()
                && restraints.slot(who.unit()).isPresent();
        Optional<Obstacle> refusal = holdOrFreeze(who, holder, span, started)
                .or(() -> unit.flatMap(snapshot -> others(snapshot, who, holder, span.start(), granted)))
                .or(() -> unit.flatMap(this::block))
                .or(() -> unit.filter(unused -> who.step() == AgentStep.CHECK_WINDOW)
                        .flatMap(snapshot -> planner().overrun(snapshot, span.start())));
        if (refusal.isPresent()) {
            return refusal;
        }
        // An open command is its own by now. Until it has its slot it has not started, and may have become obsolete.
        if (unit.filter(snapshot -> snapshot.state().open() != null).isPresent()) {
            return restraints.slot(who.unit()).isPresent()
                    ? calledOff(unit.get()).or(() -> lateRestart(unit.get(), holder, span.start()))
                    : window(who.unit(), span)
                            .filter(unused -> !isFree(unit.get(), holder, span.start()))
                            .or(() -> new WaitReasons(planner()).objection(unit.get(), span.start()));
        }
        if (!policy().coordinated()) {
            return Optional.of(new Obstacle(WaitCode.QUORUM, WaitText.COORDINATION_OFF.of()));
        }
        return window(who.unit(), span)
                .or(() -> unit.flatMap(snapshot -> soak(snapshot, span.start())))
                .or(() -> unit.filter(unused -> who.member() != null)
                        .flatMap(snapshot -> month(snapshot, who.member(), span.start())));
    }

    /// Why an agent that has not yet changed its machine is to return its command; empty if it may go on.
    Optional<Obstacle> withdrawal(SlotCandidate who, long minute) {
        UnitSnapshot unit = units.get(who.unit().number());
        Command open = unit.state().open();
        return open == null
                        || open.isWithheld()
                        || open.machine() != who.member().number()
                ? Optional.of(new Obstacle(WaitCode.WITHDRAWN_COMMAND, WaitText.COMMAND_CLOSED.of()))
                : stops().of(unit, minute);
    }

    CommandStops stops() {
        return new CommandStops(planner());
    }

    Optional<Obstacle> restartRefusal(SlotCandidate who, long minute) {
        UnitSnapshot unit = units.get(who.unit().number());
        return Optional.ofNullable(restartRules().refusal(unit, who.member(), minute))
                .or(() -> lateRestart(unit, RestartSlot.AGENT, minute));
    }

    /// Another holder may also renew its slot after the restart.
    private Optional<Obstacle> lateRestart(UnitSnapshot unit, String holder, long minute) {
        return holder.equals(RestartSlot.AGENT)
                ? LateRestarts.refusal(known, planner(), unit, minute)
                : Optional.empty();
    }

    /// Whether a block, hold or freeze stops the machine's command, although it has been started.
    boolean halts(SlotCandidate who, String holder, MaintenanceWindow.Span span) {
        return holdOrFreeze(who, holder, span, true)
                .or(() -> block(units.get(who.unit().number())))
                .isPresent();
    }

    /// The fleet's pause lets a command finish that has been started, unless its agent's step allows a [#withdrawal].
    private Optional<Obstacle> holdOrFreeze(
            SlotCandidate who, String holder, MaintenanceWindow.Span span, boolean started) {
        Restraints holds = started ? restraints.withoutPause() : restraints;
        return holds.hold(who.unit(), who.member(), policy())
                .map(as(holds.holdCode()))
                .or(() -> freeze(who, holder, span, started))
                .or(() ->
                        takesDown(who, holder) ? restartRules().affectedHolds().first(who.member()) : Optional.empty());
    }

    boolean takesDown(SlotCandidate who, String holder) {
        return who.member() != null
                && !RestartSlot.staysUp(
                        holder, units.get(who.unit().number()).state().open());
    }

    private Optional<Obstacle> block(UnitSnapshot unit) {
        return Optional.ofNullable(unit.state().open()).flatMap(open -> CommandStops.block(known.plan(), open));
    }

    /// Whether the slot would let another tool begin an installation.
    boolean mayBeginInstalling(SlotCandidate who) {
        UnitSnapshot unit = units.get(who.unit().number());
        return who.member() != null
                && unit != null
                && unit.state().open() == null
                && restraints.slot(who.unit()).isEmpty()
                && !known.plan()
                        .removes(
                                who.member().product(),
                                unit.node(who.member().number()).kb());
    }

    /// Another tool is assumed to install a cumulative update. [WaitReasons] knows how long a command takes.
    private Optional<Obstacle> freeze(SlotCandidate who, String holder, MaintenanceWindow.Span span, boolean started) {
        UnitSnapshot unit = units.get(who.unit().number());
        Assumptions assumed = known.plan().definition().assumptions();
        boolean begins = restraints.slot(who.unit()).isEmpty()
                && (unit == null || unit.state().open() == null);
        long seconds = begins
                ? assumed.longestSeconds(
                        assumed.cumulativeInstall(),
                        true,
                        who.member() == null ? 0 : who.member().clusteredRoles())
                : 0;
        FreezeCalendar freezes = freezes(who, holder, span.start(), started);
        long end = Math.max(span.end(), span.start() + Math.max(1, Math.ceilDiv(seconds, 60)));
        Optional<Obstacle> own =
                freezes.during(who.unit().ring(), span.start(), end).map(WaitReasons::frozen);
        return own.isPresent() || !takesDown(who, holder)
                ? own
                : restartRules()
                        .affectedHolds()
                        .freeze(who.member(), freezes, span.start(), end)
                        .map(AffectedHolds.Freeze::obstacle);
    }

    /// An exception belongs to an open command. One that has started may finish after the exception has expired.
    private FreezeCalendar freezes(SlotCandidate who, String holder, long minute, boolean started) {
        FreezeCalendar all = FreezeCalendar.of(policy());
        UnitSnapshot unit = units.get(who.unit().number());
        Command open = unit == null ? null : unit.state().open();
        if (all.periods().isEmpty() || open == null || !(open.restart() || RestartSlot.staysUp(holder, open))) {
            return all;
        }
        return planner().freezes(unit, started ? open.at() : minute);
    }

    /// A hotpatch does not let another holder restart the machine outside its window.
    private boolean isFree(UnitSnapshot unit, String holder, long minute) {
        Command open = unit.state().open();
        return minute < planner().freeUntil(unit, minute) && (open.restart() || RestartSlot.staysUp(holder, open));
    }

    /// The agent renews its slot before each step, so requested work can be cancelled during its pre-script, or while
    /// users are being warned.
    private static Optional<Obstacle> calledOff(UnitSnapshot unit) {
        Command open = unit.state().open();
        return unit.node(open.machine()).marks().isCalledOff(open)
                ? Optional.of(new Obstacle(WaitCode.NOT_OFFERED, WaitText.NO_LONGER_REQUESTED.of()))
                : Optional.empty();
    }

    private Optional<Obstacle> others(
            UnitSnapshot snapshot, SlotCandidate who, String holder, long minute, Set<Integer> granted) {
        Command open = snapshot.state().open();
        if (open != null
                && (open.reconnects()
                        || open.isWithheld()
                        || who.member() == null
                        || open.machine() != who.member().number())) {
            return Optional.of(new Obstacle(WaitCode.NODE_REPORT, snapshot.awaited()));
        }
        boolean staysUp = RestartSlot.staysUp(holder, open);
        RestartRules rules = restartRules(granted);
        return staysUp
                ? Optional.ofNullable(rules.obstacleToHotpatch(snapshot, who.member(), minute))
                : Optional.ofNullable(rules.refusal(snapshot, who.member(), minute));
    }

    private RestartRules restartRules() {
        return restartRules(Set.of());
    }

    private RestartRules restartRules(Set<Integer> granted) {
        return new RestartRules(
                known.plan().definition(), restraints, related(), silent, neverSeen, granted, graceMinutes);
    }

    private UnitDecider planner() {
        return new UnitDecider(selector(rollouts), restartRules());
    }

    private RelatedMachines related() {
        return new RelatedMachines(known.topology().dependencies(), units::get);
    }

    private static Function<Message, Obstacle> as(WaitCode code) {
        return reason -> new Obstacle(code, reason);
    }

    private static Optional<Obstacle> window(Unit unit, MaintenanceWindow.Span wanted) {
        return Optional.ofNullable(unit.window())
                .map(window -> window.at(wanted.start()))
                .filter(open -> open.start() > wanted.start() || open.end() < wanted.end())
                .map(open -> WaitText.WINDOW_CLOSED.of(
                        unit.name(), Minutes.instant(open.start()), Minutes.instant(open.end())))
                .map(as(WaitCode.WINDOW));
    }

    private Optional<Obstacle> soak(UnitSnapshot snapshot, long minute) {
        if (!snapshot.unit().cluster() || (unobserved && policy().clusterSoakMinutes() == null)) {
            return Optional.empty();
        }
        int soak = rollouts.clusterSoak(policy(), snapshot.unit().number(), true, minute);
        long end = snapshot.state().restedFrom() + soak;
        return soak > 0 && end > minute
                ? Optional.of(new Obstacle(
                        WaitCode.CLUSTER_SOAK,
                        WaitText.CLUSTER_SOAK_UNTIL.of(snapshot.unit().name(), Minutes.instant(end))))
                : Optional.empty();
    }

    /// Whoever else installs takes the newest month, or an out-of-band release after it, so those have to be free.
    private Optional<Obstacle> month(UnitSnapshot snapshot, Member member, long minute) {
        Node stored = snapshot.node(member.number());
        // Another installer does not know that the cumulative update was chosen.
        Node node = stored.with(stored.marks().without(Mark.Kind.CUMULATIVE_CHOSEN));
        if (known.plan().removes(member.product(), node.kb())) {
            // Rings and approvals do not delay a removal.
            return Optional.empty();
        }
        int ring =
                unobserved && policy().hasDefaultRings() ? 0 : snapshot.unit().ring();
        Offer newest = known.plan().offers(member.product()).reversed().stream()
                .filter(offer -> offer instanceof Offer.Regular && offer.appears() <= minute)
                .findFirst()
                .orElse(null);
        boolean isUnknown = newest == null
                || Minutes.of(Release.appears(
                                Cadence.patchTuesday(newest.month().plusMonths(1))))
                        <= minute;
        if (isUnknown
                && (!isFirstToGo(ring, member)
                        || !related().firsts(member.number()).isEmpty()
                        || judgesMonths())) {
            return Optional.of(new Obstacle(WaitCode.NOT_OFFERED, WaitText.CATALOGUE_BEHIND.of(member.product())));
        }
        if (newest == null) {
            return Optional.empty();
        }
        LiveSelector selector = new LiveSelector(selector(RingGate.ALL));
        Optional<Selection> selection = selector.select(node, member, ring, minute);
        Optional<Offer> next = selection.map(selected -> selected.update().offer());
        List<Offer> fixes = known.plan().offers(member.product()).reversed().stream()
                .filter(offer -> offer.appears() > newest.appears() && offer.appears() <= minute)
                .filter(offer ->
                        selector.towards(offer, node, member, minute, rollouts).isPresent())
                .toList();
        // The newest of them decides, unless one is paused or stopped: the installer may take any.
        Optional<Offer> fix = fixes.stream()
                .filter(offer -> rollouts.of(offer)
                        .filter(rollout -> rollout.status() == RolloutGates.Status.HALTED)
                        .isPresent())
                .findFirst()
                .or(() -> fixes.stream().findFirst());
        Offer.Dated has = known.plan().row(member.product(), node.kb());
        Offer own = selector.partFor(newest, node, member, minute, rollouts);
        boolean lacksMonth = has == null || has.appears() < newest.appears();
        // what it was entered with may be assumed: only its own report frees it from the month
        boolean judgesMonth = fix.isEmpty()
                ? lacksMonth
                        || next.isPresent()
                        || (node.restarts() + node.hotpatches() == 0
                                && !known.plan().blocks().has(node.kb()))
                : lacksMonth && !rollouts.isAborted(own);
        // The installer takes the newest update that the machine lacks.
        Optional<Message> blocked = Stream.concat(fixes.stream(), Stream.of(newest))
                .flatMap(offer -> selector.towards(offer, node, member, minute, rollouts).stream())
                .findFirst()
                .flatMap(step -> known.plan().blocks().reason(step.update().kb()));
        return blocked.map(as(WaitCode.BLOCKED))
                .or(() -> Optional.of(own)
                        .filter(unused -> judgesMonth)
                        .flatMap(month -> closed(month, ring, member, minute)))
                .or(() -> selection.map(Selection::doubt))
                .or(() -> fix.flatMap(offer -> closed(offer, ring, member, minute)))
                .or(() -> fix.flatMap(offer -> selector.towards(offer, node, member, minute, rollouts))
                        .or(() -> selection)
                        .flatMap(step -> againstUpdate(snapshot, member, step.update(), minute)))
                .or(() -> known.plan().offers(member.product()).stream()
                        .filter(offer -> offer.index() >= (fixes.isEmpty() ? newest : fixes.getFirst()).index())
                        .filter(offer -> has == null || has.appears() < offer.appears())
                        .flatMap(offer -> declined(offer, node, member).stream())
                        .findFirst())
                .or(() -> lacksMonth && fix.isEmpty() && !next.equals(Optional.of(newest))
                        ? withheld(newest, node, member, minute).map(as(WaitCode.NOT_OFFERED))
                        : Optional.empty());
    }

    /// A machine that holds its slot has passed its group's soak.
    private Optional<Obstacle> againstUpdate(UnitSnapshot unit, Member member, SelectedUpdate update, long minute) {
        WaitReasons reasons = new WaitReasons(planner());
        return reasons.harm(unit, member, update, minute)
                .or(() -> restraints.slot(unit.unit()).isPresent()
                        ? Optional.empty()
                        : reasons.groupSoak(unit.unit(), member, update, minute));
    }

    /// Another installer would install the update although an operator has kept it from the machine.
    private Optional<Obstacle> declined(Offer offer, Node node, Member member) {
        boolean declined = node.marks().has(Mark.Ruling.SKIPPED, offer.rollout())
                || node.marks().hasIn(Mark.Kind.REMOVED, offer)
                || node.marks().hasIn(Mark.Kind.RETURNED_WITHOUT, offer);
        return declined && policy().installer() == Policy.Installer.EXTERNAL
                ? Optional.of(new Obstacle(
                        WaitCode.NOT_OFFERED, WaitText.DECLINED_IN_ROLLOUT.of(offer.rollout(), member.name())))
                : Optional.empty();
    }

    private UpdateSelector selector(RingGate rings) {
        return new UpdateSelector(known.plan(), known.entitlements(), rings);
    }

    /// A failure of an unknown release belongs to no rollout, and would pass the failure gate.
    private boolean judgesMonths() {
        return !unobserved
                || policy().needsApproval()
                || policy().holdsKnownIssues()
                || policy().holds()
                || policy().failureGate() != null;
    }

    private Optional<Obstacle> closed(Offer offer, int ring, Member member, long minute) {
        if (rollouts.opens(offer, ring, member) <= minute) {
            return restraints
                    .missingApproval(offer, policy())
                    .map(as(WaitCode.APPROVAL))
                    .or(() -> spared(offer, ring, minute));
        }
        RolloutGates.Entry rollout = rollouts.of(offer).orElse(null);
        if (rollout == null) {
            return isFirstToGo(ring, member)
                    ? restraints.missingApproval(offer, policy()).map(as(WaitCode.APPROVAL))
                    : Optional.of(new Obstacle(WaitCode.SOAK, RolloutReason.NOT_STARTED.of(offer.rollout())));
        }
        return Optional.of(
                switch (rollout.status()) {
                    case ABORTED ->
                        new Obstacle(WaitCode.NOT_OFFERED, RolloutReason.ABORTED_OR_UNDONE.of(rollout.id()));
                    case HALTED -> new Obstacle(WaitCode.HOLD, RolloutReason.PAUSED_OR_STOPPED.of(rollout.id()));
                    case ACTIVE, FINISHED -> new Obstacle(WaitCode.SOAK, opening(rollout, ring, minute));
                });
    }

    /// The ring has opened only for the hotpatch, and another tool may install the update that restarts.
    private Optional<Obstacle> spared(Offer offer, int ring, long minute) {
        Expedite expedite = rollouts.expedited().get(offer.rollout());
        return ring < Expedite.firstSparedRing(expedite)
                ? Optional.empty()
                : Expedite.sparingFreeze(expedite, known.plan().freezes(), ring, minute)
                        .map(WaitReasons::frozen)
                        // The freeze is over, but no round has yet returned the rollout to its first frozen ring.
                        .or(() -> Optional.of(new Obstacle(
                                WaitCode.SOAK,
                                RolloutReason.OPENS_WHEN_DONE.of(offer.rollout(), policy().ringName(ring)))));
    }

    private boolean isFirstToGo(int ring, Member member) {
        return ring == 0 && known.topology().batchOf(member.number()) == 0;
    }

    private Message opening(RolloutGates.Entry rollout, int ring, long minute) {
        String name = policy().ringName(ring);
        if (ring < rollout.opened().size()) {
            return RolloutReason.OPENS_IN_BATCHES.of(rollout.id(), name);
        }
        if (ring != rollout.opened().size() || rollout.soakEnds() == Minutes.NEVER) {
            return RolloutReason.OPENS_WHEN_DONE.of(rollout.id(), name);
        }
        return rollout.soakEnds() > minute
                ? RolloutReason.OPENS_AT.of(rollout.id(), name, Minutes.instant(rollout.soakEnds()))
                : RolloutReason.OPENS_WHEN_HEALTHY.of(rollout.id(), name);
    }

    /// Why our own rollout would pass the month over, where the policy is the cause.
    private Optional<Message> withheld(Offer offer, Node node, Member member, long minute) {
        return selector(rollouts).whySkipped(node, member, minute).or(() -> Optional.of(
                        WaitText.RESTART_FORBIDDEN.of(offer.month()))
                .filter(unused -> policy().holds(member.product())));
    }

    Policy policy() {
        return known.plan().definition().policy();
    }
}
