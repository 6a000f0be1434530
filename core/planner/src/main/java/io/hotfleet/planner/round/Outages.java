package io.hotfleet.planner.round;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Mark.Kind;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Recognises an outage of a live fleet's site, which is no evidence against an update.
///
/// It begins if silence or a power loss hits half of the machines that were up within ten minutes, among them three
/// that have none of the updates in question. It ends when most are back, or after a day. Meanwhile each machine that
/// is hit has the mark OUTAGE, and its first power loss since its update is excused. The marks are stored, so a new
/// leader rebuilds the rest.
@NullMarked
final class Outages {
    private static final long ONSET_MINUTES = 10;
    private static final int WITNESSES = 3;

    /// Agents report a power loss only after their machines have started again.
    private static final long RECENT_MINUTES = 120;

    /// Only if more than one machine in so many is hit does it pay to find out how many were up.
    private static final int ENROLLED_ONE_IN = 20;

    private final Map<Integer, Hit> hits = new TreeMap<>();
    private boolean loaded;
    private boolean active;

    /// @param at of its silence or power loss; NEVER if it has only the mark
    /// @param release when the update that it has or is installing appeared
    /// @param updated whether it is installing that, or has just done so
    private record Hit(long at, long release, boolean updated, Node node) {
        Marks marks() {
            return node.marks();
        }
    }

    boolean isActive() {
        return active;
    }

    void update(LiveContext in, WorkingSet units, RolloutCounts counts) {
        if (!in.plan().definition().live()) {
            return;
        }
        Topology topology = in.topology();
        boolean news = false;
        for (int from = 1; !loaded && from <= topology.lastUnit(); from += WorkingSet.UNITS_MAX) {
            news |= note(
                    in,
                    in.state()
                            .load(IntStream.range(from, from + WorkingSet.UNITS_MAX)
                                    .filter(topology::hasUnit)
                                    .toArray()));
        }
        loaded = true;
        news |= note(in, units.snapshots());
        hits.entrySet()
                .removeIf(hit -> topology.unitNumberOf(hit.getKey()) == 0
                        || (hit.getValue().at < in.minute() - RECENT_MINUTES
                                && !hit.getValue().marks().has(Kind.OUTAGE)));
        List<Marks> marked = hits.isEmpty()
                ? List.of()
                : hits.values().stream()
                        .map(Hit::marks)
                        .filter(marks -> marks.has(Kind.OUTAGE))
                        .toList();
        active = !marked.isEmpty();
        if (active && isOver(marked, in.minute())) {
            change(in, units, counts, node -> node.marks().without(Kind.OUTAGE));
            hits.clear();
            active = false;
        } else if (news) {
            long since = active ? in.minute() - RECENT_MINUTES : onset(in);
            if (since < Minutes.NEVER) {
                // Unlike a power loss, silence is noticed at once. If it is older, it has another cause.
                long silentSince = active ? in.minute() - ONSET_MINUTES : since;
                hits.values()
                        .removeIf(hit -> hit.at < (hit.marks().has(Kind.SILENT) ? silentSince : since)
                                && !hit.marks().has(Kind.OUTAGE));
                change(in, units, counts, node -> excused(node, since, in.minute()));
                active = true;
            }
        }
    }

    /// Returns whether any of their machines is hit.
    private boolean note(LiveContext in, List<UnitSnapshot> units) {
        boolean any = false;
        for (UnitSnapshot unit : units) {
            for (Node node : unit.nodes()) {
                long at = Minutes.NEVER;
                for (Mark mark : node.marks().entries()) {
                    if (mark instanceof Mark.Event event
                            && (event.kind() == Kind.SILENT || event.kind() == Kind.POWER_LOSS)
                            && event.at() >= in.minute() - RECENT_MINUTES) {
                        at = event.at();
                    }
                }

                boolean isPlanned = node.marks().restartsWithHost();
                if ((at == Minutes.NEVER || isPlanned) && !node.marks().has(Kind.OUTAGE)) {
                    hits.remove(node.machine());
                    continue;
                }
                Command open = unit.state().open();
                boolean working = MachineReview.isInstalling(in, unit, node);
                Offer.Dated has = in.plan()
                        .row(
                                in.topology().product(node.machine()),
                                working && !open.isForOthers() ? open.kb() : node.kb());
                hits.put(
                        node.machine(),
                        new Hit(
                                at,
                                has == null ? Minutes.NEVER : has.appears(),
                                working || node.marks().changedAt(node.kb()) + Marks.WATCH_MINUTES >= in.minute(),
                                node));
                any = true;
            }
        }
        return any;
    }

