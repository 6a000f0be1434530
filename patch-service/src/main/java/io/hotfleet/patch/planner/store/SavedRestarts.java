package io.hotfleet.patch.planner.store;

import io.hotfleet.assessment.monthly.PatchMonth;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.postgres.Transaction;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Counts the months in which a machine got a hotpatch, and neither restarted nor had an update removed.
@NullMarked
public record SavedRestarts(Transaction transaction, int fleet) {
    /// Outcome 0 is INSTALLED and 1 is RESTARTED. The array has the first minute of each month.
    private static final String SAVED = """
            select machine, count(*) from (
                select machine from history where fleet = $1 and at >= ($2::int[])[1] and at < $4 and outcome in (0, 1)
                group by machine, width_bucket(at, $2::int[])
                having bool_and(outcome = 0 and removed is null) and bool_or(kb = any($3))) months
            group by machine order by 2 desc, 1""";

    public record Saving(int machine, int restarts) {}

    /// The machine that has saved most comes first.
    public List<Saving> of(Catalogue catalogue, YearMonth first, YearMonth last) {
        Integer[] months = Stream.iterate(first, month -> !month.isAfter(last), month -> month.plusMonths(1))
                .map(month -> (int) Minutes.of(new PatchMonth(month).start()))
                .toArray(Integer[]::new);
        String[] hotpatches = catalogue.rows().stream()
                .filter(Release::patchesInMemory)
                .map(Release::kb)
                .toArray(String[]::new);
        List<Saving> savings = new ArrayList<>();
        transaction.read(
                SAVED,
                row -> savings.add(new Saving(row.getInteger(0), row.getInteger(1))),
                fleet,
                months,
                hotpatches,
                (int) Minutes.of(new PatchMonth(last).end()));
        return savings;
    }
}
