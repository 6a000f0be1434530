package io.hotfleet.patch.planner.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.patch.planner.store.StateWriter.Columns;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.machine.StepSubject;
import io.hotfleet.planner.state.StepStore;
import io.hotfleet.postgres.StoredJson;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.vertx.sqlclient.Row;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The steps of a live fleet in PostgreSQL. Each condition on `state` is that of an index.
@NullMarked
@RegisterForReflection(targets = StepSubject.class)
public record StepRunTables(Transaction transaction, int fleet) implements StepStore {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private static final String COLUMNS = """
            command, step, machine, action, kb, restart, offered, deadline, keep_minutes, state, subject, before_result,
              before_note, before_at, delivered, changed, after_due, after_next, after_result, after_note, after_at""";
    private static final String SELECT = "select " + COLUMNS + " from step_run where fleet = $1 and ";
    private static final String IS_ACTIVE = "state in ('OFFERED', 'WAITING')";

    private static final String ACTIVE = SELECT + IS_ACTIVE + " and machine = any($2) order by command, offered, step";
    private static final String OWED = SELECT + "machine = any($2) and state = 'OWED' order by command, offered, step";
    private static final String OWED_BEFORE =
            SELECT + "state = 'OWED' and after_due < $2 order by after_due, command, step limit $3";
    private static final String LOCK_OWED =
            SELECT + "state = 'OWED' and step = $2 and subject::json ->> 'machine' = $3 order by command for update";
    private static final String LOCK_OFFERED = SELECT + """
            state = 'OFFERED' and before_result is null and step = $2 and deadline > $3
            order by offered, command limit $4 for update skip locked""";
    private static final String LOCK_DUE = SELECT
            + "state = 'OWED' and step = $2 and after_next <= $3 order by after_next limit $4 for update skip locked";
    private static final String LOCK = """
            select %s from fleet f join step_run s using (fleet) where f.id = $1 and command = any($2) and step = $3
            order by command for update of s""".formatted(COLUMNS);
    private static final String LATEST = SELECT + "machine = $2 order by command desc, offered desc, step limit $3";

    private static final String DELIVERED =
            SELECT + "delivered <> 0 and offered >= $2 and offered < $3 order by command, offered, step";

    private static final String HAS_ACTIVE = "select from step_run where fleet = $1 and " + IS_ACTIVE + " limit 1";
    private static final String HAS_OPEN = """
            select where exists (select from step_run where fleet = $1 and step = $2 and state = 'OWED')
              or exists (select from step_run where fleet = $1 and step = $2 and %s)""".formatted(IS_ACTIVE);
    private static final String ANSWERED =
            "select machine from step_run where fleet = $1 and state = 'OFFERED' and before_result is not null";
    private static final String CHANGE_ALL =
            "update step_run set changed = true where fleet = $1 and not changed and " + IS_ACTIVE;
    private static final String CHANGE = CHANGE_ALL + " and machine = $2 and delivered <> 0";
    private static final String NOTE_LOSS = "update live_fleet set steps_lost = true where fleet = $1";
    private static final String TAKE_LOSS = "update live_fleet set steps_lost = false where fleet = $1 and steps_lost";

    private static final String SAVE = """
            insert into step_run (fleet, %s)
            select $1, n.* from unnest($2::bigint[], $3::text[], $4::int[], $5::text[], $6::text[], $7::bool[], $8::int[],
              $9::int[], $10::int[], $11::text[], $12::text[], $13::text[], $14::text[], $15::int[], $16::bigint[], $17::bool[],
              $18::int[], $19::int[], $20::text[], $21::text[], $22::int[]) n
            on conflict (fleet, command, step) do update set state = excluded.state, subject = excluded.subject,
              before_result = excluded.before_result, before_note = excluded.before_note, before_at = excluded.before_at,
              delivered = excluded.delivered, changed = excluded.changed, after_due = excluded.after_due,
              after_next = excluded.after_next, after_result = excluded.after_result, after_note = excluded.after_note,
              after_at = excluded.after_at""".formatted(COLUMNS);

    /// A machine's steps, the newest first.
    public List<StepRun> latest(int machine, int limit) {
        return list(LATEST, fleet, machine, limit);
    }

    /// The steps of delivered commands that were offered between two minutes, in order.
    public List<StepRun> delivered(int from, int until) {
        return list(DELIVERED, fleet, from, until);
    }

    @Override
    public List<StepRun> active(List<Integer> machines) {
        return list(ACTIVE, fleet, machines.toArray(Integer[]::new));
    }

    @Override
    public List<StepRun> lockActive(List<Integer> machines) {
        return list(ACTIVE + " for update", fleet, machines.toArray(Integer[]::new));
    }

    @Override
    public List<StepRun> owed(List<Integer> machines) {
        return list(OWED, fleet, machines.toArray(Integer[]::new));
    }

    @Override
    public List<StepRun> owedBefore(long minute, int limit) {
        return list(OWED_BEFORE, fleet, (int) minute, limit);
    }

    @Override
    public List<StepRun> lockOwed(String step, String machine) {
        return list(LOCK_OWED, fleet, step, machine);
    }

    @Override
    public List<StepRun> lockOffered(String step, long minute, int limit) {
        return list(LOCK_OFFERED, fleet, step, (int) minute, limit);
    }

