package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.Api.Answer;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A command that a node cannot carry out, or does not answer.
@QuarkusTest
class DeferredCommandTest extends LiveTest {
    private static final String FLEET = """
            {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-14T17:00:00Z"}, "heartbeatSeconds": 10,
             "rebootTimeoutSeconds": 60}""";
    private static final String JANUARY = "2025-01-windows-server-2025";
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String WHY = "nobody took its vote";

    @BeforeEach
    void enter() {
        fleet = new LiveFleetDriver(FLEET).cluster("sql-c", 2, "null");
        pass(Duration.ofHours(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ONLINE", "OFFLINE"})
    void comingAndGoingAnswerNoCommand(String outcome) {
        Map<String, Object> report = Map.of("machine", "sql-c-1", "seq", 1, "outcome", outcome, "command", 1);

        assertThat(Api.post(fleet.path("/reports"), List.of(report)).status()).isEqualTo(400);
    }

    @Test
    void whatIsGivenBackHoldsTheRolloutWithItsReasonAndIsToldAgain() {
        JsonNode first = fleet.commands().getFirst();

        fleet.deferred(first, WHY);
        pass(Duration.ZERO);
        pass(Duration.ZERO);
        JsonNode held = rollout();
        List<JsonNode> atOnce = fleet.commands();
        pass(MINUTE.multipliedBy(2));
        JsonNode second = fleet.commands().getFirst();
        fleet.done(second);
        pass(Duration.ZERO);
        pass(Duration.ZERO);

        assertThat(held.get("state").asText()).isEqualTo("HELD");
        assertThat(held.get("reason").asText()).isEqualTo("sql-c-1 deferred KB5050009: " + WHY);
        assertThat(held.get("failed").asInt()).isZero();
        assertThat(atOnce).isEmpty();
        assertThat(second.get("machine").asText()).isEqualTo("sql-c-2");
        assertThat(second.get("id").asLong()).isGreaterThan(first.get("id").asLong());
        assertThat(rollout().get("state").asText()).isEqualTo("RUNNING");
        assertThat(rollout().get("done").asInt()).isEqualTo(1);
    }

    @Test
    void eachFurtherTimeItWaitsLonger() {
        fleet.deferred(fleet.commands().getFirst(), WHY);
        pass(MINUTE.multipliedBy(2));
        fleet.deferred(fleet.commands().getFirst(), WHY);

        pass(MINUTE);
        List<JsonNode> tooEarly = fleet.commands();
        pass(MINUTE.multipliedBy(3));

        assertThat(tooEarly).isEmpty();
        assertThat(fleet.commands()).hasSize(1);
    }

    @Test
    void whoGivesACommandBackSaysWhich() {
        Answer answer = Api.post(fleet.path("/reports"), """
                [{"machine": "sql-c-1", "seq": 1, "outcome": "DEFERRED"}]""");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.body().findValuesAsText("pointer")).contains("/0/command");
    }

    private void pass(Duration time) {
        pass(time, "sql-c-1", "sql-c-2");
    }

    /// Time in which the machines live, then a round of the leader.
    private void pass(Duration time, String... machines) {
        clock.move(time);
        fleet.beat(machines);
        controller.reconcile(term);
    }

    private JsonNode rollout() {
        return Api.get(fleet.path("/rollouts/" + JANUARY));
    }

    @Test
    void anOverdueCommandIsNoticedWhenTheClockSlowsDown() {
        Api.put(fleet.path("/clock"), Map.of("factor", 3600)).ok();
        settle(Duration.ofSeconds(5));
        assertThat(Api.get(fleet.path("/rollouts/" + JANUARY)).path("state").asText())
                .isEqualTo("RUNNING");

        Api.put(fleet.path("/clock"), Map.of("factor", 1)).ok();
        settle(Duration.ZERO);

        assertThat(Api.get(fleet.path("/rollouts/" + JANUARY)).path("state").asText())
                .isEqualTo("HELD");
    }
}
