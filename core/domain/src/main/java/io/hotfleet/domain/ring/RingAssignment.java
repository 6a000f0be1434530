package io.hotfleet.domain.ring;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Assigns units, which it identifies by their positions in a list, to rings and batches.
///
/// 1. Rings take the units that they name.
/// 2. Shares divide the rest by a hash of seed and name. A unit that already has a ring keeps it.
/// 3. The order moves a unit into the ring of those that it waits for. If a ring names the waiting unit, the others
///    move up to it instead.
/// 4. A ring with `perRole` takes pilots from later rings, the earliest window first, and then fills its share. So does
///    a ring that has lost all its units. A unit that already has a ring moves only if [Moves] allows it.
///
/// The result does not depend on the order of the list, and assigning again with the [#kept] rings changes nothing.
public final class RingAssignment {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;
    private static final int CONFLICTS_MAX = 5;

    private final List<RingUnit> units;
    private final Policy policy;
    private final NamedRings named;
    private final UnitOrder order;
    private final UnitNeeds needs;
    private final List<Integer> shuffled;
    private final List<Integer> preferred;
    private final Traits traits;

    /// By ring: how many units its share stands for.
    private final int[] sizes;

    /// By unit: its ring before the order is applied.
    private final int[] chosen;

    private final int[] rings;
    private final Moves moves;
    private int[] earliest = {};
    private boolean refused;

    /// Which of the units that already have a ring may become pilots.
    @FunctionalInterface
    public interface Moves {
        Moves ANY = (unit, from, to) -> true;
        Moves NONE = (unit, from, to) -> false;

        boolean allows(RingUnit unit, int from, int to);
    }

    private RingAssignment(List<RingUnit> units, Policy policy, long seed, Moves moves) {
        this.moves = moves;
        this.units = units;
        this.policy = policy;
        this.named = new NamedRings(units, policy);
        this.order = new UnitOrder(units, policy.orders());
        this.needs = new UnitNeeds(units, policy.allApplications());
        this.shuffled = shuffled(units, seed);
        this.preferred = preferredAsPilots(units, shuffled, needs);
        this.traits = new Traits(units, policy.perRoleRing() < 0 ? List.of() : preferred);
        this.sizes = new int[policy.rings().size()];
        this.chosen = named.rings.clone();
        this.rings = new int[units.size()];
    }

    public static RingAssignment of(List<RingUnit> units, Policy policy, long seed) {
        return of(units, policy, seed, Moves.ANY);
    }

    public static RingAssignment of(List<RingUnit> units, Policy policy, long seed, Moves moves) {
        RingAssignment assignment = new RingAssignment(units, policy, seed, moves);
        assignment.divideByShare();
        assignment.choosePilots();
        return assignment;
    }

    /// Units keep their rings until this changes. Names, roles and the order are no part of it, because editing them
    /// must move only the units that they affect.
    public static String basis(Policy policy, long seed) {
        return seed + " "
                + policy.rings().stream()
                        .map(ring -> ring.sharePercent() + (ring.perRole() == null ? "" : "+" + ring.perRole()))
                        .toList();
    }

    public List<RingUnit> units() {
        return units;
    }

    /// From 0.
    public int ring(int unit) {
        return rings[unit];
    }

    /// Whether its ring names it. The order can move a named unit into a ring that does not.
    public boolean isNamedByItsRing(int unit) {
        return named.rings[unit] == rings[unit];
    }

    /// Whether a ring lacks pilots because [Moves] has kept units where they are.
    public boolean lacksPilots() {
        return refused;
    }

    /// What to store for the next assignment.
    public int kept(int unit) {
        return isNamed(unit) ? RingUnit.NEW : chosen[unit];
    }

    /// The batch of each unit within its ring, from 0.
    public int[] batches() {
        return Batches.of(units, shuffled, rings, order, needs, policy);
    }

    public List<UnitOrder.Step> order() {
        return order.steps();
    }

    /// The cycles and contradictions for which a policy is rejected. If a machine that is registered later causes one,
    /// the order wins, and the units of a cycle wait until an operator skips one.
    public List<String> conflicts() {
        int[] forced = named.rings.clone();
        order.push(forced, 0);
        Stream<String> tooEarly = IntStream.range(0, rings.length)
                .filter(unit -> isNamed(unit) && forced[unit] > chosen[unit])
                .limit(CONFLICTS_MAX)
                .mapToObj(unit -> {
                    int first = order.latestBefore(unit, named.rings);
                    return "the order puts %s (ring %s) after %s, whose ring %s opens later"
                            .formatted(
                                    units.get(unit).name(),
                                    policy.ringName(chosen[unit]),
                                    units.get(first).name(),
                                    policy.ringName(chosen[first]));
                });
        return Stream.of(order.cycles(), named.contradictions, tooEarly.toList())
                .flatMap(List::stream)
                .distinct()
                .limit(CONFLICTS_MAX)
                .toList();
    }

