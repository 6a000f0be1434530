package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.Reason;
import io.hotfleet.planner.machine.RequestAction;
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

    @Test
    void aRestartThatTheBackupLacksFulfilsALaterRequest() {
        restoreDuringTheSoak();
        new Holds(fleet).resume(false);
        submit("again", RequestAction.RESTART, "s-1");
        long lostCommand = fleet.context().state().position().cursor();

        answer(
                new Command(
                        lostCommand,
                        number("s-1"),
                        0,
                        Command.Action.FIX,
                        null,
                        null,
                        true,
                        0,
                        Reason.Due.REQUESTED,
                        List.of()),
                Outcome.RESTARTED,
                null,
                null);
        settle();

        assertThat(states("again")).containsExactly("DONE");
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
