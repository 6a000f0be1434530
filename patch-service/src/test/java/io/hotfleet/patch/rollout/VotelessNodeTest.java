package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@QuarkusTest
class VotelessNodeTest extends LiveTest {
    @Test
    void theOnlyNodeWithAVoteIsHeld() {
        fleet = new LiveFleetDriver("""
                {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-15T00:00:00Z", "factor": 3600}}""");
        Api.put(fleet.path("/clusters"), """
                [{"cluster": "c", "nodes": ["n3", "n1", "n2"], "withoutVote": ["n1", "n3"]}]""").ok();
        fleet.machines("c", List.of("n1", "n2", "n3"));
        List<String> restarted = new ArrayList<>();

        for (int round = 0; round < 8; round++) {
            clock.move(Duration.ofSeconds(1));
            controller.reconcile(term);
            for (JsonNode command : fleet.commands()) {
                restarted.add(command.get("machine").asText());
                fleet.done(command);
            }
        }

        assertThat(restarted).containsExactlyInAnyOrder("n1", "n3");
        assertThat(fleet.rollouts().get(0).get("state").asText()).isEqualTo("HELD");
        assertThat(Api.get(fleet.path("/clusters/c")).get("withoutVote")).hasToString("[\"n1\",\"n3\"]");
    }
}
