package io.hotfleet.planner.cluster;

import io.hotfleet.planner.cluster.Dependencies.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// For each unit, the length of the longest chain of machines that wait for it in the policy's order.
@NullMarked
final class OrderChains {
    private final Map<Integer, List<HostedMachines.Order>> awaitedIn = new HashMap<>();
    private final IdentityHashMap<HostedMachines.Order, Integer> lengths = new IdentityHashMap<>();

    private OrderChains() {}

    /// Without the units that nobody waits for.
    static Map<Integer, Integer> byUnit(List<HostedMachines.Order> orders) {
        OrderChains chains = new OrderChains();
        for (HostedMachines.Order order : orders) {
            for (Place first : order.first()) {
                chains.awaitedIn
                        .computeIfAbsent(first.unit(), absent -> new ArrayList<>())
                        .add(order);
            }
        }
        return chains.awaitedIn.keySet().stream().collect(Collectors.toUnmodifiableMap(unit -> unit, chains::after));
    }

    private int after(int unit) {
        int longest = 0;
        for (HostedMachines.Order order : awaitedIn.getOrDefault(unit, List.of())) {
            longest = Math.max(longest, length(order));
        }
        return longest;
    }

    private int length(HostedMachines.Order order) {
        // A machine that is registered later can close a cycle, which this first value ends.
        Integer known = lengths.putIfAbsent(order, 1);
        if (known != null) {
            return known;
        }
        int length = 1;
        for (Place then : order.then()) {
            length = Math.max(length, 1 + after(then.unit()));
        }
        lengths.put(order, length);
        return length;
    }
}
