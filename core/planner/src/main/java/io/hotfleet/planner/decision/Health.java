package io.hotfleet.planner.decision;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.RelatedMachines;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.ring.HarmedMachine;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.selection.Reinstatements;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Evidence;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the [Evidence] against an update in the [Marks] of machines.
///
/// A machine is watched for seven days after an installation, or until its ring's soak ends if that is later. A removal
/// by hand is deliberate, and counts at any time. If a pilot moves on to a later update during its soak, it is unknown
/// which of the two harms it, so that is weak evidence against the earlier one.
@NullMarked
public record Health(FleetPlan plan, RingGate gates, Restraints restraints) {
    /// Takes the place of a KB if another tool installs.
    private static final String UNNAMED_UPDATES = "its updates";

    /// @param overdue whether the result of the unit's open command is overdue
    public List<Evidence> evidence(RolloutGates.Entry rollout, UnitSnapshot unit, Member member, boolean overdue) {
        Marks marks = unit.node(member.number()).marks();
        if (!marks.mayConcernHealth() || !member.product().equals(rollout.product())) {
            return List.of();
        }
        int acceptedUpTo = marks.indexOf(Mark.Ruling.ACCEPTED, rollout.id());
        int skippedFrom = marks.indexOf(
                Mark.Ruling.SKIPPED,
                plan.offerOfRollout(rollout.id()).map(Offer::skippedAs).orElse(rollout.id()));
        List<Evidence> found = new ArrayList<>();
        for (int i = 0; i < marks.entries().size(); i++) {
            if (!(marks.entries().get(i) instanceof Mark.Event mark)) {
                continue;
            }
            String kb = mark.kb();
            boolean accepted = i < acceptedUpTo || i < acceptedInOwnRollout(marks, mark, rollout.product());
            boolean ignored = accepted || (skippedFrom >= 0 && i > skippedFrom);
            int ring = unit.unit().ring();
            switch (mark.kind()) {
                case REMOVED -> {
                    if (kb != null && belongs(kb, mark.soon(), rollout)) {
                        found.add(new Evidence(
                                Evidence.Weight.REMOVAL,
                                kb,
                                RolloutReason.ROLLED_BACK.of(),
                                ignored,
                                !accepted && (mark.soon() || mark.at() >= rollout.reopened()),
                                mark));
                    }
                }
                case STOP_ERROR, POWER_LOSS, UNEXPLAINED_RESTART -> {
                    if (kb != null && isWatched(mark, rollout, ring)) {
                        boolean strong = (mark.kind() == Mark.Kind.STOP_ERROR
                                        || isRepeated(
                                                marks,
                                                kb,
                                                i < skippedFrom
                                                        ? skippedFrom
                                                        : marks.entries().size()))
                                && belongs(kb, mark.soon(), rollout);
                        found.add(new Evidence(
                                strong ? Evidence.Weight.STOP_ERROR : Evidence.Weight.WEAK,
                                kb,
                                crash(mark),
                                ignored,
                                !accepted,
                                mark));
                    }
                }
                case STILL_FAILING, GUESTS_OFF, LEFT_CLUSTER_AGAIN, REVERTED_AGAIN -> {
                    boolean isReviewed =
                            mark.kind() != Mark.Kind.REVERTED_AGAIN || marks.has(Mark.Kind.RETURNED_WITHOUT, kb);
                    if (kb != null
                            && isReviewed
                            && belongs(kb, mark.soon(), rollout)
                            && isWatched(mark, rollout, ring)) {
                        found.add(new Evidence(
                                Evidence.Weight.MALFUNCTION,
                                kb,
                                malfunction(mark, marks).of(kb),
                                ignored,
                                !accepted,
                                mark));
                    }
                }
                case RETURNED_WITHOUT -> {
                    if (kb != null && !marks.has(Mark.Kind.REVERTED_AGAIN, kb) && belongs(kb, true, rollout)) {
                        found.add(new Evidence(
                                Evidence.Weight.STOP_ERROR,
                                kb,
                                RolloutReason.RETURNED_WITHOUT.of(kb),
                                ignored,
                                !accepted,
                                mark));
                    }
                }
                case OUTSIDE_CLUSTER -> {
                    if (kb != null && mark.soon() && !marks.isExcusedByHost() && isWatched(mark, rollout, ring)) {
                        found.add(new Evidence(
                                Evidence.Weight.WEAK, kb, WaitText.IS_OUTSIDE_CLUSTER.of(), ignored, !accepted, mark));
                    }
                }
                case DOWN, SILENT -> {
                    if (marks.isExcusedByHost() || (mark.kind() == Mark.Kind.SILENT && marks.has(Mark.Kind.OUTAGE))) {
                        continue;
                    }
                    String installing = installing(rollout, unit, member);
                    if (installing != null
                            && (overdue
                                    || mark.kind() == Mark.Kind.SILENT
                                    || marks.has(Mark.Kind.ABANDONED, installing))) {
                        found.add(new Evidence(
                                overdue ? Evidence.Weight.STOP_ERROR : Evidence.Weight.WEAK,
                                installing,
                                installing.equals(UNNAMED_UPDATES)
                                        ? RolloutReason.NOT_BACK_FROM_UPDATES.of()
                                        : RolloutReason.NOT_BACK.of(installing),
                                ignored,
                                !accepted,
                                mark));
                    } else if (kb != null
                            && !mayBeDown(unit, member)
                            && !followsTest(mark, marks, ring)
                            && (mark.soon() || rollout.ended() == Minutes.NEVER)
                            && isWatched(mark, rollout, ring)) {
                        found.add(new Evidence(
                                Evidence.Weight.WEAK, kb, WaitText.IS_DOWN.of(), ignored, !accepted, mark));
                    }
                }
                default -> {}
            }
        }
        return found;
    }

