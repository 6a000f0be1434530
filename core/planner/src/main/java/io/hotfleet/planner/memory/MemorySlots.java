package io.hotfleet.planner.memory;

import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.state.SlotStore;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The slots of a live fleet. A unit has at most one.
final class MemorySlots implements SlotStore {
    private final MemoryUnits units;
    private final Map<Integer, RestartSlot> byUnit = new HashMap<>();
    private final Map<String, Integer> unitByMachine = new HashMap<>();

    MemorySlots(MemoryUnits units) {
        this.units = units;
    }

    @Nullable
    RestartSlot of(int unit) {
        return byUnit.get(unit);
    }

    boolean isEmpty() {
        return byUnit.isEmpty();
    }

    /// Removes slots without starting a soak, and returns whether there were any.
    boolean expire(Predicate<RestartSlot> expired) {
        return byUnit.values().removeIf(expired) && unitByMachine.values().retainAll(byUnit.keySet());
    }

    @Override
    public Optional<RestartSlot> find(String machine) {
        return Optional.ofNullable(unitByMachine.get(machine)).map(byUnit::get);
    }

    @Override
    public Set<String> holding(List<String> machines) {
        return machines.stream().filter(unitByMachine::containsKey).collect(Collectors.toSet());
    }

    @Override
    public IntSupplier besides(Collection<Integer> units) {
        int count = byUnit.size()
                - (int) units.stream().distinct().filter(byUnit::containsKey).count();
        return () -> count;
    }

    @Override
    public void put(int unit, RestartSlot slot) {
        RestartSlot before = byUnit.get(unit);
        if (before != null && !before.machine().equals(slot.machine())) {
            throw new IllegalStateException("%s already has the slot of unit %d".formatted(before.machine(), unit));
        }
        byUnit.put(unit, slot);
        unitByMachine.put(slot.machine(), unit);
    }

    @Override
    public void extend(List<String> machines, Instant until) {
        for (String machine : machines) {
            byUnit.computeIfPresent(
                    unitByMachine.getOrDefault(machine, 0),
                    (unused, slot) -> slot.until().isBefore(until)
                            ? new RestartSlot(machine, slot.holder(), slot.granted(), until, slot.step())
                            : slot);
        }
    }

    @Override
    public void remove(@Nullable String machine, @Nullable String holder, long minute) {
        for (int unit :
                machine == null ? List.copyOf(byUnit.keySet()) : List.of(unitByMachine.getOrDefault(machine, 0))) {
            RestartSlot slot = byUnit.get(unit);
            if (slot != null && (holder == null || holder.equals(slot.holder()))) {
                byUnit.remove(unit);
                unitByMachine.remove(slot.machine());
                units.wake(unit, minute, slot.onlyPrepares() ? 0 : minute);
            }
        }
    }
}
