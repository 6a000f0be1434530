package io.hotfleet.planner.memory;

import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.state.RestoreStore;
import io.hotfleet.planner.state.Withdrawals;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitStore;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The state of a [Restore] in memory.
final class MemoryRestore implements RestoreStore {
    private final InMemoryLiveState state;
    /// By machine: whether it has reported.
    private final Map<Integer, Boolean> awaited = new HashMap<>();

    private boolean trusted;
    private long lostUntil;

    MemoryRestore(InMemoryLiveState state) {
        this.state = state;
    }

    long lostUntil() {
        return lostUntil;
    }

    boolean awaits(int machine) {
        return !awaited.isEmpty() && !awaited.getOrDefault(machine, true);
    }

    void reported(int machine) {
        awaited.replace(machine, true);
    }

    void forget(int machine) {
        awaited.remove(machine);
    }

    /// One for each of some units that has a missing machine.
    Stream<FleetHold> holds(Collection<Integer> units) {
        return units.stream().filter(topology()::hasUnit).map(topology()::unit).flatMap(unit -> {
            String missing = unit.members().stream()
                    .filter(member -> awaited.containsKey(member.number()))
                    .map(Member::name)
                    .sorted()
                    .collect(Collectors.joining(", "));
            return missing.isEmpty() ? Stream.empty() : Stream.of(Restore.hold(unit.name(), missing));
        });
    }

    @Override
    public void awaitAll() {
        topology().machines().forEach(member -> awaited.put(member.number(), false));
        trusted = false;
    }

    @Override
    public void skipIds(long id) {
        UnitStore.Position position = state.position();
        lostUntil = Math.max(position.cursor(), id);
        state.savePosition(new UnitStore.Position(position.clock(), lostUntil));
    }

    @Override
    public void cancelRequests() {
        topology().machines().forEach(member -> {
            Node node = state.units().node(member.number());
            state.units().save(node.with(node.marks().withRequestsCancelled()));
        });
    }

    @Override
    public void withdrawCommands(long minute) {
        state.steps().noteRestore();
        topology().units().map(state.units()::snapshot).forEach(unit -> {
            Command open = unit.state().open();
            if (open != null) {
                String machine = unit.unit().member(open.machine()).name();
                state.slots().expire(slot -> slot.machine().equals(machine));
                Withdrawals.Request request =
                        new Withdrawals.Request(unit.unit().number(), open.id(), null);
                Withdrawals.Result result = state.withdrawals().withdraw(List.of(request), minute, true);
                if (result.busy().isEmpty()) {
                    state.units().save(unit.withdrawn(minute));
                }
            }
        });
    }

    @Override
    public void releaseReported(long minute) {
        awaited.forEach((machine, reported) -> {
            if (reported) {
                state.units().wake(topology().unitNumberOf(machine), minute);
            }
        });
        awaited.values().removeIf(reported -> reported);
    }

    boolean isAnyMissing() {
        return !trusted && !awaited.isEmpty();
    }

    @Override
    public boolean trustAll() {
        boolean any = isAnyMissing();
        trusted = true;
        return any;
    }

    private Topology topology() {
        return state.registry().topology();
    }
}
