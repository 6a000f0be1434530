package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Two pilots of four machines install February's hotpatch, and soak for two hours.
@QuarkusTest
class SoakHealthTest extends OwnCatalogueTest {
    private static final List<String> ALL = List.of("a", "b", "c", "d");
    private static final Duration SOAK = Duration.ofMinutes(125);
    private static final String RINGS =
            "'rings': [{'name': 'pilot', 'sharePercent': 50, 'soakMinutes': 120}, {'sharePercent': 100}]";

    private List<String> pilots = List.of();

    @Test
    void pilotsThatGoOfflineDuringTheSoakStopTheRollout() {
        soaking("'policy': {%s, 'failureGate': {'number': 0}}");
        pilots.forEach(fleet::gone);
        settle(SOAK);
        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
        assertThat(fleet.rollout(FEBRUARY).get("unhealthy").asInt()).isEqualTo(2);

        fleet.steer(FEBRUARY, "resume");
        settle(Duration.ZERO);

        assertThat(fleet.open()).hasSize(2);
    }

    @Test
    void aRunningRolloutSaysWhenTheSoakEnds() {
        soaking("'policy': {%s}");

        assertThat(status(FEBRUARY)).isEqualTo("RUNNING SOAK");
        assertThat(fleet.rollout(FEBRUARY).at("/waitingFor/until").asText()).isEqualTo("2025-02-12T14:02:00Z");
    }

    @Test
    void theNextRingOpensIfTheGateAllowsTheLoss() {
        soaking("'policy': {%s, 'failureGate': {'number': 1}}");
        fleet.gone(pilots.getFirst());

        settle(SOAK);

        assertThat(fleet.open()).hasSize(2);
    }

    @Test
    void withoutAGateASilentPilotHoldsTheRolloutUntilItIsBack() {
        soaking("'heartbeatSeconds': 600, 'policy': {%s}");
        clock.move(SOAK);
        fleet.beat(ALL.stream().filter(name -> !name.equals(pilots.getFirst())).toArray(String[]::new));
        settle(Duration.ZERO);
        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");
        assertThat(fleet.rollout(FEBRUARY).get("reason").asText()).contains(pilots.getFirst() + " is down");

        fleet.beat(pilots.getFirst());
        settle(Duration.ZERO);

        assertThat(fleet.open()).hasSize(2);
    }

    @Test
    void aRestartWithoutACommandHoldsTheRolloutUntilAnOperatorResumesIt() {
        soaking("'policy': {%s}");
        fleet.report(pilots.getFirst(), Map.of("outcome", "RESTARTED", "kb", "KB9000201"));
        settle(SOAK);
        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");
        assertThat(incidents()).containsExactly("RESTARTED");

        fleet.steer(FEBRUARY, "resume");
        settle(Duration.ZERO);

        assertThat(fleet.open()).hasSize(2);
    }

    @Test
    void resumingAPauseDoesNotAcceptAHealthCheckThatWasNeverShown() {
        soaking("'policy': {%s}");
        fleet.steer(FEBRUARY, "pause");
        fleet.gone(pilots.getFirst());
        settle(SOAK);

        fleet.steer(FEBRUARY, "resume");
        settle(Duration.ZERO);

        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");
    }

    @Test
    void aPilotThatRollsBackHoldsTheRolloutAndIsNotOfferedTheUpdateAgain() {
        soaking("'policy': {%s}");
        fleet.report(
                pilots.getFirst(),
                Map.of("outcome", "RESTARTED", "kb", ImportedReleases.BASELINE, "state", "rolled-back"));

        settle(Duration.ofDays(2));

        assertThat(fleet.open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");
        assertThat(fleet.rollout(FEBRUARY).get("done").asInt()).isEqualTo(1);
        assertThat(incidents()).containsExactly("ROLLED_BACK");
    }

    @Test
    void aFailureThatARetryRepairedStaysVisible() {
        releases.january().february();
        inFebruary("").machines(null, List.of("a")).entitled(List.of("a"));
        settle(Duration.ZERO);
        fleet.commands().forEach(fleet::failed);
        settle(MINUTES);
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING RETRY");

        settle(Duration.ofDays(1));
        fleet.commands().forEach(fleet::done);
        settle(MINUTES);

        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        assertThat(fleet.rollout(FEBRUARY).get("failed").asInt()).isZero();
        assertThat(fleet.rollout(FEBRUARY).get("repaired").asInt()).isEqualTo(1);
        assertThat(incidents()).containsExactly("FAILED");
    }

    private void soaking(String fields) {
        releases.january().february();
        inFebruary(fields.replace("%s", RINGS)).machines(null, ALL).entitled(ALL);
        settle(Duration.ZERO);
        List<JsonNode> commands = fleet.commands();
        assertThat(commands).hasSize(2);
        commands.forEach(fleet::done);
        pilots = commands.stream()
                .map(command -> command.get("machine").asText())
                .toList();
        settle(MINUTES);
    }

    private List<String> incidents() {
        return Api.get(fleet.path("/rollouts/" + FEBRUARY + "/units")).findValuesAsText("kind");
    }
}
