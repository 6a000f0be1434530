package io.hotfleet.patch.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.Seeds;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A preview of a stored fleet shows what the change then does to its plan.
@QuarkusTest
class ChangePreviewResourceTest {
    private static final String FRIDAY = "{'day': 'friday', 'start': '22:00', 'hours': 6, 'zone': 'UTC'}";
    private static final String RINGS =
            "'rings': [{'name': 'test', 'machines': ['t'], 'soakMinutes': 60}, {'name': 'broad', 'sharePercent': 100}]";
    private static final String DECLARATION = """
            {'simulation': {'at': '2025-01-14T19:00:00Z'},
             'policy': {'failureGate': {'number': 0}, %s},
             'members': {
              'clusters': [{'cluster': 'c', 'witness': 'cloud', 'nodes': ['c-1', 'c-2'],
                'window': {'day': 'saturday', 'start': '22:00', 'hours': 6, 'zone': 'UTC'}}],
              'machines': [{'names': ['t', 's', 'c-1', 'c-2'], 'product': 'windows-server-2025', 'kb': 'KB5048667', 'status': 'ELIGIBLE'}]}}""".formatted(RINGS);

    private final FleetId id = new FleetId("previewed-" + UUID.randomUUID());
    private final String fleet = "fleets/" + id;

    @Inject
    LiveFleets fleets;

    private record Limits(int machinesMax, Duration timeMax) implements PlanConfig {}

    @BeforeEach
    void createFleet() {
        Api.put(fleet + "/declaration", json(DECLARATION)).ok();
    }

    @AfterEach
    void deleteFleet() {
        Api.call("DELETE", fleet, null);
    }

    @Test
    void windowMovesTheClusterAsPreviewedAndAsApplySays() {
        JsonNode plan = Api.get(fleet + "/plan").get("machines");

        JsonNode preview = preview("{'action': 'SET_CLUSTER_WINDOW', 'name': 'c', 'window': %s}".formatted(FRIDAY));

        assertThat(preview.at("/summary/0/text").asText())
                .isEqualTo(
                        "Updates of 2025-01, with a restart: 2 machines move from Sat 18 Jan 2025 to Fri 17 Jan 2025 (c-1, c-2)");
        assertThat(Api.get(fleet + "/plan").get("machines")).isEqualTo(plan);
        assertThat(preview(
                        "{'action': 'EDIT_MACHINES', 'edit': {'machines': ['c-1'], 'window': %s}}".formatted(FRIDAY)))
                .isEqualTo(preview);
        assertThat(Api.post(fleet + "/declaration/preview", json(DECLARATION.replace("saturday", "friday")))
                        .ok()
                        .at("/review/effect/moves"))
                .isNotEmpty()
                .isEqualTo(preview.get("moves"));

        Api.put(fleet + "/clusters/c/window", json(FRIDAY)).ok();

        assertThat(Api.get(fleet + "/plan").findValuesAsText("end"))
                .endsWith(preview.get("lastEnd").asText());
    }

    @Test
    void onlyAnActionOnARolloutCanOmitTheComparison() {
        String change = "{'action': 'RESUME_FLEET'}";

        JsonNode alone = Api.post(fleet + "/change-preview?onlyOutcome=true", json(change))
                .ok();

        assertThat(alone).isEqualTo(preview(change));
        assertThat(alone.at("/outcome/month").asText()).isEqualTo("2025-01");
    }

    @Test
    void aCloudWitnessInPlaceOfAFileShareRemovesNoProtection() {
        String change = "{'action': 'SET_WITNESS', 'name': 'c', 'witness': {'witness': '%s'}}";
        Api.put(fleet + "/witnesses/c", json("{'witness': 'file-share', 'witnessHost': 's'}"))
                .ok();

        assertThat(risks(change.formatted("file-share"))).contains("lose their witness");
        assertThat(risks(change.formatted("cloud"))).doesNotContain("lose their witness");
    }

