package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.Suspicions;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.PilotMoves;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.selection.LiveSelector;
import io.hotfleet.planner.selection.Situation;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Gives both the hotpatch and the cumulative update a pilot, for a policy with `perRole`. Which of them a machine gets
/// depends on its entitlement and its track, which the topology does not have. All machines are read when a month
/// appears or the topology changes. Otherwise a census follows the units in hand, and the rings are assigned again only
/// if it shows an update without enough pilots.
///
/// It also replaces the pilots that have left the fleet, with or without `perRole`. [PilotMoves] says which units may
/// move. If none may, [PilotWaits] appoints a stand-in, which stays in its ring.
@NullMarked
final class UpdatePilots {
    private static final int UNITS_ONCE = 1_000;

    private @Nullable Inputs checked;
    private int entitlementsRevision;
    private boolean outdated;
    private int checkedRevision = -1;

    /// What kept the needed pilots in their rings at the last check; null if nothing did.
    private @Nullable PilotMoves refusing;
    private final BitSet unread = new BitSet();

    /// By machine number, as of the last check.
    private RingUnit.Takes[] takes = {};

    private @Nullable Entitlement[] entitlements = {};
    private final Map<Situation, RingUnit.Takes> bySituation = new HashMap<>();
    private final Map<Profile, Integer> census = new HashMap<>();

    private final Map<Integer, Departure> departures = new HashMap<>();

    /// How an eligible pilot that has the month is off the track.
    private enum Departure {
        WITH_THE_MONTH,
        WITH_A_LATER_RELEASE
    }

    /// @param months the newest of each product that has appeared
    private record Inputs(int topology, Map<String, Offer> months) {}

    /// A unit's ring, and the products and updates of its machines.
    private record Profile(int ring, List<Map.Entry<String, RingUnit.Takes>> machines) {}

    /// A machine has reported a role, or a host has become held or free.
    void checkAgain() {
        outdated = true;
        checkedRevision = -1;
    }

    /// Whether a role or an update lacks a pilot only because no unit may move. A stand-in could not install during a
    /// freeze or hold either, and a pilot is chosen when that ends.
    boolean areMissing() {
        return refusing != null && refusing.closedRings().isEmpty();
    }

    /// Stores and returns the next revision of the topology, if units have to move.
    Optional<Topology> promote(LiveContext in, Supplier<List<Rollout>> rollouts) {
        Topology topology = in.topology();
        boolean perRole = in.policy().perRoleRing() >= 0;
        checked = perRole ? checked : null;
        boolean changed = perRole ? refresh(in) : checkedRevision != topology.revision();
        checkedRevision = topology.revision();
        if (!changed
                && (refusing == null
                        || !refusing.isTemporary()
                        || refusing.equals(moves(in, holds(in), rollouts.get())))) {
            return Optional.empty();
        }
        refusing = null;
        Set<String> tried = perRole ? triedOffTrack(in) : Set.of();
        if (!topology.lacksPilots() && !(perRole && lacksPilots(in.policy(), tried))) {
            return Optional.empty();
        }
        List<FleetHold> holds = holds(in);
        PilotMoves moves = moves(in, holds, rollouts.get());
        // Entitlements arrive after the machines, so the first division lasts until the fleet begins its work.
        boolean isNew =
                rollouts.get().isEmpty() || holds.stream().anyMatch(hold -> hold.pausesFleet(HoldText.NEW_FLEET));
        RingAssignment assignment = topology.withPilotsFor(
                in.plan().definition(),
                machine -> perRole
                        ? counted(takes[machine], tried.contains(topology.product(machine)))
                        : RingUnit.Takes.UNKNOWN,
                isNew ? RingAssignment.Moves.ANY : moves);
        refusing = assignment.lacksPilots() ? moves : null;
        Optional<Topology> next = topology.reassigned(assignment);
        next.ifPresent(promoted -> {
            in.state().reassign(promoted, in.minute());
            noteMoves(topology, promoted);
        });
        return next;
    }

