package io.hotfleet.patch.rollout;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.postgres.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The states that a rollout has had, the newest first; the database keeps the last 200.
record DecisionLog(List<RolloutDecision> decisions) {
    private static final String ALL =
            "select at, state, reason from rollout_decision where fleet = $1 and rollout = $2 order by version desc";

    /// @param at the fleet's time
    /// @param reason null where there is nothing to explain
    record RolloutDecision(Instant at, RolloutState.Name state, String reason) {}

    static DecisionLog read(Transaction transaction, int fleet, RolloutId rollout) {
        List<RolloutDecision> found = new ArrayList<>();
        transaction
                .rows(ALL, fleet, rollout.value())
                .forEach(row -> found.add(new RolloutDecision(
                        Minutes.instant(row.getInteger(0)),
                        RolloutState.Name.valueOf(row.getString(1)),
                        row.getString(2))));
        return new DecisionLog(found);
    }
}
