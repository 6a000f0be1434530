package io.hotfleet.planner.selection;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.machine.ComponentPatches;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.Reason;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Selects updates for machines about which something may be unknown.
///
/// The update is chosen once for each possible value of the unknown fact. If all choices agree, the fact does not
/// matter: a baseline, the cumulative strategy and a machine that is off the track need no entitlement. If they differ,
/// the machine waits. In a rehearsal every fact is taken as given.
@NullMarked
public record LiveSelector(UpdateSelector selector) {

    /// Empty if there is nothing to install, whatever the unknown facts are.
    public Optional<Selection> select(Node node, Member member, int ring, long minute) {
        FleetDefinition definition = selector.plan().definition();
        if (!definition.live()) {
            return selector.choose(node, member, ring, minute).map(update -> new Selection(update, null));
        }
        boolean hotpatches = definition.strategy().hotpatches();
        Obstacle doubt = hotpatches ? entitlementDoubt(node, member, minute) : null;
        List<Gate> gates = selector.gates(node, minute);
        if (doubt != null
                && doubt.code() == WaitCode.ELIGIBILITY_UNKNOWN
                && (SourceEvidence.provesEligibility(node) || SourceEvidence.deniesHotpatch(node, minute))) {
            doubt = null;
        }
        if (doubt != null && node.memory().deniesVbs()) {
            // The machine itself has reported a gate that fails.
            gates = List.of(Gate.VBS_NOT_RUNNING);
            doubt = null;
        }
        Optional<SelectedUpdate> choice = selector.choose(node, member, ring, minute, gates);
        if (doubt != null) {
            Optional<SelectedUpdate> ifEligible = selector.choose(node, member, ring, minute, List.of());
            if (differ(ifEligible, choice)) {
                return doubtful(ifEligible, choice, doubt);
            }
            choice = ifEligible;
        }
        Optional<SelectedUpdate> best = choice;
        if (hotpatches && (doubt != null || gates.isEmpty()) && node.track() instanceof Track.Unknown) {
            Optional<SelectedUpdate> ifOnTrack =
                    selector.choose(onTrack(node, member, minute), member, ring, minute, List.of());
            if (differ(ifOnTrack, choice)) {
                return doubtful(ifOnTrack, choice, unknownTrack(node, member));
            }
            best = ifOnTrack;
        }
        if (best.filter(this::lacksHotpatch).isPresent()) {
            return doubtful(choice, choice, missingHotpatch(best.get().offer()));
        }
        return choice.map(update -> new Selection(
                update, mayHaveAlready(node, member, update) ? unknownUpdate(node, member, update) : null));
    }

    /// The next step of a machine towards one offer, whatever the rings and blocks say: the offer itself, or the
    /// baseline or hotpatch that an out-of-band hotpatch needs.
    /// Empty if the machine has the offer or will not be offered it.
    public Optional<Selection> towards(Offer target, Node node, Member member, long minute, RingGate rollouts) {
        // A month's hotpatch and its cumulative update may appear on different days.
        long complete = minute;
        for (Offer.Dated row : target.rows()) {
            complete = Math.max(complete, row.appears());
        }
        Optional<Selection> direct =
                among(offer -> offer.index() == target.index()).select(node, member, 0, complete);
        if (direct.isPresent() || !(target instanceof Offer.OutOfBand fix && fix.keepsTrack())) {
            return direct;
        }
        Optional<Offer> first = ComponentPatches.prerequisite(selector.plan(), member, node, fix.row());
        if (first.isPresent()) {
            return towards(first.get(), node, member, minute, rollouts)
                    .filter(step -> !step.update().restart());
        }
        return among(offer ->
                        offer instanceof Offer.Regular && offer.index() < target.index() && !rollouts.isAborted(offer))
                .select(node, member, 0, complete)
                .filter(step -> step.update().kb().equals(fix.row().release().baseline()));
    }

    /// The part of a month that the machine has, gets, or would get if that had not been skipped or removed.
    public Offer partFor(Offer month, Node node, Member member, long minute, RingGate rollouts) {
        return rollouts.apart(month)
                .filter(cumulative -> isFor(cumulative, node, member, minute, rollouts))
                .orElse(month);
    }

    /// Whether a cumulative update [Offer#apart] is the machine's update of that month.
    public boolean isFor(Offer cumulative, Node node, Member member, long minute, RingGate rollouts) {
        return cumulative.has(towards(cumulative, node, member, minute, rollouts)
                .or(() -> towards(
                        cumulative,
                        CumulativeChoice.alone(selector.plan(), node, member.product(), minute),
                        member,
                        minute,
                        rollouts))
                .map(step -> step.update().kb())
                .orElse(node.kb()));
    }

