package io.hotfleet.simulator.rehearsal;

import io.hotfleet.report.rehearsal.Progress;
import io.hotfleet.report.rehearsal.RehearsalView;
import java.time.Instant;

/// A rehearsal as the database keeps it, without its report.
///
/// @param endedAt null while it is under way
/// @param attempt counts its runs from 1; who runs an earlier one has lost it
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
        long reports,
        long rounds) {
    StoredRehearsal counted(Progress progress) {
        return with(endedAt, state, progress.reports(), progress.rounds());
    }

    StoredRehearsal ended(Instant at, RehearsalState end) {
        return with(at, end, reports, rounds);
    }

    private StoredRehearsal with(Instant at, RehearsalState now, long reportsSoFar, long roundsSoFar) {
        return new StoredRehearsal(
                id, createdAt, at, now, fleet, servers, from, to, requestHash, attempt, reportsSoFar, roundsSoFar);
    }

    RehearsalView view(RehearsalState current) {
        String reason = current instanceof RehearsalState.Failed failed ? failed.reason() : null;
        Progress progress = current instanceof RehearsalState.Running running ? running.progress() : null;
        int percent = progress != null ? progress.percent() : current instanceof RehearsalState.Done ? 100 : 0;
        return new RehearsalView(
                id,
                current.name(),
                reason,
                createdAt,
                endedAt,
                fleet,
                servers,
                from,
                to,
                percent,
                progress != null ? progress.reports() : reports,
                progress != null ? progress.rounds() : rounds,
                progress);
    }
}
