package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tables and exports without a fleet file, from the files to the stored fleet.
@QuarkusTest
@Tag("thorough")
class TablesAloneTest {
    private static final String FLEET_FILE = """
            defaults: {kb: KB5126646, updateSource: wsus, window: {day: saturday, start: "22:00", hours: 6, zone: UTC}}
            clusters:
              - {name: sql, nodes: 3, witness: file-share, witnessHost: fs, clusteredRoles: [{type: sql-fci, count: 2}]}
            servers: [fs, {name: "dc-[1-4]", roles: [dns]}, {name: tst, roles: [erp]}]
            neverTogether:
              - {name: north, kind: domain-controllers, machines: [dc-1, dc-2]}
              - {name: south, kind: domain-controllers, machines: [dc-3, dc-4]}
            order: [{first: [sql], then: [dc-1]}]
            assumptions: {restart: 20m}
            policy:
              rings: [{name: test, machines: [tst], soak: 1d}, {name: prod, share: 100%}]
              failureGate: {number: 0}
              clusterSoak: 1h
              approvalRequired: true
            """;
    private static final String SQL = "sql-1 sql-2 sql-3";
    private static final String SUNDAY = "sunday 02:00 4 UTC";

    private final FleetId id = new FleetId("tables-" + UUID.randomUUID());
    private final String path = "fleets/" + id;

    @Inject
    ObjectMapper json;

    @BeforeEach
    void createFleet() {
        apply(false, FLEET_FILE);
    }

    @AfterEach
    void deleteFleet() {
        Api.call("DELETE", path, null);
    }

    @Test
    void aNewServerLeavesThePolicyAndJoinsItsRing() {
        JsonNode definition = Api.get(path).get("definition");

        assertThat(changes(apply(false, table("new", "window", SUNDAY)))).containsExactly("ADD [new]");

        assertThat(Api.get(path).get("definition")).isEqualTo(definition);
        assertThat(Api.get(path + "/inventory?ring=prod").findValuesAsText("machine"))
                .contains("new", "fs");
        assertThat(changes(apply(false, FLEET_FILE.replace("  clusterSoak: 1h\n", ""))))
                .as("the fleet file still owns its lines")
                .containsExactly("CHANGE [] clusterSoakMinutes 30");
    }

    @Test
    void missingColumnsAndEmptyCellsChangeNothingEvenWithPrune() {
        String servers = table("fs tst dc-1 dc-2 dc-3 dc-4", "roles,window", ",");
        for (String cluster : List.of("sql", "")) {
            ApplyResult result = apply(true, servers, table(SQL, "cluster", cluster));

            assertThat(result.changes()).isEmpty();
            assertThat(result.changed()).isFalse();
            assertThat(result.withoutWindow()).isZero();
        }
    }

    @Test
    void statedColumnsStillWin() {
        assertThat(changes(apply(
                        false,
                        table("tst", "roles,window", "wsus," + SUNDAY),
                        table(SQL, "cluster,window", "sql," + SUNDAY))))
                .containsExactly(
                        "CHANGE [sql] window " + SUNDAY, "CHANGE [tst] roles wsus", "CHANGE [tst] window " + SUNDAY);
    }

    @Test
    void aNewServerNeedsAWindowAndANodeCannotHaveItsOwn() {
        assertThatThrownBy(() -> apply(false, table("tst new", "roles", "")))
                .hasMessageContaining("No maintenance window is specified for new,");
        assertThatThrownBy(() -> apply(false, table("sql-1", "window", SUNDAY)))
                .hasMessageContaining("sql-1 is a node of cluster sql");
    }

    @Test
    void anExportOfNodesChangesVotesOnlyIfItHasThem() {
        String nodes = table(SQL, "cluster", "sql");
        String export = "[{\"Name\": \"sql-3\", \"NodeName\": \"sql-3\", \"Cluster\": \"sql\", \"State\": \"Up\"%s}]";

        assertThat(changes(apply(false, nodes, export.formatted(", \"NodeWeight\": 0"))))
                .containsExactly("CHANGE [sql] withoutVote sql-3");
        assertThat(changes(apply(false, nodes, export.formatted("")))).isEmpty();
        String paused = export.formatted("").replace("sql-3", "sql-2").replace("Up", "Paused");
        assertThat(changes(apply(false, nodes, paused))).isEmpty();
        assertThat(changes(apply(false, nodes, export.formatted(", \"NodeWeight\": 1"))))
                .containsExactly("CHANGE [sql] withoutVote null");
    }

    @Test
    void anExportOfDomainControllersKeepsTheirRolesAndGroups() {
        String row =
                "{\"CsName\": \"%s\", \"OsName\": \"Microsoft Windows Server 2025 Standard\", \"OsBuildNumber\": \"26100\", \"CsDomainRole\": 4}";
        String export = "[%s, %s]".formatted(row.formatted("dc-1"), row.formatted("dc-3"));

        assertThat(changes(apply(false, export))).containsExactly("CHANGE [dc-1, dc-3] roles dns,domain-controller");
        assertThat(changes(apply(false, table("dc-1", "roles", "dns")))).isEmpty();
    }

