package io.hotfleet.planner.rollout;

import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.topology.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The stop errors and removals that have exceeded a rollout's limits. It is stored with the rollout, because an undo
/// or a retirement removes the evidence from the machines.
///
/// @param curedBy for each harmed machine, when the later release that it has soaked appeared; NEVER if there is none
@NullMarked
public record HarmRecord(Message what, Map<Integer, Long> curedBy) {
    /// The numbers of the harmed machines that are still in the fleet.
    public List<Integer> present(Topology topology) {
        return curedBy.keySet().stream()
                .filter(machine -> topology.unitNumberOf(machine) != 0)
                .sorted()
                .toList();
    }

    public boolean hasRetired(Topology topology) {
        return present(topology).size() < curedBy.size();
    }

    /// Those of the present machines that have yet to show that a release from this minute is free of the fault.
    public List<Integer> uncured(Topology topology, long appeared) {
        return present(topology).stream()
                .filter(machine -> curedBy.getOrDefault(machine, appeared) > appeared)
                .toList();
    }

    /// Whether a machine has left before it could show that a release from this minute is free of the fault. The
    /// other machines cannot show that in its place.
    public boolean lacksRetiredMachine(Topology topology, long appeared) {
        return curedBy.entrySet().stream()
                .anyMatch(entry -> topology.unitNumberOf(entry.getKey()) == 0 && entry.getValue() > appeared);
    }

    public boolean isCured(long appeared) {
        return curedBy.values().stream().allMatch(cure -> cure <= appeared);
    }

    /// Null if no machine is left.
    public @Nullable HarmRecord without(List<Integer> machines) {
        Map<Integer, Long> left = new HashMap<>(curedBy);
        machines.forEach(left::remove);
        return left.isEmpty() ? null : new HarmRecord(what, Map.copyOf(left));
    }
}
