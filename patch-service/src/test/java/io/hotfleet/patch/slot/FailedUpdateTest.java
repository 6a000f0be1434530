package io.hotfleet.patch.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.rollout.LiveFleetDriver;
import io.hotfleet.patch.rollout.LiveTest;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the failures of another installer do to slots.
@QuarkusTest
class FailedUpdateTest extends LiveTest {
    private static final String OCTOBER = "2025-10-windows-server-2025";

    @Test
    void failuresOfAnotherInstallerStopTheRollout() {
        inJanuary("{'installer': 'external', 'failureGate': {'number': 0}}").machines(null, List.of("a", "b"));
        fail(1, "KB5048667");
        fleet.slot("b").ok();

        fail(2, "KB5050009");

        assertThat(fleet.slot("b").body().path("detail").asText()).contains("is paused or stopped");
    }

    @ParameterizedTest
    @CsvSource({"0, 409", "1, 200"})
    void aFailureCountsBeforeTheLeaderKnowsOfIt(int borne, int status) {
        inJanuary("{'installer': 'external', 'failureGate': {'number': %d}}".formatted(borne))
                .machines(null, List.of("a", "b"));
        settle(Duration.ZERO);

        report("a", 1, "KB5050009", "FAILED");

        assertThat(fleet.slot("b").status()).isEqualTo(status);
    }

    @Test
    void aFailedOutOfBandReleaseStopsItsOwnRollout() {
        fleet = new LiveFleetDriver("""
                {"clock": {"at": "2025-10-15T00:00:00Z"},
                 "policy": {"installer": "external", "outOfBand": "all", "failureGate": {"number": 0}}}""");
        fleet.machines(null, List.of("a", "b"));
        report("a", 1, "KB5066835", "RESTARTED");
        report("b", 1, "KB5066835", "RESTARTED");
        settle(Duration.ofDays(10));
        assertThat(Stream.of(OCTOBER, OCTOBER + "-KB5070773")
                        .map(id -> fleet.rollout(id).get("state").asText()))
                .containsExactly("FINISHED", "RUNNING");

        report("a", 2, "KB5070773", "FAILED");
        assertThat(fleet.slot("b").body().path("detail").asText()).contains("is paused or stopped");
        settle(Duration.ofMinutes(1));
        assertThat(Stream.of(OCTOBER, OCTOBER + "-KB5070773")
                        .map(id -> fleet.rollout(id).get("state").asText()))
                .containsExactly("FINISHED", "STOPPED");
        assertThat(fleet.slot("b").body().path("detail").asText()).contains("is paused or stopped");

        Api.post(fleet.path("/rollouts/2025-10-windows-server-2025-KB5070773/resume"), "")
                .ok();
        settle(Duration.ZERO);
        assertThat(Stream.of(OCTOBER, OCTOBER + "-KB5070773")
                        .map(id -> fleet.rollout(id).get("state").asText()))
                .containsExactly("FINISHED", "RUNNING");
        fleet.slot("b").ok();
    }

    private void fail(int seq, String kb) {
        report("a", seq, kb, "FAILED");
        settle(Duration.ofMinutes(1));
    }

    private void report(String machine, int seq, String kb, String outcome) {
        Api.post(fleet.path("/reports"), List.of(Map.of("machine", machine, "seq", seq, "kb", kb, "outcome", outcome)))
                .ok();
    }
}
