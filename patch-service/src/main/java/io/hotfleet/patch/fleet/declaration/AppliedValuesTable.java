package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.registry.AppliedValues;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Stores a fleet's [AppliedValues].
@NullMarked
record AppliedValuesTable(LiveTransaction in) {
    AppliedValues read() {
        return in.sql()
                .first(
                        "select checksums, lines from applied_values where fleet = $1",
                        AppliedValuesTable::of,
                        in.fleet())
                .orElse(AppliedValues.NONE);
    }

    private static AppliedValues of(Row row) {
        return new AppliedValues(
                new JsonObject(row.getString(0))
                        .stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> (Integer) entry.getValue())),
                new JsonArray(row.getString(1)).stream().map(String.class::cast).collect(Collectors.toSet()));
    }

    void write(AppliedValues values) {
        in.sql()
                .write(
                        "insert into applied_values values ($1, $2, $3) on conflict (fleet) do update set checksums = $2, lines = $3",
                        in.fleet(),
                        new JsonObject(new HashMap<String, Object>(values.checksums())).encode(),
                        new JsonArray(List.copyOf(values.lines())).encode());
    }
}
