package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.catalog.SharedHistory;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.inventory.Machine;
import io.hotfleet.planner.machine.NodeReport;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjusters;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The weekends of a run on which a machine restarts: Saturday or Sunday in the zone of its window, or else of the
/// fleet.
@NullMarked
public final class RestartWeekends {
    private final SimulationInput input;
    private final LocalDate firstSaturday;
    private final int total;
    private final ZoneId fleetZone;
    private final Map<String, ZoneId> zones = new HashMap<>();
    private final Map<PatchMonth, BitSet> busy = new HashMap<>();
    private final Set<Restart> noted = new HashSet<>();

    private record Restart(long minute, ZoneId zone, String product) {}

    /// The time from one Patch Tuesday to the next, for the products that share a calendar.
    public record PatchMonth(String calendar, YearMonth month) {}

    RestartWeekends(SimulationInput input) {
        this.input = input;
        Policy policy = input.fleet().policy();
        this.fleetZone = Optional.ofNullable(policy.windowOfRing(policy.broadRing()))
                .map(MaintenanceWindow::zone)
                .orElseGet(policy::zoneId);
        this.firstSaturday = input.period().from().atDay(1).with(TemporalAdjusters.nextOrSame(DayOfWeek.SATURDAY));
        this.total = (int) ChronoUnit.WEEKS.between(
                        firstSaturday, input.period().to().atEndOfMonth())
                + 1;
    }

    void note(NodeReport report) {
        if (report.outcome() != NodeReport.Outcome.RESTARTED) {
            return;
        }
        Machine machine = input.machine(SimulationInput.indexOfNumber(report.machine()));
        ZoneId zone = machine.window() == null
                ? fleetZone
                : zones.computeIfAbsent(machine.window().zone(), ZoneId::of);
        Restart restart = new Restart(report.at(), zone, machine.facts().product());
        if (!noted.add(restart)) {
            return;
        }
        LocalDate day = LocalDate.ofInstant(Minutes.instant(report.at()), zone);
        int days = (int) ChronoUnit.DAYS.between(firstSaturday, day);
        if (days >= 0 && days % 7 < 2 && days / 7 < total) {
            busy.computeIfAbsent(
                            new PatchMonth(
                                    SharedHistory.calendarOf(machine.facts().product()), PatchTuesday.monthOf(day)),
                            unused -> new BitSet())
                    .set(days / 7);
        }
    }

    /// The number of Saturdays in the period.
    public int total() {
        return total;
    }

    /// The weekends without a restart, if the replaced months go as in the other run.
    public int free(RestartWeekends other, Set<PatchMonth> replaced) {
        BitSet all = new BitSet();
        busy.entrySet().stream()
                .filter(month -> !replaced.contains(month.getKey()))
                .forEach(month -> all.or(month.getValue()));
        replaced.forEach(month -> all.or(other.busy.getOrDefault(month, new BitSet())));
        return total - all.cardinality();
    }
}
