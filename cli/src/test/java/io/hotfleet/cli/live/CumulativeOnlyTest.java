package io.hotfleet.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.MachineRow;
import io.hotfleet.cli.connection.Responses;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A machine whose version of Windows has no hotpatches is not called blocked.
class CumulativeOnlyTest {
    @Test
    void theFleetCountsThemApart() throws IOException {
        FleetOverview overview = read("""
                {"status": {"eligible": 36, "blocked": 43, "unknown": 1}, "baselineDue": 3, "remedies": [
                  {"remedy": "UPGRADE_TO_SERVER_2025", "machines": 38}, {"remedy": "ENABLE_VBS", "machines": 2}]}""", FleetOverview.class);

        assertThat(FleetText.eligibility(overview))
                .isEqualTo("36 eligible, 3 baseline due, 38 cumulative only, 2 not eligible, 1 unknown");
    }

    @ParameterizedTest
    @CsvSource({"UPGRADE_TO_SERVER_2025, cumulative-only", "USE_AN_ELIGIBLE_EDITION, blocked"})
    void aMachineIsBlockedOnlyIfItsVersionHasHotpatches(String remedy, String shown) throws IOException {
        MachineRow row = read("""
                {"status": "BLOCKED", "gates": [{"gate": "EDITION", "answer": "FAIL", "remedy": "%s"}]}""".formatted(remedy), MachineRow.class);

        assertThat(Terminal.word(row.label())).isEqualTo(shown);
    }

    private static <T> T read(String json, Class<T> type) throws IOException {
        return Responses.read(new JsonMapper().readTree(json), type);
    }
}