    public List<Diagnostic> warnings() {
        List<Diagnostic> warnings = new ArrayList<>(named.unmatched);
        warnings.addAll(order.unmatched());
        warnings.addAll(unmatchedRolesOfSteps());
        IntStream.range(0, rings.length)
                .filter(unit -> rings[unit] < chosen[unit] || (isNamed(unit) && rings[unit] > chosen[unit]))
                .boxed()
                .collect(Collectors.groupingBy(unit -> rings[unit], TreeMap::new, Collectors.toList()))
                .forEach((ring, moved) ->
                        warnings.add(Diagnostic.of(DiagnosticCode.RING_MOVED_BY_ORDER, policy.ringName(ring))
                                .about(machines(moved))));
        if (policy.hasDefaultRings()) {
            // Nobody has asked for these pilots. A plan names the roles that lack one.
            return warnings;
        }
        int pilots = policy.perRoleRing();
        if (pilots >= 0
                && units.size() > 1
                && traits.roles.keySet().stream().allMatch(MachineRole.DOMAIN_CONTROLLER::equals)) {
            warnings.add(Diagnostic.of(DiagnosticCode.PILOTS_WITHOUT_ROLES));
        }
        traits.roles.forEach((role, group) -> {
            if (group.stream().allMatch(unit -> rings[unit] > pilots)) {
                warnings.add(group.stream()
                        .filter(unit -> group.size() > 1 && !isNamed(unit) && earliest[unit] > pilots)
                        .findFirst()
                        .map(unit -> Diagnostic.of(
                                DiagnosticCode.PILOT_PREVENTED_BY_ORDER,
                                role,
                                units.get(order.latestBefore(unit, rings)).name()))
                        .orElseGet(() -> Diagnostic.of(DiagnosticCode.ROLE_WITHOUT_PILOT, role))
                        .about(machines(group)));
            }
        });
        return warnings;
    }

    /// With a misspelt role, servers would be updated without their snapshot.
    private List<Diagnostic> unmatchedRolesOfSteps() {
        if (policy.allSteps().isEmpty()) {
            return List.of();
        }
        List<String> present = units.stream()
                .flatMap(unit -> Stream.concat(unit.roles(), unit.pilotRoles()))
                .distinct()
                .toList();
        List<Diagnostic> found = new ArrayList<>();
        for (UpdateStep step : policy.allSteps()) {
            step.roles().stream()
                    .filter(role -> !MachineRole.isAmong(role, present))
                    .forEach(role -> found.add(
                            Diagnostic.of(DiagnosticCode.PATTERN_UNMATCHED, role, "steps." + step.name() + ".roles")));
        }
        return found;
    }

    /// The stand-alone machines that the first ring names, and that the user has thus chosen to get untested updates.
    public Set<String> testServers() {
        return IntStream.range(0, rings.length)
                .filter(unit ->
                        rings[unit] == 0 && isNamed(unit) && !units.get(unit).cluster())
                .mapToObj(unit -> units.get(unit).name())
                .collect(Collectors.toSet());
    }

    private List<String> machines(List<Integer> group) {
        return group.stream()
                .flatMap(unit -> units.get(unit).machines().stream())
                .sorted()
                .toList();
    }

    private boolean isNamed(int unit) {
        return named.rings[unit] != NamedRings.NONE;
    }

    private void divideByShare() {
        List<Integer> unnamed = shuffled.stream().filter(unit -> !isNamed(unit)).toList();
        int pilots = policy.lastPilotRing();
        double pilotShare = pilots < 0 ? 0 : policy.rings().get(pilots).sharePercent();
        List<Integer> rest = needs.sparingFirst(unnamed, (int) Math.ceil(pilotShare * unnamed.size() / 100));
        int broad = policy.broadRing();
        int ring = 0;
        for (int place = 0; place < rest.size(); place++) {
            while (ring < broad && place >= Math.ceil(policy.rings().get(ring).sharePercent() * rest.size() / 100)) {
                ring++;
            }
            sizes[ring]++;
            int kept = units.get(rest.get(place)).kept();
            int first = units.get(rest.get(place)).mayBePilot() ? withPlainShare(ring, broad) : broad;
            chosen[rest.get(place)] = kept == RingUnit.NEW ? first : Math.min(kept, broad);
        }
    }

    /// A ring with `perRole` begins empty, because the hash alone could give it the only server of a role.
    private int withPlainShare(int from, int broad) {
        int ring = from;
        while (ring < broad
                && (policy.rings().get(ring).perRole() != null
                        || policy.rings().get(ring).sharePercent() == 0)) {
            ring++;
        }
        return ring;
    }

    /// Each move can allow another, so the steps are repeated, the more important ones first. Units move only to
    /// earlier rings, which ends the loop.
    private void choosePilots() {
        List<IntPredicate> steps = List.of(
                ring -> cover(ring, traits.rolesAndProducts()),
                this::fill,
                ring -> cover(ring, traits.eligibility.values()),
                ring -> cover(ring, traits.updates.values()));
        do {
            refused = false;
            applyOrder();
        } while (steps.stream()
                .anyMatch(step -> IntStream.range(0, policy.broadRing()).anyMatch(step)));
    }