    /// A second restart after a skip must not turn the first one into a stop error.
    ///
    /// @param counted how many of the marks count
    private static boolean isRepeated(Marks marks, String kb, int counted) {
        return marks.entries().stream()
                .limit(counted)
                .anyMatch(mark -> mark instanceof Mark.Event event
                        && event.kind() == Mark.Kind.REPEATED_RESTART
                        && kb.equals(event.kb()));
    }

    /// Test machines are often switched off once they have done their job.
    private boolean followsTest(Mark.Event mark, Marks marks, int ring) {
        Policy policy = plan.definition().policy();
        return policy.isTestRing(ring)
                && mark.at()
                        >= marks.changedAt(mark.kb()) + policy.rings().get(ring).soak();
    }

    /// Why harm keeps an update from a machine; null if it does not.
    @Nullable
    Obstacle obstacle(UnitSnapshot unit, Member member, SelectedUpdate update, RelatedMachines related) {
        // A missed baseline comes with a later month, but belongs to its own rollout.
        Offer own = update.offer().has(update.kb())
                ? gates.part(update.offer(), update.kb())
                : plan.offerOf(member.product(), update.kb()).orElse(update.offer());
        RolloutGates.Entry rollout = gates.of(own).orElse(null);
        if (rollout == null) {
            return null;
        }
        boolean returning = rollout.harm() != null
                && gates.follows(own)
                && new Reinstatements(plan, gates).includes(unit.node(member.number()), update);
        if (!returning && rollout.harm() != null) {
            return held(rollout);
        }
        if (own.index() != update.offer().index() && rollout.status() == RolloutGates.Status.HALTED) {
            return new Obstacle(
                    WaitCode.OTHER_ROLLOUT,
                    RolloutReason.PREREQUISITE_HALTED.of(member.name(), update.kb(), rollout.id()));
        }
        return unhealthyPeer(unit, member, own, update.kb(), related);
    }

    /// The same for an other update in the rollout of its carrier.
    @Nullable
    Obstacle obstacle(UnitSnapshot unit, Member member, Offer carrier, String kb, RelatedMachines related) {
        RolloutGates.Entry rollout = gates.of(carrier).orElseThrow();
        return rollout.harm() == null ? unhealthyPeer(unit, member, carrier, kb, related) : held(rollout);
    }

