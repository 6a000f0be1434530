package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.apply.ApplyText;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// What applying an edited fleet file changes, keeps and refuses.
@QuarkusTest
class RepeatedApplyTest {
    private static final String PLAIN = """
            defaults: {kb: KB5126646, window: {day: saturday, start: "22:00", hours: 6, zone: UTC}}
            clusters: [{name: sql, nodes: 3, witness: cloud}]
            servers: [web-1, web-2]
            """;
    private static final String RELATED = """
            defaults: {kb: KB5122871, window: {day: thursday, start: "20:00", hours: 8, zone: UTC}}
            clusters: [{name: sql, nodes: 2, witness: file-share, witnessHost: fs, storageSpacesDirect: true}]
            servers: [fs, dc-1, dc-2, web-1, web-2]
            neverTogether: [{name: dcs, kind: domain-controllers, machines: [dc-1, dc-2]}]
            """;

    private final FleetId id = new FleetId("repeated-" + UUID.randomUUID());
    private final String path = "fleets/" + id;

    @Inject
    ObjectMapper json;

    @AfterEach
    void deleteFleet() {
        Api.call("DELETE", path, null);
    }

    @Test
    void aDeletedWitnessHostIsALoss() {
        apply(RELATED);
        assertThat(apply(RELATED).changed()).isFalse();
        String shorter = RELATED.replace(", witnessHost: fs, storageSpacesDirect: true", "");

        assertThat(text(new FilesOverRest(id, json).run(true, false, shorter)))
                .contains("witnessHost fs -> none", "Removes a protection");
    }

    @Test
    void machinesThatStayWithoutTheirLinesRemainMembersOfGroups() {
        apply(RELATED);
        String edited = RELATED.replace(", dc-2,", ",")
                .replace("[dc-1, dc-2]", "[dc-1, web-1]")
                .replace("Direct: true", "Direct: false, dynamicQuorum: false");

        assertThat(text(new FilesOverRest(id, json).run(true, false, edited)))
                .contains(
                        "storageSpacesDirect true -> false",
                        "dynamicQuorum true -> false",
                        "machines dc-1,dc-2 -> dc-1,dc-2,web-1")
                .doesNotContain("witnessHost fs");
        apply(edited);

        JsonNode cluster = Api.get(path + "/clusters/sql");
        assertThat(cluster.path("witnessHost").asText()).isEqualTo("fs");
        assertThat(cluster.path("dynamicQuorum").asBoolean(true)).isFalse();
        assertThat(Api.get(path + "/groups").at("/items/0/machines")).hasSize(3);
    }

    @Test
    void deletedLimitsOfAGroupReturnToTheirDefaults() {
        String plain = PLAIN.replace("[web-1, web-2]", "['web-[1-4]']")
                + "neverTogether: [{name: web, machines: 'web-[1-4]'}]";
        String limited =
                plain.replace("{name: web,", "{name: web, maxUnavailable: 50%, minAvailable: 2, proposed: true,");
        apply(limited);
        assertThat(apply(limited).changed()).isFalse();

        assertThat(Api.get(path + "/groups").at("/items/0").toString())
                .endsWith("\"maxUnavailable\":\"50%\",\"minAvailable\":2,\"proposed\":true}");

        assertThat(text(apply(plain)))
                .contains("maxUnavailable 50% -> 1", "minAvailable 2 -> 0", "proposed true -> false");
        assertThat(Api.get(path + "/groups").at("/items/0").has("minAvailable")).isFalse();
    }

