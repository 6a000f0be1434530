package io.hotfleet.patch.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.rest.ProblemType;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
@Tag("thorough")
class TicketTest extends DeliveryTest {

    @Test
    void aChangeIsOpenedOnceThoughItsAnswerIsLostAndClosedStateByState() throws IOException {
        receiver = new Receiver(call -> switch (call.line().replace("/api/sn_chg_rest/change/", "")) {
            case "POST normal" -> 504;
            case "GET normal" ->
                "{'result': %s}"
                        .formatted(receiver.of("POST").stream()
                                .map(made -> "{'sys_id': {'value': 'c1'}, 'correlation_id': {'value': '%s'}}"
                                        .formatted(made.at("/correlation_id")))
                                .toList());
            case "GET normal/c1" -> "{'result': {'state': {'value': -1.0}}}";
            case "PATCH normal/c1" -> "{'result': {'state': {'value': %s}}}".formatted(call.at("/state"));
            default -> 404;
        });
        hook("'kind': 'servicenow', 'authorizationSecret': 's', 'report': 'https://h.example/r/7'")
                .ok();

        rollOut();
        dispatch(4);

        assertThat(receiver.of("POST"))
                .map(call -> call.at("/description"))
                .singleElement()
                .asString()
                .contains("1 of 1 machines", "https://h.example/r/7");
        assertThat(receiver.of("PATCH"))
                .map(call -> call.at("/state") + " " + call.at("/close_code"))
                .containsExactly("0 successful", "3 successful");
        assertThat(receiver.calls)
                .map(call -> call.headers().getFirst("Authorization"))
                .containsOnly(secret);
        assertThat(Api.get(fleet.path("/webhooks")).toString()).doesNotContain(secret);
    }

    @ParameterizedTest
    @CsvSource({
        "RESTARTED, -3, ''",
        "RESTARTED, 4, ''",
        "RESTARTED, 0, 3 successful",
        "FAILED, 0, 3 unsuccessful",
        "gone, -3, 4 unsuccessful"
    })
    void aChangeEndsAsItsMachinesDidAndIsNeverTakenPastItsBoard(String outcome, int state, String closed)
            throws IOException {
        receiver = new Receiver(call -> change(call.line().startsWith("PATCH") ? call.at("/state") : state));
        Api.put(fleet.path("/policy"), Map.of("installer", "external")).ok();
        assertThat(hook("'kind': 'servicenow', 'fields': {'approval': 'approved'}")
                        .status())
                .isEqualTo(400);
        hook("'kind': 'servicenow'").ok();
        settle(Duration.ZERO);
        if (outcome.equals("gone")) {
            fleet.leave("web.1");
        } else {
            Api.post(
                            fleet.path("/reports"),
                            IntStream.rangeClosed(1, outcome.equals("FAILED") ? 4 : 1)
                                    .mapToObj(seq -> Map.of(
                                            "machine", "web.1", "seq", seq, "kb", "KB5050009", "outcome", outcome))
                                    .toList())
                    .ok();
        }
        settle(Duration.ofMinutes(2));

        dispatch(2);

        assertThat(receiver.of("PATCH").stream()
                        .map(call -> call.at("/state") + " " + call.at("/close_code"))
                        .collect(Collectors.joining()))
                .isEqualTo(closed);
        assertThat(states()).containsExactly(closed.isEmpty() ? "PENDING" : "DELIVERED", "DELIVERED");
    }

    @Test
    void anOutOfBandReleaseGetsATicketOfItsOwn() throws IOException {
        receiver = new Receiver(call -> call.line().startsWith("GET") ? "{'issues': []}" : "{'key': 'OPS-1'}");
        Api.put(fleet.path("/policy"), Map.of("outOfBand", "all")).ok();
        Map<String, Object> jira = Map.of("kind", "jira", "url", receiver.url(), "fields", Map.of("project", "OPS"));
        Api.put(fleet.path("/webhooks/w"), jira).ok();

        // to April 15, and on to the day after the out-of-band release
        settle(Duration.ofDays(91));
        fleet.done(fleet.commands().getFirst());
        dispatch(1);
        settle(Duration.ofDays(2));
        dispatch(1);

        assertThat(receiver.of("POST"))
                .map(call -> call.at("/fields/summary"))
                .anyMatch(summary -> summary.startsWith("2025-04 updates"))
                .filteredOn(summary -> summary.startsWith("Update KB5059087"))
                .hasSize(1);
    }

