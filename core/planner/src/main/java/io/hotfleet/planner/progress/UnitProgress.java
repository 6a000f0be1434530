package io.hotfleet.planner.progress;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.decision.Health;
import io.hotfleet.planner.machine.AwaitedGuests;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.ComponentPatches;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.selection.CumulativeChoice;
import io.hotfleet.planner.selection.ExtendedSupport;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.wait.Evidence;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Where one unit stands in one rollout.
///
/// @param offer null if the rollout's releases are no longer offered
@NullMarked
public record UnitProgress(
        UnitReader reader,
        UnitReader.Facts facts,
        Rollout rollout,
        @Nullable Offer offer) {

    private static final Set<WaitCode> RESTRAINTS = Set.of(WaitCode.FLEET_PAUSED, WaitCode.HOLD, WaitCode.APPROVAL);

    public enum Stage {
        DONE,
        PENDING,
        FAILED,
        GIVEN_UP,
        NOT_OFFERED,
        SKIPPED,
        SUPERSEDED
    }

    /// The unit's share of its ring's counts. The rollout of an out-of-band release has only the machines that it is
    /// for.
    public RolloutProgress.Ring tally() {
        return UnitTally.of(this);
    }

    /// What blocks the unit, whichever rollout it has work for. A node that went down in the middle of its command
    /// blocks it, too: the unit begins nothing else, and may wait for ever.
    public Optional<Obstacle> held() {
        Command open = facts.snapshot().state().open();
        if (open != null && !facts.snapshot().node(open.machine()).online()) {
            return Optional.of(new Obstacle(
                    WaitCode.NODE_DOWN,
                    WaitText.DOWN_WITHOUT_RESULT.of(
                            unit().member(open.machine()).name(), open.subject())));
        }
        return (open == null ? blocked() : Optional.<Obstacle>empty()).or(() -> Optional.ofNullable(facts.held())
                .filter(held ->
                        held.code() != WaitCode.ROLLOUT_HELD || reader.gates().isAnyHeldForHarm()));
    }

    /// Whether the machine with the unit's command is down, and its result is not yet overdue.
    boolean isRestartingInTime() {
        Command open = facts.snapshot().state().open();
        return open != null
                && open.restart()
                && !facts.snapshot().node(open.machine()).online()
                && reader.deadline(open) > reader.minute();
    }

    /// Whether a suspicion keeps the update from a machine, while the unit shows only an operator's restraint, or that
    /// one node defers its commands.
    boolean hidesSuspicion() {
        Clearance clearance = rollout.clearance();
        if (clearance.suspicion() == null || !(isRestrained() || hasDeferrals())) {
            return false;
        }
        return members().stream().anyMatch(member -> {
            Offer.Dated has = reader.plan()
                    .row(
                            member.product(),
                            facts.snapshot().node(member.number()).kb());
            int batch = reader.in().topology().batchOf(member.number());
            return rollout.rings().isOpen(unit().ring(), batch)
                    && stage(member) == Stage.PENDING
                    && clearance.suspects(unit().ring(), member, has == null ? 0 : has.appears());
        });
    }

    private boolean isRestrained() {
        Obstacle held = facts.held();
        return held != null && RESTRAINTS.contains(held.code());
    }

    private boolean hasDeferrals() {
        return members().stream().anyMatch(member -> marks(member).deferrals() != null);
    }

    /// The block that keeps the first of its machines from the rollout's update. Such a machine stays pending, so that
    /// no further ring opens while the block lasts.
    private Optional<Obstacle> blocked() {
        Blocks blocks = reader.plan().blocks();
        Offer target = offer;
        if (target == null || blocks.isEmpty() || rollout.state().undoes()) {
            return Optional.empty();
        }
        return members().stream()
                .filter(this::covers)
                .flatMap(member -> reader.towards(target, facts.snapshot().node(member.number()), member).stream())
                .flatMap(step -> blocks.reason(step.update().kb()).stream())
                .findFirst()
                .map(reason -> new Obstacle(WaitCode.BLOCKED, withBuildHint(reason)));
    }

    /// Adds why a hotpatch without a build number waits for an earlier one, if it does.
    Message withBuildHint(Message reason) {
        if (!(offer instanceof Offer.OutOfBand fix)) {
            return reason;
        }
        return members().stream()
                .flatMap(
                        member -> ComponentPatches.prerequisite(
                                reader.plan(), member, facts.snapshot().node(member.number()), fix.row())
                                .stream())
                .findFirst()
                .map(first -> WaitText.BUILD_NUMBER_MISSING.of(
                        reason,
                        fix.row().release().kb(),
                        first.hotpatch().release().kb()))
                .orElse(reason);
    }

    boolean hasUndoneUpdate(Member member) {
        return rollout.state().undoes()
                && isUndone(facts.snapshot().node(member.number()).kb());
    }

    /// Whether a command to install or remove the undone update is open.
    boolean isCommanded() {
        Command open = facts.snapshot().state().open();
        return open != null && isUndone(open.kb()) && members().contains(unit().member(open.machine()));
    }

    private boolean isUndone(@Nullable String kb) {
        return offer != null
                && rollout.undoneKb(reader.plan())
                        .filter(undone -> undone.equals(kb))
                        .isPresent();
    }

    /// What the unit waits for, given that its ring is open and it has machines to update.
    public Waiting waiting() {
        return new UnitWait(this).find();
    }

    /// What is wrong with the first of its unhealthy machines.
    Optional<Message> illness() {
        return members().stream()
                .flatMap(member ->
                        strongest(evidence(member))
                                .map(found -> CommonText.SPACED.of(member.name(), found.what()))
                                .stream())
                .findFirst();
    }

    /// The incidents of its machines that concern the rollout's releases.
    public List<Incident> incidents() {
        return members().stream().flatMap(this::incidents).toList();
    }

    /// Whether it is to try the update for others, but has failed or lost its window.
    public boolean isMissingPilot(Member member) {
        Blame blame = new Blame(this, member);
        Stage stage = stage(member);
        // A superseded pilot still tries the update, as a part of its successor.
        boolean isOut = (stage == Stage.PENDING || stage == Stage.SUPERSEDED)
                ? blame.isAbsent()
                : stage == Stage.FAILED || stage == Stage.GIVEN_UP;
        return isOut && (reader.in().policy().isPilotRing(unit().ring()) || blame.isAhead());
    }

    /// Whether a hold that does not let rings continue delays a machine that lacks the update. The holds on a host's
    /// guests delay its restart.
    public boolean isUnderClosingHold() {
        return members().stream()
                .filter(member -> stage(member) == Stage.PENDING)
                .flatMap(member -> Stream.concat(
                        facts.restraints().holdsOn(unit(), member, reader.in().policy()).stream(),
                        needsRestart(member) ? reader.holdsOnAffected(facts, member) : Stream.empty()))
                .anyMatch(hold -> !hold.letRingsContinue());
    }

    /// Whether a host before production, or one that stands in, has restarted with the update, and its virtual
    /// machines may yet count against that. A host that is down or has further work gets no verdict soon.
    boolean awaitsGuestsOfTrial() {
        if (!facts.snapshot().hasMarks()) {
            return false;
        }
        Command open = facts.snapshot().state().open();
        for (Node node : facts.snapshot().nodes()) {
            AwaitedGuests guests = node.marks().first(AwaitedGuests.class);
            if (guests == null || guests.kb() == null || !isOffered(guests.kb())) {
                continue;
            }
            boolean isTrial = unit().ring() < reader.in().policy().productionRing()
                    || rollout.clearance().ahead().contains(node.machine());
            boolean isAtRest = node.online() && (open == null || open.machine() != node.machine());
            if (isTrial && isAtRest && guests.pending().isHalfOrMore()) {
                return true;
            }
        }
        return false;
    }

    /// Whether one of its machines fails a check after the rollout's update, and no operator has decided about it.
    boolean failsCheck() {
        if (!facts.snapshot().hasMarks()) {
            return false;
        }
        return members().stream().anyMatch(member -> {
            Mark.Event check = marks(member).failedCheck();
            return check != null
                    && check.kb() != null
                    && isOffered(check.kb())
                    && Stream.of(Mark.Ruling.ACCEPTED, Mark.Ruling.EXCUSED, Mark.Ruling.SKIPPED)
                            .noneMatch(ruling -> isMarked(member, ruling));
        });
    }

    /// Whether the machine's next step towards the rollout's update is a restart.
    public boolean needsRestart(Member member) {
        return offer != null
                && stage(member) == Stage.PENDING
                && reader.towards(offer, facts.snapshot().node(member.number()), member)
                        .filter(step -> step.update().restart())
                        .isPresent();
    }

    /// Whether the rollout's hotpatch goes ahead without the machine, because a freeze keeps it from restarting.
    boolean isSpared(Member member) {
        return unit().ring() >= Expedite.firstSparedRing(rollout.rings().expedite()) && needsRestart(member);
    }

    /// The freeze that keeps the machine from its next step in this rollout now.
    public Optional<FreezeCalendar.Period> freeze(Member member) {
        return freezes(member)
                .during(unit().ring(), reader.minute(), reader.minute() + 1)
                .or(() -> sparingFreeze(member));
    }

    Optional<FreezeCalendar.Period> sparingFreeze(Member member) {
        return Expedite.sparingFreeze(
                        rollout.rings().expedite(), reader.plan().freezes(), unit().ring(), reader.minute())
                .filter(unused -> needsRestart(member));
    }

    /// The freezes that the machine's next step in this rollout may not pass.
    FreezeCalendar freezes(Member member) {
        Expedite expedite = reader.gates().expedite(rollout.key().id().value(), member.number());
        long passed = expedite == null ? 0 : expedite.freezesPassed(needsRestart(member), reader.minute());
        String has = facts.snapshot().node(member.number()).kb();
        return reader.plan()
                .freezes()
                .passing(Math.max(passed, reader.plan().blocks().freezesPassed(has)));
    }

    /// Its machines of the rollout's product.
    public List<Member> members() {
        List<Member> members = new ArrayList<>(unit().members());
        members.removeIf(member -> !member.product().equals(rollout.key().product()));
        return members;
    }

    /// False if the month has two rollouts, and the machine belongs to the other one. One that has moved on to a later
    /// release with a restart may have belonged to either.
    public boolean covers(Member member) {
        Offer cumulative = offer == null || offer.isApart()
                ? offer
                : reader.gates().apart(offer).orElse(null);
        if (offer == null || cumulative == null) {
            return true;
        }
        Node node = facts.snapshot().node(member.number());
        Offer.Dated has = reader.plan().row(member.product(), node.kb());
        boolean movedOn = isDone(member, node)
                && !cumulative.has(node.kb())
                && !has.release().patchesInMemory();
        return movedOn || offer.isApart() == reader.isFor(cumulative, node, member);
    }

    public Stage stage(Member member) {
        if (!covers(member)) {
            return Stage.NOT_OFFERED;
        }
        Node node = facts.snapshot().node(member.number());
        if (isDone(member, node)) {
            return reader.mayCountOthers(node) ? stageOfOthers(member, node) : Stage.DONE;
        }
        if (offer == null) {
            return Stage.PENDING;
        }
        if (wasRemoved(member) || cameBackWithout(member)) {
            return Stage.GIVEN_UP;
        }
        if (isMarked(member, Mark.Ruling.SKIPPED) || isSparedAfterUndo(member)) {
            return Stage.SKIPPED;
        }
        if (hasMarkOfOffer(member, Mark.Kind.SUPERSEDED)) {
            return Stage.SUPERSEDED;
        }
        Optional<String> next =
                reader.towards(offer, node, member).map(step -> step.update().kb());
        Node.Failure failure = node.failure();
        if (failure != null
                && failure.update() != null
                && (isOffered(failure.update()) || next.equals(Optional.of(failure.update())))) {
            return failure.exhausted() ? Stage.GIVEN_UP : Stage.FAILED;
        }
        if (failure != null && failsLaterRelease(member, failure) && has(member, Incident.Kind.FAILED)) {
            // Otherwise one broken machine would leave a rollout open for every month.
            return Stage.GIVEN_UP;
        }
        if (next.isPresent()) {
            return Stage.PENDING;
        }
        // No later month reaches such a server either, so its rollouts would stay open for ever.
        return isOutOfSupport(member) ? Stage.SKIPPED : Stage.NOT_OFFERED;
    }

    boolean isOutOfSupport(Member member) {
        return offer != null
                && ExtendedSupport.isNeededFor(offer)
                && ExtendedSupport.of(
                                facts.snapshot().node(member.number()),
                                reader.in().selector(reader.gates()).entitlements(),
                                reader.minute())
                        == ExtendedSupport.NONE;
    }

    private boolean failsLaterRelease(Member member, Node.Failure failure) {
        Offer.Dated failed = failure.update() == null ? null : reader.plan().row(member.product(), failure.update());
        return failed != null && failed.appears() > rollout.appeared();
    }

    /// An other update that has failed counts for the failure gate. One that is merely owed does not keep the Windows
    /// update from the next ring.
    private Stage stageOfOthers(Member member, Node node) {
        List<OtherLedger.Entry> failed = reader.others().wanted(node, member).stream()
                .filter(update -> update.hasFailed() && wasTriedHere(update))
                .toList();
        if (failed.isEmpty() || isMarked(member, Mark.Ruling.SKIPPED)) {
            return Stage.DONE;
        }
        return Collections.disjoint(failed, owedOthers(member)) ? Stage.GIVEN_UP : Stage.FAILED;
    }

    /// The other updates that this rollout has yet to install on the machine with a command of their own.
    public List<OtherLedger.Entry> owedOthers(Member member) {
        Node node = facts.snapshot().node(member.number());
        List<OtherLedger.Entry> owed = reader.others().owed(node, member);
        return owed.isEmpty()
                        || reader.others().carrier(node, member).orElseThrow().equals(offer)
                ? owed
                : List.of();
    }

    private boolean wasTriedHere(OtherLedger.Entry update) {
        return offer != null
                && update instanceof OtherLedger.Tried tried
                && tried.rollout().equals(offer.skippedAs());
    }

    boolean owesOthers() {
        return reader.hasOwnCommands()
                && members().stream().anyMatch(member -> !owedOthers(member).isEmpty());
    }

    /// The evidence that may start an undo. It excludes what an other update may have caused, and a removal that may
    /// have been a return to a snapshot.
    public List<Evidence> ownEvidence(Member member) {
        boolean alone = marks(member).others().entries().stream().noneMatch(this::wasTriedHere);
        return evidence(member).stream()
                .filter(one -> one.weight() != Evidence.Weight.MALFUNCTION)
                .filter(one -> one.weight() == Evidence.Weight.REMOVAL
                        ? !marks(member).has(Mark.Kind.FOUND_GONE, one.kb())
                        : alone)
                .toList();
    }

    /// Whoever has a release that appeared then or later has what the rollout brings. Out-of-band releases of one day
    /// follow each other by KB.
    public boolean isDone(Member member, Node node) {
        Offer chosen = CumulativeChoice.of(reader.plan(), node, member.product(), reader.minute());
        if (chosen != null && offer != null && chosen.index() == offer.index()) {
            return false;
        }
        Offer.Dated has = reader.plan().row(member.product(), node.kb());
        long appeared = offer == null ? rollout.appeared() : offer.appears();
        if (has == null || has.appears() != appeared) {
            return has != null && has.appears() > appeared;
        }
        String own = rollout.key().kb();
        return own == null
                || has.release().kind() != Release.Kind.OUT_OF_BAND
                || has.release().kb().compareTo(own) >= 0;
    }

    /// Why the machine is unhealthy in this rollout, including what an operator has accepted.
    public List<Evidence> evidence(Member member) {
        if (!marks(member).mayConcernHealth()) {
            return List.of();
        }
        Command open = facts.snapshot().state().open();
        return new Health(reader.plan(), reader.gates(), facts.restraints())
                .evidence(
                        rollout.gate(reader.in().policy()),
                        facts.snapshot(),
                        member,
                        open != null && reader.deadline(open) <= reader.minute());
    }

    boolean hasRecovered(Member member, Evidence evidence) {
        return MachineConcern.hasRecovered(
                reader.plan(), member, facts.snapshot().node(member.number()), evidence.kb());
    }

    static Optional<Evidence> strongest(List<Evidence> all) {
        return all.stream().filter(evidence -> !evidence.accepted()).min(Comparator.comparing(Evidence::weight));
    }

    /// Whether the rollout's own update has harmed the machine, and no operator has accepted that.
    /// Trouble with an earlier or later update can stop the rollout, but is no reason to undo it.
    public boolean isAffectedByItsUpdate(Member member) {
        return ownEvidence(member).stream().anyMatch(one -> !one.accepted() && isOffered(one.kb()));
    }

    /// Whether it has crashed with the update since it was last accepted. That may become evidence only later, when
    /// the machine moves into a ring that is soaking.
    public boolean hasUnacceptedCrash(Member member) {
        return marks(member).entries().stream()
                .skip(marks(member)
                                .indexOf(
                                        Mark.Ruling.ACCEPTED, rollout.key().id().value())
                        + 1L)
                .anyMatch(mark -> mark instanceof Mark.Event event
                        && event.kind().isCrash()
                        && event.kb() != null
                        && isOffered(event.kb()));
    }

    public boolean isMarked(Member member, Mark.Ruling kind) {
        return marks(member)
                .has(
                        kind,
                        kind == Mark.Ruling.SKIPPED && offer != null
                                ? offer.skippedAs()
                                : rollout.key().id().value());
    }

    /// Whether only the undo of a later update keeps this rollout from restarting the machine.
    public boolean isSparedAfterUndo(Member member) {
        Node node = facts.snapshot().node(member.number());
        return node.marks().has(Mark.Kind.UNDONE)
                && offer != null
                && reader.towards(offer, node, member).isEmpty()
                && reader.towards(offer, node.with(node.marks().without(Mark.Kind.UNDONE)), member)
                        .isPresent();
    }

    public boolean wasRemoved(Member member) {
        return hasMarkOfOffer(member, Mark.Kind.REMOVED);
    }

    boolean cameBackWithout(Member member) {
        return hasMarkOfOffer(member, Mark.Kind.RETURNED_WITHOUT);
    }

    private boolean hasMarkOfOffer(Member member, Mark.Kind kind) {
        Marks marks = marks(member);
        if (offer != null && marks.has(kind)) {
            for (Offer.Dated row : offer.rows()) {
                if (marks.has(kind, row.release().kb())
                        && isOffered(row.release().kb())) {
                    return true;
                }
            }
        }
        return false;
    }

    private Marks marks(Member member) {
        return facts.snapshot().node(member.number()).marks();
    }

    boolean has(Member member, Incident.Kind kind) {
        return facts.incidents().containsKey(member.number())
                && incidents(member).anyMatch(incident -> incident.kind() == kind);
    }

    private Stream<Incident> incidents(Member member) {
        return facts.incidents().getOrDefault(member.number(), List.of()).stream()
                .filter(incident -> isOffered(incident.kb())
                        || Optional.ofNullable(marks(member).others().get(incident.kb()))
                                .filter(this::wasTriedHere)
                                .isPresent());
    }

    private boolean isOffered(String kb) {
        return offer != null && reader.gates().covers(offer, kb);
    }

    private Unit unit() {
        return facts.snapshot().unit();
    }
}
