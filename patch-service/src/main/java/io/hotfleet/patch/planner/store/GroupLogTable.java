package io.hotfleet.patch.planner.store;

import io.hotfleet.planner.cluster.GroupLog;
import io.hotfleet.postgres.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The outages of a live fleet's groups, by the group's name.
@NullMarked
public record GroupLogTable(Transaction transaction, int fleet) {
    private static final String READ = """
            select name, outages from machine_group where fleet = $1 and name = any($2) and outages is not null
            union all
            select name, outages from inferred_group i where fleet = $1 and name = any($2)
              and not exists (select from machine_group where fleet = $1 and name = i.name)""";
    private static final String WRITE = """
            with declared as (update machine_group set outages = $3 where fleet = $1 and name = $2 returning name)
            insert into inferred_group (fleet, name, outages)
            select $1::integer, $2::text, $3::text where not exists (select from declared)
            on conflict (fleet, name) do update set outages = excluded.outages""";

    public Map<String, GroupLog> read(List<String> groups) {
        Map<String, GroupLog> logs = new HashMap<>();
        transaction
                .rows(READ, fleet, groups.toArray(String[]::new))
                .forEach(row -> logs.put(row.getString(0), OutageColumn.read(row.getString(1), GroupLog.class)));
        return logs;
    }

    public void write(Map<String, GroupLog> logs) {
        logs.forEach((group, log) -> transaction.write(WRITE, fleet, group, OutageColumn.write(log)));
    }
}
