package io.hotfleet.patch.rollout;

import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.ExpediteGrant;
import io.hotfleet.planner.ring.FixScope;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The columns that hold a rollout's [Expedite]. Each element of `grants` is a JSON object, whose sets of machines are
/// bit sets in Base64.
@NullMarked
final class ExpediteColumns {

    private ExpediteColumns() {}

    static String[] write(@Nullable Expedite expedite) {
        return expedite == null
                ? new String[0]
                : expedite.grants().stream().map(grant -> json(grant).encode()).toArray(String[]::new);
    }

    static @Nullable Expedite read(Row row) {
        Integer soak = row.getInteger("expedited_soak");
        if (soak == null) {
            return null;
        }
        List<ExpediteGrant> grants = Stream.of(row.getArrayOfStrings("grants"))
                .map(text -> grant(new JsonObject(text)))
                .toList();
        ExpediteGrant ofRollout = new ExpediteGrant(
                null,
                soak,
                Objects.requireNonNullElse(row.getLong("restarts_until"), 0L),
                Objects.requireNonNullElse(row.getLong("freezes_before"), 0L),
                null);
        return new Expedite(
                grants.isEmpty() ? List.of(ofRollout) : grants,
                Objects.requireNonNullElse(row.getInteger("spared_from"), Expedite.NO_RING));
    }

    private static JsonObject json(ExpediteGrant grant) {
        JsonObject json = new JsonObject()
                .put("fix", grant.fix())
                .put("soakMinutes", grant.soakMinutes())
                .put("restartsUntil", grant.restartsUntil())
                .put("freezesBefore", grant.freezesBefore());
        FixScope scope = grant.scope();
        if (scope != null) {
            JsonObject lacking = new JsonObject();
            scope.lacking().forEach((minute, machines) -> lacking.put(minute.toString(), machines.toByteArray()));
            json.put("lacking", lacking)
                    .put("pilots", scope.pilots().toByteArray())
                    .put("covered", scope.covered().toByteArray())
                    .put("released", scope.released().toByteArray())
                    .put("review", scope.review());
        }
        return json;
    }

    private static ExpediteGrant grant(JsonObject json) {
        ExpediteGrant grant = new ExpediteGrant(
                json.getString("fix"),
                json.getInteger("soakMinutes"),
                json.getLong("restartsUntil"),
                json.getLong("freezesBefore"),
                null);
        JsonObject lacking = json.getJsonObject("lacking");
        return lacking == null
                ? grant
                : grant.with(new FixScope(
                        lacking.fieldNames().stream()
                                .collect(Collectors.toMap(Long::valueOf, minute -> machines(lacking, minute))),
                        machines(json, "pilots"),
                        machines(json, "covered"),
                        machines(json, "released"),
                        json.getLong("review")));
    }

    private static BitSet machines(JsonObject json, String field) {
        return BitSet.valueOf(json.getBinary(field));
    }
}
