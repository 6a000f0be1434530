package io.hotfleet.planner.decision;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Command.Action;
import io.hotfleet.planner.machine.ComponentPatches;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.selection.LiveSelector;
import io.hotfleet.planner.selection.OtherRules;
import io.hotfleet.planner.selection.Reinstatements;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.selection.WithoutRings;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.Work;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds the work that one node has, whatever its window and its cluster's quorum allow.
@NullMarked
final class WorkSelector {
    private final FleetPlan plan;
    private final UpdateSelector selector;
    private final LiveSelector selections;
    private final RestartRules rules;
    private final Health health;
    private final UpdateOrder order;

    WorkSelector(UpdateSelector selector, RestartRules rules) {
        this.plan = selector.plan();
        this.selector = selector;
        this.selections = new LiveSelector(selector);
        this.rules = rules;
        this.health = new Health(plan, selector.ringGate(), rules.restraints());
        this.order = new UpdateOrder(selector, rules, health);
    }

    /// Null if the node has nothing of this kind to do.
    @Nullable
    Work work(UnitSnapshot unit, int index, long minute, Action action) {
        Node node = unit.nodes().get(index);
        Member member = unit.unit().members().get(index);
        return switch (action) {
            case FIX ->
                (node.fix() == Node.Fix.PENDING && !node.hasGivenUp(Action.FIX))
                                || node.marks().isRequested(RequestAction.RESTART, minute)
                        ? new Work(member, action, null, null, null)
                        : null;
            case UNINSTALL ->
                plan.removes(member.product(), node.kb()) && !takesFix(unit, node, member, minute)
                        ? new Work(member, action, node.kb(), null, removalDoubt(node, member, minute))
                        : null;
            case INSTALL ->
                retriesRemoval(node, member)
                        ? null
                        : unlessInTheWay(installation(unit, node, member, minute), node, member, minute);
            // It is no work for an update; see Reconnections.
            case RECONNECT -> null;
        };
    }

    @Nullable
    Obstacle harm(UnitSnapshot unit, Member member, SelectedUpdate update, long minute) {
        Optional<ColumnQuestion> question =
                TableFindings.of(plan.definition().policy().tables()).questionHolding(member.name());
        if (question.isPresent()) {
            return new Obstacle(
                    WaitCode.QUESTION_OPEN,
                    WaitText.QUESTION_IS_OPEN.of(
                            member.name(), question.get().headings().getFirst()));
        }
        Obstacle harm = health.obstacle(unit, member, update, rules.related());
        harm = harm == null ? uncleared(unit, member, update, minute) : harm;
        return harm == null ? order.obstacle(unit, member, update, minute) : harm;
    }

    private @Nullable Obstacle uncleared(UnitSnapshot unit, Member member, SelectedUpdate update, long minute) {
        RingGate gates = selector.ringGate();
        Clearance clearance = gates.of(gates.part(update.offer(), update.kb()))
                .map(RolloutGates.Entry::clearance)
                .orElse(Clearance.NONE);
        Node node = unit.node(member.number());
        if (clearance.holdsNothing() || new Reinstatements(plan, gates).includes(node, update)) {
            return null;
        }
        Offer.Dated has = plan.row(member.product(), node.kb());
        int ring = unit.unit().ring();
        boolean skipsPilots =
                node.marks().isRequested(new RequestStep(Action.INSTALL, update.kb(), update.restart()), minute)
                        || gates.releases(update.offer().rollout(), member.number())
                        || gates.leavesPilots(
                                gates.part(update.offer(), update.kb()), member, update.kb(), update.restart(), minute);
        Obstacle obstacle = clearance.obstacle(ring, member, update.kb(), has == null ? 0 : has.appears(), skipsPilots);
        if (obstacle != null || skipsPilots) {
            return obstacle;
        }
        Obstacle untried = clearance.untriedRole(ring, member);
        return untried != null ? untried : clearance.otherProduct(ring, member, gates.isAssigned(unit.unit()));
    }

