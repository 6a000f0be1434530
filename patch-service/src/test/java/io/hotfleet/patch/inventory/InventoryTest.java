package io.hotfleet.patch.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.patch.fleet.HeartbeatWriter;
import io.hotfleet.patch.rollout.LiveFleetDriver;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.LicensingStub;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The machine list and its counts on 30 November 2026.
@QuarkusTest
@Tag("thorough")
class InventoryTest extends LiveTest {
    private static final String SERVER = "windows-server-2025";
    private static final String BASELINE = "KB5126646";
    private static final String HOTPATCH = "KB5131077";
    private static final String CUMULATIVE = "KB5131080";

    @Inject
    HeartbeatWriter heartbeats;

    @BeforeEach
    void register() {
        fleet = new LiveFleetDriver("{\"clock\": {\"at\": \"2026-11-30T00:00:00Z\"}}")
                .having(SERVER, HOTPATCH)
                .machines(null, List.of("app-10", "APP-2", "app-1", "novbs"))
                .cluster("sql", 2, "null")
                .having(SERVER, CUMULATIVE)
                .machines(null, List.of("cu"))
                .having(SERVER, BASELINE)
                .machines(null, List.of("late"))
                .having(SERVER, "unknown")
                .machines(null, List.of("new"));
        facts(
                group(Facts.passing(), List.of("app-1", "APP-2", "app-10", "sql-1", "sql-2", "cu", "late")),
                group(Facts.passing().with(Fact.VBS, "off"), List.of("novbs")));
    }

    @Test
    void searchFindsTheGuestsOfAHostThatIsNoMachineOfTheFleet() {
        Api.post(fleet.path("/machine-edits"), "{\"machines\": [\"cu\", \"late\"], \"runsOn\": \"esx01.corp.example\"}")
                .ok();

        assertThat(Api.get(fleet.path("/inventory?search=ESX01")).get("items").findValuesAsText("machine"))
                .containsExactly("cu", "late");
    }

    @ParameterizedTest
    @CsvSource({
        "'', app-1 APP-2 app-10 cu late new novbs sql-1 sql-2",
        "search=aPp, app-1 APP-2 app-10",
        "search=-1&order=DESCENDING, sql-1 app-10 app-1",
        "search=app-1*, app-1 app-10",
        "search=*-2, APP-2 sql-2",
        "status=ELIGIBLE, app-1 APP-2 app-10 late sql-1 sql-2",
        "status=BLOCKED, cu novbs",
        "status=UNKNOWN, new",
        "gate=BASELINE, cu new",
        "remedy=ENABLE_VBS, novbs",
        "track=off, cu",
        "kb=kb5126646, late",
        "kb=unknown, new",
        "compliance=MISSING, late",
        "cluster=SQL, sql-1 sql-2",
        "sort=STATUS, cu novbs app-1 APP-2 app-10 late sql-1 sql-2 new",
        "sort=KB&order=DESCENDING, cu sql-2 sql-1 novbs app-10 APP-2 app-1 late new"
    })
    void pagesFollowFilterAndOrder(String query, String expected) {
        List<String> names = new ArrayList<>();
        String after = "";
        while (after != null) {
            JsonNode page = get("/inventory?limit=2&after=" + after + (query.isEmpty() ? "" : "&" + query));
            assertThat(page.get("total").asInt()).isEqualTo(expected.split(" ").length);
            names.addAll(page.findValuesAsText("machine"));
            after = page.get("next").textValue();
        }

        assertThat(names).containsExactly(expected.split(" "));
    }

    @Test
    void updatesThatWereAlreadyInstalledAreNotHotfleetsPatches() {
        assertThat(get("/overview").get("anyPatched").asText()).isEqualTo("false");
    }

    @Test
    void everyCountEqualsTheTotalOfItsFilter() {
        fleet.says("app-1", 1);
        fleet.gone("cu");
        JsonNode overview = get("/overview");

        for (String filter : List.of("status", "track", "compliance", "contact")) {
            overview.get(filter).properties().forEach(count -> {
                String value =
                        filter.equals("track") ? count.getKey() : count.getKey().toUpperCase(Locale.ROOT);
                assertThat(get("/inventory?" + filter + "=" + value).get("total"))
                        .as("%s=%s", filter, value)
                        .isEqualTo(count.getValue());
            });
        }
        assertThat(overview.get("contact")).isEqualTo(Api.tree("{\"online\": 1, \"offline\": 1, \"never\": 7}"));
        assertThat(overview.get("remedies").findValuesAsText("remedy")).contains("ENABLE_VBS", "WAIT_FOR_BASELINE");
        assertThat(overview.get("remedies")).allSatisfy(work -> assertThat(
                        get("/inventory?remedy=" + work.get("remedy").asText()).get("total"))
                .isEqualTo(work.get("machines")));
    }

