package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.postgres.Statements;
import io.vertx.sqlclient.Row;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Stores what the other services know of the nodes of attached fleets, and when each has to be looked at again. With
/// that in the database, any simulator can take the next turn of any node. All methods block.
@NullMarked
@ApplicationScoped
class NodeLinks {

    private static final String DUE =
            "select node, due_seconds from live_link where fleet = $1 and due_seconds is not null";
    private static final String LAST_REPORTS =
            "select node, told from live_link where fleet = $1 and node = any($2) and not away";

    private static final String WAKE = """
            insert into live_link (fleet, node, seq, told, due_seconds) select $1, unnest($2::text[]), 0, '', $3
            on conflict (fleet, node) do update set due_seconds = $3
            returning node, away, transitions, watched_seconds, vbs, outside""";

    private static final String TOLD =
            "update live_link set away = $3, transitions = $4, vbs = $5, outside = $6 where fleet = $1 and node = $2";

    private static final String SLEEP = """
            update live_link l set due_seconds = nullif(n.due, 0) from unnest($2::text[], $3::bigint[]) n (node, due)
            where l.fleet = $1 and l.node = n.node""";

    private final Statements sql;

    NodeLinks(Statements sql) {
        this.sql = sql;
    }

    /// @param vbs as last reported; null if it has never changed
    /// @param outside whether it has last reported that it is outside its cluster
    record Link(Presence presence, @Nullable String vbs, boolean outside) {}

    /// The nodes that are at work, with the time of their next change.
    Map<String, Long> due(long fleet) {
        Map<String, Long> due = new HashMap<>();
        sql.query(DUE, fleet).forEach(row -> due.put(row.getString(0), row.getLong(1)));
        return due;
    }

    /// The nodes that are up, and whose last report was not about their command.
    List<String> silentAbout(long fleet, List<UpdateCommand> commands) {
        Map<String, Long> ids = new HashMap<>();
        commands.forEach(command -> ids.put(command.machine(), command.id()));
        return ids.isEmpty()
                ? List.of()
                : sql.query(LAST_REPORTS, fleet, ids.keySet().toArray(String[]::new)).stream()
                        .filter(row -> !row.getString(1).startsWith(ids.get(row.getString(0)) + " "))
                        .map(row -> row.getString(0))
                        .toList();
    }

    /// The nodes stay due until they are put to [#sleep], so a turn that fails is made up for.
    Map<String, Link> wake(long fleet, SortedSet<String> nodes, long nowSeconds) {
        Map<String, Link> links = new TreeMap<>();
        if (!nodes.isEmpty()) {
            for (Row row : sql.query(WAKE, fleet, nodes.toArray(String[]::new), nowSeconds)) {
                Presence presence = new Presence(row.getBoolean(1), row.getInteger(2), row.getLong(3));
                links.put(row.getString(0), new Link(presence, row.getString(4), row.getBoolean(5)));
            }
        }
        return links;
    }

    void save(long fleet, String node, Link link) {
        sql.query(TOLD, fleet, node, link.presence().away(), link.presence().transitions(), link.vbs(), link.outside());
    }

    /// @param due 0 for a node that waits for an input or a command
    void sleep(long fleet, Map<String, Long> due) {
        if (!due.isEmpty()) {
            sql.query(
                    SLEEP,
                    fleet,
                    due.keySet().toArray(String[]::new),
                    due.values().toArray(Long[]::new));
        }
    }
}