    @Test
    void everyEditListsWhatItRemoves() {
        Api.put(fleet + "/groups", json("[{'group': 'g', 'machines': ['s', 't', 'c-1']}]"))
                .ok();

        assertThat(risks("{'action': 'SET_POLICY', 'reset': ['failureGate'], 'policy': {%s}}".formatted(RINGS)))
                .contains("Failure limit: automatic");
        assertThat(risks("{'action': 'SET_CLUSTER_WINDOW', 'name': 'c'}")).contains("at any time: c-1, c-2");
        assertThat(risks("{'action': 'SET_WITNESS', 'name': 'c', 'witness': {'witness': 'none'}}"))
                .contains("lose their witness");
        assertThat(risks("{'action': 'REMOVE_GROUP', 'name': 'g'}")).contains("apart: g");
        assertThat(risks("{'action': 'SET_GROUP', 'group': {'group': 'g', 'machines': ['s', 't']}}"))
                .contains("apart: g");
        assertThat(risks("{'action': 'REMOVE_MACHINES', 'machines': ['c-1', 'c-2', 's']}"))
                .contains("leave the fleet", "c-1", "c-2");
        assertThat(risks("{'action': 'SET_MACHINE_WINDOW', 'name': 's', 'window': %s}".formatted(FRIDAY)))
                .isEmpty();
        assertThat(Api.get(fleet + "/machines").get("items")).hasSize(4);
    }

    @Test
    void applyPlansNewAndPrunedMachines() {
        JsonNode effect = Api.post(fleet + "/declaration/preview?prune=true", json(DECLARATION.replace("'s'", "'n'")))
                .ok()
                .at("/review/effect");

        assertThat(effect.get("planned").asBoolean()).isTrue();
        assertThat(String.join("\n", effect.get("summary").findValuesAsText("text")))
                .containsPattern("no longer planned for .* \\(s\\)")
                .containsPattern("\\(n\\)");
    }

    @Test
    void applyPlansWithTheFactsThatTheFilesAdd() {
        Seeds.entitle(id.value(), json("""
                        {'iss': 'hotfleet-licensing', 'fleet': '%s', 'validUntil': '2030-01-01T00:00:00Z', 'entitlements': [
                          {'machine': 't', 'hotpatch': true, 'gates': [], 'from': '2025-01-01T00:00:00Z'},
                          {'machine': 's', 'hotpatch': false, 'gates': ['ARC'], 'from': '2025-01-01T00:00:00Z'}]}""".formatted(id)));

        JsonNode effect = Api.post(
                        fleet + "/declaration/preview", json(DECLARATION.replace("'number': 0", "'number': 1")))
                .ok()
                .at("/review/effect");

        assertThat(effect.get("summary").findValuesAsText("text"))
                .anyMatch(line -> line.startsWith("Updates of 2025-02: 1 machine keeps its night"))
                .noneMatch(line -> line.contains("no longer planned"));
    }

    @Test
    void resumeIsComparedWithThePause() {
        assertThat(preview("{'action': 'RESUME_FLEET'}").get("restartsSoon")).hasToString(json("['s','t']"));
        assertThat(Api.get(fleet).has("paused")).isTrue();
    }

    @Test
    void invalidChangesGetTheirErrors() {
        assertThat(List.of(
                        "{}",
                        "{'action': 'SET_POLICY'}",
                        "{'action': 'SET_POLICY', 'policy': {'clusterSoakMinutes': -1}}",
                        "{'action': 'EDIT_MACHINES', 'edit': {'machines': ['s'], 'ring': 'none'}}",
                        "{'action': 'EDIT_MACHINES', 'edit': {}}",
                        "{'action': 'SET_GROUP', 'group': {}}",
                        "{'action': 'SET_WITNESS', 'name': 'c', 'witness': {}}",
                        "{'action': 'RESUME_MONTH', 'month': 'soon'}",
                        "{'action': 'RESUME_FLEET', 'freeze': {}}",
                        "{'action': 'RESUME_FLEET', 'witness': {'witness': 'AAA'}}",
                        "{'action': 'RESUME_FLEET', 'policy': {'clusterSoakMinutes': -1}}",
                        "{'action': 'EXPEDITE', 'rollout': 'r', 'soakMinutes': -1}"))
                .allSatisfy(body -> assertThat(status(body)).as(body).isEqualTo(400));
        assertThat(List.of(
                        "{'action': 'UNDO', 'rollout': 'r'}",
                        "{'action': 'RESUME_MONTH', 'month': '2020-01'}",
                        "{'action': 'SET_MACHINE_WINDOW', 'name': 'x'}"))
                .allSatisfy(body -> assertThat(status(body)).as(body).isEqualTo(404));
    }

