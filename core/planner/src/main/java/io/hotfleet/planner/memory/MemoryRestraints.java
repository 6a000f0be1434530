package io.hotfleet.planner.memory;

import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.RestartFence;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.state.HoldStore;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The holds and approvals of a live fleet, joined with its slots and fences.
final class MemoryRestraints implements HoldStore {

    private final MemoryUnits units;
    private final MemorySlots slots;
    private final MemoryCommands commands;
    private final MemoryLiveness liveness;
    private final MemoryRestore restore;

    /// By name. The fleet's pause has an empty name, so it comes first.
    private final Map<String, FleetHold> holds = new TreeMap<>();

    private final Set<String> approved = new HashSet<>();
    private @Nullable FleetPause pause;

    MemoryRestraints(
            MemoryUnits units,
            MemorySlots slots,
            MemoryCommands commands,
            MemoryLiveness liveness,
            MemoryRestore restore) {
        this.restore = restore;

        this.units = units;
        this.slots = slots;
        this.commands = commands;
        this.liveness = liveness;
    }

    @Override
    public List<FleetHold> all() {
        return List.copyOf(holds.values());
    }

    @Override
    public void put(FleetHold hold, @Nullable String by) {
        holds.put(hold.hold(), hold);
    }

    /// Keeps their order. The holds of a restore all have one name.
    void adopt(Collection<FleetHold> others) {
        others.forEach(hold -> holds.put(hold.hold().isEmpty() ? "" : "%09d".formatted(holds.size()), hold));
    }

    @Override
    public void remove(String name) {
        holds.values().removeIf(hold -> hold.hold().equals(name));
    }

    @Override
    public Optional<FleetPause> pause() {
        return Optional.ofNullable(pause);
    }

    @Override
    public void savePause(@Nullable FleetPause now) {
        pause = now;
        holds.compute("", (name, before) -> now == null ? null : FleetHold.of(now));
    }

    @Override
    public void addApproval(String rollout, Remark remark, Instant real) {
        approved.add(rollout);
    }

    @Override
    public boolean removeApproval(String rollout) {
        return approved.remove(rollout);
    }

    @Override
    public MemoryRestore restore() {
        return restore;
    }

    /// Ids of rollouts, and modifiable.
    Set<String> approved() {
        return approved;
    }

    @Override
    public Supplier<Restraints> restraints(Collection<Integer> numbers) {
        if (numbers.isEmpty()) {
            return () -> Restraints.NONE;
        }
        Map<Integer, RestartSlot> taken = new HashMap<>();
        Map<Integer, List<RestartFence>> fences = new HashMap<>();
        for (int unit : slots.isEmpty() && !commands.hasWithdrawn() ? List.<Integer>of() : numbers) {
            taken.computeIfAbsent(unit, slots::of);
            List<RestartFence> own = commands.fences(unit);
            if (!own.isEmpty()) {
                fences.put(unit, own);
            }
        }
        List<FleetHold> all = restore.isAnyMissing()
                ? Stream.concat(holds.values().stream(), restore.holds(numbers)).toList()
                : all();
        Restraints found = new Restraints(all, taken, Set.copyOf(approved), fences);
        return () -> found;
    }

    @Override
    public Supplier<Map<Integer, Obstacle>> held(Collection<Integer> numbers) {
        Map<Integer, Obstacle> held = new HashMap<>();
        if (!units.obstacles().isEmpty()) {
            numbers.forEach(unit -> held.computeIfAbsent(unit, units.obstacles()::get));
        }
        return () -> held;
    }

    @Override
    public void expire(Instant real, Instant fleetTime, boolean heartbeats, long minute) {
        boolean holdEnded = holds.values()
                .removeIf(hold -> hold.until() != null && !hold.until().isAfter(fleetTime));
        boolean slotEnded = heartbeats && slots.expire(slot -> hasExpired(slot, real));
        if (holdEnded || slotEnded) {
            wake(minute);
        }
    }

    private boolean hasExpired(RestartSlot slot, Instant real) {
        Duration contact = slot.holder().equals(RestartSlot.AGENT) ? RestartSlot.CONTACT_BEFORE_EXPIRY : Duration.ZERO;
        return !slot.until().isAfter(real) && liveness.seenAfter(slot.machine(), slot.until(), contact);
    }

    @Override
    public void wake(long minute) {
        Stream.concat(units.obstacles().keySet().stream(), commands.units()).forEach(unit -> units.wake(unit, minute));
    }

    @Override
    public boolean wakeHeld(WaitCode code, int count, long minute) {
        int[] held = units.obstacles().entrySet().stream()
                .filter(entry -> entry.getValue().code() == code)
                .mapToInt(Map.Entry::getKey)
                .sorted()
                .limit(count)
                .toArray();
        wakeUnits(held, minute);
        return held.length > 0;
    }

    @Override
    public List<Integer> commanded() {
        return commands.units().toList();
    }

    @Override
    public void wakeAll(long minute) {
        units.wakeAll(minute);
    }

    @Override
    public void wakeUnits(int[] numbers, long minute) {
        for (int unit : numbers) {
            units.wake(unit, minute);
        }
    }
}
