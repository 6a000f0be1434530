package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.slot.SlotGrants;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What stops a command that has been started: for the agent, which renews its slot before each
/// step, and for a simulated node, which only reports progress.
class HaltedCommandsTest extends FleetStory {
    private static final LocalDate TODAY = LocalDate.parse("2025-01-15");

    enum Brake {
        BLOCK,
        HOLD,
        FREEZE,
        LATER_FREEZE,
        FLEET_PAUSE,
        ROLLOUT_PAUSE
    }

    @ParameterizedTest
    @CsvSource({
        "BLOCK, BLOCKED",
        "HOLD, HOLD",
        "FREEZE, HOLD",
        "LATER_FREEZE, GRANTED",
        "FLEET_PAUSE, GRANTED",
        "ROLLOUT_PAUSE, GRANTED"
    })
    void theAgentAndASimulatedNodeStopForTheSameReasons(Brake brake, String renewal) {
        inJanuary();
        create();
        servers("real", 1);
        servers("simulated", 1);
        settle();
        slot("real-1", "agent");
        answer("simulated-1", Outcome.PROGRESS, "downloading");
        List<Long> both = List.of(command("real-1").id(), command("simulated-1").id());

        switch (brake) {
            case BLOCK -> fleet.block(BASELINE, new Blocks.Block("operator", "crashes"));
            case HOLD -> new Holds(fleet).place(new FleetHold("all", null, null, null, "incident", now, null));
            case FREEZE -> freeze(TODAY);
            case LATER_FREEZE -> freeze(TODAY.plusDays(1));
            case FLEET_PAUSE -> new Holds(fleet).pause("operator", null);
            case ROLLOUT_PAUSE -> steer(JANUARY).pause();
        }
        settle();

        assertThat(slot("real-1", "agent")).isEqualTo(renewal);
        assertThat(SlotGrants.halted(fleet.context(), () -> List.of(1, 2)))
                .isEqualTo(renewal.equals("GRANTED") ? List.of() : both);
    }

    @Test
    void aLeaseThatReachesIntoAFreezeIsNotRenewedInIt() {
        inJanuary();
        create(EXTERNAL);
        freeze(TODAY.plusDays(1));
        servers("app", 2);
        settle();
        assertThat(fleet.requestSlot(number("app-1"), "cau", Duration.ofDays(1)))
                .isInstanceOf(SlotGrants.Granted.class);

        settle(Duration.ofHours(11).plusMinutes(45));
        assertThat(refusal("app-2")).contains("the freeze incident");

        settle(Duration.ofHours(1));
        assertThat(refusal("app-1")).contains("the freeze incident");
    }

    private void freeze(LocalDate day) {
        fleet.setPolicy(fleet.context()
                .policy()
                .with(PolicySetting.FREEZES, List.of(new Freeze("incident", day, day, null, null))));
    }
}
