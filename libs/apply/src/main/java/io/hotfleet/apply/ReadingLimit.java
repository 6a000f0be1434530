package io.hotfleet.apply;

import io.hotfleet.inventory.Source;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Ends the reading of one request's files when it takes too long or its caller has left, because other uploads wait
/// for it.
@NullMarked
final class ReadingLimit {
    static final Duration TIME_MAX = Duration.ofMinutes(5);

    private final BooleanSupplier abandoned;
    private final LongSupplier nanos;

    /// Null until the first file is read, because the wait for a turn does not count.
    private @Nullable Long began;

    ReadingLimit(BooleanSupplier abandoned, LongSupplier nanos) {
        this.abandoned = abandoned;
        this.nanos = nanos;
    }

    Source.Opener limited(Source.Opener file) {
        return new Source.Opener() {
            @Override
            public InputStream open() throws IOException {
                return file.open();
            }

            @Override
            public void requireWanted() {
                check();
            }
        };
    }

    private void check() {
        if (began == null) {
            began = nanos.getAsLong();
        }
        if (abandoned.getAsBoolean()) {
            throw new ProblemException(ProblemType.OVERLOADED, "The connection ended before the files were read.");
        }
        if (nanos.getAsLong() - began > TIME_MAX.toNanos()) {
            throw new ProblemException(
                    ProblemType.TOO_LARGE,
                    "The files were not read within %d minutes. Remove the rows and columns that are not needed."
                            .formatted(TIME_MAX.toMinutes()));
        }
    }
}
