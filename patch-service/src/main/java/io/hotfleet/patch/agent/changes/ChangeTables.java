package io.hotfleet.patch.agent.changes;

import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.packaging.PackageDigests;
import io.hotfleet.patch.planner.store.NodeCodec;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Commands that are open as of now. Blocks: for virtual threads.
@Singleton
final class ChangeTables {
    private static final String FLEET = "select fleet, version, cursor from fleet where id = $1";
    private static final String POSITIONS = """
            select f.id, f.fleet, f.cursor,
              (select count(*)::int from (select from open_command where fleet = f.fleet and withdrawn is null limit $1) o)
            from live_fleet l join fleet f using (fleet)""";
    private static final String COLUMNS = """
            select u.unit, u.at, u.due, u.rested_from, u.deferrals, u.command, u.command_at, u.command_machine, u.command_fix,
              u.command_kb, u.command_hotpatch, u.command_restart, u.command_roles, u.command_reason, m.name, m.product,
              u.command_others, n.kb, n.fix, n.marks, n.others, u.command_withheld
            """;

    private static final Node.Fix[] FIXES = Node.Fix.values();

    private static final String OF_FLEET = COLUMNS + """
            from open_command o
              cross join lateral (select * from unit where fleet = $1 and unit = o.unit offset 0) u
              cross join lateral (select * from machine where fleet = $1 and machine = u.command_machine offset 0) m
            cross join lateral (select kb, fix, marks, others from node where fleet = $1 and machine = u.command_machine offset 0) n
        where o.fleet = $1 and o.command > $2 and o.withdrawn is null and u.command = o.command
            order by o.command limit $3""";
    private static final String OF_MACHINE = COLUMNS + """
            from machine m join unit u on u.fleet = m.fleet and u.unit = m.unit and u.command_machine = m.machine
              cross join lateral (select from open_command where fleet = $1 and command = u.command offset 0) o
            cross join lateral (select kb, fix, marks, others from node where fleet = $1 and machine = u.command_machine offset 0) n
        where m.fleet = $1 and m.name = $4 and u.command > $2
            order by u.command limit $3""";

    private final Database database;
    private final Fleets fleets;

    ChangeTables(Database database, Fleets fleets) {
        this.database = database;
        this.fleets = fleets;
    }

    /// @param fleet its number
    /// @param cursor up to which the commands are all that there are
    /// @param open the id of each machine's open command, including those that are omitted as not needed at present
    record Found(int fleet, List<CommandView> commands, long cursor, Map<String, Long> open) {}

    /// @param open how many commands are open, counted up to a limit
    record Position(int fleet, long cursor, int open) {}

    Map<FleetId, Position> positions(int openMax) {
        Map<FleetId, Position> positions = new HashMap<>();
        database.snapshotByKeys(transaction -> transaction.rows(POSITIONS, openMax))
                .forEach(row -> positions.put(
                        new FleetId(row.getString(0)),
                        new Position(row.getInteger(1), row.getLong(2), row.getInteger(3))));
        return positions;
    }

    Found read(ChangeQuery query) {
        return database.snapshotByKeys(transaction -> {
            Row row = fleet(transaction, query.fleet());
            int fleet = row.getInteger(0);
            Map<String, Long> open = new HashMap<>();
            List<CommandView> commands = commands(transaction, query, fleet, row.getInteger(1), open);
            boolean cut = commands.size() == query.limit();
            long last = cut ? commands.getLast().id() : Math.max(query.after(), row.getLong(2));
            return new Found(fleet, commands, last, open);
        });
    }

    private static Row fleet(Transaction transaction, FleetId id) {
        Iterator<Row> rows = transaction.rows(FLEET, id.value()).iterator();
        if (!rows.hasNext()) {
            throw new FleetNotFound(id);
        }
        return rows.next();
    }

    /// A short page means that there are no further commands, so those that are omitted are made up for.
    private List<CommandView> commands(
            Transaction transaction, ChangeQuery query, int fleet, int edits, Map<String, Long> open) {
        List<CommandView> commands = new ArrayList<>();
        PackageDigests digests = null;
        long after = query.after();
        RowSet<Row> rows;
        do {
            rows = query.machine() == null
                    ? transaction.rows(OF_FLEET, fleet, after, query.limit())
                    : transaction.rows(OF_MACHINE, fleet, after, query.limit(), query.machine());
            for (Row row : rows) {
                Command command = StateTables.open(row);
                after = command.id();
                open.put(row.getString(14), after);
                Marks marks = NodeCodec.marks(row.getString(19)).with(NodeCodec.ledger(row.getString(20)));
                if (commands.size() < query.limit()
                        && command.isNeeded(row.getString(17), FIXES[row.getInteger(18)], marks)) {
                    digests = digests == null ? fleets.digests(transaction, fleet, edits) : digests;
                    Member machine =
                            new Member(command.machine(), row.getString(14), row.getString(15), Set.of(), 0, 0, null);
                    commands.add(CommandView.of(command, machine, digests));
                }
            }
        } while (rows.size() == query.limit() && commands.size() < query.limit());
        return commands;
    }
}
