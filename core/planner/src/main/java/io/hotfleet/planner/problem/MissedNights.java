package io.hotfleet.planner.problem;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.PlannedNights;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the machines that got no command in their night, because the work before them took too long.
///
/// A machine's night is the one that [PlannedNights] gives it, counted from the window in which a ring really began.
/// Approvals, pilots and other products delay that beginning, and rings, batches and large clusters may need several
/// windows by design; none of that is a missed night.
@NullMarked
final class MissedNights {
    /// By rollout and ring, when work began.
    private final Map<RolloutId, NavigableMap<Integer, Long>> begun = new HashMap<>();

    /// By host, when it got the update; NEVER while it may be waiting for its guests. Whatever follows it counts from
    /// then.
    private final Map<RingOfRollout, Map<Integer, Long>> hostsDone = new HashMap<>();

    private record RingOfRollout(RolloutId rollout, int ring) {}

    /// The machines that only wait for their turn.
    private final Map<Queue, BitSet> waiting = new HashMap<>();

    /// @param readyFrom no earlier night was theirs, because they had not joined the fleet or their role was untried
    private record Queue(RolloutId rollout, PlannedNights.Batch batch, boolean clustered, long readyFrom) {}

    private record Miss(Message why, MaintenanceWindow.Span night) {}

    static Problem problem(LiveView in, Unit unit, Member member, Message why, MaintenanceWindow.Span night) {
        long next = FreezeCalendar.of(in.policy())
                .open(unit.window(), unit.ring(), in.minute())
                .start();
        // A window that is open now keeps its start, so that the text does not change each minute.
        long start = next <= in.minute() ? unit.window().at(next).start() : next;
        Message detail = ProblemText.MISSED_UNTIL.of(why, Minutes.instant(start));
        return Problem.of(
                        ProblemKind.WINDOW_MISSED,
                        "",
                        ProblemText.CAUSE_NIGHT_MISSED.of(),
                        ProblemText.DO_AWAIT_NEXT_WINDOW.of())
                .on(1, List.of(new Problem.Affected(member.name(), detail, 0)))
                .from(night.end());
    }

    /// @param untroubled whether no other problem explains the machine's delay
    void read(UnitProgress progress, Member member, boolean untroubled) {
        LiveView in = progress.reader().in();
        Rollout rollout = progress.rollout();
        if (!(progress.offer() instanceof Offer.Regular offer)
                || in.policy().installer() == Policy.Installer.EXTERNAL) {
            return;
        }
        Unit unit = progress.facts().snapshot().unit();
        Node node = progress.facts().snapshot().node(member.number());
        MaintenanceWindow window = unit.window();
        long installed = node.marks().installedAt();
        if (mayAwaitGuests(in.topology(), unit, member)) {
            readHost(progress, member, offer.has(node.kb()) ? installed : 0);
            return;
        }
        if (offer.has(node.kb()) && installed > 0) {
            long start = window == null ? installed : window.at(installed - 1).start();
            begun.computeIfAbsent(rollout.key().id(), absent -> new TreeMap<>())
                    .merge(unit.ring(), Math.min(start, installed), Math::min);
        } else if (window != null && untroubled && awaitsOnlyTurn(progress, member)) {
            Queue queue = new Queue(
                    rollout.key().id(),
                    new PlannedNights.Batch(
                            unit.ring(),
                            in.topology().batch(unit.number()),
                            window,
                            unit.members().size(),
                            in.topology().dependencies().hasUnit(unit.number())),
                    unit.members().size() > 1,
                    readyFrom(progress, member));
            waiting.computeIfAbsent(queue, absent -> new BitSet()).set(member.number());
        }
    }

    /// Such a host has no night of its own, because it may wait for the windows of its guests.
    private static boolean mayAwaitGuests(Topology topology, Unit unit, Member member) {
        return topology.dependencies().hosts().guestsOf(member.number()).stream()
                .map(carried -> topology.window(carried.guest().unit()))
                .anyMatch(window -> window != null && !window.equals(unit.window()));
    }

    /// @param installed when it got the update; 0 if it has not
    private void readHost(UnitProgress progress, Member host, long installed) {
        Map<Integer, Long> byHost = hostsDone.computeIfAbsent(
                new RingOfRollout(
                        progress.rollout().key().id(),
                        progress.facts().snapshot().unit().ring()),
                absent -> new HashMap<>());
        byHost.put(host.number(), progress.needsRestart(host) ? Minutes.NEVER : installed);
    }

    private static boolean awaitsOnlyTurn(UnitProgress progress, Member member) {
        Unit unit = progress.facts().snapshot().unit();
        Command open = progress.facts().snapshot().state().open();
        boolean assigned = progress.reader().gates().isAssigned(unit);
        return (open == null || open.machine() != member.number())
                && progress.stage(member) == UnitProgress.Stage.PENDING
                && progress.held().stream().allMatch(held -> isTurn(held.code()))
                && progress.rollout().clearance().otherProduct(unit.ring(), member, assigned) == null
                && !progress.facts().snapshot().node(member.number()).marks().has(Mark.Kind.WINDOW_HELD);
    }

    private static boolean isTurn(WaitCode code) {
        return code.has(WaitCode.Trait.TURN) || code == WaitCode.SLOT;
    }