    private static PilotMoves moves(LiveContext in, List<FleetHold> holds, List<Rollout> rollouts) {
        return PilotMoves.of(in.policy(), holds, in.minute())
                .underSuspicion(new Suspicions(in, rollouts).existInFleet());
    }

    /// No unit has the number 0, so this reads only what concerns the whole fleet.
    private static List<FleetHold> holds(LiveContext in) {
        return in.state().restraints().restraints(List.of(0)).get().holds();
    }

    private void noteMoves(Topology before, Topology promoted) {
        if (checked == null) {
            return;
        }
        for (int unit = 1; unit <= before.lastUnit(); unit++) {
            if (before.ring(unit) != promoted.ring(unit)) {
                count(before.unit(unit), -1);
                count(promoted.unit(unit), 1);
                unread.set(unit);
            }
        }
        checked = new Inputs(promoted.revision(), checked.months());
        outdated = true;
    }

    /// Brings the census up to date. Returns whether it may have changed.
    private boolean refresh(LiveContext in) {
        Topology topology = in.topology();
        Map<String, Offer> months = new HashMap<>();
        for (String product : topology.products()) {
            months.put(product, in.plan().monthAt(product, in.minute()));
        }
        Inputs now = new Inputs(topology.revision(), months);

        boolean entitled = entitlementsRevision != in.model().entitlements().revision();
        if (!now.equals(checked)) {
            takes = new RingUnit.Takes[topology.lastMachine() + 1];
            entitlements = new Entitlement[takes.length];
            departures.clear();
            census.clear();
            bySituation.clear();
            read(in, months, IntStream.rangeClosed(1, topology.lastUnit()));
        } else if (outdated || entitled) {
            IntStream renewed = IntStream.range(1, entitled ? takes.length : 1)
                    .filter(machine -> !Objects.equals(
                            entitlements[machine], in.model().entitlements().latest(machine, in.minute())));
            IntStream reported = in.state().pendingReports().stream().mapToInt(NodeReport::machine);
            IntStream.concat(renewed, reported).map(topology::unitNumberOf).forEach(unread::set);
            read(in, months, unread.stream());
        } else {
            return false;
        }
        checked = now;
        entitlementsRevision = in.model().entitlements().revision();
        outdated = false;
        unread.clear();
        return true;
    }

    private static RingUnit.Takes counted(RingUnit.Takes takes, boolean triedOffTrack) {
        return takes == RingUnit.Takes.CUMULATIVE_UNTIL_BASELINE && triedOffTrack ? RingUnit.Takes.HOTPATCH : takes;
    }

