package io.hotfleet.patch.planner.store;

import io.hotfleet.postgres.Transaction;
import org.jspecify.annotations.NullMarked;

/// Which steps of a simulated fleet have a running script. The simulation answers only the other steps, and its clock
/// waits for the scripts, which work in real time.
@NullMarked
public record RunningScripts(Transaction transaction, int fleet) {

    /// The step runner asks at least once a minute.
    private static final String IS_RUNNING = "script.fetched > now() - interval '90 seconds'";

    private static final String NOTE_FETCH = """
            insert into step_script select fleet, $2, now() from live_fleet where fleet = $1 and simulated
            on conflict (fleet, step) do update set fetched = excluded.fetched""";

    private static final String IS_SIMULATED = """
            select from live_fleet where fleet = $1 and simulated
              and not exists (select from step_script script where fleet = $1 and step = $2 and %s)""".formatted(IS_RUNNING);

    private static final String IS_AWAITED = """
            select from step_script script join step_run run using (fleet, step)
            where fleet = $1 and run.state = 'OFFERED' and %s limit 1""".formatted(IS_RUNNING);

    /// Stores nothing for a real fleet.
    public void noteFetch(String step) {
        transaction.rows(NOTE_FETCH, fleet, step);
    }

    boolean isSimulated(String step) {
        return transaction.rows(IS_SIMULATED, fleet, step).size() > 0;
    }

    /// Whether a running script has yet to answer a step, or a round has yet to see its answer.
    public boolean areAwaited() {
        return transaction.rows(IS_AWAITED, fleet).size() > 0;
    }
}
