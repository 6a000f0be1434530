package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.action.HealthVerdicts;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/// An installation that cannot proceed must not delay the removal of a bad hotpatch in the same cluster.
class RemovalPrecedenceTest extends FleetStory {
    private static final String ANY_TIME = "'hotpatchWindow': 'ignore'";
    private static final Instant WINDOW_OPENS = Instant.parse("2025-02-13T14:00:00Z");

    @Test
    void retriesOfAHotpatchDoNotTakeTheWindowFromARemoval() {
        firstNodeAwaitsARemovalAndSecondAHotpatch(ANY_TIME);
        settle();
        assertThat(open()).containsExactly("c-2 " + HOTPATCH);

        while (now.isBefore(WINDOW_OPENS)) {
            if (!open().isEmpty()) {
                answer("c-2", Outcome.DEFERRED, "a restart is pending");
            }
            settle();
        }

        assertThat(open()).containsExactly("c-1 uninstall " + FIX + " restart");
    }

    @Test
    void aLateVerdictDoesNotDelayARemoval() {
        firstNodeAwaitsARemovalAndSecondAHotpatch(ANY_TIME, "'healthFindings': 'hold'");
        new HealthVerdicts(fleet.context()).signalsArrived(true);
        assertThat(work()).isEmpty();

        settle(Duration.between(now, WINDOW_OPENS));

        assertThat(open()).containsExactly("c-1 uninstall " + FIX + " restart");
    }

    @Test
    void aLateVerdictDoesNotDelayARemovalThatWasDeferredOnce() {
        firstNodeAwaitsARemovalAndSecondAHotpatch("'healthFindings': 'hold'");
        new HealthVerdicts(fleet.context()).signalsArrived(true);
        settle(Duration.between(now, WINDOW_OPENS));
        answer("c-1", Outcome.DEFERRED, "Windows Update is busy");
        settle();

        settle(Duration.ofMinutes(10));

        assertThat(open()).containsExactly("c-1 uninstall " + FIX + " restart");
    }

    @Test
    void aNodeThatDefersTheFixStillRemovesTheHotpatchFirst() {
        create();
        cluster("c", 2);
        work();
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(1));
        steer(FEBRUARY).undo();
        settle();
        assertThat(open()).containsExactly("c-1 " + FIX);

        answer("c-1", Outcome.DEFERRED, "a restart is pending");
        settle();

        assertThat(open()).containsExactly("c-1 uninstall " + HOTPATCH + " restart");
    }

    /// Ends two hours before the window opens.
    private void firstNodeAwaitsARemovalAndSecondAHotpatch(String... settings) {
        window = MaintenanceWindow.parse("thursday 14:00 2 UTC");
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        create(settings);
        cluster("c", 2);
        hold("c");
        settle(Duration.ofDays(1));
        report("c-1", Outcome.INSTALLED, FIX, null);
        steer(FEBRUARY + "-" + FIX).undo();
        fleet.lift("freeze");
    }
}
