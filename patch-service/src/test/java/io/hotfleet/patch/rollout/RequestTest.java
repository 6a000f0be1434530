package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.fleet.Restores;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Requests to act now, over REST and on PostgreSQL. The engine's tests have the rules.
@QuarkusTest
class RequestTest extends OwnCatalogueTest {
    private static final Map<String, Object> RESTART = Map.of("action", "RESTART", "targets", List.of("A"));

    @Inject
    Restores restores;

    /// Without an entitlement, the machine gets no update.
    @BeforeEach
    void register() {
        releases.january().february();
        inFebruary("").machines(null, List.of("a"));
    }

    @Test
    void simultaneousAndLateRetriesRestartOnce() {
        IntStream.range(0, 4).parallel().forEach(_ -> restart());
        settle(MINUTES);
        JsonNode command = fleet.commands().getFirst();
        assertThat(command.get("action").asText())
                .as("every released agent knows it")
                .isEqualTo("FIX");

        // The command is withdrawn and given again, while the machine carries out the first one.
        Api.put(fleet.path("/holds/one"), Map.of("machine", "a", "reason", "wait"))
                .ok();
        settle(MINUTES);
        assertThat(restart().at("/machines/0/code").asText()).isEqualTo("HOLD");
        fleet.delete("/holds/one");
        settle(MINUTES);
        assertThat(fleet.open()).hasSize(1);
        fleet.report(
                "a", Map.of("outcome", "RESTARTED", "command", command.get("id").asLong()));
        assertThat(fleet.open()).isEmpty();

        restart();
        settle(MINUTES);
        assertThat(fleet.open()).isEmpty();
        assertThat(Api.get(fleet.path("/requests")).findValuesAsText("state")).containsExactly("DONE");
    }

    @Test
    void cancellingWithdrawsAtOnceAndIsAudited() {
        restart();
        settle(MINUTES);

        assertThat(Api.post(fleet.path("/requests/r/cancel"), "").ok().findValuesAsText("state"))
                .containsExactly("CANCELLED");

        assertThat(fleet.open()).isEmpty();
        assertThat(Api.get("audit?fleet=" + fleet.id()).toString())
                .contains("RESTART", "cancelled_by", "first_machines");
    }

    @Test
    void aRestoreCancelsWhatMayHaveBeenDoneSinceTheBackup() {
        restart();
        settle(MINUTES);

        restores.notice(UUID.randomUUID().toString());
        fleet.report("a", Map.of("outcome", "ONLINE", "state", "present", "kb", ImportedReleases.BASELINE));
        settle(MINUTES);

        assertThat(restart().findValuesAsText("state")).containsExactly("CANCELLED");
        assertThat(fleet.open()).isEmpty();
    }

    @Test
    void badRequestsStoreNothing() {
        Map.of(
                        "'targets': ['a']",
                        400,
                        "'action': 'RESTART', 'targets': []",
                        400,
                        "'action': 'RESTART', 'targets': [null]",
                        400,
                        "'action': 'UNDO', 'targets': ['a']",
                        400,
                        "'action': 'RESTART', 'targets': ['a'], 'expiresInMinutes': 0",
                        400,
                        "'action': 'RESTART', 'targets': ['a', 'b*']",
                        404,
                        "'action': 'UNDO', 'targets': ['a'], 'rollout': 'none'",
                        404,
                        "'action': 'RESTART', 'targets': ['a'], 'fingerprint': 'old'",
                        409)
                .forEach((fields, status) -> assertThat(
                                Api.put(fleet.path("/requests/r"), "{" + fields.replace('\'', '"') + "}")
                                        .status())
                        .as(fields)
                        .isEqualTo(status));
        assertThat(Api.get(fleet.path("/request-preview?action=RESTART&targets=*"))
                        .get("restarts")
                        .asInt())
                .isOne();
        assertThat(Api.get(fleet.path("/requests")).get("items")).isEmpty();
    }

    @Test
    void theHistoryNamesTheCauseOfACrash() {
        for (String cause : List.of("CLEAN", "POWER_LOSS", "STOP_ERROR")) {
            fleet.report("a", Map.of("outcome", "RESTARTED", "state", "restarted without a command", "cause", cause));
        }

        assertThat(Api.get(fleet.path("/machines/a/updates")).findValuesAsText("detail"))
                .containsExactly("stop error", "power loss", "restarted without a command");
    }

    @Test
    void anUndoNamesTheMachinesThatRestartLater() {
        fleet.having(ImportedReleases.PRODUCT, "KB9000201").machines(null, List.of("b", "c"));
        settle(MINUTES);

        JsonNode preview = Api.get(fleet.path("/request-preview?action=UNDO&targets=b&rollout=" + FEBRUARY));
        Map<String, Object> body =
                new HashMap<>(Map.of("action", "UNDO", "targets", List.of("b"), "rollout", FEBRUARY));
        assertThat(Api.put(fleet.path("/requests/u"), body).status()).isEqualTo(409);
        assertThat(fleet.rollout(FEBRUARY).get("undo").isNull()).isTrue();
        body.put("fingerprint", preview.get("fingerprint"));
        JsonNode result = Api.put(fleet.path("/requests/u"), body).ok();

        assertThat(preview.get("otherNames"))
                .isEqualTo(result.get("otherNames"))
                .isEqualTo(Api.tree("[\"c\"]"));
    }

    private JsonNode restart() {
        return Api.put(fleet.path("/requests/r"), RESTART).ok();
    }
}
