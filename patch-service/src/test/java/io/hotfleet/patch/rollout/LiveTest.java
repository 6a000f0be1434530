package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.leadership.Terms;
import io.hotfleet.patch.testing.MovableClock;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.Arc;
import jakarta.inject.Inject;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// A live fleet under a leader whose rounds the test gives, at times that the test sets.
public abstract class LiveTest {
    @Inject
    protected MovableClock clock;

    @Inject
    protected RolloutController controller;

    @Inject
    Terms terms;

    @Inject
    MeterRegistry meters;

    /// The count of missed wake-ups with which the test has to end.
    double missedWakeUpsExpected;

    protected long term;
    protected LiveFleetDriver fleet;

    @BeforeEach
    protected void lead() {
        clock.freeze();
        term = terms.begin("test");
        missedWakeUpsExpected = missedWakeUps();
    }

    @AfterEach
    protected void end() {
        if (fleet != null) {
            fleet.remove();
        }
        clock.thaw();
        assertThat(missedWakeUps()).as("units that only the sweep woke").isEqualTo(missedWakeUpsExpected);
    }

    double missedWakeUps() {
        return meters.counter("hotfleet_patch_missed_wakeups").count();
    }

    /// Time passes; then one round decides, and a second one counts.
    protected void settle(Duration time) {
        clock.move(time);
        controller.reconcile(term);
        controller.reconcile(term);
    }

    protected void pruneHistory() {
        HistoryCleaner cleaner = Arc.container().instance(HistoryCleaner.class).get();
        for (boolean through = false; !through; ) {
            through = cleaner.clean(term, Duration.ZERO);
        }
    }

    /// A new fleet, an hour after the baseline of January 2025 has appeared.
    protected LiveFleetDriver inJanuary(String policy) {
        fleet = new LiveFleetDriver(
                "{\"clock\": {\"at\": \"2025-01-14T19:00:00Z\"}, \"policy\": %s}".formatted(policy.replace('\'', '"')));
        return fleet;
    }
}
