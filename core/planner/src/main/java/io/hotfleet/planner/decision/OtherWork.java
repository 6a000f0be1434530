package io.hotfleet.planner.decision;

import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger.Entry;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.OtherGate;
import io.hotfleet.planner.selection.OtherRules;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.Work;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Adds other updates to a node's Windows update, or makes work of them. An instance serves one round or request.
@NullMarked
final class OtherWork {

    private final OtherRules others;
    private final RestartRules rules;
    private final Health health;
    private final OtherGate gate;

    /// Thousands of machines can wait for the same ones.
    private final Map<List<Integer>, Optional<Member>> unfinishedFirsts = new HashMap<>();

    /// By unit, when the waits that were found for it end.
    private final Map<Integer, TreeSet<Long>> waitsEnd = new HashMap<>();

    OtherWork(UpdateSelector selector, RestartRules rules, OtherGate gate) {
        this.others = new OtherRules(selector.plan(), selector.ringGate());
        this.rules = rules;
        this.health = new Health(selector.plan(), selector.ringGate(), rules.restraints());
        this.gate = gate;
    }

    /// The restart waits while a first machine is trying one of the updates. Any longer wait would delay the Windows
    /// update, so then it goes ahead without. Under the default policy, it does not wait if that would cost the
    /// month.
    Work addedTo(Work restart, UnitSnapshot unit, long minute) {
        Member member = restart.member();
        Node node = unit.node(member.number());
        if (!others.gates().hasRoomForOthers(unit.unit().number(), minute)) {
            return restart;
        }
        List<Entry> admitted = new ArrayList<>();
        for (Entry update : others.wanted(node, member)) {
            if (update.isGivenUp()) {
                continue;
            }
            OtherGate.Closed closed = check(unit, member, update, true, minute);
            boolean isTrialTooLate = closed != null
                    && closed.until() < Minutes.NEVER
                    && !others.gates().canAwaitOthers(unit.unit().number(), minute, closed.until());
            if (closed == null || isTrialTooLate) {
                admitted.add(update);
            } else if (closed.until() < Minutes.NEVER && !restart.isRequested(node, minute)) {
                return restart.with(List.of(), closed.obstacle());
            }
        }
        return restart.with(admitted, null);
    }

    /// Null if the machine has nothing to install with a command of its own now. Updates that are about to be admitted
    /// are waited for, so that all share one restart.
    @Nullable
    Work own(UnitSnapshot unit, Member member, long minute) {
        List<Entry> due = due(unit, member, minute);
        List<Entry> admitted = new ArrayList<>();
        Obstacle waiting = null;
        Obstacle failed = null;
        for (Entry update : due) {
            OtherGate.Closed closed =
                    check(unit, member, update, isRequested(unit.node(member.number()), update, minute), minute);
            if (closed == null) {
                admitted.add(update);
            } else if (closed.obstacle().code() == WaitCode.OTHER_UPDATE) {
                waiting = closed.obstacle();
            } else {
                failed = closed.obstacle();
            }
        }
        if (!admitted.isEmpty()) {
            return judged(unit, member, admitted, waiting);
        }
        return due.isEmpty() ? null : judged(unit, member, due, failed == null ? waiting : failed);
    }

    /// The work of the unit's open command for other updates; null if that is no longer due as it was issued.
    @Nullable
    Work commanded(UnitSnapshot unit, long minute) {
        Command open = unit.state().open();
        Member member = unit.unit().member(open.machine());
        List<Entry> due = due(unit, member, minute).stream()
                .filter(update -> open.kbs().contains(update.kb()))
                .toList();
        Work work = due.size() < open.kbs().size() ? null : judged(unit, member, due, null);
        return work != null && work.restart() == open.restart() ? work : null;
    }

    /// An update of the open command that has been blocked or excluded, or is no longer offered.
    Optional<Obstacle> unwanted(UnitSnapshot unit) {
        Command open = unit.state().open();
        List<String> wanted = others
                .wanted(unit.node(open.machine()), unit.unit().member(open.machine()))
                .stream()
                .map(Entry::kb)
                .toList();
        return open.others().stream()
                .filter(kb -> !wanted.contains(kb))
                .findFirst()
                .map(kb -> new Obstacle(WaitCode.NOT_OFFERED, WaitText.NO_LONGER_OFFERED.of(kb)));
    }

    /// Call it after the unit's decision.
    long nextChange(Unit unit, long minute) {
        TreeSet<Long> ends = waitsEnd.isEmpty() ? null : waitsEnd.get(unit.number());
        return ends == null ? Minutes.NEVER : Objects.requireNonNullElse(ends.higher(minute), Minutes.NEVER);
    }

