package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.apply.ProtectionOutcome;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.ahead.ChangeTrial;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

/// January's baseline has crashed its pilot. The servers had December's cumulative update before.
class BaselineUndoPreviewTest extends FleetStory {
    private static final String DECEMBER = "KB9000050";
    private static final FleetChange UNDO_BASELINE =
            new FleetChange.Steer(new RolloutId(JANUARY), new RolloutAction.Undo(BASELINE, false));

    @Test
    void undoCountsTheRestartsUntilAllServersAreProtected() {
        crashThePilot();
        ProtectionOutcome outcome = preview().outcome();

        UNDO_BASELINE.applyTo(fleet);
        issued.clear();
        LocalDate lastWork = null;
        while (now.isBefore(Instant.parse("2025-03-10T00:00:00Z"))) {
            settle(Duration.ofHours(1));
            for (Command command : fleet.feed(0)) {
                carryOut(command);
                lastWork = LocalDate.ofInstant(now, ZoneOffset.UTC);
            }
        }

        assertThat(updates()).containsOnly(CUMULATIVE);
        assertThat(outcome.unprotected()).isEmpty();
        assertThat(outcome.protectedBy()).isEqualTo(lastWork);
        assertThat(outcome.restarts()).as("the removal, and February's update").isEqualTo(1 + 3);
        assertThat(issued).filteredOn(Command::restart).hasSize(outcome.restarts());
    }

    @Test
    void withoutTheBuildOfTheMonthBeforeNothingIsAssumed() {
        crashThePilot();
        release("2024-12-10", Release.Kind.CUMULATIVE, DECEMBER, null);

        assertThat(preview().summary()).map(Text::text).anyMatch(line -> line.contains("its build after the removal"));
    }

    private ChangePreview preview() {
        return ChangeTrial.of(fleet, fleet.context(), UNDO_BASELINE).preview(() -> false);
    }

    private void crashThePilot() {
        release("2024-10-08", Release.Kind.BASELINE, OLD);
        release("2024-12-10", Release.Kind.CUMULATIVE, DECEMBER);
        inJanuary();
        installed = DECEMBER;
        window = MaintenanceWindow.parse("saturday 12:00 6 UTC");
        create(
                AUTO,
                "'rings': [{'name': 'pilot', 'machines': ['s-1'], 'soakMinutes': 1440},"
                        + " {'name': 'broad', 'sharePercent': 100}]");
        servers("s", 3);
        settle(Duration.between(now, Instant.parse("2025-01-18T12:10:00Z")));
        work();
        crash("s-1");
        settle(Duration.ofHours(7));
        assertThat(status(JANUARY)).isEqualTo("STOPPED");
    }

    private void carryOut(Command command) {
        if (command.action() == Command.Action.UNINSTALL) {
            answer(name(command), Outcome.RESTARTED, "uninstalled; build 26100.30050");
        } else {
            finish(name(command));
        }
    }
}
