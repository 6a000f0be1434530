package io.hotfleet.console.policy;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.PatchTuesday;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A fleet's freezes on the days of the next twelve months, beside the Patch Tuesdays that they may delay.
public record FreezeCalendar(List<Month> months) {
    private static final int MONTHS = 12;

    /// @param firstWeekday 1 if it begins on a Monday
    public record Month(YearMonth month, int firstWeekday, List<Day> days) {}

    /// @param freezes their names; empty if the day has none
    /// @param wholeFleet false if only some rings are frozen
    public record Day(int number, String freezes, boolean wholeFleet, boolean patchTuesday, boolean today) {}

    /// @param now on the fleet's clock
    static FreezeCalendar of(Policy policy, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, policy.zoneId());
        return new FreezeCalendar(Stream.iterate(YearMonth.from(today), month -> month.plusMonths(1))
                .limit(MONTHS)
                .map(month -> month(month, today, policy.allFreezes()))
                .toList());
    }

    private static Month month(YearMonth month, LocalDate today, List<Freeze> freezes) {
        LocalDate first = month.atDay(1);
        return new Month(
                month,
                first.getDayOfWeek().getValue(),
                first.datesUntil(first.plusMonths(1))
                        .map(date -> day(date, today, freezes))
                        .toList());
    }

    private static Day day(LocalDate date, LocalDate today, List<Freeze> freezes) {
        List<Freeze> covering = freezes.stream()
                .filter(freeze -> !date.isBefore(freeze.from()) && !date.isAfter(freeze.to()))
                .toList();
        return new Day(
                date.getDayOfMonth(),
                covering.stream().map(Freeze::name).collect(Collectors.joining(", ")),
                covering.stream().anyMatch(freeze -> freeze.ring() == null),
                date.equals(PatchTuesday.of(YearMonth.from(date))),
                date.equals(today));
    }
}