    @Test
    void agentsAreListedAndCountedWithTheirLatestStatus() {
        String status = """
                {"version": "0.3.0", "mode": "%s", "selfTest": {"passed": 9, "failed": %d, "skipped": 0, "failures": []}}""";
        Api.put(fleet.path("/machines/cu/agent"), status.formatted("PATCH", 1)).ok();
        Api.put(fleet.path("/machines/cu/agent"), status.formatted("REPORT_ONLY", 0))
                .ok();
        Api.put(fleet.path("/machines/late/agent"), status.formatted("PATCH", 1))
                .ok();
        List.of("cu", "late", "app-1").forEach(machine -> fleet.says(machine, 1));

        assertThat(get("/map?brief=true").get("selfTestFailed").asBoolean()).isTrue();
        assertThat(get("/overview").get("agents")).isEqualTo(Api.tree("""
                {"versions": [{"version": "0.3.0", "machines": 2}, {"version": "unknown", "machines": 1}], "reportOnly": 1, "selfTestFailed": 1}"""));
        assertThat(get("/inventory?agent=self-test-failed").findValuesAsText("machine"))
                .containsExactly("late");
        assertThat(get("/inventory?agent=none").get("total"))
                .isEqualTo(get("/overview").at("/contact/never"));
        assertThat(Api.put(fleet.path("/machines/nobody/agent"), status.formatted("PATCH", 0))
                        .status())
                .isEqualTo(404);
        assertThat(Api.put(fleet.path("/machines/cu/agent"), status.formatted("OFF", 0))
                        .status())
                .isEqualTo(400);
    }

    @Test
    void newBaselineIsDueOnlyOnMachinesThatPassTheOtherGates() {
        assertThat(get("/overview").get("baselineDue").asInt())
                .as("cu waits for the next quarter")
                .isZero();

        inJanuary("{}").machines(null, List.of("app-1", "novbs"));
        facts(group(Facts.passing(), List.of("app-1")), group(Facts.passing().with(Fact.VBS, "off"), List.of("novbs")));

        assertThat(get("/inventory?baselineDue=true").findValuesAsText("machine"))
                .containsExactly("app-1");
        assertThat(get("/overview").at("/status/blocked").asInt()).isEqualTo(2);
    }

    @Test
    void machinePageHasTheVerdictOfTheList() {
        for (JsonNode row : get("/inventory").get("items")) {
            JsonNode details = get("/inventory/" + row.get("machine").asText());

            assertThat(details.get("machine")).isEqualTo(row);
            assertThat(details.at("/explanation/status")).isEqualTo(row.get("status"));
            assertThat(details.at("/explanation/track/answer")).isEqualTo(row.get("track"));
        }
        assertThat(Api.call("GET", fleet.path("/inventory/nobody"), null).status())
                .isEqualTo(404);
    }

    @Test
    void onlyReportsAndHeartbeatsCountAsContact() {
        clock.move(Duration.ofSeconds(1));
        fleet.says("app-1", 1);
        fleet.beat("cu");
        heartbeats.write();

        assertThat(get("/inventory?contact=ONLINE").get("items"))
                .allMatch(row -> row.get("lastSeen").isTextual())
                .extracting(row -> row.get("machine").asText())
                .containsExactly("app-1", "cu");
        assertThat(get("/inventory?contact=NEVER").get("items")).hasSize(7).allMatch(row -> row.get("lastSeen")
                .isNull());
    }

    @Test
    void machineThatReportsVbsOffIsBlocked() {
        fleet.report("app-1", Map.of("outcome", "PROGRESS", "vbs", "off"));

        assertThat(get("/inventory?gate=VBS_NOT_RUNNING&status=BLOCKED").findValuesAsText("machine"))
                .containsExactly("app-1", "novbs");
    }

