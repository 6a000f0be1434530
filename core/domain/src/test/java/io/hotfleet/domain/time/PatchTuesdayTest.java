package io.hotfleet.domain.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.YearMonth;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatchTuesdayTest {
    @ParameterizedTest
    @CsvSource({
        "2025-01, 2025-01-14T18:00:00Z",
        "2025-03, 2025-03-11T17:00:00Z",
        "2025-04, 2025-04-08T17:00:00Z",
        "2025-11, 2025-11-11T18:00:00Z"
    })
    void releasesAppearOnTheSecondTuesdayAtTenInRedmond(YearMonth month, Instant expected) {
        assertThat(PatchTuesday.releaseInstant(PatchTuesday.of(month))).isEqualTo(expected);
    }
}
