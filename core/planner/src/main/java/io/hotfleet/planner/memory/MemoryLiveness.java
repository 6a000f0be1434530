package io.hotfleet.planner.memory;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.planner.state.Liveness;
import io.hotfleet.planner.topology.Topology;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// When the machines of a live fleet were last seen. Nothing is stored for a fleet without heartbeats.
final class MemoryLiveness implements Liveness {
    private final LiveFleet fleet;
    private final MemoryRegistry registry;
    private final MemoryUnits units;
    private final MemorySlots slots;
    private final Map<Integer, Row> rows = new HashMap<>();

    /// The machines that count as up, the longest silent first.
    private final NavigableSet<Row> up = new TreeSet<>(
            (a, b) -> a.seenMs == b.seenMs ? Integer.compare(a.machine, b.machine) : Long.compare(a.seenMs, b.seenMs));

    /// The machines that were seen after they were down or awaited.
    private final Map<Integer, Row> back = new TreeMap<>();

    private long listeningSinceMs;
    private boolean assumesAgents;

    private static final class Row {
        final int machine;
        long seenMs;

        /// Since when it has been seen without being down or silent.
        long contactSinceMs;

        boolean down;
        boolean awaited;

        /// It was silent with a command or a slot, and keeps that allowance until its next heartbeat.
        boolean restarting;

        /// The number of the OFFLINE report with which it went down; otherwise 0.
        int offlineSeq;

        Row(int machine) {
            this.machine = machine;
        }
    }

    MemoryLiveness(LiveFleet fleet, MemoryRegistry registry, MemoryUnits units, MemorySlots slots) {
        this.fleet = fleet;
        this.registry = registry;
        this.units = units;
        this.slots = slots;
    }

    /// For a plan: a machine that is registered from now on counts as up without a heartbeat.
    void assumeAgents() {
        assumesAgents = true;
    }

    void registered(int machine) {
        if (fleet.heartbeatSeconds() != null && !assumesAgents) {
            rows.put(machine, new Row(machine));
        }
    }

    void remove(int machine) {
        Optional.ofNullable(rows.remove(machine)).ifPresent(up::remove);
        back.remove(machine);
    }

    /// @param seq the number of the machine's latest report when it sent the heartbeat
    void seen(int machine, int seq, Instant real) {
        Row row = rows.get(machine);
        if (row != null && (row.offlineSeq == 0 ? real.toEpochMilli() > row.seenMs : seq >= row.offlineSeq)) {
            if (row.awaited || row.down) {
                back.put(machine, row);
            }
            if (row.down || row.seenMs <= fleet.silentBefore(real)) {
                row.contactSinceMs = real.toEpochMilli();
            }
            row.offlineSeq = 0;
            row.restarting = false;
            set(row, real.toEpochMilli(), false);
        }
    }

    void signedOff(int machine, int seq, Instant real) {
        Row row = rows.get(machine);
        if (row != null) {
            row.offlineSeq = seq;
            back.remove(machine);
            set(row, real.toEpochMilli(), true);
        }
    }

    void outageEnded(Instant real) {
        listeningSinceMs = real.toEpochMilli();
    }

    /// @param contact how long it must have been seen without a gap by then
    boolean seenAfter(String machine, Instant real, Duration contact) {
        return registry.topology()
                .find(machine)
                .map(member -> rows.get(member.number()))
                .filter(row -> !row.down && row.seenMs > real.toEpochMilli())
                .filter(row -> row.seenMs - row.contactSinceMs >= contact.toMillis())
                .isPresent();
    }

    @Override
    public Liveness.Found changed(Instant real, long minute) {
        if (rows.isEmpty()) {
            return Liveness.Found.NOTHING;
        }
        List<Liveness.Change> changes = new ArrayList<>();
        for (Row row : back.values()) {
            if (row.seenMs > fleet.silentBefore(real)) {
                changes.add(
                        new Liveness.Change(row.machine, units.node(row.machine).seq(), true));
                if (row.awaited) {
                    units.wakeIfIdle(registry.topology().unitNumberOf(row.machine), minute);
                }
            }
        }
        for (Row row : silentSince(fleet.silentBefore(real))) {
            if (row.seenMs <= observed(fleet.overdueBefore(real)) || !(row.restarting || mayRestart(row.machine))) {
                changes.add(
                        new Liveness.Change(row.machine, units.node(row.machine).seq(), false));
            }
        }
        return new Liveness.Found(changes, false, true);
    }