    @Test
    void changedFactsAreFetchedAgain() throws IOException {
        fleet.having(SERVER, HOTPATCH).machines(null, List.of("web-001", "sql-ag-01-1"));
        String before = get("/inventory/web-001").at("/machine/status").asText();

        revision();
        LicensingStub.answer(
                fleet.path("/fact-groups"),
                200,
                Files.readString(Path.of("../testing/contract/licensing/fact-groups.json")));

        assertThat(before).isEqualTo("UNKNOWN");
        assertThat(get("/inventory/web-001").at("/machine/status").asText()).isEqualTo("ELIGIBLE");
        assertThat(get("/inventory/sql-ag-01-1").at("/machine/status").asText()).isEqualTo("BLOCKED");
    }

    @ParameterizedTest
    @CsvSource({"404, FLEET_UNKNOWN, 200", "403, UNAVAILABLE, 503"})
    void withoutFactsNoMachineIsEligible(int status, String state, int csvStatus) {
        LicensingStub.answer(fleet.path("/entitlements/revision"), status, "{}");

        JsonNode overview = get("/overview");

        assertThat(overview.get("factsState").asText()).isEqualTo(state);
        assertThat(overview.get("status")).isEqualTo(Api.tree("{\"eligible\": 0, \"blocked\": 1, \"unknown\": 8}"));
        assertThat(RestAssured.get("/api/v1/" + fleet.path("/inventory.csv")).statusCode())
                .isEqualTo(csvStatus);
    }

    @Test
    void csvKeepsReportedTextHarmless() {
        fleet.having(SERVER, "=1+1,x").machines(null, List.of("odd"));

        assertThat(csv("?search=odd"))
                .hasSize(2)
                .last()
                .asString()
                .startsWith("odd,,windows-server-2025,UNKNOWN,")
                .contains(",\"'=1+1,x\",");
    }

    @ParameterizedTest
    @CsvSource({"track=maybe", "failed=yes", "status=fine", "after=app-1", "prefix=a"})
    void badFilterIsRefused(String query) {
        assertThat(Api.call("GET", fleet.path("/inventory?" + query), null).status())
                .isEqualTo(400);
    }

    /// More than one page of facts, and more than one pass of the download.
    @Test
    void largeFleetIsCountedAndDownloadedWhole() {
        int machines = Integer.getInteger("inventory.machines", 51_000);
        List<String> names =
                IntStream.rangeClosed(1, machines).mapToObj(n -> "web-" + n).toList();
        fleet.having(SERVER, HOTPATCH);
        for (int from = 0; from < machines; from += 1_000) {
            fleet.machines(null, names.subList(from, from + 1_000));
        }
        revision();
        for (int from = 0; from < machines; from += 5_000) {
            int to = Math.min(machines, from + 5_000);
            page(
                    from == 0 ? "" : "?after=" + names.get(from - 1),
                    to == machines ? null : names.get(to - 1),
                    List.of(group(Facts.passing(), names.subList(from, to))));
        }

        assertThat(get("/overview").at("/status/eligible").asInt()).isEqualTo(machines);
        assertThat(csv("?status=ELIGIBLE").stream()
                        .skip(1)
                        .map(line -> line.substring(0, line.indexOf(',')))
                        .toList())
                .isEqualTo(names);
    }

    private JsonNode get(String path) {
        return Api.get(fleet.path(path));
    }

    private List<String> csv(String query) {
        return RestAssured.get("/api/v1/" + fleet.path("/inventory.csv" + query))
                .asString()
                .lines()
                .toList();
    }

    private static Object group(Facts facts, List<String> machines) {
        return Map.of("facts", facts.json(), "since", "2026-11-01T00:00:00Z", "machines", machines);
    }

    private void facts(Object... groups) {
        revision();
        page("", null, List.of(groups));
    }

    private void page(String query, String next, List<Object> groups) {
        Map<String, Object> page = new HashMap<>(Map.of("items", groups));
        page.put("next", next);
        LicensingStub.answer(fleet.path("/fact-groups" + query), 200, page);
    }

    private void revision() {
        LicensingStub.answer(
                fleet.path("/entitlements/revision"),
                200,
                Map.of("revision", UUID.randomUUID().toString()));
    }
}