    /// A request frees only the updates that were confirmed from the rings.
    private @Nullable Work installation(UnitSnapshot unit, Node node, Member member, long minute) {
        Work begun = awaitingRestart(unit, node, member, minute);
        Work usual = isFree(begun) ? begun : expeditedFirst(unit, node, member, minute);
        Work early = node.marks().isRequested(RequestAction.UPDATE, minute)
                ? installation(WithoutRings.selector(selector, false), unit, node, member, minute)
                : null;
        return early != null && early.isRequested(node, minute) && (isFree(early) || !isFree(usual)) ? early : usual;
    }

    /// An update that lacks only its restart is finished first, because Windows installs no hotpatch before that.
    private @Nullable Work awaitingRestart(UnitSnapshot unit, Node node, Member member, long minute) {
        Mark.Event deferred = node.marks().owesRestart() ? node.marks().first(Mark.Kind.DEFERRED) : null;
        return deferred == null
                ? null
                : installation(selector.among(offer -> offer.has(deferred.kb())), unit, node, member, minute);
    }

    /// An update that the machine cannot take must not keep others from it: a later one may be the fix, and an earlier
    /// one may have been approved.
    @Nullable
    Work installation(UpdateSelector from, UnitSnapshot unit, Node node, Member member, long minute) {
        Selection first = new LiveSelector(from)
                .select(node, member, unit.unit().ring(), minute)
                .orElse(null);
        if (first == null) {
            return null;
        }
        if (node.marks().has(Mark.Kind.SUPERSEDED, first.update().kb())) {
            // The retry of a superseded update must not use up the window in which its successor could be installed.
            Work successor = new LiveSelector(from.among(
                            offer -> offer.index() > first.update().offer().index()
                                    && node.marks().hasIn(Mark.Kind.SUCCESSOR, offer)))
                    .select(node, member, unit.unit().ring(), minute)
                    .map(selection -> judged(unit, node, member, selection, minute))
                    .orElse(null);
            if (isFree(successor)) {
                return successor;
            }
        }
        Work work = judged(unit, node, member, first, minute);
        if (!selector.ringGate().hasRollouts() || first.doubt() != null || isFree(work)) {
            return work;
        }
        boolean unapproved =
                work != null && work.doubt() != null && work.doubt().code() == WaitCode.APPROVAL;
        for (Selection next = first; next != null; ) {
            int index = next.update().offer().index();
            next = new LiveSelector(from.among(offer -> unapproved ? offer.index() < index : offer.index() > index))
                    .select(node, member, unit.unit().ring(), minute)
                    .orElse(null);
            Work other = next == null ? null : judged(unit, node, member, next, minute);
            if (isFree(other)) {
                return other;
            }
            work = work == null ? other : work;
        }
        return work;
    }

    /// An expedited release does not queue behind an earlier one that it contains, and that may wait for its window.
    private @Nullable Work expeditedFirst(UnitSnapshot unit, Node node, Member member, long minute) {
        Work usual = installation(selector, unit, node, member, minute);
        if (selector.ringGate().expedited().isEmpty() || usual == null || usual.selected() == null) {
            return usual;
        }
        int index = usual.selected().offer().index();
        // One that passes a freeze goes first, because the others may have to wait for its end.
        for (boolean passing : new boolean[] {true, false}) {
            Work urgent = installation(
                    selector.among(offer -> {
                        Expedite expedite = selector.ringGate().expedite(offer.rollout(), member.number());
                        return offer.index() >= index && expedite != null && (!passing || expedite.freezesBefore() > 0);
                    }),
                    unit,
                    node,
                    member,
                    minute);
            if (urgent != null && isFree(urgent) && (usual.restart() || !urgent.restart())) {
                return urgent;
            }
        }
        return usual;
    }

    private static boolean isFree(@Nullable Work work) {
        return work != null && work.doubt() == null;
    }

    private @Nullable Work judged(UnitSnapshot unit, Node node, Member member, Selection selection, long minute) {
        SelectedUpdate update = selection.update();
        if (node.hasGivenUp(update.kb())) {
            return null;
        }
        Obstacle doubt = selection.doubt();
        if (doubt == null && selector.ringGate().hasRollouts()) {
            doubt = objection(unit, member, update, minute).orElse(null);
        }
        return new Work(member, Action.INSTALL, update.kb(), update, doubt);
    }

