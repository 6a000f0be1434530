package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.problem.Problems;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A backup lacks the blocks and freezes that were added after it, so only a person ends the pause of a restore.
class RestoredPauseTest extends FleetStory {

    @Test
    void aRestoredFleetInstallsNothingUntilAPersonResumesIt() {
        restoreDuringTheSoak();

        settle(SOAK);
        assertThat(work()).isEmpty();
        settle(Duration.ofDays(3));
        assertThat(work()).isEmpty();
        assertThat(problems()).containsExactly("RESTORED");

        new Holds(fleet).resume(false);
        assertThat(work()).hasSize(2);
        assertThat(problems()).isEmpty();
    }

    @Test
    void pausingARestoredFleetDoesNotHideTheRestore() {
        restoreDuringTheSoak();

        new Holds(fleet).pause("anna", "to be safe");

        assertThat(problems()).containsExactly("RESTORED");
    }

    private void restoreDuringTheSoak() {
        create(RINGS);
        servers("s", 4);
        work();
        new Restore(fleet.holds(), fleet.minute()).begin(now);
        names("s", 4).forEach(name -> report(name, Outcome.ONLINE, node(name).kb(), "present"));
        settle();
    }

    private List<String> problems() {
        return Problems.of(fleet.context()).stream()
                .map(problem -> problem.kind().name())
                .toList();
    }
}
