package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The states that the Windows agent reports for an update that is not offered and for a failed health check.
@QuarkusTest
class AgentStateTest extends LiveTest {
    private static final String UNHEALTHY = "health check failed: ERP is down";

    /// The second row is what an agent of version 0.2 sends.
    @Test
    void anUpdateThatIsNotOfferedIsNoFailureAndIsRetriedHourly() {
        String state = "not offered by the update source; it offers nothing";
        start("{\"failureGate\": {\"number\": 0}}");
        long command = fleet.commands().getFirst().get("id").asLong();

        fleet.report("sql-1", Map.of("command", command, "kb", "KB5050009", "outcome", "DEFERRED", "state", state));
        pass(Duration.ZERO);
        pass(Duration.ofMinutes(50));

        JsonNode rollout = fleet.rollout("2025-01-windows-server-2025");
        assertThat(rollout.get("state").asText()).isEqualTo("HELD");
        assertThat(rollout.get("reason").asText()).contains("not offered by the update source");
        assertThat(rollout.get("failed").asInt()).isZero();
        assertThat(fleet.open()).isEmpty();
        pass(Duration.ofMinutes(15));
        assertThat(fleet.open()).containsExactly("sql-2 KB5050009 restart");
    }

    @Test
    void aFailedHealthCheckIsListedAndKeepsTheSlotFromExpiring() {
        start("{\"installer\": \"external\"}");
        fleet.slot("sql-1").ok();

        fleet.report("sql-1", Map.of("outcome", "PROGRESS", "state", UNHEALTHY));
        fleet.says("sql-1", 1);
        pass(Duration.ZERO);
        pass(Duration.ofHours(3));
        pass(Duration.ZERO);

        assertThat(fleet.slot("sql-2").status()).isEqualTo(409);
        assertThat(Api.get(fleet.path("/machines/sql-1/updates")).findValuesAsText("detail"))
                .containsExactly(UNHEALTHY);
        pass(Duration.ofHours(2));
        pass(Duration.ZERO);
        assertThat(fleet.slot("sql-2").status()).isEqualTo(200);
    }

    @Test
    void aCodeDecidesWhateverTheTextSays() {
        start("{}");
        long command = fleet.commands().getFirst().get("id").asLong();

        fleet.report(
                "sql-1", Map.of("outcome", "PROGRESS", "code", "HEALTH_CHECK_FAILED", "state", "ERP antwortet nicht"));
        fleet.report(
                "sql-1", Map.of("command", command, "kb", "KB5050009", "outcome", "DEFERRED", "code", "NOT_OFFERED"));
        pass(Duration.ZERO);
        pass(Duration.ofMinutes(50));
        assertThat(fleet.open()).isEmpty();
        assertThat(Api.get(fleet.path("/machines/sql-1/updates")).findValuesAsText("code"))
                .containsExactly("NOT_OFFERED", "HEALTH_CHECK_FAILED");

        fleet.report("sql-1", Map.of("outcome", "ONLINE", "code", "PRESENT", "build", "26100.2894"));
        assertThat(Api.get(fleet.path("/machines/sql-1")).get("kb").asText()).isEqualTo("KB5050009");
    }

    private void start(String policy) {
        fleet = new LiveFleetDriver("""
            {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-14T17:00:00Z"}, "heartbeatSeconds": 10,
             "policy": %s}""".formatted(policy)).cluster("sql", 2, "null");
        pass(Duration.ofHours(1));
        pass(Duration.ZERO);
    }

    private void pass(Duration time) {
        clock.move(time);
        fleet.beat("sql-1", "sql-2");
        controller.reconcile(term);
    }
}
