package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@QuarkusTest
class DryRunAuditTest {
    @Test
    void onlyAnApplyThatMayChangeTheFleetIsRecorded() {
        List<String> before = stagesOfApplies();

        apply("true");
        assertThat(stagesOfApplies()).isEqualTo(before);

        apply("false");
        assertThat(stagesOfApplies()).hasSize(before.size() + 2).endsWith("REQUESTED", "FAILED");
    }

    /// The file is refused, so licensing-service is not needed.
    private static void apply(String dryRun) {
        RestAssured.given()
                .multiPart("files", "fleet.yaml", "servers: [".getBytes(StandardCharsets.UTF_8))
                .multiPart("fleet", "dry-" + UUID.randomUUID())
                .multiPart("dryRun", dryRun)
                .post("/api/v1/apply");
    }

    private static List<String> stagesOfApplies() {
        List<String> stages = new ArrayList<>();
        long after = 0;
        for (boolean more = true; more; ) {
            List<JsonNode> page = Api.get("audit?limit=1000&after=" + after)
                    .path("items")
                    .valueStream()
                    .toList();
            page.stream()
                    .filter(entry -> entry.at("/event/operation").asText().endsWith("/apply"))
                    .forEach(entry -> stages.add(entry.at("/event/stage").asText()));
            more = !page.isEmpty();
            after = more ? page.getLast().path("number").asLong() : after;
        }
        return stages;
    }
}
