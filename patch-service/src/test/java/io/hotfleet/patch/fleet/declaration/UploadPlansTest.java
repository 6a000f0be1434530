package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.StrictJson;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The plan of an upload neither fails that upload nor delays another.
@QuarkusTest
class UploadPlansTest {
    private static final String DECLARATION = """
            {'simulation': {'at': '2025-01-14T19:00:00Z'},
             'policy': {'rings': [{'name': 'test', 'machines': ['t'], 'soakMinutes': 2880}, {'name': 'broad', 'sharePercent': 100}]},
             'members': {'clusters': [], 'machines': [
               {'names': ['t', 'a', 'b'], 'product': 'windows-server-2025', 'kb': 'KB5048667', 'status': 'ELIGIBLE'}]}}""".replace('\'', '"');

    private final String fleet = "uploaded-" + UUID.randomUUID();
    private final String other = "uploaded-" + UUID.randomUUID();

    @Inject
    JointDeclaration declarations;

    @AfterEach
    void deleteFleets() {
        List.of(fleet, other).forEach(name -> Api.call("DELETE", "fleets/" + name, null));
    }

    @Test
    void uploadWhosePlanIsOutOfTimeIsAppliedWithAWarningAndListsAllMachines() {
        DeclarationResult result = apply(() -> true);

        assertThat(result.created()).isTrue();
        assertThat(result.ringWarnings()).extracting(Diagnostic::code).containsExactly(DiagnosticCode.PLAN_UNAVAILABLE);
        assertThat(result.next().stream().mapToInt(next -> next.machines()).sum())
                .isEqualTo(3);
        assertThat(Api.get("fleets/" + fleet + "/machines").get("items")).hasSize(3);
    }

    @Test
    void anotherFleetIsSetUpAndAppliedWhileAnUploadIsPlanned() {
        List<JsonNode> others = new ArrayList<>();

        DeclarationResult result = apply(() -> {
            if (others.isEmpty()) {
                others.add(
                        Api.put("fleets/" + other + "/declaration", DECLARATION).ok());
                others.add(setUp());
            }
            return false;
        });

        assertThat(result.created()).isTrue();
        assertThat(others.getFirst().get("created").asBoolean()).isTrue();
        assertThat(others.getLast().get("paces")).hasSize(2);
    }

    @Test
    void aCallerWhoHasSeenThePlanAppliesWithoutIt() {
        String path = "fleets/" + fleet + "/declaration";
        JsonNode planned = Api.post(path + "/preview", DECLARATION).ok();

        JsonNode unplanned =
                Api.post(path + "/preview?withoutPlans=true", DECLARATION).ok();
        JsonNode applied = Api.put(path + "?withoutPlans=true", DECLARATION).ok();

        assertThat(List.of(unplanned, applied)).allSatisfy(result -> {
            assertThat(result.get("next")).isNotEmpty().isNotEqualTo(planned.get("next"));
            assertThat(result.toString()).doesNotContain("PLAN_UNAVAILABLE");
            assertThat(result.get("changes")).isEqualTo(planned.get("changes"));
            assertThat(result.at("/review/fingerprint").asText())
                    .isNotEmpty()
                    .isEqualTo(planned.at("/review/fingerprint").asText());
        });
        assertThat(Api.get("fleets/" + fleet + "/machines").get("items")).hasSize(3);
    }

    /// @param outOfTime is asked between the steps of the plan
    private DeclarationResult apply(BooleanSupplier outOfTime) {
        DeclarationBody body = StrictJson.read(
                new ByteArrayInputStream(DECLARATION.getBytes(StandardCharsets.UTF_8)), DeclarationBody.class);
        return declarations.apply(
                new DeclarationCall(new FleetId(fleet), body, false, Set.of(), "admin", null, false, outOfTime));
    }

    private static JsonNode setUp() {
        String table = """
                Server,Operating System,Maintenance window
                s1,Windows Server 2025 Standard,Sat 22:00-04:00
                s2,Windows Server 2025 Standard,Sat 22:00-04:00
                """;
        return Api.tree(RestAssured.given()
                .multiPart("files", "servers.csv", table.getBytes(StandardCharsets.UTF_8))
                .multiPart("zone", "UTC")
                .multiPart("pace", "careful")
                .post("/api/v1/setup")
                .then()
                .statusCode(200)
                .extract()
                .asString());
    }
}
