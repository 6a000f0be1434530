package io.hotfleet.postgres;

import io.hotfleet.rest.FailureTranslator;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.quarkus.logging.Log;
import jakarta.inject.Singleton;
import java.util.Optional;

/// What callers can do about a failure of the database: wait, or send another value.
@Singleton
final class DatabaseFailures implements FailureTranslator {
    private final DiskSpace space;

    DatabaseFailures(DiskSpace space) {
        this.space = space;
    }

    @Override
    public Optional<ProblemException> translate(Throwable failure) {
        return switch (DatabaseFault.of(failure)) {
            case UNREACHABLE -> {
                Log.warnf("The database is unavailable: %s", failure.getMessage());
                yield Optional.of(new ProblemException(
                        ProblemType.DATABASE_UNAVAILABLE, "The database is unavailable; try again."));
            }
            case FULL -> {
                space.note(failure);
                Log.errorf("The database's disk is full: %s", failure.getMessage());
                yield Optional.of(new ProblemException(ProblemType.DISK_FULL, "The disk of the database is full."));
            }
            case DEADLOCK, LOCKED ->
                Optional.of(new ProblemException(
                        ProblemType.DATABASE_UNAVAILABLE,
                        "The transaction conflicted with concurrent changes to the same data; try again."));
            case UNSTORABLE ->
                Optional.of(new ProblemException(
                        ProblemType.INVALID, "The request contains a value that the database cannot store."));
            case DUPLICATE ->
                Optional.of(new ProblemException(
                        ProblemType.CONFLICT, "A concurrent request created an item with the same name or key."));
            case ORPHANED ->
                Optional.of(new ProblemException(
                        ProblemType.FLEET_NOT_FOUND, "The fleet was deleted while the request was being processed."));
            case OTHER -> Optional.empty();
        };
    }
}