    static Obstacle held(RolloutGates.Entry rollout) {
        return new Obstacle(WaitCode.ROLLOUT_HELD, RolloutReason.IS_HELD.of(rollout.id(), rollout.harm()));
    }

    private @Nullable Obstacle unhealthyPeer(
            UnitSnapshot unit, Member member, Offer own, String kb, RelatedMachines related) {
        List<Map.Entry<UnitSnapshot, Member>> peers = new ArrayList<>();
        if (unit.hasHealthMarks()) {
            unit.unit().members().forEach(one -> peers.add(Map.entry(unit, one)));
        }
        for (Dependencies.Place place : related.failingWith(unit.unit(), member)) {
            UnitSnapshot theirs = related.units().unit(place.unit());
            if (place.unit() != unit.unit().number() && theirs.hasHealthMarks()) {
                peers.add(Map.entry(theirs, theirs.unit().member(place.machine())));
            }
        }
        for (Map.Entry<UnitSnapshot, Member> peer : peers) {
            Member other = peer.getValue();
            for (Offer theirs : counterparts(own, other.product())) {
                RolloutGates.Entry rollout = gates.of(theirs).orElseThrow();
                for (Evidence evidence : evidence(rollout, peer.getKey(), other, false)) {
                    if (evidence.blocksPeers()
                            && theirs.has(evidence.kb())
                            && (evidence.weight() != Evidence.Weight.WEAK || other.number() != member.number())) {
                        return new Obstacle(
                                WaitCode.UNHEALTHY_PEER,
                                RolloutReason.PEER_UNHEALTHY.of(
                                        member.name(), kb, other.name(), evidence.what(), rollout.id()));
                    }
                }
            }
        }
        return formerPeer(member, own, kb, peers);
    }

    /// A harmed machine that has left the fleet, or is no longer related to this one.
    private @Nullable Obstacle formerPeer(
            Member member, Offer own, String kb, List<Map.Entry<UnitSnapshot, Member>> present) {
        for (RolloutGates.Entry rollout : gates.withHarmedMachines()) {
            boolean isSameUpdate = counterparts(own, rollout.product()).stream()
                    .anyMatch(offer -> gates.of(offer).equals(Optional.of(rollout)));
            for (Map.Entry<Integer, HarmedMachine> entry :
                    new TreeMap<>(rollout.clearance().harmed()).entrySet()) {
                HarmedMachine harmed = entry.getValue();
                if (isSameUpdate
                        && harmed.partners().contains(member.number())
                        && present.stream().noneMatch(peer -> peer.getValue().number() == entry.getKey())) {
                    return new Obstacle(
                            WaitCode.UNHEALTHY_PEER,
                            RolloutReason.FORMER_PEER_UNHEALTHY.of(
                                    member.name(), kb, harmed.name(), harmed.what(), rollout.id()));
                }
            }
        }
        return null;
    }

    /// The updates of one month share their fixes, and often their faults. An out-of-band release may be the fix.
    private List<Offer> counterparts(Offer own, String product) {
        if (own.product().equals(product)) {
            return List.of(own);
        }
        return plan.offers(product).stream()
                .filter(offer -> own instanceof Offer.Regular
                        && offer instanceof Offer.Regular
                        && offer.month().equals(own.month())
                        && gates.of(offer).isPresent())
                .flatMap(month -> Stream.concat(Stream.of(month), gates.apart(month).stream()))
                .toList();
    }

    /// What an operator has accepted for the update that was running does not go on holding earlier rollouts.
    private int acceptedInOwnRollout(Marks marks, Mark.Event mark, String product) {
        return plan.row(product, mark.kb()) == null
                ? -1
                : plan.offerOf(product, mark.kb())
                        .map(offer -> marks.indexOf(
                                Mark.Ruling.ACCEPTED,
                                gates.part(offer, mark.kb()).rollout()))
                        .orElse(-1);
    }