    @Test
    void aColumnOfDomainsGivesEachItsGroupEvenOfOne() {
        String headings = "window,roles,AD";
        String[] files = {
            FLEET_FILE + "tables: {columns: [domain=AD]}",
            table("c-1 c-2", headings, SUNDAY + ",domain-controller,corp.example"),
            table("s-1", headings, SUNDAY + ",domain-controller,shop.example")
        };
        apply(false, files);

        assertThat(Api.get(path + "/groups").findValuesAsText("group"))
                .contains("domain-controllers.corp.example", "domain-controllers.shop.example");
        assertThat(changes(apply(false, files))).isEmpty();
    }

    @Test
    void aTableUsesTheLiveZoneAndSchedulesWhichMoveTheirMachines() {
        apply(false, FLEET_FILE + "zone: Asia/Tokyo\nschedules: {late: last sun 01:00-05:00}");

        assertThat(changes(apply(
                        false,
                        table("tst", "window", "Sun 02:00 4h"),
                        table(SQL, "cluster,window", "sql,Late"),
                        table("new", "window", "late"))))
                .containsExactlyInAnyOrder(
                        "ADD [new]",
                        "CHANGE [tst] window sunday 02:00 4 Asia/Tokyo",
                        "CHANGE [sql] window late: last sunday 01:00-05:00 Asia/Tokyo");
        ObjectNode policy = (ObjectNode) Api.get(path + "/policy");
        policy.putObject("schedules").put("late", "daily 03:00 2h");
        Api.put(path + "/policy", policy).ok();
        assertThat(List.of(
                        Api.get(path + "/machines/new/window"),
                        Api.get(path + "/clusters/sql").get("window")))
                .allMatch(window -> window.get("schedule").asText().equals("daily 03:00 2h"));
        assertThat(changes(apply(false, FLEET_FILE + "schedules: {late: fri 20:00 3h}")))
                .contains("CHANGE [new] window late: friday 20:00 3h Asia/Tokyo");
        policy.putObject("schedules");
        assertThat(Api.put(path + "/policy", policy).body().toString()).contains("is the window of new");
    }

    @Test
    void aServerNeedsNoWindowIfItsRingHasOneAndMovesWithIt() {
        String file = FLEET_FILE.replace("share: 100%", "share: 100%, window: " + SUNDAY);
        apply(false, file);

        assertThat(changes(apply(false, table("new", "roles", "")))).containsExactly("ADD [new]");
        assertThat(changes(apply(false, file.replace("sunday", "monday"))))
                .containsExactly("CHANGE [prod] ringWindows monday 02:00 4 UTC");
    }

    @Test
    void aClientLosesNothingByWritingBackWhatItRead() {
        apply(
                false,
                FLEET_FILE
                        + "  freezes: [{from: 2098-12-15, to: 2099-01-06}]\nzone: Asia/Tokyo\nschedules: {late: sun 01:00 4h}");
        for (String text : List.of("late", "sat, sun 22:00 3h55m", "third wed 20:00-23:00", "sat 22:00-04:00")) {
            String window = path + "/machines/tst/window";
            JsonNode stored = Api.put(window, Window.parse(text).asText()).ok();

            assertThat(Api.get(window))
                    .isEqualTo(stored)
                    .isEqualTo(Api.put(window, stored).ok());
        }
        JsonNode policy = Api.get(path + "/policy");
        Api.put(path + "/policy", policy.<ObjectNode>deepCopy().remove(List.of("zone", "schedules", "freezes")))
                .ok();
        assertThat(Api.get(path + "/policy")).isEqualTo(policy);
    }

    @Test
    void aFreezeFromElsewhereOutlastsTheFilesAndIsReported() {
        apply(false, FLEET_FILE + "  freezes: [{name: filed, from: 2098-12-15, to: 2099-01-06}]");
        Api.put(path + "/holds/audit", Map.of("reason", "books", "from", "2020-01-01", "to", "2098-01-01"))
                .ok();
        apply(true, FLEET_FILE);

        assertThat(Api.get(path + "/policy").get("freezes").findValuesAsText("name"))
                .containsExactly("audit");
        assertThat(RestAssured.get("/api/v1/" + path + "/calendar.ics").asString())
                .contains("SUMMARY:Freeze: audit", "DTEND:20980102T000000Z");
        String month = Collections.max(Api.get(path + "/monthly-reports").findValuesAsText("month"));
        assertThat(Api.get(path + "/monthly-reports/" + month).get("exceptions").findValuesAsText("subject"))
                .containsOnlyOnce("audit")
                .doesNotContain("filed");
        Api.call("DELETE", path + "/holds/audit", null).ok();
        assertThat(Api.get(path + "/policy").path("freezes")).isEmpty();
    }

    private static String table(String names, String headings, String cells) {
        return Stream.of(names.split(" "))
                .map(name -> name + ",Windows Server 2025 Standard," + cells)
                .collect(Collectors.joining("\n", "name,product," + headings + "\n", "\n"));
    }

    private static List<String> changes(ApplyResult result) {
        return result.changes().stream()
                .filter(one -> one.action() != Change.Action.EXTRA)
                .map(one -> one.action() + " " + one.names()
                        + (one.field() == null ? "" : " " + one.field() + " " + one.to()))
                .toList();
    }

    private ApplyResult apply(boolean prune, String... texts) {
        return new FilesOverRest(id, json).run(false, prune, texts);
    }
}
