package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.memory.VirtualTime;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.planner.summary.Rounding;
import io.hotfleet.rehearsal.simulation.DotNetCalendar.Update;
import io.hotfleet.report.rehearsal.DotNetReport;
import io.hotfleet.report.rehearsal.Report;
import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Offers .NET Framework's security updates to the machines of one run, and measures when they get them. The rollout
/// engine decides that, as in a live fleet. Nothing is offered unless the policy installs other updates.
@NullMarked
final class DotNetRun {
    private final SimulationInput input;
    private final int machines;
    private final NavigableSet<Long> releases = new TreeSet<>();
    private final Exposure actual;
    /// As if each update had waited for the machine's next restart for Windows.
    private final Exposure waiting;
    /// The downtime, in seconds, of each restart that was for .NET alone.
    private final Map<ProductMonth, LongSummaryStatistics> ownRestarts = new HashMap<>();
    private int sharedRestarts;

    private record ProductMonth(String product, YearMonth month) {}

    DotNetRun(SimulationInput input) {
        this.input = input;
        this.machines = input.installsDotNet() ? input.names().length : 0;
        this.actual = new Exposure(machines);
        this.waiting = new Exposure(machines);
        if (machines > 0) {
            input.dotNet().all().forEach(update -> releases.add(update.appears()));
        }
    }

    /// Has each update offered when it appears.
    void schedule(VirtualTime time) {
        releases.forEach(minute -> time.changeAt(minute, () -> offer(minute, time)));
    }

    /// A new update replaces the earlier ones in a machine's offers, as in Windows Update.
    private void offer(long minute, VirtualTime time) {
        for (int machine = 0; machine < machines; machine++) {
            for (Update update : updates(machine)) {
                if (update.appears() == minute) {
                    time.offer(SimulationInput.number(machine), List.of(new OtherOffer(update.kb(), true)));
                }
            }
        }
    }

    /// @param report the end of an installation that the command asked for
    void note(Command command, NodeReport report) {
        if (machines == 0 || report.outcome() != NodeReport.Outcome.RESTARTED) {
            return;
        }
        int machine = SimulationInput.indexOfNumber(report.machine());
        List<Update> updates = updates(machine);
        if (!command.isForOthers()) {
            waiting.end(machine, updates, command.at(), report.at());
        }
        for (Update update : updates) {
            if (!command.otherKbs().contains(update.kb())) {
                continue;
            }
            actual.end(machine, updates, update.appears(), report.at());
            if (command.isForOthers()) {
                ownRestarts
                        .computeIfAbsent(
                                new ProductMonth(product(machine), update.month()), key -> new LongSummaryStatistics())
                        .accept(report.downSeconds());
            } else {
                sharedRestarts++;
            }
        }
    }

    /// The totals include the restarts for .NET alone, and this adds them to their months.
    FleetSummary addedTo(FleetSummary summary) {
        return summary.withMonths(summary.months().stream()
                .map(row -> {
                    LongSummaryStatistics own = ownRestarts.get(new ProductMonth(row.product(), row.month()));
                    return own == null || row.kind() == Release.Kind.OUT_OF_BAND
                            ? row
                            : row.plusRestarts(Math.toIntExact(own.getCount()), Rounding.minutes(own.getSum()));
                })
                .toList());
    }

    DotNetReport.DotNetFigures figures() {
        long own = ownRestarts.values().stream()
                .mapToLong(LongSummaryStatistics::getCount)
                .sum();
        long missing = IntStream.range(0, machines)
                .filter(machine -> actual.installed[machine] < updates(machine).size())
                .count();
        return new DotNetReport.DotNetFigures(
                Math.toIntExact(own), sharedRestarts, actual.days(), waiting.days(), Math.toIntExact(missing));
    }

    private List<Update> updates(int machine) {
        return input.dotNet().updates(product(machine));
    }

    private String product(int machine) {
        return input.machine(machine).facts().product();
    }

    /// The time from each update's release until a machine has that update or a later one.
    private static final class Exposure {
        /// By machine, how many of its product's updates it has.
        private final int[] installed;
        private final SortedMap<Integer, Integer> byMinutes = new TreeMap<>();
        private long count;

        Exposure(int machines) {
            installed = new int[machines];
        }

        void end(int machine, List<Update> updates, long releasedBy, long at) {
            while (installed[machine] < updates.size()
                    && updates.get(installed[machine]).appears() <= releasedBy) {
                byMinutes.merge(
                        Math.toIntExact(at - updates.get(installed[machine]).appears()), 1, Integer::sum);
                installed[machine]++;
                count++;
            }
        }

        Report.@Nullable Quantiles days() {
            return count == 0 ? null : new Report.Quantiles(percentile(50), percentile(90), percentile(100));
        }

        private BigDecimal percentile(int percent) {
            return Rounding.days(Rounding.ranked(byMinutes, Math.ceilDiv(count * percent, 100))
                    .orElseThrow());
        }
    }
}
