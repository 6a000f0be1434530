package io.hotfleet.simulator.assessment;

import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.rehearsal.RehearsalParameters;
import io.hotfleet.rehearsal.stress.FleetStress;
import io.hotfleet.rehearsal.stress.FleetStress.Detail;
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
    /// The simulations end then, and the report has what they have found.
    private static final Duration SIMULATIONS_MAX = Duration.ofSeconds(100);

    /// With the report. It is less than the time for which the console waits.
    private static final Duration LONGEST = Duration.ofSeconds(115);

    private final Clock clock;
    private final Semaphore turn = new Semaphore(1);

    StressRunner(Clock clock) {
        this.clock = clock;
    }

    static Optional<YearMonth> month(@Nullable String text) {
        return Optional.ofNullable(ApplyRequest.given(text)).map(given -> RehearsalParameters.month("month", given));
    }

    static Detail detail(@Nullable String onlyVerdicts) {
        return ApplyRequest.flag("onlyVerdicts", onlyVerdicts) ? Detail.VERDICTS : Detail.EVIDENCE;
    }

    /// @param hasHungUp whether the caller has closed its connection
    StressReport run(
            Supplier<StressedFleet> fleet,
            Optional<YearMonth> month,
            VendorData vendor,
            Detail detail,
            BooleanSupplier hasHungUp) {
        if (!turn.tryAcquire()) {
            throw new ProblemException(
                    ProblemType.OVERLOADED, "Another stress test is running. Retry later.", Duration.ofSeconds(2));
        }
        try {
            TimeLimit limit = new TimeLimit(clock, clock.instant(), hasHungUp);
            return FleetStress.run(fleet.get(), month, vendor, detail, limit);
        } catch (FleetInvalid e) {
            throw new ProblemException(ProblemType.FLEET_INVALID, String.valueOf(e.getMessage()));
        } finally {
            turn.release();
        }
    }

    private record TimeLimit(Clock clock, Instant began, BooleanSupplier hasHungUp) implements FleetStress.Progress {
        @Override
        public void reached(int percent, String subject) {
            if (hasHungUp.getAsBoolean() || hasPassed(LONGEST)) {
                throw new ProblemException(
                        ProblemType.TOO_LARGE,
                        "The fleet is too large to be tested in %d seconds. Run 'hotfleet stress', which has no time limit."
                                .formatted(SIMULATIONS_MAX.toSeconds()));
            }
        }

        @Override
        public boolean isOutOfTime() {
            return hasPassed(SIMULATIONS_MAX);
        }

        private boolean hasPassed(Duration time) {
            return clock.instant().isAfter(began.plus(time));
        }
    }
}
