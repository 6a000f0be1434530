package io.hotfleet.patch.planner.store;

import io.hotfleet.postgres.Transaction;
import java.util.List;

/// The commands that a live fleet's nodes have yet to answer: their feed.
public final class OpenCommands {
    /// Every instance hears on it the number of a fleet that has new commands, or is gone, once that is committed.
    public static final String CHANNEL = "hotfleet_commands";

    private static final String ADD =
            "insert into open_command (fleet, command, unit) select $1, n.* from unnest($2::bigint[], $3::int[]) n";
    private static final String REMOVE = "delete from open_command where fleet = $1 and command = any($2)";

    private static final String INSTALLING = """
            select o.unit from open_command o
              cross join lateral (select * from unit where fleet = $1 and unit = o.unit offset 0) u
            where o.fleet = $1 and u.command = o.command and u.command_reason <> 'UNDO'
              and (u.command_kb = $2 or $2 = any (string_to_array(u.command_others, ',')))
            order by o.unit""";
    private static final String TELL = "select pg_notify('" + OpenCommands.CHANNEL + "', $1::int::text)";

    private final Transaction transaction;
    private final int fleet;

    public OpenCommands(Transaction transaction, int fleet) {
        this.transaction = transaction;
        this.fleet = fleet;
    }

    /// @param units of each command
    public void add(List<Long> commands, List<Integer> units) {
        if (!commands.isEmpty()) {
            transaction.write(ADD, fleet, commands.toArray(Long[]::new), units.toArray(Integer[]::new));
            tell();
        }
    }

    public void tell() {
        transaction.write(TELL, fleet);
    }

    /// They were answered, or are called off.
    public void remove(List<Long> commands) {
        if (!commands.isEmpty()) {
            transaction.write(REMOVE, fleet, commands.toArray(Long[]::new));
        }
    }

    public List<Integer> units() {
        return transaction.list("select unit from open_command where fleet = $1", row -> row.getInteger(0), fleet);
    }

    /// The units whose command installs this update.
    public List<Integer> installing(String kb) {
        return transaction.list(INSTALLING, row -> row.getInteger(0), fleet, kb);
    }
}
