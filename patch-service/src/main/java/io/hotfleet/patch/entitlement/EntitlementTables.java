package io.hotfleet.patch.entitlement;

import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.entitlement.Entitlements.Addition;
import io.hotfleet.planner.entitlement.Entitlements.Entry;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Entitlements in the database: rows are added, and replaced only by one of the same machine and `from`.
public final class EntitlementTables {
    private static final String SELECT =
            "select machine, valid_from, valid_until, hotpatch, gates, unknown, extended_updates from entitlement where fleet = $1";
    private static final String NEWER = SELECT + " and revision > $2";
    private static final String OF_MACHINES = SELECT + " and machine = any($2) order by machine, valid_from";

    private static final String ADD = """
            insert into entitlement as e (
              fleet, machine, valid_from, valid_until, hotpatch, gates, unknown, extended_updates, revision)
            select $1, n.*, $9
            from unnest($2::int[], $3::int[], $4::int[], $5::bool[], $6::text[], $7::bool[], $8::bool[]) n
            on conflict (fleet, machine, valid_from) do update
            set valid_until = excluded.valid_until, hotpatch = excluded.hotpatch, gates = excluded.gates,
                unknown = excluded.unknown, extended_updates = excluded.extended_updates, revision = excluded.revision
            where (e.valid_until, e.hotpatch, e.gates, e.unknown, e.extended_updates) is distinct from
                  (excluded.valid_until, excluded.hotpatch, excluded.gates, excluded.unknown, excluded.extended_updates)
            returning machine""";

    private EntitlementTables() {}

    /// What is held, with everything that came since.
    public static Entitlements newer(Transaction transaction, int fleet, Entitlements held, int revision) {
        Map<String, List<Gate>> gates = new HashMap<>();
        Addition addition = new Addition(held);
        transaction.read(NEWER, row -> addition.add(entry(row, gates)), fleet, held.revision());
        return addition.result(revision);
    }

    /// The stored entitlements of some machines, each machine's in order of `from`.
    public static Map<Integer, List<Entitlement>> of(Transaction transaction, int fleet, Collection<Integer> machines) {
        Map<String, List<Gate>> gates = new HashMap<>();
        return transaction.list(OF_MACHINES, row -> entry(row, gates), fleet, machines.toArray(Integer[]::new)).stream()
                .collect(Collectors.groupingBy(
                        Entry::machine, Collectors.mapping(Entry::entitlement, Collectors.toList())));
    }

    private static Entry entry(Row row, Map<String, List<Gate>> gates) {
        List<Gate> stopping = gates.computeIfAbsent(row.getString(4), EntitlementTables::gates);
        return new Entry(
                row.getInteger(0),
                new Entitlement(
                        row.getInteger(1),
                        row.getInteger(2),
                        row.getBoolean(3),
                        stopping,
                        row.getBoolean(5),
                        row.getBoolean(6)));
    }

    /// Adds entries in order of machine; returns the machines for which something is new.
    public static List<Integer> add(Transaction transaction, int fleet, List<Entry> entries, int revision) {
        return transaction.list(
                ADD,
                row -> row.getInteger(0),
                fleet,
                entries.stream().map(Entry::machine).toArray(Integer[]::new),
                entries.stream().map(e -> (int) e.entitlement().from()).toArray(Integer[]::new),
                entries.stream().map(e -> (int) e.entitlement().until()).toArray(Integer[]::new),
                entries.stream().map(e -> e.entitlement().hotpatch()).toArray(Boolean[]::new),
                entries.stream().map(e -> gates(e.entitlement().gates())).toArray(String[]::new),
                entries.stream().map(e -> e.entitlement().unknown()).toArray(Boolean[]::new),
                entries.stream().map(e -> e.entitlement().extendedUpdates()).toArray(Boolean[]::new),
                revision);
    }

    private static List<Gate> gates(String joined) {
        return joined.isEmpty()
                ? List.of()
                : Arrays.stream(joined.split(",")).map(Gate::new).toList();
    }

    private static String gates(List<Gate> gates) {
        return gates.stream().map(Gate::name).collect(Collectors.joining(","));
    }
}
