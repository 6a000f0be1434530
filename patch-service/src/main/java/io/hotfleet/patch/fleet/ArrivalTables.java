package io.hotfleet.patch.fleet;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.planner.store.NodeTallies;
import io.hotfleet.patch.planner.store.StateWriter;
import io.hotfleet.patch.track.TrackColumns;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.postgres.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Inserts the rows of new clusters and machines.
@NullMarked
record ArrivalTables(Transaction sql, FleetRow fleet) {
    private static final String ADD_CLUSTER = """
            insert into cluster (fleet, unit, name, witness, roles, nodes, window_text, fingerprint, witness_host,
              storage_spaces_direct, dynamic_quorum, witness_source)
            values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)""";
    private static final String ADD_MACHINES = """
            insert into machine (fleet, machine, unit, name, product, roles, window_text, baseline, on_track, fingerprint,
              update_source, unknown_since, domain, registered)
            select $1, n.*, (select coalesce(fleet_minute($1), 0))
            from unnest($2::int[], $3::int[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[],
              $9::bool[], $10::text[], $11::text[], $12::int[], $13::text[]) n""";
    private static final String ADD_NODES = """
            insert into node (fleet, machine, seq, kb, baseline, on_track, online, fix, failures, retry_at, restarts,
              hotpatches, down_seconds, hooks, patch_kib, retained_kib)
            select $1, n.machine, 0, n.kb, n.baseline, n.on_track, true, 0, 0, 0, 0, 0, 0, 0, 0, 0
            from unnest($2::int[], $3::text[], $4::text[], $5::bool[]) n (machine, kb, baseline, on_track)""";
    private static final String ADD_UNITS = """
            insert into unit as u (fleet, unit, ring, at, due, rested_from)
            select $1, n.unit, 0, 0, min(n.due), 0 from unnest($2::int[], $3::int[]) n (unit, due) group by n.unit
            on conflict (fleet, unit) do update set due = least(u.due, excluded.due)""";
    private static final int ROWS_THAT_COUNT = 500;
    private static final String TAKEN_FOR_SMALL =
            "select from pg_class where oid = to_regclass($1) and reltuples < $2::int";

    /// @param clusters with their fingerprints
    /// @param joining the registered machines that become their nodes
    void addClusters(Map<RegisteredCluster, String> clusters, Set<String> joining) {
        new ListedNodes(sql, fleet)
                .requireNoMachineOf(clusters.keySet().stream()
                        .flatMap(cluster -> cluster.nodes().stream())
                        .filter(node -> !joining.contains(node))
                        .toList());
        clusters.forEach((cluster, fingerprint) -> sql.write(
                ADD_CLUSTER,
                fleet.number(),
                cluster.unit(),
                cluster.name(),
                cluster.witness(),
                cluster.roles().toArray(String[]::new),
                cluster.nodes().toArray(String[]::new),
                cluster.windowText(),
                fingerprint,
                cluster.witnessHost(),
                cluster.mode().pool(),
                cluster.mode().dynamic(),
                cluster.witnessSource().name()));
        refreshStatistics(fleet.units() + clusters.size(), "cluster");
    }

    void addMachines(List<Roster.Arrival> arrivals) {
        StateWriter.Columns<Roster.Arrival> c = new StateWriter.Columns<>(arrivals);
        Integer[] numbers = c.ints(one -> one.machine().number());
        Integer[] units = c.ints(one -> one.machine().unit());
        String[] baselines = c.of(one -> TrackColumns.of(one.start().track()).baseline(), String[]::new);
        Boolean[] onTrack = c.of(one -> TrackColumns.of(one.start().track()).onTrack(), Boolean[]::new);
        sql.write(
                ADD_MACHINES,
                fleet.number(),
                numbers,
                units,
                c.of(one -> one.machine().name(), String[]::new),
                c.of(one -> one.machine().product(), String[]::new),
                c.of(one -> one.machine().roles(), String[]::new),
                c.of(one -> one.machine().window(), String[]::new),
                baselines,
                onTrack,
                c.of(one -> one.fingerprint().get(), String[]::new),
                c.of(one -> one.machine().source(), String[]::new),
                c.of(one -> minute(one.start().unknownSince()), Integer[]::new),
                c.of(one -> one.machine().domain(), String[]::new));
        sql.write(ADD_NODES, fleet.number(), numbers, c.of(one -> one.start().kb(), String[]::new), baselines, onTrack);
        sql.write(
                ADD_UNITS, fleet.number(), units, c.of(one -> minute(one.start().due()), Integer[]::new));
        refreshStatistics(fleet.machines() + arrivals.size(), "machine", "node", "unit");
        new ListedNodes(sql, fleet)
                .requireNoneOf(arrivals.stream()
                        .filter(one -> !one.listed())
                        .map(one -> one.machine().name())
                        .toList());
        NodeTallies tallies = new NodeTallies();
        arrivals.forEach(one -> tallies.enter(fleet.number(), one.machine().product(), one.node()));
        tallies.writeUnderLock(sql);
        Heartbeats.registered(sql, fleet.number(), List.of(numbers));
    }

    /// NEVER is stored as null.
    static @Nullable Integer minute(long minute) {
        return minute == Minutes.NEVER ? null : Math.toIntExact(minute);
    }

    /// After the last fleet was removed, PostgreSQL regards the tables as empty. Until it next analyses them, a minute
    /// later, it would choose plans that compare each name with each.
    private void refreshStatistics(int rows, String... tables) {
        if (rows >= ROWS_THAT_COUNT
                && sql.rows(TAKEN_FOR_SMALL, tables[0], ROWS_THAT_COUNT).size() > 0) {
            sql.write("analyze (skip_locked) " + String.join(", ", tables));
        }
    }
}
