package io.hotfleet.planner.summary;

import java.util.List;
import java.util.stream.Stream;

/// Machines that left the fleet for good: what happened to them has happened to the fleet. They lack nothing any more.
public record DepartedFigures(List<Machine> machines) {
    /// @param clustered whether its unit is a cluster
    public record Machine(
            int number,
            String product,
            int unit,
            boolean clustered,
            int restarts,
            int downSeconds,
            boolean fixed,
            int interruptionSeconds) {}

    /// Theirs and others, in order of name.
    List<String> products(List<String> others) {
        return Stream.concat(others.stream(), machines.stream().map(Machine::product))
                .distinct()
                .sorted()
                .toList();
    }

    List<Machine> clustered() {
        return machines.stream().filter(Machine::clustered).toList();
    }

    List<Machine> of(int unit) {
        return machines.stream()
                .filter(machine -> machine.clustered() && machine.unit() == unit)
                .toList();
    }
}
