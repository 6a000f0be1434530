package io.hotfleet.domain.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeWordsTest {
    @ParameterizedTest
    @CsvSource({
        "2026-12-29T06:59:00Z, Next openings: 2026-12-29T07",
        "2026-12-29T07:00:30Z, 'The window is open now, until 2026-12-29T13'",
        "2026-12-29T13:00:00Z, Next openings: 2027-01-05T07"
    })
    void openWindowComesBeforeTheNextOpenings(Instant now, String start) {
        assertThat(ChangeWords.openings(MaintenanceWindow.parse("tuesday 07:00 6 UTC"), now)
                        .toString())
                .startsWith(start);
    }
}
