package io.hotfleet.planner.memory;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.Reason;
import io.hotfleet.planner.restart.RestartFence;
import io.hotfleet.planner.state.Withdrawals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The commands of a live fleet that have not been answered, including the withdrawn ones.
final class MemoryCommands implements Withdrawals {
    private final MemorySlots slots;
    private final Map<Long, Row> open = new LinkedHashMap<>();
    private final Map<Integer, List<Row>> withdrawnByUnit = new HashMap<>();

    private static final class Row {
        final int unit;
        final Command command;
        boolean progressed;
        long withdrawn;

        @Nullable
        Integer fencedUntil;

        Row(int unit, Command command) {
            this.unit = unit;
            this.command = command;
        }
    }

    MemoryCommands(MemorySlots slots) {
        this.slots = slots;
    }

    void add(int unit, Command command) {
        open.put(command.id(), new Row(unit, command));
    }

    /// The commands that are not withdrawn, in order of id.
    List<Command> after(long id) {
        return open.values().stream()
                .map(row -> row.command)
                .filter(command -> command.id() > id)
                .sorted(Comparator.comparingLong(Command::id))
                .toList();
    }

    /// An open command, or one that was withdrawn from this unit.
    @Nullable
    Command find(int unit, long id) {
        Row row = open.get(id);
        return row != null
                ? row.command
                : withdrawn(unit).stream()
                        .map(one -> one.command)
                        .filter(command -> command.id() == id)
                        .findAny()
                        .orElse(null);
    }

    /// Adds a fence whose command is unknown.
    void adopt(int unit, RestartFence fence) {
        Row row = new Row(
                unit, new Command(1, fence.machine(), 0, Command.Action.FIX, null, null, true, 0, Reason.Due.FIX));
        row.fencedUntil = (int) fence.until();
        withdrawnByUnit.computeIfAbsent(unit, unused -> new ArrayList<>()).add(row);
    }

    boolean isStarted(int unit, long id) {
        Row row = open.get(id);
        return row == null || row.progressed || slots.of(unit) != null;
    }

    void progressed(long id) {
        Row row = open.get(id);
        if (row != null) {
            row.progressed = true;
        }
    }

    void remove(int unit, long id) {
        if (open.remove(id) == null) {
            removeWithdrawn(unit, row -> row.command.id() == id);
        }
    }

    void removeMachine(int unit, int machine) {
        open.values().removeIf(row -> row.command.machine() == machine);
        removeWithdrawn(unit, row -> row.command.machine() == machine);
    }

    /// The units with an open or a withdrawn command.
    Stream<Integer> units() {
        return Stream.concat(open.values().stream().map(row -> row.unit), withdrawnByUnit.keySet().stream());
    }

    List<Integer> installing(String kb) {
        return open.values().stream()
                .filter(row -> row.command.kbs().contains(kb))
                .map(row -> row.unit)
                .sorted()
                .toList();
    }

    boolean hasWithdrawn() {
        return !withdrawnByUnit.isEmpty();
    }

    List<RestartFence> fences(int unit) {
        List<RestartFence> fences = new ArrayList<>();
        for (Row row : withdrawn(unit)) {
            if (row.fencedUntil != null) {
                fences.add(new RestartFence(row.command.machine(), row.fencedUntil));
            }
        }
        return fences;
    }

    @Override
    public Withdrawals.Result withdraw(List<Withdrawals.Request> requests, long minute) {
        return withdraw(requests, minute, false);
    }

    @Override
    public Withdrawals.Result abandon(List<Withdrawals.Request> requests) {
        return withdraw(requests, Minutes.NEVER - 1, true);
    }

    @Override
    public void discard(List<Withdrawals.Request> requests) {
        requests.forEach(request -> remove(request.unit(), request.command()));
    }

    Withdrawals.Result withdraw(List<Withdrawals.Request> requests, long minute, boolean evenIfStarted) {
        Set<Integer> withdrawn = new HashSet<>();
        Set<Integer> busy = new HashSet<>();
        for (Withdrawals.Request request : requests) {
            Row row = open.get(request.command());
            if (row == null) {
                busy.add(request.unit());
            } else if (evenIfStarted || (!row.progressed && slots.of(row.unit) == null)) {
                open.remove(request.command());
                row.withdrawn = minute;
                row.fencedUntil = request.fencedUntil();
                withdrawnByUnit
                        .computeIfAbsent(row.unit, unused -> new ArrayList<>())
                        .add(row);
                withdrawn.add(row.unit);
            }
        }
        return new Withdrawals.Result(withdrawn, busy);
    }

    @Override
    public void lift(List<NodeReport> reports, ToIntFunction<NodeReport> unit) {
        for (NodeReport report : reports) {
            for (Row row : withdrawn(unit.applyAsInt(report))) {
                if (row.fencedUntil != null && lifts(report, row.command, row.fencedUntil)) {
                    row.fencedUntil = null;
                }
            }
        }
    }

    private static boolean lifts(NodeReport report, Command command, long fencedUntil) {
        boolean installed = report.command() != 0
                && report.outcome().installs()
                && report.kb() != null
                && report.kb().equals(command.kb());
        return command.machine() == report.machine()
                && report.outcome() != Outcome.OFFLINE
                && report.outcome() != Outcome.PROGRESS
                && (command.id() <= report.command() || installed || fencedUntil <= report.at());
    }

    @Override
    public void forget(Collection<Integer> units, long before, boolean fenced) {
        units.forEach(
                unit -> removeWithdrawn(unit, row -> row.withdrawn < before && (fenced || row.fencedUntil == null)));
    }

    private List<Row> withdrawn(int unit) {
        return withdrawnByUnit.getOrDefault(unit, List.of());
    }

    private void removeWithdrawn(int unit, Predicate<Row> which) {
        List<Row> rows = withdrawnByUnit.get(unit);
        if (rows != null && rows.removeIf(which) && rows.isEmpty()) {
            withdrawnByUnit.remove(unit);
        }
    }
}