    @Override
    public List<StepRun> lockDue(String step, long minute, int limit) {
        return list(LOCK_DUE, fleet, step, (int) minute, limit);
    }

    /// Those that exist, of some withheld commands. It finds the fleet by its name, so it can be a transaction's first
    /// statement.
    public static List<StepRun> lock(Transaction transaction, FleetId fleet, String step, List<Long> commands) {
        return transaction.list(LOCK, StepRunTables::run, fleet.value(), commands.toArray(Long[]::new), step);
    }

    @Override
    public boolean isSimulated(String step) {
        return new RunningScripts(transaction, fleet).isSimulated(step);
    }

    @Override
    public boolean hasActive() {
        return transaction.rows(HAS_ACTIVE, fleet).size() > 0;
    }

    @Override
    public boolean hasOpen(String step) {
        return transaction.rows(HAS_OPEN, fleet, step).size() > 0;
    }

    @Override
    public List<Integer> answeredMachines() {
        return transaction.list(ANSWERED, row -> row.getInteger(0), fleet);
    }

    @Override
    public void noteChange(int machine) {
        transaction.write(CHANGE, fleet, machine);
    }

    /// After a restore, any open command may have been carried out.
    void noteRestore() {
        transaction.write(CHANGE_ALL, fleet);
        transaction.write(NOTE_LOSS, fleet);
    }

    @Override
    public boolean takeLoss() {
        return transaction.rows(TAKE_LOSS, fleet).rowCount() > 0;
    }

    @Override
    public void save(Collection<StepRun> all) {
        if (all.isEmpty()) {
            return;
        }
        Columns<StepRun> runs = new Columns<>(List.copyOf(all));
        Columns<StepRun.Offer> offers =
                new Columns<>(all.stream().map(StepRun::offer).toList());
        Function<StepRun, Optional<StepAnswer>> before = run -> Optional.ofNullable(run.before());
        Function<StepRun, Optional<StepRun.CleanUp>> cleanUp = run -> Optional.ofNullable(run.cleanUp());
        Function<StepRun, Optional<StepAnswer>> after =
                run -> cleanUp.apply(run).map(StepRun.CleanUp::answer);
        transaction.write(
                SAVE,
                fleet,
                offers.of(StepRun.Offer::command, Long[]::new),
                offers.of(StepRun.Offer::step, String[]::new),
                offers.ints(StepRun.Offer::machine),
                offers.of(offer -> offer.action().name(), String[]::new),
                offers.of(StepRun.Offer::kb, String[]::new),
                offers.of(StepRun.Offer::restart, Boolean[]::new),
                offers.ints(StepRun.Offer::at),
                offers.ints(StepRun.Offer::deadline),
                offers.ints(StepRun.Offer::keepMinutes),
                runs.of(run -> run.state().name(), String[]::new),
                texts(runs, run -> Optional.ofNullable(run.subject()), subject -> StoredJson.write(JSON, subject)),
                texts(runs, before, answer -> answer.result().name()),
                texts(runs, before, StepAnswer::note),
                minutes(runs, before, StepAnswer::at),
                runs.of(StepRun::delivered, Long[]::new),
                runs.of(StepRun::changed, Boolean[]::new),
                minutes(runs, cleanUp, StepRun.CleanUp::due),
                minutes(runs, cleanUp, StepRun.CleanUp::next),
                texts(runs, after, answer -> answer.result().name()),
                texts(runs, after, StepAnswer::note),
                minutes(runs, after, StepAnswer::at));
    }

    private static <T> String[] texts(
            Columns<StepRun> runs, Function<StepRun, Optional<T>> part, Function<T, String> text) {
        return runs.of(run -> part.apply(run).map(text).orElse(null), String[]::new);
    }

    private static <T> Integer[] minutes(
            Columns<StepRun> runs, Function<StepRun, Optional<T>> part, Function<T, Long> minute) {
        return runs.of(run -> part.apply(run).map(minute).map(Math::toIntExact).orElse(null), Integer[]::new);
    }

    private List<StepRun> list(String sql, Object... parameters) {
        return transaction.list(sql, StepRunTables::run, parameters);
    }

    private static StepRun run(Row row) {
        StepRun.Offer offer = new StepRun.Offer(
                row.getLong(0),
                row.getString(1),
                row.getInteger(2),
                Command.Action.valueOf(row.getString(3)),
                row.getString(4),
                row.getBoolean(5),
                row.getInteger(6),
                row.getInteger(7),
                row.getInteger(8));
        Integer due = row.getInteger(16);
        return new StepRun(
                offer,
                StepRun.State.valueOf(row.getString(9)),
                subject(row.getString(10)),
                answer(row, 11),
                row.getLong(14),
                row.getBoolean(15),
                due == null ? null : new StepRun.CleanUp(due, row.getInteger(17), answer(row, 18)));
    }

    private static @Nullable StepAnswer answer(Row row, int column) {
        String result = row.getString(column);
        return result == null
                ? null
                : new StepAnswer(
                        StepAnswer.Result.valueOf(result), row.getString(column + 1), row.getInteger(column + 2));
    }

    private static @Nullable StepSubject subject(@Nullable String stored) {
        try {
            return stored == null ? null : JSON.readValue(stored, StepSubject.class);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("A stored step cannot be read", e);
        }
    }
}
