package io.hotfleet.console.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.calendar.CalendarMonth;
import io.hotfleet.domain.catalog.Release.Kind;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PracticeMonthsTest {
    /// @param year a letter for each month from January on: baseline or hotpatch
    @ParameterizedTest
    @CsvSource({"BHHBHH, 4, 5", "BHHB, 1, 2", "BHHBBH, 5, 6", "BHHBB, 1, 2", "BB, 2, 2", "HH, 2, 2"})
    void beginsWithTheLatestBaselineThatAHotpatchFollows(String year, int first, int faulty) {
        PracticeMonths months = new PracticeMonths(IntStream.range(0, year.length())
                .mapToObj(i -> month(i + 1, year.charAt(i) == 'B' ? Kind.BASELINE : Kind.HOTPATCH))
                .toList());

        assertThat(months.first()).isEqualTo(YearMonth.of(2026, first));
        assertThat(months.faultyAfter(months.first())).isEqualTo(YearMonth.of(2026, faulty));
    }

    private static CalendarMonth month(int number, Kind kind) {
        return new CalendarMonth(
                YearMonth.of(2026, number), CalendarMonth.State.KNOWN, kind, true, null, List.of(), List.of(), "");
    }
}
