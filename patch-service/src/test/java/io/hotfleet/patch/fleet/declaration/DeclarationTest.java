package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.postgres.Database;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What a declaration does with the settings that it states and omits.
@QuarkusTest
class DeclarationTest {
    private static final String LIVE_ONLY = "{'installer': 'external', 'approvalRequired': true, 'slotsMax': 5}";
    private static final String EVERY_SETTING = """
            {'outOfBand': 'none', 'ifRestartNeeded': 'hold', 'clusterSoakMinutes': 30, 'knownIssues': 'hold',
             'rings': [{'name': 'pilot', 'sharePercent': 10.0, 'soakMinutes': 60},
                       {'name': 'rest', 'sharePercent': 100.0, 'soakMinutes': 0}],
             'failureGate': {'number': 0}, 'onFailure': 'undo', 'missedBaseline': 'cumulative',
             'installer': 'external', 'approvalRequired': true, 'slotsMax': 5}""";

    private final String fleet = "fleets/declared-" + UUID.randomUUID();

    @Inject
    Database database;

    @AfterEach
    void deleteFleet() {
        Api.call("DELETE", fleet, null);
    }

    @Test
    void aNewFleetTakesTheLiveOnlySettingsAndItsPreviewShowsThem() {
        assertThat(changes(preview(withPolicy(LIVE_ONLY))))
                .containsExactly(
                        "installer hotfleet -> external", "approvalRequired false -> true", "slotsMax 10000 -> 5");

        apply(withPolicy(LIVE_ONLY));

        assertThat(Api.get(fleet + "/policy")).isEqualTo(Api.tree(json("""
                {'outOfBand': 'hotpatch-only', 'ifRestartNeeded': 'fall-back',
                 'rings': [{'name': 'pilot', 'sharePercent': 5.0, 'perRole': 1},
                           {'name': 'broad', 'sharePercent': 100.0, 'soakMinutes': 0}],
                 'installer': 'external', 'approvalRequired': true, 'slotsMax': 5}""")));
    }

    @Test
    void aStatedSettingReplacesTheLiveOneButNotInAPreview() {
        apply(withPolicy(LIVE_ONLY));
        String back = withPolicy("{'installer': 'hotfleet', 'approvalRequired': false, 'slotsMax': 5}");

        assertThat(changes(preview(back)))
                .containsExactly("installer external -> hotfleet", "approvalRequired true -> false");
        assertThat(Api.get(fleet + "/policy").path("installer").asText()).isEqualTo("external");

        apply(back);

        JsonNode policy = Api.get(fleet + "/policy");
        assertThat(policy.path("installer").asText()).isEqualTo("hotfleet");
        assertThat(policy.path("approvalRequired").asBoolean(true)).isFalse();
        assertThat(policy.path("slotsMax").asInt()).isEqualTo(5);
    }

    @Test
    void statingADefaultIsNotAChange() {
        apply(withPolicy("{}"));

        String defaults = withPolicy("{'installer': 'hotfleet', 'approvalRequired': false, 'slotsMax': 10000}");

        assertThat(changes(apply(defaults))).isEmpty();
        assertUnchangedBy(defaults);
    }

    @Test
    void aSettingThatIsDeletedReturnsToItsDefaultUnlessItIsTheInstallerOrTheApproval() {
        apply(withPolicy("{'installer': 'external', 'approvalRequired': true}"));
        JsonNode expected = Api.get(fleet + "/policy");
        apply(withPolicy(EVERY_SETTING));

        apply(withPolicy("{}"));

        assertThat(Api.get(fleet + "/policy")).isEqualTo(expected);
        assertThat(assertUnchangedBy(withPolicy("{}")).path("changes").findValuesAsText("field"))
                .containsExactlyInAnyOrder("installer", "approvalRequired");
    }

    @Test
    void omittedPolicySettingsKeepTheValuesThatAnOperatorSet() {
        apply(withPolicy("{}"));
        JsonNode edited = Api.put(fleet + "/policy", json(EVERY_SETTING)).ok();

        apply(body("'policy': {'slotsMax': 5}", "'witness': 'cloud',"));

        assertThat(Api.get(fleet + "/policy")).isEqualTo(edited);
    }

    @Test
    void votesAndAWitnessThatAreDeletedReturnToTheirDefaults() {
        apply(body("'policy': {}", "'witness': 'cloud', 'withoutVote': ['c-3'],"));

        assertThat(Api.put(fleet + "/declaration?anyTime=true", withPolicy("{}"))
                        .status())
                .isEqualTo(428);
        assertThat(Api.get(fleet + "/clusters/c").path("witness").asText()).isEqualTo("cloud");
        assertThat(changes(apply(withPolicy("{}"))))
                .contains("withoutVote c-3 -> none")
                .anyMatch(change -> change.startsWith("witness cloud"));
    }

