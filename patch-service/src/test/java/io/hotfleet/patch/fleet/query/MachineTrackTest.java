package io.hotfleet.patch.fleet.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Machines enter with what is known of their updates, and answer what a release would make of them.
@QuarkusTest
class MachineTrackTest {
    @BeforeEach
    void aFleetInNovember() {
        Api.put(
                        "fleets/tracks",
                        "{\"strategy\": \"HOTPATCH\", \"clock\": {\"at\": \"2025-11-01T00:00:00Z\", \"factor\": 0}}")
                .ok();
        Api.put("fleets/tracks/machines", """
                [{"machine": "kept", "product": "windows-server-2025", "kb": "KB5070893"},
                 {"machine": "history", "product": "windows-server-2025",
                  "installed": ["KB5066835", "KB5070893", "KB5066131", "KB5070881"]},
                 {"machine": "unknown", "product": "windows-server-2025", "kb": "unknown"},
                 {"machine": "new", "product": "windows-server-2025", "kb": "KB5099999"},
                 {"machine": "missed", "product": "windows-server-2025", "kb": "KB5065474"}]""").ok();
    }

    @ParameterizedTest(name = "{0} is {1} with {2}")
    @CsvSource({
        "kept, on, KB5070893, KB5066835",
        "history, off, KB5070881, ",
        "unknown, unknown, , ",
        "new, unknown, KB5099999, ",
        "missed, off, KB5065474, "
    })
    void entersOnTrackOffTrackOrUnknown(String machine, String track, String kb, String baseline) {
        JsonNode view = Api.get("fleets/tracks/machines/" + machine);

        assertThat(view.path("track").asText()).isEqualTo(track);
        assertThat(view.path("onTrack").asBoolean()).isEqualTo(track.equals("on"));
        assertThat(view.path("kb").asText(null)).isEqualTo(kb);
        assertThat(view.path("baseline").asText(null)).isEqualTo(baseline);
    }

    @ParameterizedTest(name = "{0} and {1}: installable {2}")
    @CsvSource({
        "kept, KB5070881, true, restarts the machine",
        "kept, KB5066835, false, newer KB5070893",
        "history, KB5070893, false, off the track",
        "unknown, KB5068966, false, it is unknown whether",
        "unknown, KB5073379, true, restarts the machine",
        "missed, KB5066835, true, on the track of KB5066835"
    })
    void tellsWhatAReleaseWouldMakeOfAMachine(String machine, String kb, boolean installable, String said) {
        JsonNode answer = Api.get("fleets/tracks/machines/" + machine + "/what-if?kb=" + kb);

        assertThat(answer.path("installable").asBoolean()).isEqualTo(installable);
        assertThat(answer.path("summary").asText()).contains(said);
    }

    @Test
    void aBodyOfOldEnteredAgainIsTheSame() {
        JsonNode again = Api.put(
                        "fleets/tracks/machines",
                        "[{\"machine\": \"kept\", \"product\": \"windows-server-2025\", \"kb\": \"KB5070893\"}]")
                .ok();

        assertThat(again.path("unchanged").asInt()).isEqualTo(1);
    }

    @Test
    void theSummaryCountsTheUnknown() {
        assertThat(Api.get("fleets/tracks/summary").path("unknownTracks").asInt())
                .isEqualTo(2);
    }
}