    private static long readyFrom(UnitProgress progress, Member member) {
        Clearance clearance = progress.rollout().clearance();
        long ready = member.unknownSince() == Minutes.NEVER ? 0 : member.unknownSince();
        if (progress.facts().snapshot().unit().ring() <= clearance.pilotRing()) {
            return ready;
        }
        long pilots = Stream.concat(clearance.soaked().entrySet().stream(), clearance.triedRoles().entrySet().stream())
                .filter(trait -> member.roles().contains(trait.getKey()))
                .mapToLong(Map.Entry::getValue)
                .max()
                .orElse(0);
        return Math.max(ready, pilots);
    }

    void forget(BitSet machines) {
        waiting.values().forEach(some -> some.andNot(machines));
        waiting.values().removeIf(BitSet::isEmpty);
        hostsDone.values().forEach(byHost -> byHost.keySet().removeIf(machines::get));
        hostsDone.values().removeIf(Map::isEmpty);
    }

    /// @param found takes machines that have missed their night, and a way to make the problem of each
    void list(LiveView in, List<Rollout> rollouts, BiConsumer<BitSet, IntFunction<Problem>> found) {
        Set<RolloutId> open = rollouts.stream()
                .filter(rollout -> !rollout.state().ended())
                .map(rollout -> rollout.key().id())
                .collect(Collectors.toSet());
        begun.keySet().retainAll(open);
        for (Rollout rollout : rollouts) {
            Offer offer = rollout.offer(in.plan()).orElse(null);
            if (offer == null || !isMoving(rollout)) {
                continue;
            }
            NavigableMap<Integer, PlannedNights> plans = plans(in, rollout, offer);
            waiting.forEach((queue, machines) -> Optional.of(queue)
                    .filter(own -> own.rollout.equals(rollout.key().id()))
                    .flatMap(own -> forTurn(in, own, plans).or(() -> forRing(in, rollout, own, plans)))
                    .ifPresent(miss -> found.accept(
                            machines,
                            machine -> problem(
                                    in,
                                    in.topology().unitOf(machine),
                                    in.topology().machine(machine),
                                    miss.why,
                                    miss.night))));
        }
    }

    /// Any other rollout is a problem of its own, or has ended.
    private static boolean isMoving(Rollout rollout) {
        return !rollout.hasFinishedBefore()
                && (rollout.state() instanceof RolloutState.Running
                        || (rollout.state() instanceof RolloutState.Held
                                && rollout.waiting() != null
                                && isTurn(rollout.waiting().code())));
    }

    /// By open ring that has begun, the nights that follow from that.
    private NavigableMap<Integer, PlannedNights> plans(LiveView in, Rollout rollout, Offer offer) {
        NavigableMap<Integer, PlannedNights> plans = new TreeMap<>();
        List<Integer> opened = rollout.rings().opened();
        begun.getOrDefault(rollout.key().id(), new TreeMap<>())
                .headMap(opened.size())
                .forEach((ring, start) -> {
                    long begins = Math.max(Math.max(start, opened.get(ring)), rollout.started());
                    for (long done : hostsDone
                            .getOrDefault(new RingOfRollout(rollout.key().id(), ring), Map.of())
                            .values()) {
                        begins = Math.max(begins, done);
                    }
                    if (begins < Minutes.NEVER) {
                        plans.put(ring, new PlannedNights(in.plan().definition(), in.topology(), offer, ring, begins));
                    }
                });
        return plans;
    }

    private static Optional<Miss> forRing(
            LiveView in, Rollout rollout, Queue queue, NavigableMap<Integer, PlannedNights> plans) {
        int ring = queue.batch.ring();
        List<Integer> opened = rollout.rings().opened();
        return Optional.ofNullable(plans.lowerEntry(ring))
                .map(Map.Entry::getValue)
                .filter(plan -> ring >= opened.size() || opened.get(ring) > plan.firstOf(ring))
                .flatMap(plan -> closedNight(in, queue, plan))
                .map(night ->
                        new Miss(ProblemText.MISSED_FOR_RING.of(in.policy().ringName(ring)), night));
    }

    private static Optional<Miss> forTurn(LiveView in, Queue queue, NavigableMap<Integer, PlannedNights> plans) {
        List<Message> before = new ArrayList<>();
        if (queue.batch.number() > 0) {
            before.add(ProblemText.MISSED_BATCHES.of());
        }
        if (queue.clustered) {
            before.add(ProblemText.MISSED_NODES.of());
        }
        if (queue.batch.related()) {
            before.add(ProblemText.MISSED_RELATED.of());
        }
        return Optional.ofNullable(plans.get(queue.batch.ring()))
                .filter(plan -> !before.isEmpty())
                .flatMap(plan -> closedNight(in, queue, plan))
                .map(night -> new Miss(ProblemText.MISSED_FOR_TURN.of(Message.joined(", ", before)), night));
    }

    private static Optional<MaintenanceWindow.Span> closedNight(LiveView in, Queue queue, PlannedNights plan) {
        return plan.of(queue.batch).filter(night -> night.end() <= in.minute() && queue.readyFrom < night.end());
    }
}