    @Test
    void invalidSettingsAreRejected() {
        for (String policy : List.of("{'installer': 'cau'}", "{'slotsMax': -1}", "{'rings': [null]}")) {
            Api.Answer answer = Api.put(fleet + "/declaration?anyTime=true", withPolicy(policy));

            assertThat(answer.status()).as(policy).isEqualTo(400);
            assertThat(answer.body().toString()).contains("policy");
        }
    }

    @Test
    void aFleetThatAnotherInstanceIsApplyingIsRefused() {
        int status = database.inTransaction(other -> {
            other.rows(
                    "select 1 from pg_advisory_xact_lock(hashtextextended($1, 0))", fleet.replace("fleets/", "apply "));
            return Api.put(fleet + "/declaration?anyTime=true", withPolicy("{}"))
                    .status();
        });

        assertThat(status).isEqualTo(409);
        assertThat(apply(withPolicy("{}")).path("created").asBoolean()).isTrue();
    }

    @Test
    void editingRingsMovesTheMachines() {
        String rings = "{'rings': [{'name': 'test', 'machines': ['%s']}, {'name': 'broad', 'sharePercent': 100}]}";
        apply(withPolicy(rings.formatted("F*")));

        JsonNode result = apply(withPolicy(rings.formatted("c")));

        assertThat(changes(result)).singleElement().asString().startsWith("rings F*");
        assertThat(result.at("/rings/1/names")).hasToString("[\"fs\"]");
        assertThat(Api.get(fleet + "/inventory?ring=test").findValuesAsText("machine"))
                .containsExactly("c-1", "c-2", "c-3");
        assertUnchangedBy(withPolicy(rings.formatted("c")));
    }

    @Test
    void anOrderWithACycleIsRejectedAndNoneIsDroppedByOmission() {
        String cycle = "{'order': [{'first': ['c'], 'then': ['fs']}, {'first': ['fs'], 'then': ['c']}]}";
        apply(withPolicy("{'order': [{'first': ['c'], 'then': ['fs']}]}"));

        assertThat(Api.put(fleet + "/declaration?anyTime=true", withPolicy(cycle))
                        .toString())
                .contains("c before fs before c");
        for (String policy : List.of(cycle, "{'order': [null]}", "{'order': [{'first': [null]}]}")) {
            assertThat(Api.put(fleet + "/policy", json(policy)).status())
                    .as(policy)
                    .isEqualTo(400);
        }
        assertThat(Api.put(fleet + "/policy", "{}").ok().path("order")).hasSize(1);
        assertThat(Api.put(fleet + "/policy", json("{'order': []}")).ok().path("order"))
                .isEmpty();
    }

    private JsonNode assertUnchangedBy(String body) {
        JsonNode before = Api.get(fleet + "/policy");
        JsonNode result = Api.put(fleet + "/declaration?anyTime=true", body).ok();

        assertThat(changes(result)).isEmpty();
        assertThat(result.path("changed").asBoolean(true)).isFalse();
        assertThat(Api.get(fleet + "/policy")).isEqualTo(before);
        return result;
    }

    private JsonNode apply(String body) {
        return Api.put(fleet + "/declaration?anyTime=true", body.replaceFirst("\\{", "{\"yes\": true, "))
                .ok();
    }

    private JsonNode preview(String body) {
        return Api.post(fleet + "/declaration/preview", body).ok();
    }

    private static String withPolicy(String policy) {
        return body("'policy': " + policy, "");
    }

    private static String body(String settings, String ofCluster) {
        return json("""
                {%s, 'members': {
                  'clusters': [{%s 'cluster': 'c', 'nodes': ['c-1', 'c-2', 'c-3']}],
                  'machines': [
                    {'names': ['c-1', 'c-2', 'c-3'], 'product': 'windows-server-2025', 'status': 'ELIGIBLE'},
                    {'names': ['fs'], 'product': 'windows-server-2025', 'status': 'ELIGIBLE'}]}}""".formatted(settings, ofCluster));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static List<String> changes(JsonNode result) {
        return result.path("changes")
                .valueStream()
                .filter(change -> change.path("action").asText().equals("CHANGE"))
                .map(change -> "%s %s -> %s"
                        .formatted(
                                change.path("field").asText(),
                                change.path("from").asText("none"),
                                change.path("to").asText("none")))
                .toList();
    }
}