    @Override
    public Supplier<List<Integer>> silent(List<Integer> machines, Instant real) {
        List<Integer> silent = select(machines, row -> !isFresh(row, real));
        return () -> silent;
    }

    @Override
    public List<Integer> unconfirmed(List<Integer> machines, List<Liveness.Change> changes, Instant real) {
        Set<Integer> returned = changes.stream()
                .filter(Liveness.Change::up)
                .map(Liveness.Change::machine)
                .collect(Collectors.toSet());
        return select(machines, row -> !isFresh(row, real) || (row.awaited && !returned.contains(row.machine)));
    }

    @Override
    public void settle(List<Liveness.Change> applied, Collection<Integer> awaited, Instant real) {
        if (rows.isEmpty()) {
            return;
        }
        for (Liveness.Change change : applied) {
            Row row = Objects.requireNonNull(rows.get(change.machine()));
            row.awaited = false;
            back.remove(row.machine);
            if (!change.up() && isFresh(row, real)) {
                back.put(row.machine, row);
            } else if (!change.up()) {
                set(row, row.seenMs, true);
            }
        }
        silentSince(fleet.lateBefore(real)).forEach(row -> row.restarting |= mayRestart(row.machine));
        for (int machine : awaited) {
            Row row = Objects.requireNonNull(rows.get(machine));
            row.awaited = true;
            if (isFresh(row, real)) {
                back.put(machine, row);
            }
        }
    }

    @Override
    public Supplier<List<Integer>> neverSeen(List<Integer> machines) {
        List<Integer> unknown = select(machines, row -> row.seenMs == 0);
        return () -> unknown;
    }

    /// Here, an entitlement is given together with its machine.
    @Override
    public List<Integer> awaitingEntitlement(Collection<Integer> machines, long minute) {
        return List.of();
    }

    @Override
    public boolean hasReports() {
        return registry.topology()
                .machines()
                .anyMatch(member -> units.node(member.number()).seq() > 0);
    }

    @Override
    public Map<Integer, Long> lastSeen(List<Integer> machines) {
        Map<Integer, Long> found = new HashMap<>();
        for (int machine : machines) {
            Row row = rows.get(machine);
            if (row != null && row.seenMs != 0) {
                found.put(machine, row.down ? 0 : row.seenMs);
            }
        }
        return found;
    }

    private List<Integer> select(List<Integer> machines, Predicate<Row> which) {
        List<Integer> found = new ArrayList<>();
        for (int machine : rows.isEmpty() ? List.<Integer>of() : machines) {
            Row row = rows.get(machine);
            if (row != null && which.test(row)) {
                found.add(machine);
            }
        }
        return found;
    }

    private List<Row> silentSince(long ms) {
        return up.stream().takeWhile(row -> row.seenMs <= observed(ms)).toList();
    }

    /// Silence during an outage says nothing about a machine.
    private long observed(long ms) {
        return ms < listeningSinceMs ? 0 : ms;
    }

    private boolean isFresh(Row row, Instant real) {
        return !row.down && row.seenMs > fleet.silentBefore(real) && row.seenMs >= listeningSinceMs;
    }

    private boolean mayRestart(int machine) {
        Topology topology = registry.topology();
        Command open = units.state(topology.unitNumberOf(machine)).open();
        return (open != null && open.machine() == machine)
                || slots.find(topology.machine(machine).name()).isPresent();
    }

    private void set(Row row, long seenMs, boolean down) {
        up.remove(row);
        row.seenMs = seenMs;
        row.down = down;
        if (!down) {
            up.add(row);
        }
    }
}
