package io.hotfleet.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.FleetBounds;
import io.hotfleet.patch.testing.SqlTexts;
import io.hotfleet.postgres.Transaction;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import jakarta.inject.Inject;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Fleets share the tables, so each key begins with the fleet, and no statement may read or change another fleet's
/// rows.
@QuarkusTest
@Tag("thorough")
class DistributionTest {
    /// Tables that all fleets share.
    private static final Set<String> SHARED = Set.of(
            "audit_entry",
            "audit_head",
            "catalogue_version",
            "daily_backup",
            "fleet",
            "flyway_schema_history",
            "import_failure",
            "imported_entry",
            "leadership",
            "listener",
            "live_fleet",
            "package",
            "package_key",
            "pg_class",
            "database_release",
            "release",
            "release_block",
            "restore");

    /// All that know of fleets: with reports, signs of life, commands and the leader's round also what people ask for.
    private static final List<String> FEATURES = List.of(
            "agent",
            "entitlement",
            "fleet",
            "leadership",
            "outcome",
            "planner",
            "rollout",
            "hold",
            "slot",
            "track",
            "monthly");

    /// Some of those that are asked all the time.
    private static final String[] HOT = {
        "ReportedMachines",
        "ReportHistory",
        "Heartbeats",
        "ChangeTables",
        "PendingReports",
        "StateTables",
        "RolloutTables"
    };

    private static final String TABLES = """
            select c.relname, coalesce(
              bool_or(i.indisprimary) and bool_and(pg_get_indexdef(i.indexrelid, 1, true) = 'fleet'), false)
            from pg_class c left join pg_index i on i.indrelid = c.oid and i.indisunique
            where c.relnamespace = 'public'::regnamespace and c.relkind in ('r', 'p') group by c.relname""";
    private static final Pattern NAMED = Pattern.compile("(?<!:):([a-z]\\w*)");
    private static final Pattern GAP = Pattern.compile("%(\\d\\$)?s");

    @Inject
    Pool pool;

    @Test
    void uniqueKeysBeginWithTheFleet() {
        Map<String, Boolean> begins = tables();

        begins.keySet().removeAll(SHARED);

        assertThat(begins).isNotEmpty().allSatisfy((_, byFleet) -> assertThat(byFleet)
                .isTrue());
    }

    @Test
    void noStatementReadsRowsOfTwoFleets() {
        Map<String, String> texts = SqlTexts.of(FEATURES);
        List<String> statements =
                texts.keySet().stream().filter(this::isStatement).toList();

        List<String> faults = statements.stream()
                .flatMap(text ->
                        faults(text).stream().map(fault -> "%s: %s: %s".formatted(texts.get(text), fault, text)))
                .toList();

        assertThat(faults).isEmpty();
        assertThat(texts.values()).contains(HOT);
        String all = String.join("\n;\n", statements);
        assertThat(texts.keySet()).allMatch(text -> isPart(text, all), "is a statement, or what some are made of");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "select from node n join machine m using (machine) where n.fleet = $1",
                "select from node n, unit u where n.fleet = $1 and u.fleet = $2",
                "select from node where fleet = $1 or machine = $2",
                "select from machine m left join unit u on u.unit = m.unit where m.fleet = $1",
                "update unit set due = 0 where unit = any($1)",
                "delete from history h using node n where n.fleet = $1 and h.machine = n.machine",
                "insert into node select n.* from node n where n.machine = $1"
            })
    void findsAStatementThatDoes(String statement) {
        assertThat(faults(statement)).isNotEmpty();
    }

    private Map<String, Boolean> tables() {
        Map<String, Boolean> tables = new TreeMap<>();
        rows(TABLES).forEach(row -> tables.put(row.getString(0), row.getBoolean(1)));
        return tables;
    }

    private List<String> faults(String statement) {
        return FleetBounds.faults(plan(statement), SHARED);
    }

    private boolean isStatement(String text) {
        try {
            return !GAP.matcher(text).find() && plan(text).isArray();
        } catch (PgException e) {
            return false;
        }
    }

    /// Hibernate's parameters have names.
    private JsonNode plan(String statement) {
        Map<String, Integer> numbers = new HashMap<>();
        String numbered = NAMED.matcher(statement)
                .replaceAll(name -> "\\$" + numbers.computeIfAbsent(name.group(1), _ -> numbers.size() + 1));
        Row row = rows("explain (generic_plan, verbose, format json) " + numbered)
                .iterator()
                .next();
        return Api.tree(row.getValue(0).toString());
    }

    private Iterable<Row> rows(String sql) {
        return Transaction.await(pool.query(sql).execute());
    }

    private static boolean isPart(String text, String statements) {
        String parts = Arrays.stream(GAP.split(text)).map(Pattern::quote).collect(Collectors.joining("[^;]*"));
        return Pattern.compile(parts).matcher(statements).find();
    }
}
