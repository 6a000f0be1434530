package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Updates that an administrator installs by hand between two Patch Tuesdays.
class OutOfBandEventTest {
    /// April's baseline restarts every machine. Leaving the track adds the update's own restart and May's.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "edition: standard | KB5078736 | 04-21 | KB5091470 | 1",
                "edition: standard | KB5078736 | 04-21 | KB5091157 | 3",
                "product: windows-server-2022-azure-edition | KB5078737 | 04-21 | KB5091576 | 1",
                "product: windows-11-24h2 | KB5079420 | 05-02 | KB5083631 | 3"
            })
    void onlyAHotpatchKeepsTheMachineOnTheTrack(String facts, String before, String day, String kb, int restarts) {
        String fleet = """
                fleet: birke
                defaults: {%s, kb: %s}
                servers:
                  - name: app-[1-2]
                events:
                  - {at: 2026-%s, machine: app-1, install: %s}
                """.formatted(facts, before, day, kb);
        JsonNode report =
                Rehearsal.of(fleet).from("2026-04").to("2026-05").detailed().run();

        assertThat(Rehearsal.restarts(report, "app-1", "HOTPATCH")).isEqualTo(restarts);
        assertThat(Rehearsal.restarts(report, "app-2", "HOTPATCH")).isEqualTo(1);
    }
}
