package io.hotfleet.simulator.rehearsal;

import io.hotfleet.rehearsal.Progress;
import io.hotfleet.rest.FleetId;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// A rehearsal as the database keeps it, without its report.
///
/// @param endedAt null while it is under way
/// @param attempt counts its runs from 1; who runs an earlier one has lost it
/// @param runs ids of its fleets in the other services, of all attempts
/// @param reports acknowledged in all; rounds likewise
record StoredRehearsal(
        String id,
        Instant createdAt,
        Instant endedAt,
        RehearsalState state,
        String fleet,
        int servers,
        String from,
        String to,
        String requestHash,
        int attempt,
        List<FleetId> runs,
        long reports,
        long rounds) {
    /// With the fleets of a further run, too: those of the ones before may still be there.
    StoredRehearsal running(List<FleetId> fleets) {
        Set<FleetId> all = new LinkedHashSet<>(runs);
        all.addAll(fleets);
        return with(endedAt, state, List.copyOf(all), reports, rounds);
    }

    StoredRehearsal counted(Progress progress) {
        return with(endedAt, state, runs, progress.reports(), progress.rounds());
    }

    StoredRehearsal ended(Instant at, RehearsalState end) {
        return with(at, end, runs, reports, rounds);
    }

    private StoredRehearsal with(
            Instant at, RehearsalState now, List<FleetId> fleets, long reportsSoFar, long roundsSoFar) {
        return new StoredRehearsal(
                id,
                createdAt,
                at,
                now,
                fleet,
                servers,
                from,
                to,
                requestHash,
                attempt,
                fleets,
                reportsSoFar,
                roundsSoFar);
    }
}
