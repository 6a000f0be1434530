package io.hotfleet.domain.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.time.Minutes;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreezeCalendarTest {
    @ParameterizedTest
    @CsvSource({
        "2026-12-24, 2027-01-06, 2027-01-10T04:00:00Z",
        "2026-12-24, 2027-01-02, 2027-01-03T04:00:00Z",
        "2027-01-03, 2027-01-06, 2027-01-03T04:00:00Z",
        "2027-02-01, 2027-02-02, 2027-01-03T04:00:00Z"
    })
    void nextWindowIsTheFirstThatIsNotFrozenEntirely(LocalDate from, LocalDate to, Instant end) {
        FreezeCalendar freezes = FreezeCalendar.of(
                Policy.DEFAULT.with(PolicySetting.FREEZES, List.of(new Freeze("year-end", from, to, null, null))));

        assertThat(freezes.endOfNext(
                        Window.parse("Sat 22:00-04:00").resolve(),
                        0,
                        Minutes.of(Instant.parse("2026-12-28T12:00:00Z"))))
                .isEqualTo(Minutes.of(end));
    }
}
