package io.hotfleet.benchmarks.live;

import java.time.Duration;

/// What patch-service and its database have used up.
///
/// @param walBytes written ahead
record Spent(Duration service, Duration database, long walBytes) {
    static Spent now(PatchProcess patch, Postgres postgres) {
        Duration service = ProcessHandle.of(patch.mark().pid())
                .map(Postgres::processorTime)
                .orElse(Duration.ZERO);
        return new Spent(service, postgres.processorTime(), postgres.walBytes());
    }

    Spent since(Spent before) {
        return new Spent(service.minus(before.service), database.minus(before.database), walBytes - before.walBytes);
    }
}
