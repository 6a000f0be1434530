package io.hotfleet.planner.selection;

import io.hotfleet.domain.catalog.EndOfServicing;
import io.hotfleet.domain.catalog.KnownIssue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.Release.Kind;
import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.MonthlyUpdate;
import io.hotfleet.domain.track.MonthlyUpdate.Baseline;
import io.hotfleet.domain.track.MonthlyUpdate.CatchUp;
import io.hotfleet.domain.track.MonthlyUpdate.Cumulative;
import io.hotfleet.domain.track.MonthlyUpdate.Hotpatch;
import io.hotfleet.domain.track.MonthlyUpdate.Nothing;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.machine.ComponentPatches;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.Reason;
import io.hotfleet.planner.machine.Reason.Barred;
import io.hotfleet.planner.machine.Reason.Due;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.policy.Offer.Dated;
import io.hotfleet.planner.policy.Offer.OutOfBand;
import io.hotfleet.planner.policy.Offer.Regular;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.unit.SelectedUpdate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Chooses what a machine installs next: the newest regular release that it lacks, then out-of-band ones in order of
/// date.
///
/// Nothing that is not newer than the installed release is ever chosen, so no KB comes twice. The one exception is a
/// [CumulativeChoice].
public record UpdateSelector(
        FleetPlan plan, Entitlements entitlements, RingGate ringGate, Blocks blocks, Predicate<Offer> considered) {
    public UpdateSelector(FleetPlan plan, Entitlements entitlements, RingGate ringGate, Blocks blocks) {
        this(plan, entitlements, ringGate, blocks, offer -> true);
    }

    /// Skips the releases that the plan blocks.
    public UpdateSelector(FleetPlan plan, Entitlements entitlements, RingGate ringGate) {
        this(plan, entitlements, ringGate, plan.blocks());
    }

    public UpdateSelector among(Predicate<Offer> some) {
        return new UpdateSelector(plan, entitlements, ringGate, blocks, some);
    }

    /// A machine of a ring at a minute, and what it has.
    ///
    /// @param chosen the month of its [CumulativeChoice]; null without one
    private record Query(
            Node node, Member member, int ring, long minute, Dated installed, List<Gate> gates, Regular chosen) {
        boolean hasChosen(Offer month) {
            return chosen != null && chosen.index() == month.index();
        }

        Standing standing() {
            return new Standing(installed == null ? null : installed.release(), node.track());
        }

        /// What its gates say by now beats what was told when it was entered.
        UpdateSource source() {
            if (gates.isEmpty()) {
                return UpdateSource.WINDOWS_UPDATE;
            }
            boolean changed = gates.contains(Gate.UPDATE_SOURCE) && member.source() == UpdateSource.WINDOWS_UPDATE;
            return changed ? null : member.source();
        }

        boolean onTrack() {
            return node.track().answer() == Track.Answer.ON;
        }
    }

    /// Empty if there is nothing for it.
    public Optional<SelectedUpdate> choose(Node node, Member member, int ring, long minute) {
        return choose(node, member, ring, minute, gates(node, minute));
    }

    /// The same for a machine that fails these gates.
    Optional<SelectedUpdate> choose(Node node, Member member, int ring, long minute, List<Gate> gates) {
        Dated installed = plan.row(member.product(), node.kb());
        Regular chosen = CumulativeChoice.of(plan, node, member.product(), minute);
        if (chosen == null
                && installed != null
                && installed.release().kind() != Kind.OUT_OF_BAND
                && plan.nextOffer(member.product(), installed.appears()) > minute) {
            return Optional.empty();
        }
        List<Offer> offers = plan.offers(member.product());
        Query query = new Query(node, member, ring, minute, installed, gates, chosen);
        SelectedUpdate regular = regular(offers, query);
        if (regular != null && plan.definition().live() && node.hasGivenUp(regular.kb())) {
            // A later out-of-band release may be the fix for what failed.
            SelectedUpdate fix = outOfBand(offers.subList(regular.offer().index(), offers.size()), query);
            return Optional.of(fix == null ? regular : fix);
        }
        SelectedUpdate selected = regular == null ? outOfBand(offers, query) : regular;
        return Optional.ofNullable(selected == null ? null : newestReinstated(selected, offers, query));
    }

    /// After an undo, a machine goes straight to the newest hotpatch that it had, and not through the older ones, whose
    /// faults that one may fix.
    private SelectedUpdate newestReinstated(SelectedUpdate first, List<Offer> offers, Query query) {
        Reinstatements reinstatements = new Reinstatements(plan, ringGate);
        if (!reinstatements.includes(query.node(), first)) {
            return first;
        }
        for (Offer offer :
                offers.subList(first.offer().index() + 1, offers.size()).reversed()) {
            SelectedUpdate later = outOfBand(List.of(offer), query);
            if (later != null
                    && later.row().release().carries(first.row().release())
                    && reinstatements.includes(query.node(), later)) {
                return later;
            }
        }
        return first;
    }

    /// What licensing-service says, unless the machine knows better: its VBS does not run, or its update source has
    /// given [SourceEvidence].
    List<Gate> gates(Node node, long minute) {
        List<Gate> gates = entitlements.gates(node.machine(), minute);
        if (SourceEvidence.provesEligibility(node) && isEligibilityUnknown(node, minute)) {
            gates = List.of();
        }
        if (!plan.definition().live()) {
            return gates;
        }
        if (gates.isEmpty() && node.memory().deniesVbs()) {
            return List.of(Gate.VBS_NOT_RUNNING);
        }
        boolean mayBeEligible = gates.isEmpty() || isEligibilityUnknown(node, minute);
        return mayBeEligible && SourceEvidence.deniesHotpatch(node, minute) ? List.of(Gate.UPDATE_SOURCE) : gates;
    }

    private boolean isEligibilityUnknown(Node node, long minute) {
        Entitlement entitlement = entitlements.latest(node.machine(), minute);
        return entitlement != null && entitlement.unknown() && entitlement.until() > minute;
    }

    /// When something of the product next appears, or opens for the ring; NEVER if that is not known.
    public long nextOffer(String product, int ring, long minute) {
        long next = plan.nextOffer(product, minute);
        if (ring > 0) {
            for (Offer offer : plan.offers(product)) {
                if (offer.appears() >= next) {
                    break;
                }
                next = Math.min(next, nextOpening(offer, ring, minute));
                Offer cumulative = ringGate.apart(offer).orElse(null);
                next = cumulative == null ? next : Math.min(next, nextOpening(cumulative, ring, minute));
            }
        }
        return next;
    }

    private long nextOpening(Offer offer, int ring, long minute) {
        long opening = ringGate.opens(offer, ring);
        return opening > minute ? opening : Minutes.NEVER;
    }

    private SelectedUpdate regular(List<Offer> offers, Query query) {
        int first = query.installed() == null
                ? 0
                : plan.firstRegularAfter(
                        query.member().product(), query.installed().appears());
        first = query.chosen() == null ? first : Math.min(first, query.chosen().index());
        boolean apart = false;
        for (int i = offers.size() - 1; i >= first; i--) {
            // Older months that follow the hotpatch's rollout are no way around that of the cumulative update.
            if (!(offers.get(i) instanceof Regular offer)
                    || offer.appears() > query.minute()
                    || (apart && ringGate.follows(offer))) {
                continue;
            }
            Offer part = partFor(offer, query);
            apart |= part.isApart() && !query.hasChosen(offer);
            if (visible(part, query) || restores(offer, query) || precedesRestarts(part, query)) {
                SelectedUpdate selected = of(offer, query);
                if (selected != null
                        && (!selected.restart() || mayRestart(part, selected.row(), query))
                        && !held(selected.row(), selected.reason() == Due.CATCH_UP, query)
                        && selected.row().release().isFoundBy(query.source())
                        && selected.row().appears() <= query.minute()
                        && (query.hasChosen(offer) || newer(selected.row(), query))) {
                    return part.isApart()
                            ? new SelectedUpdate(part, selected.row(), true, selected.reason())
                            : selected;
                }
            }
        }
        return null;
    }

    private Offer partFor(Regular month, Query query) {
        SelectedUpdate selected = ringGate.apart(month).isEmpty() ? null : of(month, query);
        return selected == null ? month : ringGate.part(month, selected.kb());
    }

    private SelectedUpdate outOfBand(List<Offer> offers, Query query) {
        for (int i = 0; i < offers.size() && offers.get(i).appears() <= query.minute(); i++) {
            if (offers.get(i) instanceof OutOfBand offer
                    && follows(offer.row(), query.installed())
                    && (visible(offer, query) || restores(offer, query) || precedesRestarts(offer, query))
                    && !held(offer.row(), false, query)
                    && (plan.isForAll(offer.row().release()) || isNeededFix(offer, query))
                    && offer.row().release().isFoundBy(query.source())
                    && suits(offer, query)
                    && ComponentPatches.prerequisite(plan, query.member(), query.node(), offer.row())
                            .isEmpty()) {
                boolean restart = offer.row().release().restarts(query.member().roles());
                if (!restart || (!holds(query) && mayRestart(offer, offer.row(), query))) {
                    return new SelectedUpdate(offer, offer.row(), restart, Due.OUT_OF_BAND);
                }
            }
        }
        return null;
    }

    private boolean mayRestart(Offer offer, Dated row, Query query) {
        return visible(offer, query)
                && (query.node().marks().isEmpty()
                        || !new Reinstatements(plan, ringGate)
                                .precedesUndone(
                                        query.node(), offer, row.release().kb()));
    }

    private boolean visible(Offer offer, Query query) {
        return offer.appears() <= query.minute()
                && (ringGate.opens(offer, query.ring(), query.member()) <= query.minute() || overtakes(offer, query))
                && isWanted(offer, query);
    }

    /// The caller must not restart a machine for such an offer.
    private boolean precedesRestarts(Offer offer, Query query) {
        return ringGate.isOpenToHotpatch(offer, query.ring(), query.member()) && isWanted(offer, query);
    }

    /// A superseded machine goes before its ring in the end, or late rings would never be patched.
    private boolean overtakes(Offer offer, Query query) {
        return ringGate.hasRollouts()
                && query.node().marks().hasIn(Mark.Kind.SUCCESSOR, offer)
                && ringGate.overtakesFrom(offer, query.member().number()) <= query.minute();
    }

    /// When the machine next stops waiting for its ring because its update was superseded; or NEVER.
    public long nextOvertaking(Node node, Member member, int ring, long minute) {
        return !node.marks().has(Mark.Kind.SUCCESSOR)
                ? Minutes.NEVER
                : node.marks()
                        .kbs(Mark.Kind.SUCCESSOR)
                        // A successor with a rollout of its own also lets the machine take the rest of its month.
                        .flatMap(kb -> plan.offerOf(member.product(), kb).stream()
                                .flatMap(month -> Stream.of(month, ringGate.part(month, kb))))
                        .filter(offer -> ringGate.opens(offer, ring, member) > minute)
                        .mapToLong(offer -> ringGate.overtakesFrom(offer, node.machine()))
                        .filter(from -> from > minute)
                        .min()
                        .orElse(Minutes.NEVER);
    }

    private boolean isWanted(Offer offer, Query query) {
        Marks marks = query.node().marks();
        return considered.test(offer)
                && (!marks.has(Mark.Ruling.SKIPPED) || !marks.has(Mark.Ruling.SKIPPED, ringGate.skippedAs(offer)));
    }

    /// A removal leaves a machine on its baseline, without the earlier hotpatches of the quarter. If those appeared
    /// before the fleet was created, no rollout opens them, so they are offered here. The caller must not restart a
    /// machine for them. A machine that has never restarted has removed nothing, and stays as it is.
    private boolean restores(Offer offer, Query query) {
        return offer.appears() <= query.minute()
                && ((query.node().restarts() > 0 && ringGate.followsUndo(offer))
                        || (new Reinstatements(plan, ringGate).followsRemoval(query.node(), offer)
                                && ringGate.follows(offer)))
                && isWanted(offer, query);
    }

    /// Null where the month has nothing for this machine.
    private SelectedUpdate of(Regular offer, Query query) {
        if (query.hasChosen(offer)) {
            return new SelectedUpdate(offer, offer.cumulative(), true, Due.INSTEAD_OF_HOTPATCH);
        }
        boolean passes =
                plan.definition().strategy().hotpatches() && query.gates().isEmpty();
        MonthlyUpdate update = MonthlyUpdate.of(
                query.standing(),
                offer.releases(),
                passes,
                plan.definition().policy().missedBaseline(query.member().product()),
                plan.catalogue());
        if (update instanceof CatchUp(Release baseline) && isOutOfReach(baseline, query)) {
            update = offer.cumulative() == null
                    ? new Nothing()
                    : new Cumulative(offer.cumulative().release());
        }
        return switch (update) {
            case Baseline unused -> new SelectedUpdate(offer, offer.baseline(), true, Due.BASELINE);
            case Hotpatch(Release hotpatch) ->
                new SelectedUpdate(
                        offer,
                        offer.hotpatch(),
                        hotpatch.restarts(query.member().roles()),
                        Due.HOTPATCH);
            case CatchUp(Release baseline) -> holds(query) ? null : catchUp(offer, baseline, query);
            case Cumulative unused -> {
                boolean gap = passes && query.onTrack() && offer.hotpatch() == null;
                yield holds(query)
                        ? null
                        : new SelectedUpdate(offer, offer.cumulative(), true, gap ? Due.NO_HOTPATCH : gate(query));
            }
            case Nothing unused -> null;
        };
    }

    private boolean isOutOfReach(Release baseline, Query query) {
        if (plan.removes(query.member().product(), baseline.kb())) {
            return true;
        }
        Marks marks = query.node().marks();
        return !marks.isEmpty()
                && (marks.isSuperseded(baseline.kb(), query.minute())
                        || plan.offerOf(query.member().product(), baseline.kb())
                                .filter(own -> marks.has(Mark.Ruling.SKIPPED, own.rollout()))
                                .isPresent());
    }

    /// As soon as the month's hotpatch is there: it follows its baseline, and is no reason for a restart by itself.
    private SelectedUpdate catchUp(Regular offer, Release baseline, Query query) {
        return offer.hotpatch().appears() > query.minute()
                ? null
                : new SelectedUpdate(offer, plan.row(query.member().product(), baseline.kb()), true, Due.CATCH_UP);
    }

    private Reason gate(Query query) {
        if (!plan.definition().strategy().hotpatches()) {
            return Due.STRATEGY;
        }
        List<Gate> gates = query.gates();
        return gates.isEmpty() || (gates.getFirst().equals(Gate.UPDATE_SOURCE) && !query.onTrack())
                ? Due.BASELINE
                : new Barred(gates.getFirst());
    }

    private boolean suits(OutOfBand offer, Query query) {
        return !offer.keepsTrack() || (query.gates().isEmpty() && takes(query, offer.row()));
    }

    private boolean takes(Query query, Dated hotpatch) {
        return query.node().track().takes(hotpatch.release(), plan.catalogue());
    }

    /// @param isPrerequisite see [KnownIssueRules#against]
    private boolean held(Dated row, boolean isPrerequisite, Query query) {
        String kb = row.release().kb();
        Marks marks = query.node().marks();
        if (blocks.has(kb)
                || marks.has(Mark.Kind.REMOVED, kb)
                || marks.has(Mark.Kind.RETURNED_WITHOUT, kb)
                || marks.isSuperseded(kb, query.minute())) {
            return true;
        }
        boolean isOutOfSupport = EndOfServicing.isExtended(row.release())
                && ExtendedSupport.of(query.node(), entitlements, query.minute()) == ExtendedSupport.NONE;
        return isOutOfSupport
                || issueRules(query).against(row.release(), isPrerequisite).isPresent();
    }

    private KnownIssueRules issueRules(Query query) {
        boolean takesHotpatches =
                query.gates().isEmpty() && plan.definition().strategy().hotpatches();
        return new KnownIssueRules(plan, query.member(), takesHotpatches, query.minute());
    }

    /// A machine that still lacks a sound update of the faulty release's month, such as its hotpatch, gets that one.
    private boolean isNeededFix(OutOfBand fix, Query query) {
        Offer month = plan.monthAt(query.member().product(), fix.appears());
        SelectedUpdate own = month instanceof Regular regular ? of(regular, query) : null;
        boolean lacksSoundUpdate = own != null
                && newer(own.row(), query)
                && plan.issuesOf(month.product(), own.kb()).stream()
                        .noneMatch(issue -> issue.fixedBy().contains(fix.ownKb()));
        return !lacksSoundUpdate && issueRules(query).needs(fix.row().release(), query.node());
    }

    /// The machine's support, if this month's update needs Extended Security Updates; empty if it does not.
    public Optional<ExtendedSupport> extendedSupport(Node node, Member member, long minute) {
        return Optional.ofNullable(plan.monthAt(member.product(), minute))
                .filter(ExtendedSupport::isNeededFor)
                .map(month -> ExtendedSupport.of(node, entitlements, minute));
    }

    /// Why the machine skips this month although an update exists for it: its end of servicing, or a known issue.
    public Optional<Message> whySkipped(Node node, Member member, long minute) {
        return extendedSupport(node, member, minute)
                .filter(ExtendedSupport.NONE::equals)
                .map(none -> WaitText.OUT_OF_SUPPORT.of())
                .or(() -> awaitedFix(node, member, minute)
                        .map(issue -> WaitText.KNOWN_ISSUE_HELD.of(issue.kb(), Message.english(issue.symptom()))));
    }

    /// The issue whose fix the machine waits for, without any update for this month; empty if there is none.
    public Optional<KnownIssue> awaitedFix(Node node, Member member, long minute) {
        if (!(plan.monthAt(member.product(), minute) instanceof Regular month)) {
            return Optional.empty();
        }
        Query query =
                new Query(node, member, 0, minute, plan.row(member.product(), node.kb()), gates(node, minute), null);
        SelectedUpdate own = of(month, query);
        return Optional.ofNullable(own)
                .filter(update -> newer(update.row(), query))
                .flatMap(update -> issueRules(query).against(update.row().release(), update.reason() == Due.CATCH_UP))
                .filter(issue -> new UpdateSelector(plan, entitlements, RingGate.ALL)
                                .outOfBand(plan.offers(member.product()), query)
                        == null);
    }

    /// The cumulative strategy has nothing to wait for.
    private boolean holds(Query query) {
        return plan.definition().policy().holds(query.member().product())
                && plan.definition().strategy().hotpatches();
    }

    private static boolean newer(Dated row, Query query) {
        return query.installed() == null || row.appears() > query.installed().appears();
    }

    /// Out-of-band releases of one day follow each other by KB; a regular one of that day contains them.
    private static boolean follows(Dated row, Dated installed) {
        if (installed == null || row.appears() != installed.appears()) {
            return installed == null || row.appears() > installed.appears();
        }
        return installed.release().kind() == Kind.OUT_OF_BAND
                && row.release().kb().compareTo(installed.release().kb()) > 0;
    }
}
