package io.hotfleet.patch.planner.store;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.LimitsBody;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// The groups of one fleet. A caller that changes them holds the fleet's lock, raises the revision of its topology and
/// wakes its units. Names are compared without case.
@NullMarked
public record GroupTables(Transaction transaction, int fleet) {
    private static final String ALL = """
            select name, kind, machines, max_unavailable, min_available, proposed
            from machine_group where fleet = $1 order by name""";
    private static final String PUT = """
            insert into machine_group (fleet, name, kind, machines, max_unavailable, min_available, proposed)
            values ($1, $2, $3, $4, $5, $6, $7)
            on conflict (fleet, lower(name)) do update
            set name = $2, kind = $3, machines = $4, max_unavailable = $5, min_available = $6, proposed = $7""";
    private static final String NAMED =
            "from machine_group where fleet = $1 and lower(name) = lower($2::text collate \"C\")";

    /// In order of name.
    public List<MachineGroup> all() {
        return transaction.list(ALL, GroupTables::group, fleet);
    }

    public void put(MachineGroup group) {
        GroupLimits limits = group.limits();
        transaction.write(
                PUT,
                fleet,
                group.name(),
                group.kind().word(),
                group.machines().toArray(String[]::new),
                Objects.toString(limits.maxUnavailable(), null),
                Objects.toString(limits.minAvailable(), null),
                limits.proposed());
    }

    public boolean has(String name) {
        return transaction.rows("select " + NAMED, fleet, name).size() > 0;
    }

    public void remove(String name) {
        transaction.write("delete " + NAMED, fleet, name);
    }

    private static MachineGroup group(Row row) {
        return new MachineGroup(
                row.getString(0),
                MachineGroup.Kind.of(row.getString(1)).orElse(MachineGroup.Kind.GENERAL),
                List.of(row.getArrayOfStrings(2)),
                new LimitsBody(row.getString(3), row.getString(4), row.getBoolean(5)).limits());
    }
}
