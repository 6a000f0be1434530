package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.problem.Problems;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What is not known never causes a restart.
class UnknownFactsTest extends FleetStory {
    @BeforeEach
    void withoutEntitlements() {
        entitled = false;
        create();
    }

    @Test
    void anExpiredEntitlementHoldsTheMachine() {
        servers("web", 1);
        fleet.entitle(number("web-1"), new Entitlement(0, Minutes.of(now) - 60, true, List.of()));
        settle();

        assertThat(open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD ENTITLEMENT_EXPIRED");
    }

    @Test
    void aMachineThatIsNotEligibleGetsTheCumulativeUpdate() {
        servers("web", 1);
        notEligible("web-1");
        settle();

        assertThat(open()).containsExactly("web-1 " + CUMULATIVE + " restart");
    }

    @Test
    void aRolloutSaysThatThePolicyWithholdsTheCumulativeUpdate() {
        fleet.setPolicy(policy("'ifRestartNeeded': 'hold'"));
        servers("web", 1);
        notEligible("web-1");
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("RUNNING NOT_OFFERED");
    }

    @Test
    void aCumulativeUpdateThatIsImportedBeforeItsHotpatchRestartsOnlyMachinesThatAreNotEligible() {
        release("2025-03-11", Release.Kind.CUMULATIVE, MARCH_CUMULATIVE);
        installed = HOTPATCH;
        servers("web", 3);
        entitle("web-1");
        notEligible("web-2");
        settle(Duration.ofDays(28));
        assertThat(work()).containsExactly("web-2 " + MARCH_CUMULATIVE + " restart");
        assertThat(status(MARCH)).isEqualTo("HELD HOTPATCH_MISSING");
        assertThat(Problems.of(fleet.context()))
                .filteredOn(problem -> problem.key().contains("HOTPATCH_MISSING"))
                .isNotEmpty()
                .allMatch(problem -> remedy(problem).contains("hotfleet import"));

        release("2025-03-11", Release.Kind.HOTPATCH, MARCH_HOTPATCH);
        settle(Duration.ZERO);

        assertThat(open()).containsExactly("web-1 " + MARCH_HOTPATCH);
    }

    @Test
    void aBaselineNeedsNoEntitlement() {
        release("2025-03-11", Release.Kind.BASELINE, "KB9000300");
        servers("web", 1);
        settle();

        settle(Duration.ofDays(28));

        assertThat(open()).containsExactly("web-1 KB9000300 restart");
    }

    @Test
    void aMachineThatIsOffTheTrackNeedsNoEntitlement() {
        releaseMarch();
        installed = CUMULATIVE;
        servers("web", 1);

        settle(Duration.ofDays(28));

        assertThat(open()).containsExactly("web-1 " + MARCH_CUMULATIVE + " restart");
    }

    @Test
    void anUnknownTrackHoldsTheMachineUntilItReportsItsBaseline() {
        releaseMarch();
        installed = "unknown";
        servers("web", 1);
        entitle("web-1");
        settle(Duration.ofDays(28));
        assertThat(open()).isEmpty();
        assertThat(status(MARCH)).isEqualTo("HELD TRACK_UNKNOWN");

        report("web-1", Outcome.INSTALLED, BASELINE, null);
        settle();

        assertThat(open()).containsExactly("web-1 " + MARCH_HOTPATCH);
    }
}