    /// That of the carrier. It shortens soaks, but lifts no window: whoever allows the restarts of a month does not
    /// expect them on the machines that take its hotpatch.
    @Nullable
    Expedite expedite(UnitSnapshot unit, Member member) {
        return others.gates().expedited().isEmpty()
                ? null
                : others.gates()
                        .expedite(
                                others.carrier(unit.node(member.number()), member)
                                        .orElseThrow()
                                        .rollout(),
                                member.number());
    }

    /// Why a requested update is not due, although the machine is owed it.
    Optional<Obstacle> delay(Node node, Member member, long minute) {
        List<Entry> requested = others.owed(node, member).stream()
                .filter(update -> isRequested(node, update, minute))
                .toList();
        if (requested.isEmpty()) {
            return Optional.empty();
        }
        Offer carrier = others.carrier(node, member).orElseThrow();
        if (others.gates().opens(carrier, 0) > minute) {
            return Optional.of(
                    new Obstacle(WaitCode.ROLLOUT_HALTED, RolloutReason.PAUSED_OR_STOPPED.of(carrier.rollout())));
        }
        return requested.stream()
                .map(Entry::retryAt)
                .min(Long::compare)
                .filter(retry -> retry > minute)
                .map(retry -> new Obstacle(WaitCode.RETRY, WaitText.RETRY_DUE.of(Minutes.instant(retry))));
    }

    /// A request frees only the updates that were confirmed, so those go without the rest.
    private List<Entry> due(UnitSnapshot unit, Member member, long minute) {
        Node node = unit.node(member.number());
        List<Entry> owed = others.owed(node, member);
        if (owed.isEmpty()) {
            return owed;
        }
        owed.forEach(update -> waitEnds(unit, update.retryAt()));
        List<Entry> ready =
                owed.stream().filter(update -> update.retryAt() <= minute).toList();
        List<Entry> requested = ready.stream()
                .filter(update -> isRequested(node, update, minute))
                .toList();
        Offer carrier = others.carrier(node, member).orElseThrow();
        if (requested.isEmpty()) {
            return others.gates().opens(carrier, unit.unit().ring(), member) <= minute ? ready : List.of();
        }
        return others.gates().opens(carrier, 0) <= minute ? requested : List.of();
    }

    private static boolean isRequested(Node node, Entry update, long minute) {
        return node.marks().hasRequest() && node.marks().isRequested(RequestStep.of(update), minute);
    }

    private OtherGate.@Nullable Closed check(
            UnitSnapshot unit, Member member, Entry update, boolean skipsRings, long minute) {
        OtherGate.Closed closed =
                gate.check(unit.unit(), member, update, skipsRings, skipsRings ? null : expedite(unit, member), minute);
        if (closed != null) {
            waitEnds(unit, closed.until());
        }
        return closed;
    }

    private void waitEnds(UnitSnapshot unit, long minute) {
        waitsEnd.computeIfAbsent(unit.unit().number(), absent -> new TreeSet<>())
                .add(minute);
    }

    private Work judged(UnitSnapshot unit, Member member, List<Entry> updates, @Nullable Obstacle closed) {
        String kb = updates.getFirst().kb();
        Offer carrier = others.carrier(unit.node(member.number()), member).orElseThrow();
        Obstacle doubt = rules.restraints()
                .missingApproval(carrier, rules.fleet().policy())
                .map(reason -> new Obstacle(WaitCode.APPROVAL, reason))
                .or(() -> Optional.ofNullable(health.obstacle(unit, member, carrier, kb, rules.related())))
                .or(() -> order(member))
                .orElse(closed);
        return new Work(member, Command.Action.INSTALL, kb, null, null).with(updates, doubt);
    }

    private Optional<Obstacle> order(Member member) {
        return rules.related().firsts(member.number()).stream()
                .flatMap(first -> unfinishedFirsts.computeIfAbsent(first, this::owing).stream())
                .findFirst()
                .map(first ->
                        new Obstacle(WaitCode.ORDER, WaitText.OTHER_UPDATE_ORDER.of(member.name(), first.name())));
    }

    private Optional<Member> owing(List<Integer> units) {
        return units.stream()
                .map(rules.related().units()::unit)
                .flatMap(unit -> unit.unit().members().stream()
                        .filter(member ->
                                !others.owed(unit.node(member.number()), member).isEmpty()))
                .findFirst();
    }
}
