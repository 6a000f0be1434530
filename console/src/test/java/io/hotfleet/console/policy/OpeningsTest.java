package io.hotfleet.console.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OpeningsTest {
    private static final int HOUR = 60;
    private static final int DAY = 24 * HOUR;
    private static final Policy TOKYO = Policy.DEFAULT.with(PolicySetting.ZONE, "Asia/Tokyo");

    @Test
    void aWindowThatPassesTheEndOfTheWeekContinuesOnMonday() {
        WeekGrid week = WeekGrid.of(
                TOKYO.with(PolicySetting.SCHEDULES, Map.of("late", "Sun 22:00-04:00", "third", "3rd Wed 20:00-23:00")));

        assertThat(week.rows().getFirst().bars())
                .containsExactly(
                        new WeekGrid.Bar(6 * DAY + 22 * HOUR, 2 * HOUR, false), new WeekGrid.Bar(0, 4 * HOUR, false));
        assertThat(week.rows().getLast().bars()).containsExactly(new WeekGrid.Bar(2 * DAY + 20 * HOUR, 3 * HOUR, true));
    }

    @Test
    void theCalendarBeginsInTheFleetsZoneAndIncludesTheLastDayOfAFreeze() {
        Freeze audit = new Freeze("audit", LocalDate.of(2026, 12, 7), LocalDate.of(2026, 12, 8), null, null);

        FreezeCalendar.Month first = FreezeCalendar.of(
                        TOKYO.with(PolicySetting.FREEZES, List.of(audit)), Instant.parse("2026-11-30T20:00:00Z"))
                .months()
                .getFirst();

        assertThat(first.month()).isEqualTo(YearMonth.of(2026, 12));
        assertThat(first.firstWeekday()).isEqualTo(2);
        assertThat(first.days())
                .filteredOn(FreezeCalendar.Day::wholeFleet)
                .map(FreezeCalendar.Day::number)
                .containsExactly(7, 8);
        assertThat(first.days())
                .filteredOn(FreezeCalendar.Day::patchTuesday)
                .map(FreezeCalendar.Day::number)
                .containsExactly(8);
    }
}
