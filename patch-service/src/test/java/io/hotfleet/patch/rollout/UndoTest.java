package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// February's hotpatch is taken back.
@QuarkusTest
@Tag("thorough")
class UndoTest extends OwnCatalogueTest {
    private static final String BAD = "KB9000201";
    private static final String BASELINE = ImportedReleases.BASELINE;
    private static final List<String> A = List.of("a");
    private static final List<String> FOUR = List.of("a", "b", "c", "d");
    private static final String AUTOMATIC = """
            'policy': {'onFailure': 'undo', 'failureGate': {'number': 0},
             'rings': [{'name': 'pilot', 'sharePercent': 50, 'soakMinutes': 60}, {'sharePercent': 100}]}""";

    @BeforeEach
    void importReleases() {
        releases.january().february();
    }

    @Test
    void anUndoneHotpatchThatReturnsIsNotRemovedAgain() {
        installedOnA(true);
        fleet.steer(FEBRUARY, "undo");
        finish();

        fleet.report("a", Map.of("outcome", "INSTALLED", "kb", BAD));
        settle(MINUTES);

        assertThat(fleet.open()).isEmpty();
    }

    @Test
    void aPlainBlockAfterAnUndoAndAnUnblockRemovesNothing() {
        installedOnA(true);
        fleet.steer(FEBRUARY, "undo");
        finish();
        assertThat(status(FEBRUARY)).isEqualTo("UNDONE");
        fleet.delete("/blocks/" + BAD);
        fleet.report("a", Map.of("outcome", "INSTALLED", "kb", BAD));

        Api.put(fleet.path("/blocks/" + BAD), Map.of("reason", "caution")).ok();
        settle(MINUTES);

        assertThat(fleet.open()).isEmpty();
        assertThat(fleet.machines().findValuesAsText("kb")).containsExactly(BAD);
        assertThat(Api.get(fleet.path("/blocks")).findValuesAsText("removing")).containsExactly("false");
    }

    @Test
    void theCumulativeUpdateGetsItsOwnRolloutAndApproval() {
        String apart = FEBRUARY + "-KB9000202";
        inFebruary("'policy': {'approvalRequired': true}")
                .machines(null, A)
                .entitled(
                        A,
                        "2025-01-01T00:00:00Z",
                        "2026-01-01T00:00:00Z",
                        Map.of("hotpatch", false, "gates", List.of("ARC")));
        settle(MINUTES);
        fleet.steer(FEBRUARY, "undo");
        settle(MINUTES);
        assertThat(status(apart)).isEqualTo("HELD APPROVAL");

        Api.put(fleet.path("/approvals/" + apart), Map.of("reference", "CHG1")).ok();
        settle(MINUTES);
        assertThat(fleet.open()).containsExactly("a KB9000202 restart");
        finish();

        assertThat(status(apart)).isEqualTo("FINISHED");
        assertThat(status(FEBRUARY)).isEqualTo("UNDONE");
    }

    @Test
    void unblockingWithdrawsTheRemoval() {
        installedOnA(true);
        fleet.steer(FEBRUARY, "undo");
        settle(MINUTES);

        fleet.delete("/blocks/" + BAD);
        settle(MINUTES);

        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("ABORTED");
    }

    @Test
    void aClusterRemovesTheHotpatchOneNodeAtATimeAcrossAChangeOfLeader() {
        inFebruary("").canUninstall(true).cluster("c", 2, "null").entitled(List.of("c-1", "c-2"));
        finish();
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");

        JsonNode started = Api.post(fleet.path("/rollouts/" + FEBRUARY + "/undo?reason=crashes"), "")
                .ok();
        fleet.steer(FEBRUARY, "undo");
        settle(MINUTES);

        assertThat(started.get("undo")).isEqualTo(undo(2, 0));
        assertThat(fleet.rollout(FEBRUARY).get("reason").asText())
                .startsWith(BAD)
                .endsWith("crashes");
        assertThat(fleet.open()).containsExactly("c-1 uninstall " + BAD + " restart");
        assertThat(fleet.slot("c-2").status()).isEqualTo(409);
        fleet.slot("c-1").ok();
        fleet.delete("/slots/c-1");
        fleet.commands().forEach(fleet::done);
        term = terms.begin("another leader");
        fleet.gone("c-1");
        settle(MINUTES);
        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("UNDOING NODE_DOWN");

        fleet.report("c-1", Map.of("outcome", "ONLINE"));
        finish();

        assertThat(status(FEBRUARY)).isEqualTo("UNDONE");
        assertThat(fleet.rollout(FEBRUARY).get("undo")).isEqualTo(undo(0, 2));
        assertThat(fleet.machines().findValuesAsText("kb")).containsOnly(BASELINE);
        assertThat(fleet.machines().findValuesAsText("track")).containsOnly("on");
        JsonNode status = Api.get(fleet.path("/status"));
        assertThat(List.of(status.get("restarts").asInt(), status.get("failed").asInt()))
                .containsExactly(2, 0);
        assertThat(Api.get(fleet.path("/machines/c-1/updates"))
                        .at("/items/0/removed")
                        .asText())
                .isEqualTo(BAD);
        JsonNode summary = Api.get(fleet.path("/summary"));
        assertThat(summary.get("restarts").asInt()).isEqualTo(2);
        assertThat(summary.get("months").findValuesAsText("restarted")).containsOnly("0");
        assertThat(summary.at("/months/1/pending").asInt()).isEqualTo(2);
    }

