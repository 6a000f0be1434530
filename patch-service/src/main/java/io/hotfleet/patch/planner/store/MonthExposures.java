package io.hotfleet.patch.planner.store;

import io.hotfleet.assessment.monthly.PatchMonth;
import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.progress.Exposures;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.postgres.Transaction;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Gatherers;
import org.jspecify.annotations.NullMarked;

/// Why machines were unprotected when a month ended. The next month's rollouts soon hide that, but the month's report
/// becomes final only later.
@NullMarked
public record MonthExposures(Transaction transaction, int fleet) {
    private static final String ADD = """
            insert into month_exposure (fleet, month, machine, cause, reason, rollout)
            select $1, $2, * from unnest($3::int[], $4::text[], $5::text[], $6::text[]) on conflict do nothing""";
    private static final String READ =
            "select machine, cause, reason, rollout from month_exposure where fleet = $1 and month = $2";

    /// Call it before each round. It reads the fleet only before the first one of a month.
    ///
    /// @param lastRound the minute of the round before, or of the fleet's start
    public void recordIfEnded(LiveContext in, long lastRound) {
        PatchMonth month = PatchMonth.at(Minutes.instant(lastRound));
        long end = Minutes.of(month.end());
        if (in.minute() < end) {
            return;
        }
        Exposures exposures =
                Exposures.of(new LiveContext(in.name(), in.state(), in.model(), in.live(), in.real(), end - 1));
        in.topology()
                .machines()
                .map(Member::number)
                .gather(Gatherers.windowFixed(WorkingSet.UNITS_MAX))
                .forEach(some -> add(month.month(), exposures.byMachine(some)));
    }

    /// By the number of the machine.
    public Map<Integer, Exposure> of(YearMonth month) {
        Map<Integer, Exposure> found = new HashMap<>();
        transaction.read(
                READ,
                row -> found.put(
                        row.getInteger(0),
                        Exposure.ExposureCause.valueOf(row.getString(1))
                                .because(
                                        Objects.requireNonNull(MessageColumn.read(row.getString(2))),
                                        row.getString(3))),
                fleet,
                month.toString());
        return found;
    }

    public void delete(YearMonth month) {
        transaction.write("delete from month_exposure where fleet = $1 and month = $2", fleet, month.toString());
    }

    private void add(YearMonth month, Map<Integer, Exposure> byMachine) {
        StateWriter.Columns<Map.Entry<Integer, Exposure>> rows =
                new StateWriter.Columns<>(List.copyOf(byMachine.entrySet()));
        transaction.write(
                ADD,
                fleet,
                month.toString(),
                rows.ints(Map.Entry::getKey),
                rows.of(row -> row.getValue().cause(), String[]::new),
                rows.of(row -> MessageColumn.write(row.getValue().reason().words()), String[]::new),
                rows.of(row -> row.getValue().rollout(), String[]::new));
    }
}