    /// Whether a ring has too few pilots of an update, while later rings have a unit to spare.
    private boolean lacksPilots(Policy policy, Set<String> tried) {
        int rings = policy.rings().size();
        Map<String, int[]> unitsByRing = new HashMap<>();
        census.forEach((profile, units) -> {
            Set<String> groups = new HashSet<>();
            for (Map.Entry<String, RingUnit.Takes> machine : profile.machines()) {
                RingUnit.Takes own = counted(machine.getValue(), tried.contains(machine.getKey()));
                if (own != RingUnit.Takes.UNKNOWN) {
                    Collections.addAll(groups, own.eligibility(machine.getKey()), own.update(machine.getKey()));
                }
            }
            groups.forEach(
                    group -> unitsByRing.computeIfAbsent(group, absent -> new int[rings])[profile.ring()] += units);
        });
        for (int[] units : unitsByRing.values()) {
            for (int ring = 0; ring < rings; ring++) {
                Integer wanted = policy.rings().get(ring).perRole();
                if (wanted != null
                        && units[ring] < wanted
                        && Arrays.stream(units, ring + 1, rings).sum() > 1) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns whether the pilots may be out of date, given these units. The next [#promote] then checks them.
    boolean areOutdated(LiveContext in, List<UnitSnapshot> units) {
        outdated |= checked != null && !units.isEmpty() && note(in, checked.months(), units);
        return checked != null && outdated;
    }

    /// The products whose tracks call for no further pilots in this month. Whatever has taken their pilots off the
    /// track, such as another installer, would do the same to each replacement, until all machines were pilots.
    private Set<String> triedOffTrack(LiveContext in) {
        int wanted = Objects.requireNonNull(
                in.policy().rings().get(in.policy().perRoleRing()).perRole());
        Map<String, Integer> counts = new HashMap<>();
        Set<String> tried = new HashSet<>();
        departures.forEach((machine, departure) -> {
            String product = in.topology().product(machine);
            if (departure == Departure.WITH_A_LATER_RELEASE || counts.merge(product, 1, Integer::sum) > wanted) {
                tried.add(product);
            }
        });
        return tried;
    }

    private void read(LiveContext in, Map<String, Offer> months, IntStream units) {
        int[] numbers = units.filter(in.topology()::hasUnit).toArray();
        for (int from = 0; from < numbers.length; from += UNITS_ONCE) {
            note(
                    in,
                    months,
                    in.state().load(Arrays.copyOfRange(numbers, from, Math.min(numbers.length, from + UNITS_ONCE))));
        }
    }

    private void count(Unit unit, int sign) {
        List<Map.Entry<String, RingUnit.Takes>> machines =
                new ArrayList<>(unit.members().size());
        unit.members().forEach(member -> machines.add(Map.entry(member.product(), takes[member.number()])));
        census.merge(new Profile(unit.ring(), machines), sign, (sum, more) -> sum + more == 0 ? null : sum + more);
    }

    /// Returns whether anything has changed that can call for a further pilot.
    private boolean note(LiveContext in, Map<String, Offer> months, Collection<UnitSnapshot> units) {
        RolloutGates gates = in.gates(List.of());
        int perRoleRing = in.policy().perRoleRing();
        LiveSelector selector = new LiveSelector(in.selector(gates));
        boolean changed = false;
        for (UnitSnapshot unit : units) {
            boolean inCensus = takes[unit.nodes().getFirst().machine()] != null;
            for (int i = 0; i < unit.nodes().size(); i++) {
                Member member = unit.unit().members().get(i);
                Offer month = months.get(member.product());
                Node node = unit.nodes().get(i);
                Situation situation = Situation.of(node, member, in.model().entitlements(), in.minute());
                RingUnit.Takes now = situation == null ? null : bySituation.get(situation);
                if (now == null) {
                    now = selector.takes(month, node, member, in.minute(), gates);
                    if (situation != null) {
                        bySituation.put(situation, now);
                    }
                }
                if (now == RingUnit.Takes.CUMULATIVE_UNTIL_BASELINE
                        && unit.unit().hasMonthlyWindow()
                        && unit.unit().ring() > perRoleRing) {
                    // It would stay a pilot, and its late window would cost the later rings every following month.
                    now = RingUnit.Takes.UNKNOWN;
                }
                if (inCensus && takes[member.number()] != now) {
                    count(unit.unit(), -1);
                    inCensus = false;
                }
                entitlements[member.number()] = in.model().entitlements().latest(member.number(), in.minute());
                takes[member.number()] = now;
                if (month != null
                        && now != RingUnit.Takes.CUMULATIVE
                        && unit.unit().ring() <= perRoleRing) {
                    Departure before = departures.remove(member.number());
                    departure(in, month, node).ifPresent(departure -> departures.put(member.number(), departure));
                    changed |= before != null && before != departures.get(member.number());
                }
            }
            if (!inCensus) {
                count(unit.unit(), 1);
                changed = true;
            }
        }
        return changed;
    }

    private static Optional<Departure> departure(LiveContext in, Offer month, Node node) {
        return Optional.ofNullable(in.plan().row(month.product(), node.kb()))
                .filter(has -> node.track() instanceof Track.OffTrack && has.appears() >= month.appears())
                .map(has -> month.has(node.kb()) ? Departure.WITH_THE_MONTH : Departure.WITH_A_LATER_RELEASE);
    }
}
