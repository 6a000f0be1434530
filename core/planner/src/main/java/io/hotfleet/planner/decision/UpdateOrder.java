package io.hotfleet.planner.decision;

import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.selection.LiveSelector;
import io.hotfleet.planner.selection.Reinstatements;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Evidence;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps an update from a machine until those that come first in the order are done and healthy. [RelatedMachines]
/// keeps their restarts apart. An instance serves one round or request, during which no machine reports.
@NullMarked
final class UpdateOrder {
    private static final int DEFERRING_MINUTES = 30;

    private final UpdateSelector selector;
    private final RestartRules rules;
    private final Health health;

    /// Thousands of machines can wait for the same ones.
    private final Map<Question, Optional<Obstacle>> answers = new HashMap<>();

    private record Question(List<Integer> first, String rollout, long minute) {}

    UpdateOrder(UpdateSelector selector, RestartRules rules, Health health) {
        this.selector = selector;
        this.rules = rules;
        this.health = health;
    }

    @Nullable
    Obstacle obstacle(UnitSnapshot unit, Member member, SelectedUpdate update, long minute) {
        List<List<Integer>> firsts = rules.related().firsts(member.number());
        if (firsts.isEmpty() || isPartOfUndo(unit.node(member.number()), member, update)) {

            return null;
        }
        return firsts.stream()
                .flatMap(first -> answers
                        .computeIfAbsent(
                                new Question(first, update.offer().rollout(), minute),
                                absent -> unfinished(first, update.offer(), minute, selector.ringGate()))
                        .stream())
                .findFirst()
                .map(found -> new Obstacle(found.code(), WaitText.UPDATED_AFTER.of(member.name(), found.message())))
                .orElse(null);
    }

    /// A hotpatch that replaces an undone one, or that its removal has taken along.
    private boolean isPartOfUndo(Node node, Member member, SelectedUpdate update) {
        return (!update.restart() && selector.plan().removes(member.product(), node.kb()))
                || new Reinstatements(selector.plan(), selector.ringGate()).includes(node, update);
    }

    private Optional<Obstacle> unfinished(List<Integer> first, Offer wanted, long minute, RingGate gates) {
        for (int number : first) {
            UnitSnapshot unit = rules.related().units().unit(number);
            for (Member member : unit.unit().members()) {
                for (Offer offer : counterparts(wanted, member.product())) {
                    Offer part = new LiveSelector(selector)
                            .partFor(offer, unit.node(member.number()), member, minute, gates);
                    Optional<Obstacle> found = unfinished(unit, member, part, wanted, minute, gates);
                    if (found.isPresent()) {
                        return found;
                    }
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Obstacle> unfinished(
            UnitSnapshot unit, Member member, Offer offer, Offer wanted, long minute, RingGate gates) {
        Node node = unit.node(member.number());
        String id = gates.of(offer).map(RolloutGates.Entry::id).orElseGet(offer::rollout);
        if (node.marks().has(Mark.Ruling.SKIPPED, gates.skippedAs(offer)) || gates.isAborted(offer)) {
            return Optional.empty();
        }
        // Once the month has ended, an operator sees the wait only in the rollout of the out-of-band release.
        if (gates.isPast(offer) && node.marks().has(Mark.Ruling.SKIPPED, gates.skippedAs(wanted))) {
            return Optional.empty();
        }
        Optional<Evidence> harm = gates.of(offer).stream()
                .flatMap(rollout -> health.evidence(rollout, unit, member, false).stream())
                .filter(evidence -> evidence.blocksPeers() && offer.has(evidence.kb()))
                .findFirst();
        // The harm of a month does not hold back the out-of-band release that may fix it.
        if (harm.isPresent() && (wanted instanceof Offer.Regular || offer instanceof Offer.OutOfBand)) {
            return Optional.of(new Obstacle(
                    WaitCode.UNHEALTHY_PEER,
                    WaitText.FIRST_UNHEALTHY.of(member.name(), harm.get().what(), id)));
        }
        Optional<String> due = new LiveSelector(selector)
                .towards(offer, node, member, minute, gates)
                .map(step -> step.update().kb())
                .filter(kb -> !selector.plan().blocks().has(kb));
        if (due.isPresent()) {
            boolean isStuck = unit.nodes().stream().map(Node::marks).anyMatch(UpdateOrder::isStuck)
                    || isHeldHost(member, due.get());
            return Optional.of(
                    node.hasGivenUp(due.get())
                            ? new Obstacle(
                                    WaitCode.ORDER_FAILED, WaitText.FIRST_FAILED.of(member.name(), due.get(), id))
                            : new Obstacle(
                                    isStuck ? WaitCode.ORDER_FAILED : WaitCode.ORDER,
                                    WaitText.FIRST_PENDING.of(member.name(), due.get())));
        }
        // An agent returns its slot only when its health checks have passed.
        return rules.restraints()
                .slot(unit.unit())
                .filter(slot -> slot.machine().equals(member.name()))
                .map(slot -> new Obstacle(WaitCode.SLOT, WaitText.FIRST_HOLDS_SLOT.of(member.name())));
    }

    private boolean isHeldHost(Member member, String kb) {
        return rules.related().dependencies().hosts().isHeld(member.number())
                && selector.plan().isCumulative(member.product(), kb);
    }

    /// Those that wait for such a machine, or for its peers, delay their batch no more than it does.
    private static boolean isStuck(Marks marks) {
        Mark.Deferrals series = marks.deferrals();
        return marks.isReportOnly()
                || marks.has(Mark.Kind.MISSED_WINDOW)
                || (marks.has(Mark.Kind.SILENT) && !marks.has(Mark.Kind.OUTAGE) && !marks.isExcusedByHost())
                || (series != null && series.last() - series.first() >= DEFERRING_MINUTES);
    }

    /// What a machine of any product must have before another gets this offer. An out-of-band release contains its
    /// month, so a machine for which there is no such release must at least have that.
    private List<Offer> counterparts(Offer wanted, String product) {
        List<Offer> offers = selector.plan().offers(product);
        if (wanted instanceof Offer.Regular) {
            return offers.stream()
                    .filter(offer ->
                            offer instanceof Offer.Regular && offer.month().equals(wanted.month()))
                    .toList();
        }
        return Stream.concat(
                        offers.stream()
                                .filter(offer -> product.equals(wanted.product())
                                        ? offer.index() == wanted.index()
                                        : offer.appears() == wanted.appears()),
                        offers.reversed().stream()
                                .filter(offer -> offer instanceof Offer.Regular && offer.appears() <= wanted.appears())
                                .limit(1))
                .toList();
    }
}
