package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each compatibility check reports a planted fault, and accepts an addition.
@Tag("unit")
class GuardsTest {
    private static final String MIGRATIONS = "licensing-service/src/main/resources/db/migration/";
    private static final String HELP = """
            Usage: hotfleet check [-q] [--at=DATE] FLEET...
                  --at=DATE      the day to look at; see also
                                   --strict
              -q, --quiet        no progress
            """;
    private static final String DOCUMENT = """
            {"paths": {"/rollouts/{id}": {"get": {"responses": {"200": {"content": {"application/json":
               {"schema": {"type": "array", "items": {"$ref": "#/components/schemas/Rollout"}}}}}}}}},
             "components": {"schemas": {"Rollout": {"properties": {"done": {"type": "integer"},
               "parent": {"$ref": "#/components/schemas/Rollout"},
               "state": {"anyOf": [{"enum": ["HELD", "PAUSED"]}, {"type": "null"}]}}}}}}""";

    @TempDir
    private Path root;

    @Test
    void anEditedOrRemovedMigration() throws IOException {
        Migrations released = releasedMigrations();
        write(MIGRATIONS + "V6__keys.sql", "select 6; -- edited");
        Files.delete(root.resolve(MIGRATIONS + "V90__tallies.sql"));

        assertThat(Migrations.of(Checkout.of(root)).conflictsWith(released))
                .containsExactlyInAnyOrder(
                        "licensing-service/V6__keys.sql is released and was edited; restore it and add a new migration",
                        "licensing-service/V90__tallies.sql is released and was removed; restore it and add a new migration");
    }

    @Test
    void aMigrationWithALowNumber() throws IOException {
        Migrations released = releasedMigrations();
        write(MIGRATIONS + "V7__low.sql", "select 7;");
        write(MIGRATIONS + "V100__high.sql", "select 100;");
        write("patch-service/src/main/resources/db/migration/V7__other_service.sql", "select 7;");

        assertThat(Migrations.of(Checkout.of(root)).conflictsWith(released))
                .containsExactly(
                        "licensing-service/V7__low.sql is new and must be numbered above licensing-service/V90__tallies.sql");
    }

    @Test
    void aRemovedOptionOrOneThatNowNeedsAValue() {
        assertThat(removedOptions(HELP + "      --new          added\n")).isEmpty();
        assertThat(removedOptions(HELP.replace("  --at=DATE ", "  --on=DATE ")))
                .containsExactly("removed: option hotfleet check --at=");
        assertThat(removedOptions(HELP.replace("-q, --quiet ", "    --quiet=HOW ")))
                .containsExactly("removed: option hotfleet check --quiet", "removed: option hotfleet check -q");
    }

    @Test
    void aRemovedCommand() {
        assertThat(removedOptions("Usage: hotfleet [-hV] COMMAND\n")).contains("removed: command hotfleet check");
    }

    @Test
    void aRemovedResponseFieldOrEnumValue() {
        assertThat(removedFromApi(DOCUMENT.replace("Rollout", "Renamed").replace("\"HELD\"", "\"HELD\", \"NEW\"")))
                .isEmpty();
        assertThat(removedFromApi(DOCUMENT.replace("\"done\"", "\"finished\"")))
                .containsExactly("removed: patch GET /rollouts/{} response []/done");
        assertThat(removedFromApi(DOCUMENT.replace("\"HELD\", ", "")))
                .containsExactly("removed: patch GET /rollouts/{} response []/state = HELD");
    }

    @Test
    void aRemovedSettingProblemTypeKustomizePathOrScriptParameter() throws IOException {
        write("a/src/main/resources/application.properties", "quarkus.http.host=${hotfleet.http.host:127.0.0.1}\n");
        write("contract/problems.md", "| `invalid` | 400 | Not valid |\n");
        write("k8s/base/kustomization.yaml", "kind: Kustomization\n");
        write("Install.ps1", "param(\n    [string] $Url = $env:URL,\n    [switch] $ReportOnly\n)\n$other = 1\n");
        Set<String> released = PublicNames.of(Checkout.of(root));
        write("a/src/main/resources/application.properties", "");
        write("contract/problems.md", "| `invalid` | 422 | Not valid |\n");
        Files.move(root.resolve("k8s/base"), root.resolve("k8s/core"));
        write("Install.ps1", "param([string] $Url)\n");

        assertThat(PublicNames.removed(released, PublicNames.of(Checkout.of(root))))
                .containsExactly(
                        "removed: kustomize k8s/base Kustomization",
                        "removed: problem invalid 400",
                        "removed: script Install.ps1 -ReportOnly",
                        "removed: setting hotfleet.http.host");
    }