    @Test
    void anOlderAgentIsHeldAndNeverSeesTheCommand() {
        installedOnA(false);

        fleet.steer(FEBRUARY, "undo");
        settle(MINUTES);
        assertThat(status(FEBRUARY)).isEqualTo("UNDOING AGENT_OUTDATED");

        fleet.canUninstall(true).says("a", 1);
        settle(MINUTES);
        assertThat(fleet.open()).hasSize(1);
        assertThat(fleet.canUninstall(false).open()).as("after a downgrade").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RESTARTED", "INSTALLED"})
    void anOlderAgentThatReportsItsBaselineHasRemovedTheHotpatch(String outcome) {
        installedOnA(false);

        fleet.report("a", Map.of("outcome", outcome, "kb", BASELINE));
        settle(Duration.ofDays(2));

        assertThat(Api.get(fleet.path("/status")).at("/installed/0/kb").asText())
                .isEqualTo(BASELINE);
        assertThat(fleet.rollout(FEBRUARY).get("done").asInt()).isZero();
        assertThat(Api.get(fleet.path("/rollouts/" + FEBRUARY + "/units")).findValuesAsText("kind"))
                .containsExactly("ROLLED_BACK");
        assertThat(fleet.open()).isEmpty();
    }

    @Test
    void thePolicyUndoesAHotpatchThatFailsItsHealthCheck() {
        inFebruary(AUTOMATIC).canUninstall(true).machines(null, FOUR).entitled(FOUR);
        settle(Duration.ZERO);
        List<JsonNode> pilots = fleet.commands();
        pilots.forEach(fleet::done);
        settle(MINUTES);
        fleet.report(pilots.getFirst().get("machine").asText(), Map.of("outcome", "RESTARTED", "kb", BAD));

        settle(Duration.ofHours(2));

        assertThat(fleet.open()).hasSize(2).allMatch(command -> command.contains("uninstall"));
        JsonNode block = Api.get(fleet.path("/blocks")).at("/items/0");
        assertThat(block.get("by").asText()).isEqualTo("policy.onFailure");
        assertThat(block.get("reason").asText()).endsWith("restarted without a command");
        assertThat(block.get("removing").asBoolean()).isTrue();
        finish();
        assertThat(status(FEBRUARY)).isEqualTo("UNDONE");
    }

    @Test
    void anUndoWithoutAKbNeedsAHotpatch() {
        inFebruary("'strategy': 'CUMULATIVE'").machines(null, A);
        settle(Duration.ZERO);

        assertThat(Api.post(fleet.path("/rollouts/" + FEBRUARY + "/undo"), "")
                        .body()
                        .get("type")
                        .asText())
                .endsWith("not-removable");
    }

    @Test
    void aCumulativeUpdateIsUndoneByItsKb() {
        inFebruary("'strategy': 'CUMULATIVE'").canUninstall(true).machines(null, A);
        finish();
        String kb = fleet.rollout(FEBRUARY).at("/updates/0/kb").asText();
        String path = fleet.path("/rollouts/" + FEBRUARY + "/updates/" + kb + "/undo");
        assertThat(Api.get(path).get("restarts").asInt()).isOne();
        assertThat(Api.post(path.replace(kb, BASELINE), "").status()).isEqualTo(409);

        assertThat(Api.post(path, "").ok().at("/undo/kb").asText()).isEqualTo(kb);
        settle(MINUTES);
        JsonNode command = fleet.commands().getFirst();
        assertThat(command.get("action").asText()).isEqualTo("UNINSTALL");
        assertThat(command.get("package").asText()).isEqualTo("CUMULATIVE");

        fleet.report(
                "a",
                Map.of(
                        "command",
                        command.get("id").asLong(),
                        "kb",
                        kb,
                        "outcome",
                        "FAILED",
                        "code",
                        "NOT_REMOVABLE",
                        "state",
                        "it is permanent"));
        settle(Duration.ofDays(2));
        assertThat(status(FEBRUARY)).isEqualTo("UNDOING REMOVAL_FAILED");
        assertThat(Api.get(path).at("/keptOn/0/reason").asText()).endsWith("it is permanent");
        assertThat(Api.get(fleet.path("/problems")).toString()).contains("it is permanent", "restore the machine");
    }

    @Test
    void aFailedRemovalIsAProblemWithItsErrorAndDiagnosis() {
        installedOnA(true);
        Api.post(fleet.path("/rollouts/" + FEBRUARY + "/updates/" + BAD + "/undo"), "")
                .ok();
        settle(MINUTES);

        long command = fleet.commands().getFirst().get("id").asLong();
        fleet.report("a", Map.of("command", command, "kb", BAD, "outcome", "FAILED", "state", "DISM: 0x800F0831"));
        settle(MINUTES);

        assertThat(Api.get(fleet.path("/problems")).toString())
                .contains("could not be removed", "DISM: 0x800F0831", "RestoreHealth");
    }

    private void installedOnA(boolean canUninstall) {
        inFebruary("").canUninstall(canUninstall).machines(null, A).entitled(A);
        finish();
    }

    /// Carries out the open commands until there are none.
    private void finish() {
        settle(MINUTES);
        for (List<JsonNode> open = fleet.commands(); !open.isEmpty(); open = fleet.commands()) {
            open.forEach(fleet::done);
            settle(MINUTES);
        }
    }

    private static JsonNode undo(int remaining, int removed) {
        return Api.tree("{\"kb\": \"%s\", \"remaining\": %d, \"removed\": %d}".formatted(BAD, remaining, removed));
    }
}
