package io.hotfleet.patch.agent;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.patch.agent.ReportBuffer.Call;
import io.hotfleet.patch.fleet.DepartedMachines;
import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.MachineNames;
import io.hotfleet.patch.fleet.NamedMachine;
import io.hotfleet.patch.fleet.UnknownMachine;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// What a transaction has to know of the machines that report, of any fleets: their nodes' rows, locked, and the
/// commands that they answer. One round trip for all, where their names are remembered.
final class ReportedMachines {
    private static final String FLEETS = """
            select f.id, f.fleet, f.version, l.real_ms, l.fleet_ms, l.factor, l.heartbeat_seconds is not null,
              coalesce(l.lost_until, 0)
            from fleet f join live_fleet l using (fleet) where f.id = any($1)""";

    /// A withdrawn command keeps its own copy, so that a late report can still answer it.
    private static final String COMMANDS = """
            select u.unit, u.at, u.due, u.rested_from, u.deferrals, u.command, u.command_at, u.command_machine, u.command_fix,
              u.command_kb, u.command_hotpatch, u.command_restart, u.command_roles, u.command_reason, k.id,
              u.command_others, u.command_withheld
            from (
              select i.id, f.fleet, i.command from unnest($1::text[], $2::bigint[]) i (id, command)
                cross join lateral (select fleet from fleet where id = i.id offset 0) f
              order by f.fleet, i.command offset 0) k
              cross join lateral (
                select * from open_command where fleet = k.fleet and command = k.command for update) o
              cross join lateral (
                select unit, at, due, rested_from, deferrals, command, command_at, command_machine, command_fix, command_kb,
                  command_hotpatch, command_restart, command_roles, command_reason, command_others, command_withheld
                from unit where fleet = k.fleet and unit = o.unit and command = k.command and o.withdrawn is null
                union all
                select o.unit, 0, 0, 0, 0::smallint, o.command, o.command_at, o.command_machine, o.command_fix, o.command_kb,
                  o.command_hotpatch, o.command_restart, o.command_roles, o.command_reason, o.command_others, null
                where o.withdrawn is not null offset 0) u""";

    private final Transaction transaction;
    private final MachineNames names;
    private final Map<FleetId, Fleet> fleets = new HashMap<>();
    private final Map<Name, Machine> machines = new HashMap<>();
    private final Map<Number, Command> commands = new HashMap<>();
    private final Set<Name> departed = new HashSet<>();

    ReportedMachines(Transaction transaction, MachineNames names, List<Call> calls) {
        this.transaction = transaction;
        this.names = names;
        SortedMap<FleetId, Set<String>> named = new TreeMap<>();
        Set<Number> numbers = new HashSet<>();
        for (Call call : calls) {
            Set<String> own = named.computeIfAbsent(call.fleet(), _ -> new HashSet<>());
            for (ReportBody body : call.reports()) {
                own.add(body.machine());
                if (body.command() != null) {
                    numbers.add(new Number(call.fleet(), body.command()));
                }
            }
        }
        read(named, numbers);
    }

    /// @param edits how often it was edited
    /// @param listens whether its machines count as down when they are silent
    /// @param lostUntil the commands up to this id were issued before a restore; 0 if there was none
    record Fleet(int number, int edits, FleetClock clock, boolean listens, long lostUntil) {}

    /// Rows that were asked for.
    private record Locking(FleetId fleet, List<NamedMachine> machines, Future<RowSet<Row>> rows) {}

    record Machine(Member member, Node node) {}

    /// A report with its machine as it was before the transaction.
    record Resolved(NodeReport report, Machine machine) {}

    private record Name(FleetId fleet, String machine) {}

    private record Number(FleetId fleet, long command) {}

    /// Refuses a fleet that is not there, or is a rehearsal's.
    Fleet fleet(FleetId id) {
        Fleet fleet = fleets.get(id);
        if (fleet == null) {
            throw new FleetNotFound(id);
        }
        return fleet;
    }

    /// Null if it is not open, any more.
    Command open(FleetId fleet, long command) {
        return commands.get(new Number(fleet, command));
    }