    @Test
    void aChangeThatStaysWhereItIsCountsNotAsClosed() throws IOException {
        receiver = new Receiver(_ -> change(-1));
        hook("'kind': 'servicenow'").ok();
        rollOut();

        dispatch(3);

        assertThat(Api.get(fleet.path("/deliveries")).at("/items/0/error").asText())
                .contains("did not move the change to Review");
    }

    @Test
    void jiraGetsObjectsAndLabelsAndIsQuotedByTheNamesOfFieldsAlone() throws IOException {
        receiver = new Receiver(call -> call.line().startsWith("GET")
                ? "{'issues': []}"
                : Map.entry(400, "{'errors': {'duedate': 'is no date for %s'}}".formatted(secret)));
        Map<String, String> fields =
                Map.of("project", "OPS", "priority", "{\"name\": \"High\"}", "labels", "a, b", "duedate", "[soon]");
        Api.put(fleet.path("/webhooks/w"), Map.of("kind", "jira", "url", receiver.url(), "fields", fields))
                .ok();
        settle(Duration.ZERO);

        dispatch(1);

        assertThat(Stream.of("priority/name", "labels/3", "duedate"))
                .map(field -> receiver.calls.getLast().at("/fields/" + field))
                .containsExactly("High", "b", "[soon]");
        assertThat(Api.get(fleet.path("/deliveries")).at("/items/0/error").asText())
                .isEqualTo("POST /rest/api/2/issue returned status 400; invalid or missing fields: duedate");
    }

    @Test
    void aChangeFollowsItsRolloutFromTheSubmissionToTheClose() throws IOException {
        ServiceNowDouble instance = new ServiceNowDouble(secret, clock);
        receiver = new Receiver(instance);
        Api.put(fleet.path("/policy"), Map.of("approvalRequired", true)).ok();
        hook("""
                'kind': 'servicenow', 'submit': true, 'fields': {'assignment_group': '%s', 'riks': '3'},
                'oauth': {'tokenUrl': '%s/oauth_token.do', 'clientId': 'hotfleet', 'clientSecretFile': 's'}""".formatted(ServiceNowDouble.GROUP_ID, receiver.url())).ok();
        settle(Duration.ZERO);
        dispatch(3);
        assertThat(instance.change()).containsEntry("start_date", "2025-01-14 19:00:00");

        instance.approve();
        Api.put(fleet.path("/approvals/2025-01-windows-server-2025"), Map.of("reference", "CHG1"))
                .ok();
        settle(Duration.ZERO);
        dispatch(3);
        assertThat(instance.change()).containsEntry("state", "-1");
        fleet.done(fleet.commands().getFirst());
        settle(Duration.ofMinutes(2));
        dispatch(1);

        assertThat(instance.change()).containsEntry("state", "3").containsEntry("close_code", "successful");
        JsonNode deliveries = Api.get(fleet.path("/deliveries"));
        assertThat(deliveries.findValuesAsText("state")).containsOnly("DELIVERED");
        assertThat(deliveries.findValuesAsText("type")).containsOnlyOnce("rollout.implementing");
        assertThat(Api.get(fleet.path("/monthly-reports/2025-01"))
                        .path("approvals")
                        .findValuesAsText("text"))
                .containsExactly(instance.change().get("number"), "CHG1");
        assertThat(deliveries.findValuesAsText("warning"))
                .containsOnlyOnce("ServiceNow ignored unknown or read-only fields: riks");
    }

    @Test
    void thePlannedEndAllowsForEachRingsWindowAndSoak() throws IOException {
        receiver = new Receiver(_ -> change(-5));
        fleet.remove();
        inJanuary("""
                {'rings': [{'name': 'first', 'sharePercent': 50, 'soakMinutes': 2880},
                           {'name': 'rest', 'sharePercent': 100, 'soakMinutes': 0}]}""");
        for (int i = 0; i < 12; i++) {
            fleet.cluster(
                    "c" + i,
                    2,
                    "{\"day\": \"saturday\", \"start\": \"22:00\", \"hours\": 6, \"zone\": \"Europe/Berlin\"}");
        }
        hook("'kind': 'servicenow'").ok();
        settle(Duration.ZERO);

        dispatch(1);

        assertThat(receiver.of("POST"))
                .map(call -> call.at("/start_date") + " to " + call.at("/end_date"))
                .containsExactly("2025-01-18 21:00:00 to 2025-01-26 03:00:00");
    }

