package io.hotfleet.patch.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class AgentConditionTest extends LiveTest {
    @BeforeEach
    void register() {
        fleet = inJanuary("{'otherUpdates': 'with-restart'}")
                .cluster("sql", 2, "null")
                .entitled(List.of("sql-1", "sql-2"));
        List.of("sql-1", "sql-2").forEach(machine -> fleet.says(machine, 1));
    }

    @Test
    void anAgentWhoseRunsFailIsStuckEvenIfItForgetsSinceWhen() {
        String failing = "{'error': 'no\\nservice', 'errorCode': '0x80070422', 'failingSeconds': 0}";
        send(failing);
        assertThat(problems("AGENT_STUCK")).isEmpty();

        settle(Duration.ofMinutes(16));
        send(failing);

        assertThat(problems("AGENT_STUCK").getFirst().at("/remedy/text").asText())
                .startsWith("0x80070422: A service");
        assertThat(get("/inventory/sql-1").at("/machine/condition/error/detail").asText())
                .isEqualTo("no service (0x80070422)");
        send("{'error': 'no service'}");
        assertThat(problems("AGENT_STUCK")).isEmpty();
    }

    @Test
    void aLongInstallationKeepsItsSlotAndIsListed() {
        settle(Duration.ofMinutes(1));
        JsonNode slot = Api.put(fleet.path("/slots/sql-1"), json("{'holder': 'agent', 'seconds': 600}"))
                .ok();
        send("{'step': 'install', 'stepSeconds': 60}");
        assertThat(get("/slots").at("/items/0/until")).isEqualTo(slot.get("until"));

        send("{'step': 'install', 'stepSeconds': 15000, 'overdue': true, 'drainedSeconds': 15000}");
        settle(Duration.ofHours(1));

        assertThat(get("/problems").findValuesAsText("kind"))
                .contains("AGENT_STUCK", "DRAINED")
                .doesNotContain("NOT_BACK");
    }

    @Test
    void anAcceptanceCoversOnlyTheNamedRolesAndOnlyThisOutage() {
        String both = "{'offlineRoles': ['a', 'b']}";
        assertThat(accept("a")).isEqualTo(409);
        send(both);
        assertThat(accept("a")).isEqualTo(200);

        assertThat(send(both)).hasToString("[\"a\"]");
        assertThat(problems("ROLE_OFFLINE")
                        .getFirst()
                        .at("/machines/0/detail/text")
                        .asText())
                .isEqualTo("b");
        send("{}");
        assertThat(send(both)).isEmpty();
    }

    @Test
    void aFailedPostScriptIsAProblemOfItsOwn() {
        send("{'checks': [{'check': 'POST_SCRIPT', 'detail': 'the post-script exited with code 1'}]}");
        assertThat(get("/problems").findValuesAsText("kind"))
                .contains("POST_SCRIPT")
                .doesNotContain("NOT_READY");

        send("{}");
        assertThat(problems("POST_SCRIPT")).isEmpty();
    }

    @Test
    void aCloneAndItsOriginalDoNotOverwriteEachOther() {
        send("{'checks': [{'check': 'DISK_SPACE', 'detail': '1 GiB free'}]}");
        send("{'cloned': 'sql-copy'}");
        assertThat(problems("NOT_READY").getFirst().get("id").asText()).isEqualTo("DISK_SPACE");

        send("{}");
        assertThat(get("/problems").findValuesAsText("kind")).contains("CLONE").doesNotContain("NOT_READY");
        settle(Duration.ofHours(4));
        assertThat(problems("CLONE")).isEmpty();
    }

    @Test
    void aFailedInstallationHasItsCodeAndDiagnosis() {
        settle(Duration.ofMinutes(1));
        JsonNode command = fleet.commands().getFirst();
        String machine = command.get("machine").asText();
        fleet.report(
                machine,
                Map.of(
                        "command",
                        command.get("id").asLong(),
                        "kb",
                        command.get("kb").asText(),
                        "outcome",
                        "FAILED",
                        "state",
                        "result 4",
                        "errorCode",
                        "0x800f0831"));
        settle(Duration.ofMinutes(1));

        assertThat(get("/machines/" + machine + "/updates")
                        .at("/items/0/errorCode")
                        .asText())
                .isEqualTo("0x800F0831");
        assertThat(problems("FAILED").getFirst().at("/remedy/text").asText()).contains("/RestoreHealth");
    }

    @Test
    void aDotNetUpdateThatSharedARestartKeepsItsError() {
        Api.put(
                        fleet.path("/machines/sql-1/offered-updates"),
                        json("{'restartPending': false, 'updates': [{'kb': 'KB5066131', 'title': '.NET',"
                                + " 'classification': 'SECURITY', 'product': 'DOTNET', 'mayRestart': true}]}"))
                .ok();
        settle(Duration.ofMinutes(1));
        JsonNode command = fleet.commands().getFirst();
        Map<String, String> failed = Map.of("kb", "KB5066131", "outcome", "FAILED", "errorCode", "0x80070643");
        fleet.report(
                "sql-1",
                Map.of(
                        "command",
                        command.get("id"),
                        "kb",
                        command.get("kb"),
                        "outcome",
                        "RESTARTED",
                        "others",
                        List.of(failed)));
        settle(Duration.ofMinutes(1));

        assertThat(get("/machines/sql-1/updates")
                        .at("/items/0/otherErrors/0/errorCode")
                        .asText())
                .isEqualTo("0x80070643");
        assertThat(problems("FAILED").getFirst().at("/remedy/text").asText()).startsWith("0x80070643");
    }

    private JsonNode send(String condition) {
        return Api.put(fleet.path("/machines/sql-1/agent/condition"), json(condition))
                .ok()
                .get("acceptedRoles");
    }

    private int accept(String role) {
        return Api.post(fleet.path("/machines/sql-1/agent/accept"), json("{'acceptedRoles': ['" + role + "']}"))
                .status();
    }

    @Test
    void aFailedSelfTestNamesItsFirstCheck() {
        Api.put(fleet.path("/machines/sql-1/agent"), """
                {"version": "0.5.0", "mode": "PATCH", "selfTest": {"passed": 9, "failed": 1, "skipped": 0,
                 "failures": [{"check": "Quorum", "detail": "No other node has a vote."}]}}""").ok();

        assertThat(problems("SELF_TEST").toString()).contains("Quorum: No other node has a vote.");
    }

    private List<JsonNode> problems(String kind) {
        return get("/problems").findParents("kind").stream()
                .filter(one -> one.get("kind").asText().equals(kind))
                .toList();
    }

    private JsonNode get(String below) {
        return Api.get(fleet.path(below));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
