package io.hotfleet.simulator.assessment;

import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.rehearsal.RehearsalParameters;
import io.hotfleet.rehearsal.stress.FleetStress;
import io.hotfleet.rehearsal.stress.StressedFleet;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs one stress test at a time, for as long as its caller waits and its time lasts.
@NullMarked
@ApplicationScoped
class StressRunner {
    /// Less than the time for which the console waits.
    private static final Duration LONGEST = Duration.ofSeconds(100);

    private final Clock clock;
    private final Semaphore turn = new Semaphore(1);

    StressRunner(Clock clock) {
        this.clock = clock;
    }

    static Optional<YearMonth> month(@Nullable String text) {
        return Optional.ofNullable(ApplyRequest.given(text)).map(given -> RehearsalParameters.month("month", given));
    }

    /// @param hasHungUp whether the caller has closed its connection
    StressReport run(
            Supplier<StressedFleet> fleet, Optional<YearMonth> month, VendorData vendor, BooleanSupplier hasHungUp) {
        if (!turn.tryAcquire()) {
            throw new ProblemException(
                    ProblemType.OVERLOADED, "Another stress test is running. Retry later.", Duration.ofSeconds(2));
        }
        try {
            Instant deadline = clock.instant().plus(LONGEST);
            return FleetStress.run(fleet.get(), month, vendor, (percent, _) -> {
                if (hasHungUp.getAsBoolean() || clock.instant().isAfter(deadline)) {
                    throw new ProblemException(
                            ProblemType.TOO_LARGE,
                            "Only %d%% of the fleet could be tested in %d seconds. Run 'hotfleet stress', which has no time limit."
                                    .formatted(percent, LONGEST.toSeconds()));
                }
            });
        } catch (FleetInvalid e) {
            throw new ProblemException(ProblemType.FLEET_INVALID, String.valueOf(e.getMessage()));
        } finally {
            turn.release();
        }
    }
}