    /// The minute in which an outage began; NEVER if there is none.
    private long onset(LiveContext in) {
        long last = hits.values().stream().mapToLong(Hit::at).max().orElse(0);
        List<Hit> together = hits.values().stream()
                .filter(hit -> hit.at >= last - ONSET_MINUTES)
                .toList();
        long suspect = together.stream()
                .filter(Hit::updated)
                .mapToLong(Hit::release)
                .min()
                .orElse(Minutes.NEVER);
        if (together.stream().filter(hit -> hit.release < suspect).count() < WITNESSES
                || together.size() * ENROLLED_ONE_IN < in.topology().lastMachine()) {
            return Minutes.NEVER;
        }
        List<Integer> others = IntStream.rangeClosed(1, in.topology().lastMachine())
                .filter(machine -> in.topology().unitNumberOf(machine) != 0
                        && (!hits.containsKey(machine) || hits.get(machine).at < last - ONSET_MINUTES))
                .boxed()
                .toList();
        return together.size()
                        >= others.size()
                                - in.state()
                                        .liveness()
                                        .silent(others, in.real())
                                        .get()
                                        .size()
                ? last - ONSET_MINUTES
                : Minutes.NEVER;
    }

    private static boolean isOver(List<Marks> marked, long minute) {
        int back = 0;
        for (Marks marks : marked) {
            long age = minute - Objects.requireNonNull(marks.first(Kind.OUTAGE)).at();
            if (age >= Marks.OUTAGE_MINUTES_MAX) {
                return true;
            }
            back += !marks.has(Kind.SILENT) && age >= Marks.OUTAGE_GRACE_MINUTES ? 1 : 0;
        }
        return 2 * back > marked.size();
    }

    private static Marks excused(Node node, long since, long minute) {
        Marks marks = node.marks();
        Marks now = marks.has(Kind.OUTAGE)
                ? marks
                : marks.without(Kind.OVERDUE).with(new Mark.Event(Kind.OUTAGE, null, minute, false));
        for (Mark mark : marks.entries()) {
            if (mark instanceof Mark.Event loss
                    && loss.kind() == Kind.POWER_LOSS
                    && loss.at() >= since
                    && !marks.has(Kind.REPEATED_RESTART, loss.kb())) {
                now = now.excusing(loss, node.kb());
            }
        }
        return now;
    }

    private void change(LiveContext in, WorkingSet units, RolloutCounts counts, Function<Node, Marks> change) {
        List<Integer> machines = hits.entrySet().stream()
                .filter(hit ->
                        !change.apply(hit.getValue().node).equals(hit.getValue().marks()))
                .map(Map.Entry::getKey)
                .toList();
        for (int from = 0; from < machines.size(); from += WorkingSet.UNITS_MAX) {
            List<Integer> some = machines.subList(from, Math.min(machines.size(), from + WorkingSet.UNITS_MAX));
            List<LiveState.NodeChange> changes = new ArrayList<>();
            in.state().lockNodes(some).forEach((machine, node) -> {
                Node now = node.with(change.apply(node));
                int unit = in.topology().unitNumberOf(machine);
                changes.add(new LiveState.NodeChange(node, now));
                hits.computeIfPresent(machine, (key, hit) -> new Hit(hit.at, hit.release, hit.updated, now));
                counts.changed(unit);
                if (units.numbers().contains(unit)) {
                    units.put(units.unit(unit).with(now));
                }
            });
            in.state().saveNodes(changes);
            in.state()
                    .restraints()
                    .wakeUnits(
                            some.stream()
                                    .mapToInt(in.topology()::unitNumberOf)
                                    .filter(unit -> !units.numbers().contains(unit))
                                    .toArray(),
                            in.minute());
        }
    }
}