    private void applyOrder() {
        Arrays.setAll(rings, unit -> isNamed(unit) ? chosen[unit] : Integer.MAX_VALUE);
        order.pull(rings);
        Arrays.setAll(rings, unit -> isNamed(unit) ? chosen[unit] : Math.min(rings[unit], chosen[unit]));
        order.push(rings, 0);
        earliest = order.highestBefore(rings);
    }

    private boolean cover(int ring, Collection<List<Integer>> groups) {
        Integer perRole = policy.rings().get(ring).perRole();
        if (perRole == null) {
            return false;
        }
        boolean moved = false;
        for (List<Integer> group : groups) {
            long missing =
                    perRole - group.stream().filter(unit -> rings[unit] == ring).count();
            moved |= take(ring, missing, group, unit -> leavesOne(group, unit, ring) && leavesOneOfEach(unit, ring));
        }
        return moved;
    }

    private boolean fill(int ring) {
        long missing = sizes[ring]
                - IntStream.range(0, rings.length)
                        .filter(unit -> rings[unit] == ring && !isNamed(unit))
                        .count();
        boolean empty = missing == sizes[ring];
        return policy.rings().get(ring).perRole() == null
                ? empty && take(ring, missing, preferred, unit -> true)
                : take(
                        ring,
                        missing,
                        preferred,
                        unit -> (empty || units.get(unit).kept() == RingUnit.NEW) && leavesOneOfEach(unit, ring));
    }

    private boolean take(int ring, long wanted, List<Integer> candidates, IntPredicate allowed) {
        int taken = 0;
        boolean skipped = false;
        BitSet anchored = wanted > 0 ? anchoredByOrder() : new BitSet();
        for (int i = 0; i < candidates.size() && taken < wanted; i++) {
            int unit = candidates.get(i);
            boolean isFree = rings[unit] > ring && earliest[unit] <= ring && !isNamed(unit);
            if (!isFree || !allowed.test(unit) || !units.get(unit).mayBePilot()) {
                continue;
            }
            if (mayMove(unit, ring) && !anchored.get(unit)) {
                chosen[unit] = Math.min(chosen[unit], ring);
                rings[unit] = ring;
                taken++;
            } else {
                skipped = true;
            }
        }
        refused |= skipped && taken < wanted;
        return taken > 0;
    }

    private boolean mayMove(int unit, int ring) {
        return units.get(unit).kept() == RingUnit.NEW || moves.allows(units.get(unit), rings[unit], ring);
    }

    /// A unit that the order has pushed into a later ring returns when its firsts move up. If it may not, they stay
    /// too.
    private BitSet anchoredByOrder() {
        BitSet anchored = new BitSet();
        boolean anyStays = order.steps().stream()
                .flatMapToInt(step -> step.then().stream())
                .anyMatch(unit -> rings[unit] > chosen[unit] && !mayMove(unit, chosen[unit]));
        if (anyStays) {
            order.steps().forEach(step -> anchored.or(step.first()));
        }
        return anchored;
    }

    private boolean leavesOneOfEach(int unit, int ring) {
        return traits.of(units.get(unit)).allMatch(group -> leavesOne(group, unit, ring));
    }

    /// Pilots come from the front of a group, so the search begins at its end.
    private boolean leavesOne(List<Integer> group, int unit, int ring) {
        return group.reversed().stream().anyMatch(other -> other != unit && rings[other] > ring);
    }

    /// Stand-alone servers come before clusters, and needed servers last. Among each, the earliest window comes first.
    private static List<Integer> preferredAsPilots(List<RingUnit> units, List<Integer> shuffled, UnitNeeds needs) {
        WindowOpenings openings = new WindowOpenings();
        Map<Long, List<Integer>> servers = new TreeMap<>();
        Map<Long, List<Integer>> clusters = new TreeMap<>();
        for (Integer position : shuffled) {
            RingUnit unit = units.get(position);
            (unit.cluster() ? clusters : servers)
                    .computeIfAbsent(openings.of(unit.window()), absent -> new ArrayList<>())
                    .add(position);
        }
        return Stream.concat(servers.values().stream(), clusters.values().stream())
                .flatMap(List::stream)
                .sorted(Comparator.comparing(needs::isNeeded))
                .toList();
    }

    private static List<Integer> shuffled(List<RingUnit> units, long seed) {
        long[] hashes =
                units.stream().mapToLong(unit -> hash(seed, unit.name())).toArray();
        // Sorting the upper halves as primitives leaves the comparator only their rare ties.
        return IntStream.range(0, hashes.length)
                .mapToLong(unit -> (hashes[unit] >> 32 << 32) | unit)
                .sorted()
                .mapToObj(key -> (int) key)
                .sorted(Comparator.<Integer>comparingLong(unit -> hashes[unit])
                        .thenComparing(unit -> units.get(unit).name()))
                .toList();
    }

    /// FNV-1a over the name, mixed with the seed by the finalizer of SplitMix64.
    private static long hash(long seed, String name) {
        long hash = FNV_OFFSET ^ (seed * 0x9e3779b97f4a7c15L);
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * FNV_PRIME;
        }
        hash = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        hash = (hash ^ (hash >>> 27)) * 0x94d049bb133111ebL;
        return hash ^ (hash >>> 31);
    }
}