    /// A call's reports with the fleet's time of their receipt; those of machines that have left are left out.
    List<Resolved> resolved(Call call) {
        Instant receipt = fleet(call.fleet()).clock().at(call.received());
        List<Resolved> resolved = new ArrayList<>(call.reports().size());
        for (int i = 0; i < call.reports().size(); i++) {
            ReportBody body = call.reports().get(i);
            Name name = new Name(call.fleet(), body.machine());
            Machine machine = machines.get(name);
            if (machine != null) {
                resolved.add(new Resolved(body.resolved(machine.member(), receipt), machine));
            } else if (!departed.contains(name)) {
                throw new UnknownMachine("/reports/%d/machine".formatted(i), body.machine());
            }
        }
        return resolved;
    }

    /// Everybody locks in order of fleet and machine, and nodes before commands.
    private void read(SortedMap<FleetId, Set<String>> named, Set<Number> numbers) {
        Future<RowSet<Row>> fleetRows = transaction.send(
                FLEETS, (Object) named.keySet().stream().map(FleetId::value).toArray(String[]::new));
        List<Locking> locking = new ArrayList<>();
        named.forEach((id, own) -> lock(id, names.remembered(id, own).orElseGet(() -> lookUp(fleetRows, id, own)))
                .ifPresent(locking::add));
        if (!numbers.isEmpty()) {
            Future<RowSet<Row>> commandRows = transaction.send(
                    COMMANDS,
                    numbers.stream().map(number -> number.fleet().value()).toArray(String[]::new),
                    numbers.stream().map(Number::command).toArray(Long[]::new));
            Transaction.await(commandRows).forEach(this::command);
        }
        if (!locking.isEmpty()) {
            // answers come in order: who waits for the last one is woken once
            Transaction.await(locking.getLast().rows().otherwiseEmpty());
        }
        fleets(fleetRows);
        for (Locking one : locking) {
            // these have left since they were remembered; others may have their names by now
            Set<String> outdated = take(one);
            lock(one.fleet(), lookUp(fleetRows, one.fleet(), outdated)).ifPresent(this::take);
        }
    }

    private List<NamedMachine> lookUp(Future<RowSet<Row>> fleetRows, FleetId id, Set<String> asked) {
        Fleet fleet = fleets(fleetRows).get(id);
        if (fleet == null || fleet.clock() == null || asked.isEmpty()) {
            return List.of();
        }
        List<NamedMachine> found = names.read(transaction, id, fleet.number(), asked);
        if (found.size() < asked.size()) {
            DepartedMachines.among(transaction, fleet.number(), asked)
                    .forEach(name -> departed.add(new Name(id, name)));
        }
        return found;
    }

    private Optional<Locking> lock(FleetId id, List<NamedMachine> found) {
        if (found.isEmpty()) {
            return Optional.empty();
        }
        StateTables tables = new StateTables(transaction, found.getFirst().fleet());
        return Optional.of(new Locking(
                id,
                found,
                tables.lockedNodes(found.stream().map(NamedMachine::number).toList())));
    }

    /// Returns the names of those that have no row.
    private Set<String> take(Locking locking) {
        Map<Integer, Node> nodes = new StateTables(transaction, 0).byMachine(locking.rows());
        Fleet fleet = fleets.get(locking.fleet());
        Map<Integer, String> changedProducts = new HashMap<>();
        Transaction.await(locking.rows())
                .forEach(row -> changedProducts.put(row.getInteger(0), row.getString("changed_product")));
        Set<String> without = new HashSet<>();
        for (NamedMachine one : locking.machines()) {
            Node node = nodes.get(one.number());
            if (node == null || fleet == null || fleet.number() != one.fleet()) {
                names.forget(one.fleet(), one.number());
                without.add(one.name());
            } else {
                Member member = new Member(
                        one.number(),
                        one.name(),
                        Objects.requireNonNullElse(changedProducts.get(one.number()), one.product()),
                        Set.of(),
                        0,
                        0,
                        null);
                machines.put(new Name(locking.fleet(), one.name()), new Machine(member, node));
            }
        }
        return without;
    }

    private Map<FleetId, Fleet> fleets(Future<RowSet<Row>> rows) {
        if (fleets.isEmpty()) {
            for (Row row : Transaction.await(rows)) {
                FleetClock clock = LiveFleetTables.clock(row, 3);
                fleets.put(
                        new FleetId(row.getString(0)),
                        new Fleet(row.getInteger(1), row.getInteger(2), clock, row.getBoolean(6), row.getLong(7)));
            }
        }
        return fleets;
    }

    private void command(Row row) {
        Command open = StateTables.open(row);
        commands.put(new Number(new FleetId(row.getString(14)), open.id()), open);
    }
}
