package io.hotfleet.rehearsal.forecast;

import io.hotfleet.domain.calendar.Slots.Open;
import io.hotfleet.domain.catalog.SharedHistory;
import io.hotfleet.domain.simulation.Randoms;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.rehearsal.forecast.Outlook.Product;
import io.hotfleet.rehearsal.simulation.RestartWeekends;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.rehearsal.Report.Draw;
import io.hotfleet.report.rehearsal.Report.Forecast;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Many possible futures out of two runs: in each draw every open hotpatch slot becomes a baseline or not, and
/// its month's figures are taken from the run in which it did.
///
/// Licences cost the same in either run, so the cost of every draw is that of the plan.
public final class Draws {
    private final Outlook outlook;
    private final long seed;
    private final int runs;

    public Draws(Outlook outlook, long seed, int runs) {
        this.outlook = outlook;
        this.seed = seed;
        this.runs = runs;
    }

    /// @param allBaselines the same as `planned` where no slot is uncertain
    public Forecast combine(FleetSummary planned, FleetSummary allBaselines, BigDecimal cost) {
        List<Change> changes = new ArrayList<>();
        for (Product product : outlook.products()) {
            for (Open slot : product.open()) {
                if (Outlook.isHotpatch(slot)) {
                    changes.add(Change.of(product, slot, planned, allBaselines));
                }
            }
        }
        long[] restarts = new long[runs];
        long[] minutes = new long[runs];
        for (int run = 0; run < runs; run++) {
            restarts[run] = planned.restarts();
            minutes[run] = planned.nodeDowntimeMinutes();
            for (Change change : changes) {
                if (becomesBaseline(change.product(), change.month(), change.chance(), run)) {
                    restarts[run] += change.restarts();
                    minutes[run] += change.minutes();
                }
            }
        }
        return new Forecast(outlook.months(), runs, draw(restarts), draw(minutes), new Draw(cost, cost));
    }

    /// The median over the same draws. Without open months, it is the figure of the planned run.
    public Report.Weekends weekends(RestartWeekends planned, RestartWeekends allBaselines) {
        long[] free = new long[runs];
        for (int run = 0; run < runs; run++) {
            Set<RestartWeekends.PatchMonth> baselines = new HashSet<>();
            for (Product product : outlook.products()) {
                for (Open slot : product.open()) {
                    if (Outlook.isHotpatch(slot)
                            && becomesBaseline(
                                    Randoms.key(product.name()),
                                    Randoms.key(slot.month().toString()),
                                    product.chance(),
                                    run)) {
                        baselines.add(new RestartWeekends.PatchMonth(product.name(), slot.month()));
                    }
                }
            }
            free[run] = planned.free(allBaselines, baselines);
        }
        return new Report.Weekends(planned.total(), draw(free).median().intValue());
    }

    private boolean becomesBaseline(long product, long month, double chance, int run) {
        return Randoms.uniform(seed, product, month, run) < chance;
    }

    /// What it changes if a slot becomes a baseline.
    private record Change(long product, long month, double chance, long restarts, long minutes) {
        static Change of(Product product, Open slot, FleetSummary planned, FleetSummary allBaselines) {
            String month = slot.month().toString();
            long restarts = 0;
            long minutes = 0;
            for (FleetSummary.Month row : rows(allBaselines, month, product.name())) {
                restarts += row.restarted();
                minutes += row.nodeDowntimeMinutes();
            }
            for (FleetSummary.Month row : rows(planned, month, product.name())) {
                restarts -= row.restarted();
                minutes -= row.nodeDowntimeMinutes();
            }
            return new Change(Randoms.key(product.name()), Randoms.key(month), product.chance(), restarts, minutes);
        }

        private static List<FleetSummary.Month> rows(FleetSummary summary, String month, String product) {
            return summary.months().stream()
                    .filter(row -> row.month().toString().equals(month))
                    .filter(row -> SharedHistory.calendarOf(row.product()).equals(product))
                    .toList();
        }
    }

    private static Draw draw(long[] figures) {
        long[] sorted = figures.clone();
        Arrays.sort(sorted);
        return new Draw(nearestRank(sorted, 50), nearestRank(sorted, 90));
    }

    private static BigDecimal nearestRank(long[] sorted, int percent) {
        int rank = Math.ceilDiv(sorted.length * percent, 100);
        return BigDecimal.valueOf(sorted[Math.max(rank, 1) - 1]);
    }
}