    @Test
    void aPaceIsComparedAndThenSaved() {
        JsonNode paces = Api.get(fleet + "/paces");

        assertThat(paces.findValuesAsText("pace")).contains("careful", "prompt");
        assertThat(paces.at("/1/days/0/month").asText()).isEqualTo("2025-02");
        assertThat(Api.get(fleet + "/policy").has("hotpatchSchedule")).isFalse();
        Api.put(fleet + "/policy", paces.at("/1/policy").toString()).ok();
        assertThat(Api.get(fleet + "/policy").path("hotpatchSchedule").asText()).isEqualTo("mon-fri 18:00-23:00 UTC");
    }

    @Test
    void beyondItsLimitsItStillListsTheRisks() {
        for (Limits limits : List.of(new Limits(2, Duration.ofMinutes(1)), new Limits(99, Duration.ZERO))) {
            ChangePreview preview = new LivePlans(fleets, limits)
                    .preview(id, new FleetChange.Edit(copy -> copy.setPolicy(Policy.DEFAULT)), () -> false);

            assertThat(preview.planned()).isFalse();
            assertThat(preview.risks()).anyMatch(risk -> risk.text().contains("Failure limit"));
        }
    }

    @Test
    void previewThatNobodyWaitsForIsNotPlanned() {
        LivePlans plans = new LivePlans(fleets, new Limits(99, Duration.ofMinutes(5)));
        FleetChange change = new FleetChange.Edit(copy -> copy.setPolicy(Policy.DEFAULT));

        assertThat(plans.preview(id, change, () -> false).planned()).isTrue();
        assertThat(plans.preview(id, change, () -> true).planned()).isFalse();
    }

    @Test
    void freezeAndNewServerArePreviewedAndNotStored() {
        String freeze = "{'action': 'ADD_FREEZE', 'freeze': {'name': 'audit', 'from': '2025-01-17', 'to': '%s'}}";
        String server =
                "{'action': 'ADD_MACHINE', 'machine': {'machine': '%s', 'product': 'windows-server-2025', 'kb': 'unknown'},"
                        + " 'edit': {'machines': ['n'], 'ring': 'test'}, 'groups': [{'group': 'g', 'kind': 'general', 'machines': ['n', 's']}]}";

        assertThat(preview(freeze.formatted("2025-01-20")).at("/summary/0/text").asText())
                .contains("2 machines move from Sat 18 Jan 2025 to Sat 25 Jan 2025");
        assertThat(preview(server.formatted("n")).get("summary").findValuesAsText("text"))
                .anyMatch(line -> line.contains("is unknown (n)"));

        assertThat(status(freeze.formatted("2025-01-01"))).isEqualTo(400);
        assertThat(status("{'action': 'ADD_FREEZE', 'freeze': {}}")).isEqualTo(400);
        assertThat(status(server.formatted("s"))).isEqualTo(400);
        assertThat(Api.get(fleet + "/policy").path("freezes")).isEmpty();
        assertThat(Api.get(fleet).get("machines").asInt()).isEqualTo(4);
    }

    @Test
    void removalNamesAWitnessThatLosesItsHostAndRefusesUnknownNames() {
        Api.put(fleet + "/witnesses/c", json("{'witness': 'file-share', 'witnessHost': 's'}"))
                .ok();

        assertThat(risks("{'action': 'REMOVE_MACHINES', 'machines': ['s']}")).contains("witness of these clusters");
        assertThat(status("{'action': 'REMOVE_MACHINES', 'machines': ['c']}")).isEqualTo(404);
        assertThat(status("{'action': 'REMOVE_GROUP', 'name': 'nope'}")).isEqualTo(404);
        assertThat(Api.call("DELETE", fleet + "/machines/S", null).status()).isEqualTo(404);
    }

    private String risks(String body) {
        JsonNode preview = preview(body);
        assertThat(preview.get("planned").asBoolean()).as(body).isTrue();
        return String.join("\n", preview.get("risks").findValuesAsText("text"));
    }

    private JsonNode preview(String body) {
        return Api.post(fleet + "/change-preview", json(body)).ok();
    }

    private int status(String body) {
        return Api.post(fleet + "/change-preview", json(body)).status();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
