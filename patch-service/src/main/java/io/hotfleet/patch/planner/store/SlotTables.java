package io.hotfleet.patch.planner.store;

import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.state.SlotStore;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/// Slots of one fleet. Who changes them has the fleet's lock.
public record SlotTables(Transaction transaction, int fleet) implements SlotStore {

    private static final String SELECT =
            "select machine, holder, granted, until, unit, step from slot where fleet = $1";
    private static final String OF_UNITS = SELECT + " and unit = any($2)";
    private static final String OF_MACHINE = SELECT + " and machine = $2";
    private static final String PAGE = SELECT + " and machine > $2 order by machine limit $3";
    private static final String OTHERS = "select count(*) from slot where fleet = $1 and unit <> all($2)";
    private static final String HOLDING = "select machine from slot where fleet = $1 and machine = any($2)";
    private static final String EXTEND =
            "update slot set until = $3 where fleet = $1 and machine = any($2) and until < $3";
    private static final String PUT = """
            insert into slot as s (fleet, machine, unit, holder, granted, until, step) values ($1, $2, $3, $4, $5, $6, $7)
            on conflict (fleet, machine) do update set holder = $4, granted = $5, until = $6, step = $7
            where (s.holder, s.until, s.step) is distinct from ($4, $6, $7)""";
    private static final String REMOVE = """
            with gone as (
              delete from slot where fleet = $1 and machine = coalesce($2, machine) and holder = coalesce($3, holder)
              returning unit, step)
            update unit set due = least(due, $4), rested_from = case
              when unit = any (array(select unit from gone where step = any($5))) then rested_from
              else greatest(rested_from, $4) end
            where fleet = $1 and unit = any (array(select unit from gone))""";
    private static final String[] PREPARING = Arrays.stream(AgentStep.values())
            .filter(AgentStep::onlyPrepares)
            .map(AgentStep::name)
            .toArray(String[]::new);

    /// Each with the number of its unit.
    Supplier<List<Map.Entry<Integer, RestartSlot>>> of(Collection<Integer> units) {
        return transaction.ask(
                OF_UNITS, row -> Map.entry(row.getInteger(4), slot(row)), fleet, units.toArray(Integer[]::new));
    }

    @Override
    public Optional<RestartSlot> find(String machine) {
        return transaction.list(OF_MACHINE, SlotTables::slot, fleet, machine).stream()
                .findFirst();
    }

    public List<RestartSlot> page(String after, int limit) {
        return transaction.list(PAGE, SlotTables::slot, fleet, after, limit);
    }

    @Override
    public IntSupplier besides(Collection<Integer> units) {
        Supplier<List<Integer>> count =
                transaction.ask(OTHERS, row -> row.getInteger(0), fleet, units.toArray(Integer[]::new));
        return () -> count.get().getFirst();
    }

    @Override
    public void put(int unit, RestartSlot slot) {
        transaction.write(
                PUT,
                fleet,
                slot.machine(),
                unit,
                slot.holder(),
                Sql.time(slot.granted()),
                Sql.time(slot.until()),
                slot.step() == null ? null : slot.step().name());
    }

    @Override
    public void remove(String machine, String holder, long minute) {
        transaction.write(REMOVE, fleet, machine, holder, (int) minute, PREPARING);
    }

    @Override
    public Set<String> holding(List<String> machines) {
        return Set.copyOf(transaction.list(HOLDING, row -> row.getString(0), fleet, machines.toArray(String[]::new)));
    }

    @Override
    public void extend(List<String> machines, Instant until) {
        transaction.write(EXTEND, fleet, machines.toArray(String[]::new), Sql.time(until));
    }

    private static RestartSlot slot(Row row) {
        String step = row.getString(5);
        return new RestartSlot(
                row.getString(0),
                row.getString(1),
                Sql.instant(row, 2),
                Sql.instant(row, 3),
                step == null ? null : AgentStep.valueOf(step));
    }
}