    @Test
    void aResponseWithAnotherStatusTypeOrField() {
        Set<String> recorded = shape("{\"status\": 200, \"body\": {\"items\": [{\"kb\": \"KB1\", \"seq\": 1}]}}");

        assertThat(shape("{\"status\": 200, \"body\": {\"items\": [{\"kb\": \"KB2\", \"seq\": 2, \"new\": 1}]}}"))
                .containsAll(recorded);
        assertThat(PublicNames.removed(recorded, shape("{\"status\": 201, \"body\": {\"items\": [{\"seq\": \"1\"}]}}")))
                .containsExactly(
                        "removed: /body/items[]/kb in every entry",
                        "removed: /body/items[]/kb: string",
                        "removed: /body/items[]/seq: number",
                        "removed: /status = 200");
    }

    @Test
    void aBreakWithoutAnUpgradeStepInTheNewestVersion() {
        List<String> listed = List.of(
                "step: Rename `a`", "removed: a*", "step: Rename `b`", "removed: b", "step: Rename `c`", "removed: c");
        String changelog = """
                # Changelog
                ## 2.0
                ### Upgrade steps
                - Rename `a`.
                ### Changes
                - Rename `b`.
                ## 1.0
                ### Upgrade steps
                - Rename `c`.
                """;

        assertThat(Breaks.of(listed, changelog)
                        .withoutStep(List.of("removed: a/x", "removed: b", "removed: c", "removed: d")))
                .containsExactly("removed: b", "removed: c", "removed: d");
    }

    @Test
    void aChangedValueOrALostRowOfStoredData() {
        JsonNode recorded = Json.parse("{\"kb\": \"KB1\", \"detail\": \"a\", \"items\": [1, 2], \"keys\": [1]}");
        JsonNode today = Json.parse("{\"kb\": \"KB2\", \"detail\": \"b\", \"items\": [1], \"keys\": [2, 1]}");

        assertThat(Responses.changed(recorded, today, List.of(), List.of("/keys")))
                .containsExactly("/kb was \"KB1\", is \"KB2\"", "/items was [1,2], is [1]");
        assertThat(Responses.changed(recorded, today, List.of("/kb"), List.of("/keys", "/items")))
                .containsExactly("/items lacks 2");
    }

    @Test
    void aFieldThatOnlySomeEntriesLose() {
        String response = "{\"workList\": [{\"command\": \"a\", \"note\": \"b\"}, %s]}";
        Set<String> recorded = shape(response.formatted("{\"command\": \"c\"}"));

        assertThat(shape(response.formatted("{\"command\": \"d\", \"new\": 1}, {\"command\": \"e\"}")))
                .containsAll(recorded);
        for (String entry : List.of("{}", "{\"command\": null}")) {
            assertThat(PublicNames.removed(recorded, shape(response.formatted(entry))))
                    .containsExactly("removed: /workList[]/command in every entry");
        }
    }

    @Test
    void aScriptParameterThatTakesThePositionOfAnother() throws IOException {
        write("Install.ps1", "param([string] $Url)\n");
        Set<String> released = PublicNames.of(Checkout.of(root));

        write("Install.ps1", "param([switch] $Force, [string] $Url, [string] $Proxy)\n");
        assertThat(PublicNames.of(Checkout.of(root))).containsAll(released);
        write("Install.ps1", "param([string] $Proxy, [string] $Url)\n");
        assertThat(PublicNames.removed(released, PublicNames.of(Checkout.of(root))))
                .containsExactly("removed: script Install.ps1 argument 1 is -Url");
    }

    private Migrations releasedMigrations() throws IOException {
        write(MIGRATIONS + "V6__keys.sql", "select 6;");
        write(MIGRATIONS + "V90__tallies.sql", "select 90;");
        return Migrations.parse(Migrations.of(Checkout.of(root)).lines());
    }

    private static List<String> removedOptions(String help) {
        return PublicNames.removed(
                Commands.parse("hotfleet check", HELP), Set.copyOf(Commands.parse("hotfleet check", help)));
    }

    private static List<String> removedFromApi(String document) {
        return PublicNames.removed(
                ApiSurface.of("patch", Json.parse(DOCUMENT)), ApiSurface.of("patch", Json.parse(document)));
    }

    private static Set<String> shape(String response) {
        return Responses.shape(Json.parse(response), List.of());
    }

    private void write(String name, String content) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.writeString(root.resolve(name), content);
    }
}