    private static ExposureText malfunction(Mark.Event mark, Marks marks) {
        return switch (mark.kind()) {
            case LEFT_CLUSTER_AGAIN -> ExposureText.LEFT_CLUSTER_TWICE;
            case GUESTS_OFF -> ExposureText.GUESTS_STAY_OFF;
            case REVERTED_AGAIN -> ExposureText.REVERTED_TWICE;
            default ->
                marks.has(Mark.Kind.POST_SCRIPT_FAILED)
                        ? ExposureText.POST_SCRIPT_STILL_FAILS
                        : ExposureText.CHECK_STILL_FAILS;
        };
    }

    private static Message crash(Mark.Event mark) {
        return switch (mark.kind()) {
            case STOP_ERROR -> RolloutReason.HAD_STOP_ERROR.of(mark.kb());
            case POWER_LOSS -> RolloutReason.LOST_POWER.of();
            default -> RolloutReason.RESTARTED_UNASKED.of();
        };
    }

    private boolean isWatched(Mark.Event mark, RolloutGates.Entry rollout, int ring) {
        List<Integer> opened = rollout.opened();
        boolean soaking = ring < plan.definition().policy().rings().size() - 1
                && ring < opened.size()
                && mark.at() >= opened.get(ring)
                && mark.at() < (ring + 1 < opened.size() ? opened.get(ring + 1) : rollout.ended());
        if (belongs(mark.kb(), mark.soon(), rollout)) {
            return mark.soon() || soaking;
        }
        Offer.Dated running = plan.row(rollout.product(), mark.kb());
        return soaking && rollout.ended() == Minutes.NEVER && running != null && running.appears() > rollout.appeared();
    }

    /// @param recent whether the machine has just installed the update. Only then does an older release that has no
    ///     rollout of its own count for the one that it follows
    private boolean belongs(@Nullable String kb, boolean recent, RolloutGates.Entry rollout) {
        return plan.offerOf(rollout.product(), kb)
                .map(offer -> gates.part(offer, kb))
                .filter(offer -> offer.rollout().equals(rollout.id())
                        || (recent
                                && gates.of(offer)
                                        .filter(followed -> followed.id().equals(rollout.id()))
                                        .isPresent()))
                .isPresent();
    }

    /// The rollout's update that the machine has begun to install; null if there is none.
    private @Nullable String installing(RolloutGates.Entry rollout, UnitSnapshot unit, Member member) {
        Command open = unit.state().open();
        Node node = unit.node(member.number());
        Mark.Event abandoned = node.marks().first(Mark.Kind.ABANDONED);
        if (abandoned != null && abandoned.kb() != null) {
            boolean other = node.marks().others().get(abandoned.kb()) != null;
            return belongs(other ? node.kb() : abandoned.kb(), true, rollout) ? abandoned.kb() : null;
        }
        if (open != null) {
            return open.machine() == member.number()
                            && open.action() == Command.Action.INSTALL
                            && (holdsSlot(unit, member) || node.marks().has(Mark.Kind.STARTED, open.kb()))
                            && belongs(open.isForOthers() ? node.kb() : open.kb(), true, rollout)
                    ? open.kb()
                    : null;
        }
        Offer.Dated has = plan.row(member.product(), node.kb());
        return plan.definition().policy().installer() == Policy.Installer.EXTERNAL
                        && holdsSlot(unit, member)
                        && rollout.ended() == Minutes.NEVER
                        && (has == null || has.appears() < rollout.appeared())
                ? UNNAMED_UPDATES
                : null;
    }

    private boolean mayBeDown(UnitSnapshot unit, Member member) {
        Command open = unit.state().open();
        return (open != null && open.mayHaveRestarted() && open.machine() == member.number())
                || holdsSlot(unit, member)
                || unit.node(member.number()).marks().has(Mark.Kind.ABANDONED);
    }

    private boolean holdsSlot(UnitSnapshot unit, Member member) {
        return restraints
                .slot(unit.unit())
                .filter(slot -> slot.machine().equals(member.name()))
                .isPresent();
    }
}
