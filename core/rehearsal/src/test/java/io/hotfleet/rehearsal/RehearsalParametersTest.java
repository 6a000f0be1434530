package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.rehearsal.simulation.Period;
import java.time.Instant;
import java.time.YearMonth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RehearsalParametersTest {
    private static final Instant NOW = Instant.parse("2026-12-31T23:59:00Z");

    @ParameterizedTest
    @CsvSource({
        "false, , , 2027-01, 2027-12",
        "false, , 2025-03, 2025-01, 2025-03",
        "false, 2025-07, , 2025-07, 2025-12",
        "false, 2026-01, , 2026-01, 2026-12",
        "false, 2027-04, , 2027-04, 2028-03",
        "false, 2027-04, 2027-05, 2027-04, 2027-05",
        "true, , '', 2027-01, 2027-12"
    })
    void completesThePeriod(boolean next, String from, String to, YearMonth first, YearMonth last) {
        String start = RehearsalParameters.firstMonth(next, from, to, NOW);

        assertThat(RehearsalParameters.parse(start, to, null, null, null, null).period())
                .isEqualTo(new Period(first, last));
    }

    @Test
    void nextExcludesExplicitMonths() {
        assertThatThrownBy(() -> RehearsalParameters.firstMonth(true, null, "2027-03", NOW))
                .isInstanceOf(InvalidInput.class)
                .hasMessageContaining("cannot be combined");
    }
}
