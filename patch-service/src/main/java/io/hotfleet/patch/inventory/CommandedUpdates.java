package io.hotfleet.patch.inventory;

import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import org.jspecify.annotations.NullMarked;

/// The updates that machines have installed because Hotfleet told them to. Only those have a reason in the history.
@NullMarked
final class CommandedUpdates {
    private static final String ANY = """
            select from history
            where fleet = $1 and outcome in ($2, $3) and reason is not null and kb is not null and removed is null limit 1""";

    private CommandedUpdates() {}

    @SuppressWarnings("EnumOrdinal") // the history stores outcomes by ordinal
    static boolean exist(LiveTransaction in) {
        return in.sql()
                        .rows(ANY, in.fleet(), (short) Outcome.INSTALLED.ordinal(), (short) Outcome.RESTARTED.ordinal())
                        .size()
                > 0;
    }
}
