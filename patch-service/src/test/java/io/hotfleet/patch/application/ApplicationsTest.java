package io.hotfleet.patch.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Applications and needs over REST, in a month in which every machine restarts.
@QuarkusTest
class ApplicationsTest extends LiveTest {
    private static final String ERP = "ERP & Co";

    @BeforeEach
    void createFleet() {
        inJanuary("{'rings': [{'name': 'all', 'sharePercent': 100}]}")
                .machines(null, List.of("db", "app", "web", "other"));
        edit(Map.of("machines", List.of("app"), "application", ERP, "needs", List.of("DB")))
                .ok();
        edit(Map.of("machines", List.of("web"), "application", "erp & co", "needs", List.of("app")))
                .ok();
    }

    @Test
    void listShowsAndFiltersThem() {
        JsonNode found = get("/inventory?application=erp");
        assertThat(found.get("total").asInt()).isZero();

        edit(Map.of("machines", List.of("db", "app"), "application", "erp")).ok();

        assertThat(get("/inventory?application=ERP").findValuesAsText("machine"))
                .containsExactly("app", "db");
        assertThat(get("/inventory/app").at("/machine/needs").toString()).isEqualTo("[\"db\"]");
        assertThat(get("/inventory/web").at("/machine/application").asText()).isEqualTo(ERP);
    }

    @Test
    void emptyValuesRemoveThem() {
        edit(Map.of("machines", List.of("app", "web"), "application", "", "needs", List.of()))
                .ok();

        assertThat(get("/policy").has("applications")).isFalse();
    }

    @Test
    void mistakesNameTheirField() {
        assertThat(refusal(edit(Map.of("machines", List.of("other"), "needs", List.of("wep")))))
                .contains("/needs", "did you mean web?");
        assertThat(refusal(edit(Map.of("machines", List.of("db"), "needs", List.of("web")))))
                .contains("db → web → app → db");
        assertThat(refusal(edit(Map.of("machines", List.of("db"), "application", "two\nlines"))))
                .contains("/application");
        assertThat(refusal(Api.put(
                        fleet.path("/policy"),
                        Map.of("applications", List.of(Map.of("machines", List.of("wep"), "application", "x"))))))
                .contains("/applications", "did you mean web?");
        assertThat(refusal(Api.put(fleet.path("/holds/close"), Map.of("application", "ERP & C", "reason", "close"))))
                .contains("/application", "did you mean 'ERP & Co'?");
    }

    @Test
    void holdCoversTheApplicationAndIsReported() {
        edit(Map.of("machines", List.of("app"), "needs", List.of())).ok();

        Api.put(fleet.path("/holds/close"), Map.of("application", "erp & co", "reason", "month-end close"))
                .ok();
        settle(Duration.ofMinutes(1));

        assertThat(commanded()).containsExactlyInAnyOrder("db", "other");
        assertThat(get("/holds").findValuesAsText("application")).containsExactly(ERP);
        JsonNode report = get("/monthly-reports/2025-01");
        assertThat(report.at("/exceptions/0/application").asText()).isEqualTo(ERP);
        assertThat(report.get("machines").valueStream())
                .filteredOn(machine -> !machine.get("exceptions").isEmpty())
                .map(machine -> machine.get("name").asText())
                .containsExactly("app", "web");
    }

    @Test
    void heldApplicationKeepsItsDatabaseFromRestarting() {
        Api.put(fleet.path("/holds/close"), Map.of("application", ERP, "reason", "month-end close"))
                .ok();
        settle(Duration.ofMinutes(1));

        assertThat(commanded()).containsExactly("other");
    }

    @Test
    void applicationHasItsTiersAndTheServersThatStopIt() {
        assertThat(get("/applications").get("items").toString().replace('"', '\''))
                .isEqualTo("[{'application':'ERP & Co','tiers':[{'machines':['app'],'needs':['db']},"
                        + "{'machines':['web'],'needs':['app']}],'stoppedBy':['app','db','web']}]");
    }

    @Test
    void planAndCalendarHaveItsServersAndThoseThatInterruptIt() {
        edit(Map.of("machines", List.of("app", "web"), "application", "erp")).ok();
        edit(Map.of("machines", List.of("other"), "application", "crm")).ok();

        JsonNode plan = get("/plan?month=2025-01&application=ERP");

        assertThat(plan.get("machines").findValuesAsText("name")).containsOnly("db", "app", "web");
        assertThat(plan.get("outages").findValuesAsText("application")).containsOnly("erp");
        assertThat(calendar("erp").asString().replace("\r\n ", ""))
                .contains("3 machines", "db", "web")
                .doesNotContain("4 machines", ": other");
        assertThat(calendar("erq").statusCode()).isEqualTo(400);
        assertThat(refusal(Api.call("GET", fleet.path("/plan?application=erq"), "")))
                .contains("did you mean 'erp'?");
    }

    @Test
    void monthlyReportHasTheOutagesThatFollowFromReportedDowntimes() {
        Api.put(fleet.path("/holds/all"), Map.of("reason", "only the reports count"))
                .ok();
        settle(Duration.ofHours(2));
        fleet.report("other", Map.of("outcome", "RESTARTED", "kb", "KB5048667", "downSeconds", 600));
        fleet.report("db", Map.of("outcome", "RESTARTED", "kb", "KB5048667", "downSeconds", 480));
        settle(Duration.ofMinutes(5));

        assertThat(get("/monthly-reports/2025-01").get("outages"))
                .singleElement()
                .satisfies(outage -> {
                    assertThat(outage.get("application").asText()).isEqualTo(ERP);
                    assertThat(Duration.between(
                                    Instant.parse(outage.get("from").asText()),
                                    Instant.parse(outage.get("to").asText())))
                            .hasMinutes(8);
                    assertThat(outage.get("causes")).map(JsonNode::asText).containsExactly("db");
                    assertThat(outage.get("interrupted")).map(JsonNode::asText).containsExactly("app", "web");
                    assertThat(outage.has("confirmed"))
                            .as("without a restart or script")
                            .isFalse();
                });
    }

    private Response calendar(String application) {
        return RestAssured.given().queryParam("application", application).get("/api/v1/" + fleet.path("/calendar.ics"));
    }

    private List<String> commanded() {
        return fleet.commands().stream()
                .map(command -> command.get("machine").asText())
                .toList();
    }

    private Api.Answer edit(Map<String, Object> body) {
        return Api.post(fleet.path("/machine-edits"), body);
    }

    private JsonNode get(String path) {
        return Api.get(fleet.path(path));
    }

    private static String refusal(Api.Answer answer) {
        assertThat(answer.status()).isEqualTo(400);
        return answer.body().toString();
    }
}