    /// Which update of a hotpatch month the machine gets. Its track counts only if `newest` is such a month. An
    /// expired entitlement or a skip changes nothing, so that the pilot ring does not grow with each of them.
    public RingUnit.Takes takes(@Nullable Offer newest, Node node, Member member, long minute, RingGate rollouts) {
        Entitlement entitlement = selector.entitlements().latest(node.machine(), minute);
        long valid = entitlement == null ? minute : Math.min(minute, entitlement.until() - 1);
        if (entitlementDoubt(node, member, valid) != null) {
            return RingUnit.Takes.UNKNOWN;
        }
        if (!selector.gates(node, valid).isEmpty()) {
            return RingUnit.Takes.CUMULATIVE;
        }
        boolean offTrack = newest instanceof Offer.Regular month
                && month.hotpatch() != null
                && month.cumulative() != null
                && month.cumulative()
                        .release()
                        .kb()
                        .equals(towards(month, node.with(Marks.NONE), member, minute, rollouts)
                                .map(step -> step.update().kb())
                                .orElse(node.kb()));
        return offTrack ? RingUnit.Takes.CUMULATIVE_UNTIL_BASELINE : RingUnit.Takes.HOTPATCH;
    }

    private LiveSelector among(Predicate<Offer> open) {
        RingGate gate = (offer, ring) -> open.test(offer) ? offer.appears() : Minutes.NEVER;
        return new LiveSelector(new UpdateSelector(selector.plan(), selector.entitlements(), gate, Blocks.NONE));
    }

    private @Nullable Obstacle entitlementDoubt(Node node, Member member, long minute) {
        Entitlement entitlement = selector.entitlements().latest(node.machine(), minute);
        if (entitlement == null) {
            return new Obstacle(WaitCode.ENTITLEMENT_MISSING, WaitText.NO_ENTITLEMENT.of(member.name()));
        }
        if (entitlement.until() <= minute) {
            return new Obstacle(
                    WaitCode.ENTITLEMENT_EXPIRED,
                    WaitText.ENTITLEMENT_EXPIRED.of(member.name(), Minutes.instant(entitlement.until())));
        }
        return entitlement.unknown()
                ? new Obstacle(
                        WaitCode.ELIGIBILITY_UNKNOWN,
                        WaitText.ELIGIBILITY_UNKNOWN.of(member.name(), entitlement.gates()))
                : null;
    }

    private Node onTrack(Node node, Member member, long minute) {
        String baseline = Track.appeared(
                        member.product(),
                        Minutes.instant(minute),
                        selector.plan().catalogue())
                .map(Release::kb)
                .orElse(null);
        return node.installed(node.kb(), new Track.OnTrack(baseline)).failed(node.failure());
    }

    /// A release that appears after the machine was registered cannot be on it without a report.
    private boolean mayHaveAlready(Node node, Member member, SelectedUpdate update) {
        boolean unknown = node.kb() == null
                ? node.track() instanceof Track.Unknown
                : selector.plan().catalogue().find(member.product(), node.kb()).isEmpty();
        Mark.UnknownBuild stated = node.marks().first(Mark.UnknownBuild.class);
        if (unknown && stated != null) {
            return update.row().appears() <= stated.at();
        }
        return unknown
                && (node.restarts() + node.hotpatches() > 0 || update.row().appears() <= member.unknownSince());
    }

    /// Whether the update is a fall-back only because its month has no hotpatch, although earlier months have one. The
    /// hotpatch may not have been imported yet.
    private boolean lacksHotpatch(SelectedUpdate update) {
        return update.reason() == Reason.Due.NO_HOTPATCH
                && selector.plan().offers(update.offer().product()).stream()
                        .limit(update.offer().index())
                        .anyMatch(offer -> offer instanceof Offer.Regular month && month.hotpatch() != null);
    }

    private static Obstacle missingHotpatch(Offer month) {
        return new Obstacle(WaitCode.HOTPATCH_MISSING, WaitText.HOTPATCH_MISSING.of(month.month()));
    }

    private static Obstacle unknownTrack(Node node, Member member) {
        return new Obstacle(
                WaitCode.TRACK_UNKNOWN,
                ProductMismatch.of(node, member).orElseGet(() -> WaitText.TRACK_UNKNOWN.of(member.name())));
    }

    private static Obstacle unknownUpdate(Node node, Member member, SelectedUpdate update) {
        return new Obstacle(
                WaitCode.INSTALLED_UNKNOWN,
                ProductMismatch.of(node, member)
                        .orElseGet(() -> WaitText.INSTALLED_UNKNOWN.of(member.name(), update.kb())));
    }

    private static boolean differ(Optional<SelectedUpdate> one, Optional<SelectedUpdate> other) {
        return !one.map(SelectedUpdate::kb).equals(other.map(SelectedUpdate::kb));
    }

    private static Optional<Selection> doubtful(
            Optional<SelectedUpdate> best, Optional<SelectedUpdate> worst, Obstacle doubt) {
        return best.or(() -> worst).map(update -> new Selection(update, doubt));
    }
}
