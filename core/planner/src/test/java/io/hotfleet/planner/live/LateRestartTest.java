package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// An installation outlasts its window.
class LateRestartTest extends FleetStory {
    @BeforeEach
    void openWindow() {
        inJanuary();
        window = MaintenanceWindow.parse("saturday 22:00 3 UTC");
        create();
    }

    @Test
    void aStandAloneServerRestartsFirstInItsNextWindowAndHoldsNoPartner() {
        servers("a", 2);
        window = MaintenanceWindow.parse("monday 10:00 3 UTC");
        register(null, List.of("b"));
        fleet.register(new MachineGroup("all", MachineGroup.Kind.GENERAL, List.of("a-1", "a-2", "b")));
        installUntilMorning("a-1");

        assertThat(step("a-1")).isInstanceOfSatisfying(SlotGrants.Refused.class, refused -> assertThat(
                        refused.obstacle().code())
                .isEqualTo(WaitCode.WINDOW_ENDED));
        defer("a-1", ReportMeaning.ReportCode.WINDOW_ENDED);
        fleet.releaseSlot(number("a-1"));
        settle();

        assertThat(Problems.of(fleet.context()))
                .filteredOn(problem -> problem.kind() == ProblemKind.DEFERRED)
                .singleElement()
                .satisfies(problem ->
                        assertThat(problem.actions()).anyMatch(action -> action.kind() == ActionKind.FINISH_RESTART));
        settle(Duration.between(now, Instant.parse("2025-01-20T10:00:00Z")));
        assertThat(work()).containsExactly("b " + BASELINE + " restart");
        settle(Duration.between(now, Instant.parse("2025-01-25T22:00:00Z")));
        assertThat(open()).containsExactly("a-1 " + BASELINE + " restart");
    }

    @Test
    void aDrainedNodeFinishes() {
        cluster("c", 3);
        installUntilMorning("c-1");

        assertThat(step("c-1")).isNotInstanceOf(SlotGrants.Refused.class);
    }

    private void installUntilMorning(String machine) {
        settle(Duration.between(now, Instant.parse("2025-01-18T22:00:00Z")));
        assertThat(slot(machine, "agent")).isEqualTo("GRANTED");
        for (int halfHours = 0; halfHours < 8; halfHours++) {
            answer(machine, Outcome.PROGRESS, "installing");
            fleet.requestSlot(number(machine), "agent", Duration.ofHours(1), AgentStep.APPLY);
            settle(Duration.ofMinutes(30));
        }
    }

    private SlotGrants.Result step(String machine) {
        return fleet.requestSlot(number(machine), "agent", Duration.ofHours(1));
    }
}