    @Test
    void withAnotherInstallerTheWorkBeginsWithTheFirstUpdatedMachine() throws IOException {
        receiver = new Receiver(_ -> 200);
        fleet.machines(null, List.of("web.2"));
        Api.put(fleet.path("/policy"), Map.of("installer", "external")).ok();
        hook("'kind': 'servicenow'").ok();
        settle(Duration.ZERO);
        assertThat(Api.get(fleet.path("/deliveries")).findValuesAsText("type")).containsExactly("rollout.started");

        fleet.report("web.1", Map.of("kb", "KB5050009", "outcome", "RESTARTED"));
        settle(Duration.ofMinutes(2));

        assertThat(Api.get(fleet.path("/deliveries")).findValuesAsText("type"))
                .containsExactly("rollout.implementing", "rollout.started");
    }

    @Test
    void aChangeGetsTheReportOnceThoughTheAnswerIsLost() throws IOException {
        String upload = "POST /api/now/attachment/file";
        receiver = new Receiver(call -> switch (call.line()) {
            case "GET /api/now/attachment" ->
                receiver.of(upload).isEmpty() ? "{'result': []}" : "{'result': [{'file_name': 'rehearsal.html'}]}";
            case "GET /api/sn_chg_rest/change/normal" -> "{'result': []}";
            case "POST /api/sn_chg_rest/change/normal" -> "{'result': {'sys_id': {'value': 'c1'}}}";
            case "GET /api/sn_chg_rest/change/normal/c1" -> change(-5);
            default -> 504;
        });
        attach("rehearsal.html", "<h1>Größe</h1>");
        hook("'kind': 'servicenow'").ok();
        settle(Duration.ZERO);

        dispatch(3);

        assertThat(receiver.of(upload))
                .map(call -> call.headers().getFirst("Content-Type") + " " + call.body())
                .containsExactly("text/html <h1>Größe</h1>");
        assertThat(states()).containsOnly("DELIVERED");
    }

    @Test
    void aRefusedAttachmentMakesNoSecondIssueThoughTheIndexLags() throws IOException {
        String upload = "POST /rest/api/2/issue/OPS-7/attachments";
        receiver = new Receiver(
                call -> call.line().equals(upload) && receiver.of(upload).size() == 1 ? 503 : "{'key': 'OPS-7'}");
        attach("rehearsal.txt", "4 restarts");
        hook("'kind': 'jira', 'fields': {'project': 'OPS'}").ok();
        settle(Duration.ZERO);

        dispatch(2);

        assertThat(receiver.of("POST"))
                .map(Receiver.Call::line)
                .containsExactly("POST /rest/api/2/issue", upload, upload);
        assertThat(receiver.calls.getLast().body()).contains("filename=\"rehearsal.txt\"", "\r\n\r\n4 restarts\r\n--");
    }

    @Test
    void attachmentsAreFewAndSmall() {
        assertThat(Stream.of("a", "b", "c", "d", "a").map(name -> attach(name, "x")))
                .containsExactly(200, 200, 200, ProblemType.LIMIT_REACHED.status(), 200);
        assertThat(attach("a", "x".repeat(Attachments.BYTES_MAX + 1))).isEqualTo(400);

        fleet.delete("/attachments/b");

        assertThat(Api.get(fleet.path("/attachments")).findValuesAsText("attachment"))
                .containsExactly("a", "c");
    }

    private static String change(Object state) {
        return "{'result': {'sys_id': {'value': 'c1'}, 'state': {'value': %s}}}".formatted(state);
    }

    private int attach(String name, String content) {
        return RestAssured.given()
                .contentType("application/octet-stream")
                .body(content.getBytes(StandardCharsets.UTF_8))
                .put("/api/v1/" + fleet.path("/attachments/" + name))
                .statusCode();
    }
}
