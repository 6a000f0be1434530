package io.hotfleet.simulator.scenario;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.postgres.Statements;
import io.hotfleet.postgres.StoredJson;
import io.hotfleet.report.scenario.ScenarioVerdict;
import io.vertx.sqlclient.Row;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The runs and verdicts of scenarios, by the number of their fleet. They are deleted with that fleet.
@ApplicationScoped
class ScenarioStore {
    private final Statements sql;
    private final ObjectMapper json;

    ScenarioStore(Statements sql, ObjectMapper json) {
        this.sql = sql;
        this.json = json.copy().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ScenarioEntry(
            String fleet,
            long run,
            boolean finished,
            @Nullable Boolean passed) {}

    /// In the order of their names, and without `passed`. The limit of simulated fleets bounds their number.
    List<ScenarioEntry> all() {
        return sql.query("select name, number, ended from live_fleet join scenario on scenario.fleet = number").stream()
                .map(row -> new ScenarioEntry(row.getString(0), row.getLong(1), row.getBoolean(2), null))
                .sorted(Comparator.comparing(ScenarioEntry::fleet))
                .toList();
    }

    void insert(long fleet, ScenarioRun run) {
        sql.query("insert into scenario (fleet, run) values ($1, $2)", fleet, StoredJson.write(json, run));
    }

    Optional<ScenarioRun> run(long fleet) {
        return read("select run from scenario where fleet = $1", fleet, ScenarioRun.class);
    }

    Optional<ScenarioVerdict> verdict(long fleet) {
        return read(
                "select verdict from scenario where fleet = $1 and verdict is not null", fleet, ScenarioVerdict.class);
    }

    /// The first verdict stays, so that later changes of the fleet do not rewrite it.
    void finish(long fleet, ScenarioVerdict verdict) {
        sql.query(
                "update scenario set verdict = $2 where fleet = $1 and verdict is null",
                fleet,
                StoredJson.write(json, verdict));
    }

    private <T> Optional<T> read(String query, long fleet, Class<T> type) {
        for (Row row : sql.query(query, fleet)) {
            return Optional.of(StoredJson.read(json, row.getString(0), type));
        }
        return Optional.empty();
    }
}
