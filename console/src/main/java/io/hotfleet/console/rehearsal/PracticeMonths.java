package io.hotfleet.console.rehearsal;

import io.hotfleet.domain.calendar.CalendarMonth;
import io.hotfleet.domain.catalog.Release.Kind;
import java.time.YearMonth;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The months in which a practice fleet can begin.
///
/// @param offered those that the catalogue has, the earliest first; never empty
@NullMarked
public record PracticeMonths(List<CalendarMonth> offered) {

    /// The latest baseline with a hotpatch month after it, so that the user sees both. Otherwise the latest month.
    public YearMonth first() {
        return offered.reversed().stream()
                .filter(one -> one.kind() == Kind.BASELINE)
                .map(CalendarMonth::month)
                .filter(month -> faultyAfter(month).equals(month.plusMonths(1)))
                .findFirst()
                .orElse(offered.getLast().month());
    }

    /// The month of the faulty update unless the user chooses another: the first with a hotpatch, if there is one.
    public YearMonth faultyAfter(YearMonth first) {
        return offered.stream()
                .filter(one -> one.kind() == Kind.HOTPATCH && !one.month().isBefore(first))
                .map(CalendarMonth::month)
                .findFirst()
                .orElse(first);
    }
}