    @Test
    void aRequestChangesOnlyTheLimitsThatItStates() {
        apply(PLAIN.replace("[web-1, web-2]", "['web-[1-3]']")
                + "neverTogether: [{name: web, machines: 'web-[1-3]', minAvailable: 2, proposed: true}]");
        List<String> members = List.of("web-1", "web-2", "web-3");

        Api.put(
                path + "/groups",
                List.of(Map.of(
                        "group", "web", "machines", members, "proposed", false, "initial", Map.of("minAvailable", 1))));

        assertThat(Api.get(path + "/groups").at("/items/0").toString()).endsWith("],\"minAvailable\":2}");
        assertThat(Api.put(path + "/groups", List.of(Map.of("group", "web", "machines", members.subList(0, 2))))
                        .status())
                .as("too few members for the stored minimum")
                .isEqualTo(400);
        assertThat(Api.put(
                                path + "/groups",
                                List.of(Map.of("group", "web", "machines", members, "maxUnavailable", 1.5)))
                        .status())
                .isEqualTo(400);
    }

    @Test
    void aGroupIsRemovedOnlyWithPrune() {
        apply(RELATED);
        String edited = RELATED.replaceFirst("neverTogether.*", "").replace("Host: fs", "Host: web-1");

        assertThat(changes(apply(edited))).contains("GROUP EXTRA 1", "CLUSTER CHANGE witnessHost 1");
        assertThat(changes(prune(edited))).contains("GROUP REMOVE 1");
        assertThat(Api.get(path + "/groups").path("items")).isEmpty();
    }

    @Test
    void aFileSetsTheLiveOnlySettingsAndTheInstallerAndTheApprovalOutliveTheirLines() {
        String policy = "policy: {installer: external, approvalRequired: true, slotsMax: 2, ifRestartNeeded: hold}\n";
        assertThat(text(apply(PLAIN + policy)))
                .contains(
                        "Installer: hotfleet -> another tool",
                        "Approval required: no -> yes",
                        "Simultaneous slots: 10000 -> 2");

        assertThat(text(apply(PLAIN))).contains("Simultaneous slots: 2 -> 10000", "stays", "each rollout waits until");
        assertThat(Api.get(path + "/policy").path("installer").asText()).isEqualTo("external");
    }

    @Test
    void aServerMovesIntoAClusterAndOutOfItWithPrune() {
        apply(PLAIN);
        String moved =
                PLAIN.replace("nodes: 3", "nodes: [sql-1, sql-2, sql-3, web-2]").replace(", web-2]\n", "]\n");

        apply(moved);
        apply(PLAIN);
        assertThat(Api.get(path + "/clusters/sql").path("nodes")).hasSize(4);

        prune(PLAIN);
        assertThat(Api.get(path + "/clusters/sql").path("nodes")).hasSize(3);
        assertThat(Api.get(path + "/machines").findValuesAsText("machine")).contains("web-2");
    }

    @Test
    void machinesAreRemovedOnlyWithPrune() {
        apply(PLAIN.replace("nodes: 3", "nodes: 4"));
        String smaller = PLAIN.replace("nodes: 3", "nodes: 2").replace(", web-2", "");

        assertThat(changes(apply(smaller))).contains("MACHINE EXTRA 3");
        assertThat(Api.get(path).path("machines").asInt()).isEqualTo(6);

        assertThat(changes(prune(smaller))).contains("MACHINE REMOVE 3");
        assertThat(Api.get(path + "/machines").findValuesAsText("machine")).containsExactly("sql-1", "sql-2", "web-1");
        assertThat(Api.get(path + "/clusters/sql").path("nodes"))
                .extracting(JsonNode::asText)
                .containsExactly("sql-1", "sql-2");
    }

    private ApplyResult apply(String file) {
        return new FilesOverRest(id, json).run(false, false, file);
    }

    private ApplyResult prune(String file) {
        return new FilesOverRest(id, json).run(false, true, file);
    }

    private static String text(ApplyResult result) {
        return new ApplyText(ZoneOffset.UTC).render(result).replaceAll("\\s+", " ");
    }

    private static List<String> changes(ApplyResult result) {
        return result.changes().stream()
                .map(change -> "%s %s %s%d"
                        .formatted(
                                change.subject(),
                                change.action(),
                                change.field() == null ? "" : change.field() + " ",
                                change.count()))
                .toList();
    }
}