    /// What speaks against an update that has been chosen: a missing approval, or else [#harm].
    Optional<Obstacle> objection(UnitSnapshot unit, Member member, SelectedUpdate update, long minute) {
        return rules.restraints()
                .missingApproval(update.offer(), plan.definition().policy())
                .filter(reason ->
                        !new Reinstatements(plan, selector.ringGate()).includes(unit.node(member.number()), update))
                .map(reason -> new Obstacle(WaitCode.APPROVAL, reason))
                .or(() -> Optional.ofNullable(harm(unit, member, update, minute)));
    }

    /// Whether a later update can replace the undone one now, which saves the restart of the removal.
    private boolean takesFix(UnitSnapshot unit, Node node, Member member, long minute) {
        Work work = node.failure() == null ? installation(unit, node, member, minute) : null;
        return work != null
                && isFree(work)
                && work.selected() != null
                && !node.marks().has(Mark.Kind.DEFERRED, work.kb())
                && (plan.isCumulative(member.product(), node.kb())
                        ? plan.isCumulative(member.product(), work.kb())
                                && !node.marks().isRequested(RequestAction.UNDO, minute)
                        : !work.restart()
                                && ComponentPatches.replaces(
                                        work.selected().row(), plan.row(member.product(), node.kb())));
    }

    /// A node keeps only its last failure. If a removal and an installation took turns at failing, neither would
    /// ever wait for its retry.
    private boolean retriesRemoval(Node node, Member member) {
        return node.failure() != null
                && node.failure().action() == Action.UNINSTALL
                && !node.failure().exhausted()
                && plan.removes(member.product(), node.kb());
    }

    private @Nullable Obstacle removalDoubt(Node node, Member member, long minute) {
        return RemovalObstacles.of(plan, node, member, node.kb(), minute);
    }

    /// A hotpatch on top of an undone baseline would make that impossible to remove.
    private @Nullable Work unlessInTheWay(@Nullable Work work, Node node, Member member, long minute) {
        return work != null
                        && plan.removes(member.product(), node.kb())
                        && plan.isCumulative(member.product(), node.kb())
                        && !plan.isCumulative(member.product(), work.kb())
                        && removalDoubt(node, member, minute) == null
                ? null
                : work;
    }

    /// Who would have work, but cannot be reached; null if nobody.
    @Nullable
    Obstacle missing(UnitSnapshot snapshot, long minute) {
        for (int i = 0; i < snapshot.nodes().size(); i++) {
            Node node = snapshot.nodes().get(i);
            Member member = snapshot.unit().members().get(i);

            boolean isBackSoon = node.marks().restartsWithHost();
            if (!node.online() && !isBackSoon) {
                if (plan.removes(member.product(), node.kb())) {
                    return new Obstacle(WaitCode.NODE_DOWN, WaitText.REMOVES_WHEN_BACK.of(member.name(), node.kb()));
                }
                Optional<String> selected = selections
                        .select(node, member, snapshot.unit().ring(), minute)
                        .map(next -> next.update().kb())
                        .or(() -> new OtherRules(plan, selector.ringGate())
                                .owed(node, member).stream()
                                        .map(OtherLedger.Entry::kb)
                                        .findFirst());
                if (selected.isPresent()) {
                    return new Obstacle(
                            WaitCode.NODE_DOWN, WaitText.INSTALLS_WHEN_BACK.of(member.name(), selected.get()));
                }
            }
        }
        return plan.definition().live() ? superseded(snapshot) : null;
    }

    private static @Nullable Obstacle superseded(UnitSnapshot unit) {
        for (Node node : unit.nodes()) {
            Mark.Event old = node.marks().first(Mark.Kind.SUPERSEDED);
            if (old != null) {
                return new Obstacle(
                        WaitCode.SUPERSEDED,
                        WaitText.REPLACED_BY.of(
                                unit.unit().member(node.machine()).name(),
                                Objects.requireNonNull(old.kb()),
                                node.marks().kbs(Mark.Kind.SUCCESSOR).distinct().collect(Collectors.joining(", "))));
            }
        }
        return null;
    }
}
