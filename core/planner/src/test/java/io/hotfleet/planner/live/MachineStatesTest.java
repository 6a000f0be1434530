package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.progress.MachineConcern;
import io.hotfleet.planner.progress.MachineStates;
import io.hotfleet.planner.progress.UnitReader;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The state and the concerns that an operator sees for each machine.
class MachineStatesTest extends FleetStory {
    @BeforeEach
    void offerFebruary() {
        create();
        servers("web", 2);
        settle();
    }

    @Test
    void anOfferedCommandHasNotBegunUntilItHasASlot() {
        assertThat(tiles()).containsOnly("WAITING");
        slot("web-1", "agent");
        assertThat(tiles()).containsExactly("INSTALLING", "WAITING");
        finish("web-1");
        fleet.releaseSlot(number("web-1"));
        settle();
        assertThat(tiles()).containsExactly("DONE", "WAITING");
    }

    @Test
    void anExpiredSlotIsOverdue() {
        slot("web-1", "agent");
        fleet.setTime(now.plus(Duration.ofMinutes(61)));
        assertThat(tiles()).containsExactly("OVERDUE", "WAITING");
    }

    @Test
    void aFailureAndAnOutageBeforeTheUpdateAreNoConcerns() {
        answer("web-1", Outcome.FAILED, null);
        switchOff("web-2");
        assertThat(tiles()).containsExactly("FAILED", "OFFLINE");
        assertThat(concerns()).isEmpty();
    }

    @Test
    void anAcceptedCrashStaysListedButIsNoLongerUnhealthy() {
        work();
        crash("web-1");
        restart("web-2", RestartCause.POWER_LOSS);
        assertThat(tiles()).containsOnly("UNHEALTHY");
        steer(FEBRUARY).accept(List.of("web-1"));
        assertThat(tiles()).containsExactly("DONE", "UNHEALTHY");
        assertThat(concerns()).containsExactly("web-1 STOP_ERROR accepted", "web-2 SUSPECTED");
    }

    @Test
    void aStopErrorOutweighsALaterPowerLoss() {
        work();
        crash("web-1");
        restart("web-1", RestartCause.POWER_LOSS);
        assertThat(concerns()).containsExactly("web-1 STOP_ERROR");
    }

    @Test
    void aRemovalByHandIsNoFailedInstallation() {
        work();
        removeByHand("web-1");
        assertThat(concerns()).containsExactly("web-1 REMOVAL");
        steer(FEBRUARY).accept(List.of("web-1"));
        assertThat(tiles()).containsExactly("NOT_UPDATED", "DONE");
    }

    @Test
    void aSkippedMachineIsListedUntilItIsOfferedTheUpdateAgain() {
        steer(FEBRUARY).skip(List.of("web-1"));
        settle();
        assertThat(tiles()).containsExactly("NOT_UPDATED", "WAITING");
        assertThat(concerns()).containsExactly("web-1 SKIPPED");
        steer(FEBRUARY).offer(List.of("web-1"));
        assertThat(concerns()).isEmpty();
    }

    @Test
    void machineIsNoLongerUnhealthyOnceTheUndoneHotpatchIsRemoved() {
        finish("web-1");
        crash("web-1");
        steer(FEBRUARY).undo();
        settle();
        slot("web-1", "agent");
        assertThat(tiles()).containsExactly("RESTARTING", "NOT_UPDATED");
        finish("web-1");
        fleet.releaseSlot(number("web-1"));
        settle();
        assertThat(tiles()).containsOnly("NOT_UPDATED");

        releaseMarch();
        settle(Duration.ofDays(28));
        steer(MARCH).resume();
        work();
        assertThat(tiles()).containsOnly("DONE");
    }

    @Test
    void noMachineIsDoneWhileTheLatestMonthIsNotImported() {
        work();
        settle(Duration.ofDays(30));
        assertThat(tiles()).containsOnly("WAITING");
    }

    private List<String> tiles() {
        MachineStates states = new MachineStates(unitReader(), fleet.rollouts());
        return unitFacts()
                .map(unit -> states.of(unit, unit.snapshot().unit().members().getFirst(), true)
                        .name())
                .toList();
    }

    private List<String> concerns() {
        return unitFacts()
                .flatMap(unit -> MachineConcern.in(unitReader(), unit, fleet.rollouts()))
                .map(one -> one.machine() + " " + one.kind() + (one.accepted() ? " accepted" : ""))
                .toList();
    }

    private Stream<UnitReader.Facts> unitFacts() {
        return unitReader().read(fleet.context().topology().units().mapToInt(unit -> unit.number())).stream();
    }

    private UnitReader unitReader() {
        return new UnitReader(fleet.context(), fleet.context().gates(fleet.rollouts()));
    }
}
