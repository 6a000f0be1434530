package io.hotfleet.inventory.merge;

import io.hotfleet.domain.NameGraph;
import io.hotfleet.domain.fleet.Policy;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Finds the waits that are part of a cycle.
@NullMarked
final class WaitCycles {
    private final UnaryOperator<String> unitOf;
    private final NameGraph graph = new NameGraph();
    private int orders;

    /// @param unitOf the name of a machine's cluster, or its own
    WaitCycles(UnaryOperator<String> unitOf) {
        this.unitOf = unitOf;
    }

    void add(String first, String then) {
        graph.link(unitOf.apply(first), unitOf.apply(then));
    }

    /// One node stands between the two sides, so that large ones need few links. No machine has its name.
    void add(Policy.Order order) {
        String between = "#" + orders++;
        order.first().forEach(first -> graph.link(unitOf.apply(first), between));
        order.then().forEach(then -> graph.link(between, unitOf.apply(then)));
    }

    /// Call it after the last wait was added.
    void search() {
        graph.findCycles();
    }

    boolean contain(String first, String then) {
        return graph.shareCycle(unitOf.apply(first), unitOf.apply(then));
    }
}
