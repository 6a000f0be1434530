package io.hotfleet.assessment.compliance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpToDateTest {
    @ParameterizedTest
    @CsvSource({
        "2026-12-08T17:00:00Z, 2026-12-05T17:00:00Z",
        "2026-12-09T00:00:00Z, 2026-12-08T18:00:00Z",
        "2026-12-20T00:00:00Z, 2026-12-17T00:00:00Z"
    })
    void aSearchCountsForThreeDaysOrUntilPatchTuesday(Instant now, Instant oldest) {
        assertThat(UpToDate.searchNeededSince(now)).isEqualTo(oldest);
    }
}
