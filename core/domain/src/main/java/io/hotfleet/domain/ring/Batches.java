package io.hotfleet.domain.ring;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Divides each ring's units of one product into batches.
///
/// A batch waits for the one before it, so batches follow the maintenance windows. If every batch had a machine of
/// every window, each would take a week, or a month. Within one ring and window, no server is in an earlier batch than
/// one that it needs.
final class Batches {
    /// Greater than any batch's number.
    private static final int RING_STRIDE = 1_000;

    /// The units of a cycle in the order would move on for ever.
    private static final int PASSES_MAX = 8;

    private static final Comparator<RingUnit.Server> BY_PRODUCT = Comparator.comparing(RingUnit.Server::product);

    private Batches() {}

    private record Group(int ring, String product) {}

    /// @param shuffled all units, in an order that depends only on their names and the seed
    static int[] of(
            List<RingUnit> units,
            List<Integer> shuffled,
            int[] rings,
            UnitOrder order,
            UnitNeeds needs,
            Policy policy) {
        int[] batches = new int[rings.length];
        if (policy.rings().stream().allMatch(ring -> ring.batchPercent() == null)) {
            return batches;
        }
        WindowOpenings openings = new WindowOpenings();
        List<MaintenanceWindow> ofRings = policy.windowsOfRings();
        long[] opens = IntStream.range(0, rings.length)
                .mapToObj(unit -> Optional.ofNullable(units.get(unit).window()).orElse(ofRings.get(rings[unit])))
                .mapToLong(openings::of)
                .toArray();
        Predicate<UnitNeeds.Edge> isInOneNight = edge ->
                rings[edge.needed()] == rings[edge.dependent()] && opens[edge.needed()] == opens[edge.dependent()];
        Consumer<int[]> inOrder = turns -> {
            needs.push(turns, 1, isInOneNight);
            order.push(turns, 1);
        };
        Map<Group, List<Integer>> groups = new HashMap<>();
        for (int unit : inTurn(shuffled, rings, opens, inOrder)) {
            String product =
                    Collections.min(units.get(unit).servers(), BY_PRODUCT).product();
            groups.computeIfAbsent(new Group(rings[unit], product), absent -> new ArrayList<>())
                    .add(unit);
        }
        Arrays.setAll(batches, unit -> rings[unit] * RING_STRIDE);
        // The order also holds between products, so it can move a unit into a batch that is full.
        int[] filled = {};
        for (int pass = 0; pass < PASSES_MAX && !Arrays.equals(filled, batches); pass++) {
            groups.forEach(
                    (group, members) -> fill(batches, members, policy.rings().get(group.ring())));
            filled = batches.clone();
            needs.push(batches, 0, isInOneNight);
            order.push(batches, 0);
        }
        Arrays.setAll(batches, unit -> batches[unit] % RING_STRIDE);
        return batches;
    }

    /// Moves each unit on to the next batch that has room.
    private static void fill(int[] batches, List<Integer> members, Policy.Ring ring) {
        int size = (int) Math.ceil(Objects.requireNonNullElse(ring.batchPercent(), 100.0) * members.size() / 100);
        int[] taken = new int[RING_STRIDE];
        for (int unit : members) {
            while (taken[batches[unit] % RING_STRIDE] == size) {
                batches[unit]++;
            }
            taken[batches[unit] % RING_STRIDE]++;
        }
    }

    /// @param inOrder moves units behind those that they wait for
    private static List<Integer> inTurn(List<Integer> shuffled, int[] rings, long[] opens, Consumer<int[]> inOrder) {
        List<Integer> sorted = new ArrayList<>(shuffled);
        sorted.sort((one, other) -> rings[one] == rings[other]
                ? Long.compare(opens[one], opens[other])
                : Integer.compare(rings[one], rings[other]));
        int[] turns = new int[rings.length];
        for (int turn = 0; turn < turns.length; turn++) {
            turns[sorted.get(turn)] = turn;
        }
        inOrder.accept(turns);
        sorted.sort(Comparator.comparingInt(unit -> turns[unit]));
        return sorted;
    }
}
