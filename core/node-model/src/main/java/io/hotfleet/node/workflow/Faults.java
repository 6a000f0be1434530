package io.hotfleet.node.workflow;

import io.hotfleet.domain.simulation.UpdateCycle;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/// The faults that lie on one node.
final class Faults {

    private final Map<Fault, Integer> waiting = new EnumMap<>(Fault.class);

    void put(Fault fault, int value) {
        waiting.put(fault, value);
    }

    void heal(Fault fault) {
        waiting.remove(fault);
    }

    boolean has(Fault fault) {
        return waiting.containsKey(fault);
    }

    /// Whether the fault strikes now; one that strikes once is gone afterwards.
    boolean strikes(Fault fault) {
        boolean here = waiting.containsKey(fault);
        if (!fault.isLasting()) {
            waiting.remove(fault);
        }
        return here;
    }

    /// The value of a fault that strikes now, or -1.
    int strike(Fault fault) {
        int value = waiting.getOrDefault(fault, -1);
        return strikes(fault) ? Math.max(0, value) : -1;
    }

    /// Whether power is lost before a state's step ends.
    boolean strikesIn(NodeState state) {
        int number = waiting.getOrDefault(Fault.POWER_LOSS, 0);
        boolean here = step(state).filter(step -> step.isNamedBy(number)).isPresent();
        return here && strikes(Fault.POWER_LOSS);
    }

    /// The step that is under way in a state; files are staged where patch images would be loaded.
    static Optional<Step> step(NodeState state) {
        return switch (state) {
            case NodeState.Downloading unused -> Optional.of(Step.DOWNLOAD);
            case NodeState.Analysing unused -> Optional.of(Step.ANALYSE);
            case NodeState.Validating unused -> Optional.of(Step.VALIDATE);
            case NodeState.Loading unused -> Optional.of(Step.LOAD);
            case NodeState.Hooking unused -> Optional.of(Step.HOOK);
            case NodeState.Verifying unused -> Optional.of(Step.VERIFY);
            case NodeState.Failed unused -> Optional.of(Step.UNDO);
            case NodeState.Restarting unused -> Optional.of(Step.RESTART);
            case NodeState.Offered unused -> Optional.empty();
            case NodeState.Retiring unused -> Optional.empty();
            case NodeState.Active unused -> Optional.empty();
            case NodeState.PartlyActive unused -> Optional.empty();
            case NodeState.RolledBack unused -> Optional.empty();
        };
    }

    Optional<Failure> download() {
        return has(Fault.PARTITION) ? Optional.of(Failure.UNREACHABLE) : stage();
    }

    /// Writing what was downloaded needs room, too.
    Optional<Failure> stage() {
        return has(Fault.DISK_FULL) ? Optional.of(Failure.DISK_FULL) : Optional.empty();
    }

    int slowness() {
        int value = waiting.getOrDefault(Fault.SLOW_NODE, UpdateCycle.USUAL_PERCENT);
        return Math.clamp(value, UpdateCycle.USUAL_PERCENT, UpdateCycle.SLOWEST_PERCENT);
    }

    int skewSeconds() {
        return waiting.getOrDefault(Fault.CLOCK_SKEW, 0);
    }

    Map<Fault, Integer> all() {
        return Map.copyOf(waiting);
    }
}
