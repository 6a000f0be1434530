package io.hotfleet.patch.planner.store;

import io.hotfleet.api.MissingMachines;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.state.RestoreStore;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The state of a [Restore]. Reports only mark their machines. Everything else needs the fleet's lock.
@NullMarked
public record RestoreTables(Transaction transaction, int fleet) implements RestoreStore {
    private static final String FORGET = "delete from restored_machine where fleet = $1";
    private static final String AWAIT = """
            insert into restored_machine (fleet, machine, unit)
            select fleet, machine, unit from machine where fleet = $1""";
    private static final String SKIP_IDS = """
            with skipped as (update fleet set cursor = greatest(cursor, $2) where fleet = $1 returning cursor)
            update live_fleet set lost_until = (select cursor from skipped) where fleet = $1""";
    private static final String RETURN_SLOTS = """
            delete from slot s using unit u, machine m
            where s.fleet = $1 and u.fleet = $1 and m.fleet = $1 and u.unit = s.unit and u.command is not null
              and m.machine = u.command_machine and m.name = s.machine""";
    private static final String WITHDRAW = """
            with withdrawn as (
              update open_command o set withdrawn = $2, command_at = u.command_at, command_machine = u.command_machine,
                command_fix = u.command_fix, command_kb = u.command_kb, command_hotpatch = u.command_hotpatch,
                command_restart = u.command_restart, command_roles = u.command_roles, command_reason = u.command_reason,
                command_others = u.command_others
              from unit u
              where o.fleet = $1 and u.fleet = $1 and u.unit = o.unit and u.command = o.command and o.withdrawn is null
              returning o.unit)
            update unit set command = null, command_at = null, command_machine = null, command_fix = null,
              command_kb = null, command_hotpatch = null, command_restart = null, command_roles = null,
              command_reason = null, command_others = null, command_withheld = null, due = $2
            where fleet = $1 and unit = any (array(select unit from withdrawn))""";

    private static final String AWAITED =
            "select machine from restored_machine where fleet = $1 and machine = any($2) and not reported";
    private static final String REPORTED =
            "update restored_machine set reported = true where fleet = $1 and machine = any($2)";
    private static final String RELEASE = """
            with released as (delete from restored_machine where fleet = $1 and reported returning unit)
            update unit set due = least(due, $2) where fleet = $1 and unit = any (array(select unit from released))""";
    private static final String TRUST = "update restored_machine set trusted = true where fleet = $1 and not trusted";

    private static final String HOLDS = """
            select coalesce((select name from cluster where fleet = $1 and unit = r.unit), min(m.name)),
              string_agg(m.name, ', ' order by m.name)
            from restored_machine r
              cross join lateral (select name from machine where fleet = $1 and machine = r.machine offset 0) m
            where r.fleet = $1 and r.unit = any($2) and not r.trusted group by r.unit""";
    private static final String MISSING = """
            select m.name, count(*) over () from restored_machine r
              cross join lateral (select name from machine where fleet = $1 and machine = r.machine offset 0) m
            where r.fleet = $1 and not r.trusted and not r.reported order by m.name limit $2""";

    private static final int NAMES_MAX = 1_000;

    @Override
    public void awaitAll() {
        transaction.write(FORGET, fleet);
        transaction.write(AWAIT, fleet);
    }

    @Override
    public void skipIds(long id) {
        transaction.write(SKIP_IDS, fleet, id);
    }

    @Override
    public void cancelRequests() {
        new RequestTables(transaction, fleet).cancelAll();
    }

    @Override
    public void withdrawCommands(long minute) {
        new StepRunTables(transaction, fleet).noteRestore();
        transaction.write(RETURN_SLOTS, fleet);
        transaction.write(WITHDRAW, fleet, (int) minute);
        new OpenCommands(transaction, fleet).tell();
    }

    /// Those of some machines whose state is still that of the backup.
    public Set<Integer> awaited(Collection<Integer> machines) {
        return Set.copyOf(transaction.list(AWAITED, row -> row.getInteger(0), fleet, machines.toArray(Integer[]::new)));
    }

    public void reported(Collection<Integer> machines) {
        transaction.write(REPORTED, fleet, machines.toArray(Integer[]::new));
    }

    @Override
    public void releaseReported(long minute) {
        transaction.write(RELEASE, fleet, (int) minute);
    }

    @Override
    public boolean trustAll() {
        return transaction.rows(TRUST, fleet).rowCount() > 0;
    }

    public MissingMachines missing() {
        List<Row> rows = transaction.list(MISSING, row -> row, fleet, NAMES_MAX);
        return new MissingMachines(
                rows.isEmpty() ? 0 : rows.getFirst().getInteger(1),
                rows.stream().map(row -> row.getString(0)).toList());
    }

    /// One for each of some units that has a missing machine.
    Supplier<List<FleetHold>> holds(Collection<Integer> units) {
        return transaction.ask(
                HOLDS, row -> Restore.hold(row.getString(0), row.getString(1)), fleet, units.toArray(Integer[]::new));
    }
}
