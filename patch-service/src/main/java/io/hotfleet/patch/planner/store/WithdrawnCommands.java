package io.hotfleet.patch.planner.store;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.planner.store.StateWriter.Columns;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.restart.RestartFence;
import io.hotfleet.planner.state.Withdrawals;
import io.hotfleet.postgres.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Withdrawn commands in PostgreSQL. The caller holds the fleet's lock.
///
/// A report locks the row of the command that it names. Rows that are locked are skipped here, never waited for.
@NullMarked
public record WithdrawnCommands(Transaction transaction, int fleet) implements Withdrawals {
    private static final String LOCK = """
            select command from open_command where fleet = $1 and command = any($2) and withdrawn is null
            for update skip locked""";

    /// Of the command of unit `u`. Progress is looked for among the machine's last 100 reports.
    private static final String UNSTARTED = """
            not exists (select from slot where fleet = $1 and unit = u.unit offset 0)
            and not exists (
              select from (
                select command from history where fleet = $1 and machine = u.command_machine
                order by seq desc limit 100) h
              where h.command = u.command offset 0)""";

    private static final String STARTED = """
            select u.unit from unnest($2::int[]) n (unit)
            cross join lateral (select * from unit where fleet = $1 and unit = n.unit offset 0) u
            where u.command is not null and not (%s)""".formatted(UNSTARTED);

    private static final String WITHDRAW = """
            with unstarted as materialized (
              select u.*, n.fence from unnest($2::int[], $3::int[]) n (unit, fence)
                cross join lateral (select * from unit where fleet = $1 and unit = n.unit offset 0) u
              where $5 or %s)
            insert into open_command (fleet, command, unit, withdrawn, fenced_until, command_at, command_machine,
              command_fix, command_kb, command_hotpatch, command_restart, command_roles, command_reason, command_others)
            select fleet, command, unit, $4, fence, command_at, command_machine,
              command_fix, command_kb, command_hotpatch, command_restart, command_roles, command_reason, command_others
            from unstarted
            on conflict (fleet, command) do update set withdrawn = excluded.withdrawn,
              fenced_until = excluded.fenced_until, command_at = excluded.command_at,
              command_machine = excluded.command_machine, command_fix = excluded.command_fix,
              command_kb = excluded.command_kb, command_hotpatch = excluded.command_hotpatch,
              command_restart = excluded.command_restart, command_roles = excluded.command_roles,
              command_reason = excluded.command_reason,
              command_others = excluded.command_others
            returning unit""".formatted(UNSTARTED);
    private static final String FENCES = """
            select unit, command_machine, fenced_until from open_command
            where fleet = $1 and unit = any($2) and withdrawn is not null and fenced_until is not null""";
    private static final String LIFT = """
            update open_command set fenced_until = null where ctid = any (array(
              select o.ctid from unnest($2::int[], $3::int[], $4::bigint[], $5::text[], $6::int[])
                  n (unit, machine, command, kb, at)
                cross join lateral (
                  select ctid from open_command
                  where fleet = $1 and unit = n.unit and withdrawn is not null and command_machine = n.machine
                    and fenced_until is not null and (command <= n.command or command_kb = n.kb or fenced_until <= n.at)
                  for update skip locked) o))""";
    private static final String FORGET = """
            delete from open_command where ctid = any (array(
              select ctid from open_command
              where fleet = $1 and unit = any($2) and withdrawn < $3 and (fenced_until is null or $4)
              for update skip locked))""";
    private static final String FORGET_MACHINE =
            "delete from open_command where fleet = $1 and unit = $2 and withdrawn is not null and command_machine = $3";

    @Override
    public Result withdraw(List<Request> requests, long minute) {
        return withdraw(requests, minute, false);
    }

    @Override
    public Result abandon(List<Request> requests) {
        return withdraw(requests, Minutes.NEVER - 1, true);
    }

    private Result withdraw(List<Request> requests, long minute, boolean evenIfStarted) {
        if (requests.isEmpty()) {
            return new Result(Set.of(), Set.of());
        }
        Set<Long> locked = Set.copyOf(transaction.list(
                LOCK, row -> row.getLong(0), fleet, new Columns<>(requests).of(Request::command, Long[]::new)));
        // A second statement, so that it sees the progress that was reported before the rows were locked.
        Columns<Request> free = new Columns<>(requests.stream()
                .filter(request -> locked.contains(request.command()))
                .toList());
        List<Integer> withdrawn = transaction.list(
                WITHDRAW,
                row -> row.getInteger(0),
                fleet,
                free.ints(Request::unit),
                free.rows().stream().map(Request::fencedUntil).toArray(Integer[]::new),
                (int) minute,
                evenIfStarted);
        return new Result(
                Set.copyOf(withdrawn),
                requests.stream()
                        .filter(request -> !locked.contains(request.command()))
                        .map(Request::unit)
                        .collect(Collectors.toSet()));
    }

    /// Those of some units whose command has been started.
    public Set<Integer> started(Collection<Integer> units) {
        return Set.copyOf(transaction.list(STARTED, row -> row.getInteger(0), fleet, units.toArray(Integer[]::new)));
    }

    /// By unit.
    Supplier<Map<Integer, List<RestartFence>>> fences(Collection<Integer> units) {
        Supplier<List<Map.Entry<Integer, RestartFence>>> rows = transaction.ask(
                FENCES,
                row -> Map.entry(row.getInteger(0), new RestartFence(row.getInteger(1), row.getInteger(2))),
                fleet,
                units.toArray(Integer[]::new));
        return () -> rows.get().stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    @Override
    public void discard(List<Request> requests) {
        new OpenCommands(transaction, fleet)
                .remove(requests.stream().map(Request::command).toList());
    }

    @Override
    public void lift(List<NodeReport> reports, ToIntFunction<NodeReport> unit) {
        Columns<NodeReport> c = new Columns<>(reports.stream()
                .filter(report -> report.outcome() != Outcome.OFFLINE && report.outcome() != Outcome.PROGRESS)
                .toList());
        if (!c.rows().isEmpty()) {
            transaction.write(
                    LIFT,
                    fleet,
                    c.ints(unit::applyAsInt),
                    c.ints(NodeReport::machine),
                    c.of(NodeReport::command, Long[]::new),
                    c.rows().stream()
                            .map(report ->
                                    report.command() != 0 && report.outcome().installs() ? report.kb() : null)
                            .toArray(String[]::new),
                    c.ints(NodeReport::at));
        }
    }

    @Override
    public void forget(Collection<Integer> units, long before, boolean fenced) {
        transaction.write(FORGET, fleet, units.toArray(Integer[]::new), (int) Math.max(0, before), fenced);
    }

    public void forgetMachine(int unit, int machine) {
        transaction.write(FORGET_MACHINE, fleet, unit, machine);
    }
}
