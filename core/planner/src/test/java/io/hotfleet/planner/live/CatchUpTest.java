package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.Blocks;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A missed baseline comes with a later month, but what happened in its own rollout still applies.
class CatchUpTest extends FleetStory {
    @BeforeEach
    void oneOfTwoServersHasTheBaseline() {
        inJanuary();
        create(GATE, "'missedBaseline': 'catch-up'");
        servers("web", 2);
        settle();
        finish("web-1");
    }

    @Test
    void aHarmfulBaselineDoesNotSpreadAfterItsRolloutWasAborted() {
        crash("web-1");
        steer(JANUARY).abort();
        settle();
        settle(Duration.ofDays(28));

        assertThat(work()).containsExactly("web-1 " + HOTPATCH);
        assertThat(status(FEBRUARY)).isEqualTo("HELD ROLLOUT_HELD");

        steer(JANUARY).accept(List.of());
        assertThat(work()).containsExactly("web-2 " + BASELINE + " restart", "web-2 " + HOTPATCH);
    }

    @Test
    void aMachineThatSkippedTheBaselineGetsTheCumulativeUpdate() {
        steer(JANUARY).skip(List.of("web-2"));
        settle(Duration.ofDays(28));

        assertThat(work()).containsExactly("web-1 " + HOTPATCH, "web-2 " + CUMULATIVE + " restart");
    }

    @Test
    void aBaselineThatHarmsAMachineWhileItCatchesUpGoesNoFurther() {
        servers("late", 1);
        steer(JANUARY).abort();
        settle(Duration.ofDays(28));
        finish("web-2");
        crash("web-2");
        settle();

        assertThat(open()).noneMatch(command -> command.contains(BASELINE));
    }

    @Test
    void aLaterMonthBeginsStoppedIfItsMachinesHaveFailedTheBaseline() {
        answer("web-2", NodeReport.Outcome.FAILED, "0x80073712");
        settle();
        steer(JANUARY).abort();
        issued.clear();
        settle(Duration.ofDays(28));
        assertThat(issued).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void anUndoneBaselineKeepsItsHarmWhileAMonthThatNeedsItIsOpen() {
        crash("web-1");
        steer(JANUARY).undo(BASELINE);
        work();
        settle(Duration.ofDays(28));
        release("2025-04-08", Release.Kind.BASELINE, "KB9000400");
        fleet.block("KB9000400", new Blocks.Block("operator", "bad"));
        settle(Duration.ofDays(60));
        issued.clear();

        fleet.unblock(BASELINE);
        settle();

        assertThat(issued).noneMatch(command -> BASELINE.equals(command.kb()));
    }

    @Test
    void aHarmfulBaselineDoesNotSpreadAfterItWasUndoneAndUnblocked() {
        crash("web-1");
        steer(JANUARY).undo(BASELINE);
        settle();
        settle(Duration.ofDays(28));
        issued.clear();
        fleet.unblock(BASELINE);
        settle();
        assertThat(issued).noneMatch(command -> BASELINE.equals(command.kb()));
    }
}
