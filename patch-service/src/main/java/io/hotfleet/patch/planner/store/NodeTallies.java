package io.hotfleet.patch.planner.store;

import io.hotfleet.domain.track.Track;
import io.hotfleet.patch.planner.store.StateWriter.Columns;
import io.hotfleet.patch.track.TrackColumns;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// How many nodes of a live fleet stand where. Whoever changes a node's row changes these sums in the same transaction,
/// so that nobody has to read the nodes for them. An instance gathers the changes of one transaction.
public final class NodeTallies {
    /// Writers of reports count in slots of their own; whoever holds a fleet's lock, in slot -1.
    private static final String ADD = """
            insert into node_tally as t (slot, fleet, product, kb, track, baseline, machines, offline, failed, restarts,
              hotpatches, down_seconds, without_vbs, failed_without_vbs)
            select case when $1 then -1 else pg_backend_pid() % 16 end, n.*
            from unnest($2::int[], $3::text[], $4::text[], $5::text[], $6::text[], $7::bigint[], $8::bigint[], $9::bigint[],
              $10::bigint[], $11::bigint[], $12::bigint[], $13::bigint[], $14::bigint[]) n
            order by 2, 3, 4, 5, 6
            on conflict (fleet, slot, product, kb, track, baseline) do update set machines = t.machines + excluded.machines,
              offline = t.offline + excluded.offline, failed = t.failed + excluded.failed,
              restarts = t.restarts + excluded.restarts, hotpatches = t.hotpatches + excluded.hotpatches,
              down_seconds = t.down_seconds + excluded.down_seconds,
                without_vbs = t.without_vbs + excluded.without_vbs,
                failed_without_vbs = t.failed_without_vbs + excluded.failed_without_vbs""";

    private static final String READ = """
            select product, nullif(kb, ''), nullif(track, 'UNKNOWN') = 'ON', nullif(baseline, ''), sum(machines)::bigint,
              sum(offline)::bigint, sum(failed)::bigint, sum(restarts)::bigint, sum(hotpatches)::bigint,
              sum(down_seconds)::bigint, sum(without_vbs)::bigint, sum(failed_without_vbs)::bigint
            from node_tally where fleet = $1 group by product, kb, track, baseline having sum(machines) > 0""";

    private final Map<Group, Sums> changes = new HashMap<>();

    /// Nodes that have the same.
    ///
    /// @param kb null where none is known
    public record Group(int fleet, String product, String kb, Track track) {}

    /// @param failed machines whose last installation failed
    public record Sums(
            long machines,
            long offline,
            long failed,
            long restarts,
            long hotpatches,
            long downSeconds,
            long withoutVbs,
            long failedWithoutVbs) {
        public static final Sums NONE = new Sums(0, 0, 0, 0, 0, 0, 0, 0);

        private static Sums of(Node node, long sign) {
            return new Sums(
                    sign,
                    node.online() ? 0 : sign,
                    node.failure() == null ? 0 : sign,
                    sign * node.restarts(),
                    sign * node.hotpatches(),
                    sign * node.downSeconds(),
                    node.memory().deniesVbs() ? sign : 0,
                    node.memory().deniesVbs() && node.failure() != null ? sign : 0);
        }

        public Sums plus(Sums more) {
            return new Sums(
                    machines + more.machines,
                    offline + more.offline,
                    failed + more.failed,
                    restarts + more.restarts,
                    hotpatches + more.hotpatches,
                    downSeconds + more.downSeconds,
                    withoutVbs + more.withoutVbs,
                    failedWithoutVbs + more.failedWithoutVbs);
        }
    }

    public static Map<Group, Sums> read(Transaction transaction, int fleet) {
        Map<Group, Sums> all = new HashMap<>();
        for (Row row : transaction.rows(READ, fleet)) {
            Track track = new TrackColumns(row.getBoolean(2), row.getString(3)).track();
            all.merge(
                    new Group(fleet, row.getString(0), row.getString(1), track),
                    new Sums(
                            row.getLong(4),
                            row.getLong(5),
                            row.getLong(6),
                            row.getLong(7),
                            row.getLong(8),
                            row.getLong(9),
                            row.getLong(10),
                            row.getLong(11)),
                    Sums::plus);
        }
        return all;
    }

    public void enter(int fleet, String product, Node node) {
        changes.merge(new Group(fleet, product, node.kb(), node.track()), Sums.of(node, 1), Sums::plus);
    }

    public void leave(int fleet, String product, Node node) {
        changes.merge(new Group(fleet, product, node.kb(), node.track()), Sums.of(node, -1), Sums::plus);
    }

    public void move(int fleet, String product, Node before, Node after) {
        leave(fleet, product, before);
        enter(fleet, product, after);
    }

    public void add(NodeTallies more) {
        more.changes.forEach((group, sums) -> changes.merge(group, sums, Sums::plus));
    }

    /// For who has locked the nodes alone.
    public void write(Transaction transaction) {
        write(transaction, false);
    }

    /// For who holds the fleet's lock, which may last: no report waits for it.
    public void writeUnderLock(Transaction transaction) {
        write(transaction, true);
    }

    private void write(Transaction transaction, boolean locked) {
        changes.values().removeIf(Sums.NONE::equals);
        if (changes.isEmpty()) {
            return;
        }
        Columns<Group> groups = new Columns<>(List.copyOf(changes.keySet()));
        Columns<Sums> sums =
                new Columns<>(groups.rows().stream().map(changes::get).toList());
        transaction.write(
                ADD,
                locked,
                groups.ints(Group::fleet),
                groups.of(Group::product, String[]::new),
                groups.of(group -> Objects.toString(group.kb(), ""), String[]::new),
                groups.of(group -> group.track().answer().name(), String[]::new),
                groups.of(
                        group -> Objects.toString(TrackColumns.of(group.track()).baseline(), ""), String[]::new),
                sums.of(Sums::machines, Long[]::new),
                sums.of(Sums::offline, Long[]::new),
                sums.of(Sums::failed, Long[]::new),
                sums.of(Sums::restarts, Long[]::new),
                sums.of(Sums::hotpatches, Long[]::new),
                sums.of(Sums::downSeconds, Long[]::new),
                sums.of(Sums::withoutVbs, Long[]::new),
                sums.of(Sums::failedWithoutVbs, Long[]::new));
    }
}
