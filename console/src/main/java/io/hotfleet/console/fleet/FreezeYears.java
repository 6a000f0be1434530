package io.hotfleet.console.fleet;

import io.hotfleet.api.FleetView;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.rest.Page;
import jakarta.inject.Singleton;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.IntStream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The freezes of the live fleets, month by month, for the calendar.
@NullMarked
@Singleton
public class FreezeYears {
    private final Rollouts rollouts;
    private final Restraints restraints;

    FreezeYears(@RestClient Rollouts rollouts, @RestClient Restraints restraints) {
        this.rollouts = rollouts;
        this.restraints = restraints;
    }

    public record FreezeYear(String fleet, List<FreezeMonth> months) {}

    public record FreezeMonth(YearMonth month, List<Freeze> freezes) {}

    /// Only the fleets that have a freeze in that year.
    public Page<FreezeYear> page(int year, @Nullable String after) {
        Page<FleetView> fleets = rollouts.fleets(after);
        return new Page<>(
                fleets.items().stream()
                        .flatMap(fleet -> Trouble.unlessMissing(() -> year(fleet.fleet(), year)).stream())
                        .filter(one -> one.months().stream()
                                .anyMatch(month -> !month.freezes().isEmpty()))
                        .toList(),
                fleets.next());
    }

    private FreezeYear year(String fleet, int year) {
        List<Freeze> all = restraints.policy(fleet).allFreezes();
        return new FreezeYear(
                fleet,
                IntStream.rangeClosed(1, 12)
                        .mapToObj(month -> YearMonth.of(year, month))
                        .map(month -> new FreezeMonth(
                                month,
                                all.stream().filter(one -> overlaps(one, month)).toList()))
                        .toList());
    }

    private static boolean overlaps(Freeze freeze, YearMonth month) {
        return !freeze.from().isAfter(month.atEndOfMonth()) && !freeze.to().isBefore(month.atDay(1));
    }
}
