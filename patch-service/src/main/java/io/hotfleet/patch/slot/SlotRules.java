package io.hotfleet.patch.slot;

import io.hotfleet.patch.agent.LiveUnits;
import io.hotfleet.patch.calendar.Cadence;
import io.hotfleet.patch.catalog.KnownIssue;
import io.hotfleet.patch.catalog.Release;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.planner.Command;
import io.hotfleet.patch.planner.Member;
import io.hotfleet.patch.planner.Node;
import io.hotfleet.patch.planner.Restraints;
import io.hotfleet.patch.planner.RingGate;
import io.hotfleet.patch.planner.SelectedUpdate;
import io.hotfleet.patch.planner.Unit;
import io.hotfleet.patch.planner.UnitSnapshot;
import io.hotfleet.patch.planner.UpdateSelector;
import io.hotfleet.patch.policy.HaltedMonths;
import io.hotfleet.patch.policy.MaintenanceWindow;
import io.hotfleet.patch.policy.Offer;
import io.hotfleet.patch.policy.Policy;
import io.hotfleet.postgres.Minutes;
import java.util.Optional;
import java.util.Set;

/// Decides whether a machine may go down. Pure.
///
/// @param silent numbers of machines that give no sign of life
/// @param slotsElsewhere of other units than those that ask
record SlotRules(
        KnownFleet known,
        LiveUnits units,
        Restraints restraints,
        HaltedMonths halts,
        Set<Integer> silent,
        int slotsElsewhere) {

    /// @param member null for a neighbour of a cluster
    record Candidate(String name, Unit unit, Member member) {}

    /// Why not, as a person says it; empty if it may.
    ///
    /// @param span the fleet's minutes that have to lie in the unit's window
    Optional<String> refusal(Candidate who, MaintenanceWindow.Span span) {
        Optional<UnitSnapshot> unit =
                Optional.ofNullable(units.snapshots().get(who.unit().number()));
        Optional<String> refusal = restraints
                .hold(who.unit(), policy())
                .or(() -> unit.flatMap(snapshot -> others(snapshot, who, span.start())));
        if (refusal.isPresent()) {
            return refusal;
        }
        // an open command is its own by now, and was judged when it was given; but it may have lain beyond its window
        if (unit.filter(snapshot -> snapshot.state().open() != null).isPresent()) {
            return restraints.slot(who.unit()).isPresent() ? Optional.empty() : window(who.unit(), span);
        }
        if (!policy().coordinated()) {
            return Optional.of(
                    "the fleet's policy has no coordination, so nobody knows which machines depend on each other");
        }
        return window(who.unit(), span)
                .or(() -> unit.flatMap(snapshot -> soak(snapshot, span.start())))
                .or(() -> unit.filter(_ -> who.member() != null)
                        .flatMap(snapshot -> month(snapshot, who.member(), span.start())));
    }

    /// By the nodes' own rows first: the votes learn of a loss only with the leader's next round.
    private Optional<String> others(UnitSnapshot snapshot, Candidate who, long minute) {
        Command open = snapshot.state().open();
        for (Member other : who.unit().members()) {
            if (other.equals(who.member())) {
                continue;
            }
            if (open != null && open.machine() == other.number()) {
                return Optional.of(snapshot.awaited());
            }
            if (!snapshot.node(other.number()).online() || silent.contains(other.number())) {
                return Optional.of("%s is down; a node goes down only while all others are up".formatted(other.name()));
            }
        }
        return snapshot.cluster() == null || who.member() == null
                ? Optional.empty()
                : snapshot.cluster().refusal(who.member(), who.unit().members(), minute);
    }

    private static Optional<String> window(Unit unit, MaintenanceWindow.Span wanted) {
        return Optional.ofNullable(unit.window())
                .map(window -> window.at(wanted.start()))
                .filter(open -> open.start() > wanted.start() || open.end() < wanted.end())
                .map(open -> "the window of %s is from %s to %s"
                        .formatted(unit.name(), Minutes.instant(open.start()), Minutes.instant(open.end())));
    }

    private Optional<String> soak(UnitSnapshot snapshot, long minute) {
        long end = snapshot.state().restedFrom() + policy().clusterSoakMinutes();
        return snapshot.unit().cluster() && policy().clusterSoakMinutes() > 0 && end > minute
                ? Optional.of("%s soaks until %s".formatted(snapshot.unit().name(), Minutes.instant(end)))
                : Optional.empty();
    }

    /// Whoever else installs takes the newest month, so that one has to be free.
    private Optional<String> month(UnitSnapshot snapshot, Member member, long minute) {
        int ring = snapshot.unit().ring();
        Offer newest = known.plan().offers(member.product()).reversed().stream()
                .filter(offer -> offer instanceof Offer.Regular && offer.appears() <= minute)
                .findFirst()
                .orElse(null);
        boolean isUnknown = newest == null
                || Minutes.of(Release.appears(
                                Cadence.patchTuesday(newest.month().plusMonths(1))))
                        <= minute;
        if (isUnknown && (ring > 0 || judgesMonths())) {
            return Optional.of(
                    "the catalogue lacks the last Patch Tuesday of %s, which the policy has to judge; import it"
                            .formatted(member.product()));
        }
        if (newest == null) {
            return Optional.empty();
        }
        Node node = snapshot.node(member.number());
        Optional<Offer> next = new UpdateSelector(known.plan(), known.entitlements(), RingGate.ALL)
                .choose(node, member, ring, minute)
                .map(SelectedUpdate::offer);
        Offer.Dated has = known.plan().row(member.product(), node.kb());
        if (has != null && has.appears() >= newest.appears()) {
            // what it was entered with may be assumed: only its own report frees it from the month
            return next.or(() -> Optional.of(newest).filter(_ -> node.restarts() + node.hotpatches() == 0))
                    .flatMap(offer -> closed(offer, ring, minute));
        }
        return closed(newest, ring, minute)
                .or(() -> next.equals(Optional.of(newest)) ? Optional.empty() : withheld(newest, member));
    }

    /// A failure of an unknown release belongs to no rollout, and would pass the failure gate.
    private boolean judgesMonths() {
        return policy().needsApproval()
                || policy().holdsKnownIssues()
                || policy().holds()
                || policy().failureGate() != null;
    }

    private Optional<String> closed(Offer offer, int ring, long minute) {
        String rollout = Offer.rollout(offer.product(), offer.month());
        if (halts.halted(offer)) {
            return Optional.of(rollout + (halts.aborted(offer) ? " is aborted" : " is paused or stopped"));
        }
        long opens = units.rings().opens(offer, ring);
        if (opens > minute) {
            String when = opens == Minutes.NEVER ? "when the rings before it are done" : "at " + Minutes.instant(opens);
            return Optional.of("%s opens for ring %s %s".formatted(rollout, policy().ringName(ring), when));
        }
        return restraints.missingApproval(offer, policy());
    }

    /// Why our own rollout would pass the month over, where the policy is the cause.
    private Optional<String> withheld(Offer offer, Member member) {
        return offer.rows().stream()
                .flatMap(row -> KnownIssue.of(member.product(), row.release().kb()))
                .filter(issue -> policy().holdsKnownIssues() && issue.concerns(member.roles()))
                .findFirst()
                .map(issue -> "the policy holds known issues: %s: %s".formatted(issue.kb(), issue.symptom()))
                .or(() -> Optional.of("it cannot take the hotpatch of %s, and the policy holds restarts"
                                .formatted(offer.month()))
                        .filter(_ -> policy().holds()));
    }

    Policy policy() {
        return known.plan().definition().policy();
    }
}
