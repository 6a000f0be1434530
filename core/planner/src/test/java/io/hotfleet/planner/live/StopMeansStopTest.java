package io.hotfleet.planner.live;

import static io.hotfleet.planner.machine.AgentStep.APPLY;
import static io.hotfleet.planner.machine.AgentStep.DOWNLOAD;
import static io.hotfleet.planner.machine.AgentStep.FINISH;
import static io.hotfleet.planner.machine.AgentStep.PREPARE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.slot.StoppedWork;
import io.hotfleet.planner.unit.Unit;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An agent that states its step returns a command that is stopped before its installer has begun.
class StopMeansStopTest extends HostStory {
    private static final String WITHDRAWN = "WITHDRAWN ";

    enum Stop {
        PAUSE("ROLLOUT_HALTED", "GRANTED"),
        ABORT("NOT_OFFERED", "GRANTED"),
        GATE("ROLLOUT_HALTED", "GRANTED"),
        WEAK_EVIDENCE("ROLLOUT_HELD", "GRANTED"),
        REVOKED_APPROVAL("APPROVAL", "GRANTED"),
        SKIP("NOT_OFFERED", "GRANTED"),
        FLEET_PAUSE("FLEET_PAUSED", "GRANTED"),
        HOLD("HOLD", "HOLD"),
        BLOCK("BLOCKED", "BLOCKED");

        final String code;
        final String afterInstallation;

        Stop(String code, String afterInstallation) {
            this.code = code;
            this.afterInstallation = afterInstallation;
        }

        boolean isNamed() {
            return afterInstallation.equals("GRANTED") && this != REVOKED_APPROVAL && this != SKIP;
        }
    }

    @ParameterizedTest
    @EnumSource
    void onlyAMachineWhoseInstallerHasNotBegunIsStopped(Stop stop) {
        inJanuary();
        create(AUTO, APPROVAL, RINGS);
        servers("web", 6);
        settle();
        fleet.approve(new RolloutId(JANUARY));
        settle();
        String first = ring(0).get(0);
        String second = ring(0).get(1);
        String third = ring(0).get(2);
        assertThat(step(second, DOWNLOAD)).isEqualTo("GRANTED");
        assertThat(slot(third, "agent")).isEqualTo("GRANTED");
        finish(first);
        settle();

        Command open = command(second);
        assertThat(new StoppedWork(fleet.context()).withdrawn(List.of(open))).isEmpty();

        switch (stop) {
            case PAUSE -> steer(JANUARY).pause();
            case ABORT -> steer(JANUARY).abort();
            case GATE -> crash(first);
            case WEAK_EVIDENCE -> restart(first, RestartCause.POWER_LOSS);
            case REVOKED_APPROVAL -> fleet.revokeApproval(new RolloutId(JANUARY));
            case SKIP -> steer(JANUARY).skip(List.of(second, third));
            case FLEET_PAUSE -> new Holds(fleet).pause("operator", null);
            case HOLD -> fleet.hold(new FleetHold("all", null, null, null, "incident", now, null));
            case BLOCK -> fleet.block(BASELINE, new Blocks.Block("operator", "crashes"));
        }

        assertThat(step(second, APPLY)).as("before the next round").isEqualTo(WITHDRAWN + stop.code);
        settle();
        for (AgentStep step : List.of(DOWNLOAD, PREPARE, APPLY)) {
            assertThat(step(second, step)).isEqualTo(WITHDRAWN + stop.code);
        }
        assertThat(new StoppedWork(fleet.context()).withdrawn(List.of(open)))
                .as("for a simulated agent")
                .containsExactly(open.id());
        assertThat(finishing(JANUARY)).doesNotContain(second);
        assertThat(step(second, FINISH)).isEqualTo(stop.afterInstallation);
        assertThat(slot(third, "agent")).as("an agent that states no step").isEqualTo(stop.afterInstallation);

        assertThat(finishing(JANUARY))
                .as("machines that are named")
                .isEqualTo(stop.isNamed() ? Stream.of(second, third).sorted().toList() : List.of());

        returnCommand(command(second));
        settle(Duration.ofMinutes(10));
        assertThat(open()).noneMatch(command -> command.startsWith(second));
        assertThat(node(second).marks().deferrals()).isNull();
    }

    @Test
    void aNodeThatWasStoppedTwiceKeepsItsTurnAndHasNoMark() {
        inJanuary();
        create("'clusterSoakMinutes': 240");
        cluster("sql", 3);
        settle();

        for (int pause = 0; pause < 2; pause++) {
            assertThat(step("sql-1", PREPARE)).isEqualTo("GRANTED");
            steer(JANUARY).pause();
            assertThat(step("sql-1", APPLY)).startsWith(WITHDRAWN);
            returnCommand(command("sql-1"));
            settle();
            assertThat(open()).isEmpty();
            assertThat(node("sql-1").marks().entries()).isEmpty();
            assertThat(obstacle("sql-1")).isEmpty();

            steer(JANUARY).resume();
            settle(Duration.ZERO);
            assertThat(open()).containsExactly("sql-1 " + BASELINE + " restart");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"added-1", "host-1"})
    void theNodesStillWaitForAClaimantWhoseRestartWasWithdrawnHoursAgo(String restarting) {
        inJanuary();
        create();
        cluster("sql", 2);
        servers("added", 1);
        for (String node : List.of("sql-1", "sql-2", "added-1")) {
            fleet.reportFacts(number(node), new Membership.Reported(List.of(), "sql", null));
        }
        if (restarting.equals("host-1")) {
            servers("host", 1);
            lists("host-1", "added-1");
        }
        hold("sql");
        settle();
        assertThat(step(restarting, DOWNLOAD)).isEqualTo("GRANTED");
        steer(JANUARY).pause();
        assertThat(step(restarting, PREPARE)).startsWith(WITHDRAWN);
        returnCommand(command(restarting));
        settle(Duration.ofHours(5));
        if (restarting.equals("host-1")) {
            steer(JANUARY).skip(List.of("added-1"));
        }
        steer(JANUARY).resume();
        settle();
        assertThat(step(restarting, APPLY)).isEqualTo("GRANTED");

        fleet.lift("freeze");
        settle();

        assertThat(open()).containsExactly(restarting + " " + BASELINE + " restart");
    }

    /// Its pre-script may have stopped its guests, so it waits until they are known to run, as after a restart.
    @Test
    void aHostThatWasStoppedTwiceKeepsItsTurnAndCausesNoProblem() {
        createReported();
        settle();

        for (int pause = 0; pause < 2; pause++) {
            assertThat(step("hv-1", PREPARE)).isEqualTo("GRANTED");
            steer(JANUARY).pause();
            assertThat(step("hv-1", APPLY)).startsWith(WITHDRAWN);
            returnCommand(command("hv-1"));
            settle(Duration.ofMinutes(2));
            assertThat(open()).isEmpty();

            steer(JANUARY).resume();
            settle(Duration.ofMinutes(HostOutage.RETURN_MINUTES));
            assertThat(open()).containsExactly(FIRST_HOST);
            assertThat(Problems.of(fleet.context())).isEmpty();
        }
    }

    @Test
    void aResumeBeforeTheAgentsReportBringsTheCommandBack() {
        inJanuary();
        create();
        servers("web", 1);
        settle();
        step("web-1", DOWNLOAD);
        Command first = command("web-1");
        steer(JANUARY).pause();
        assertThat(step("web-1", PREPARE)).startsWith(WITHDRAWN);
        steer(JANUARY).resume();
        settle();

        returnCommand(first);
        settle(Duration.ZERO);

        assertThat(command("web-1").id()).isGreaterThan(first.id());
    }

    @Test
    void aCommandThatARoundHasWithdrawnBeforeTheFirstRequestLeavesNoMarkEither() {
        inJanuary();
        create();
        servers("web", 1);
        settle();
        Command fetched = command("web-1");
        steer(JANUARY).pause();
        settle();

        assertThat(step("web-1", DOWNLOAD)).isEqualTo(WITHDRAWN + "WITHDRAWN_COMMAND");
        returnCommand(fetched);
        settle();

        assertThat(node("web-1").marks().entries()).isEmpty();
    }

    @Test
    void anotherProductsRolloutGoesOn() {
        create();
        servers("web", 1);
        older("old-1", null);
        settle();
        step("web-1", DOWNLOAD);
        step("old-1", DOWNLOAD);

        steer(FEBRUARY).pause();

        assertThat(step("web-1", APPLY)).startsWith(WITHDRAWN);
        assertThat(step("old-1", APPLY)).isEqualTo("GRANTED");
        assertThat(finishing(FEBRUARY)).isEmpty();
        assertThat(finishing(OLDER_FEBRUARY)).isEmpty();
    }

    @Test
    void aMachineThatLosesItsLicenceDuringTheDownloadStillStopsForAHarmedPartner() {
        create("'failureGate': {'number': 5}");
        servers("web", 2);
        fleet.register(new MachineGroup("pair", MachineGroup.Kind.GENERAL, List.of("web-1", "web-2")));
        settle();
        finish("web-1");
        settle();
        assertThat(step("web-2", DOWNLOAD)).isEqualTo("GRANTED");

        fleet.entitle(number("web-2"), new Entitlement(0, Minutes.of(now), true, List.of()));
        restart("web-1", RestartCause.POWER_LOSS);
        settle();

        assertThat(step("web-2", APPLY)).isEqualTo(WITHDRAWN + "UNHEALTHY_PEER");
    }

    @Test
    void aMissedBaselineStopsWithTheMonthThatBringsIt() {
        installed = OLD;
        create();
        fleet.setPolicy(policy().with(PolicySetting.MISSED_BASELINE, MissedBaseline.CATCH_UP));
        servers("web", 1);
        settle();
        assertThat(command("web-1").kb()).isEqualTo(BASELINE);
        step("web-1", DOWNLOAD);

        steer(FEBRUARY).pause();

        assertThat(step("web-1", APPLY)).startsWith(WITHDRAWN);
    }

    @Test
    void onlyTheFleetsPauseStopsARequestedRestart() {
        create();
        servers("web", 1);
        pauseFebruary();
        submit("now", RequestAction.RESTART, "web-1");
        settle();
        assertThat(step("web-1", PREPARE)).isEqualTo("GRANTED");

        new Holds(fleet).pause("operator", null);

        assertThat(step("web-1", APPLY)).isEqualTo(WITHDRAWN + "FLEET_PAUSED");
        returnCommand(command("web-1"));
        settle();
        assertThat(open()).isEmpty();

        new Holds(fleet).resume(false);
        settle(Duration.ZERO);
        assertThat(command("web-1").action()).isEqualTo(Command.Action.FIX);
    }

    @Test
    void onlyTheFleetsPauseStopsAnUndo() {
        create();
        servers("web", 2);
        work();
        steer(FEBRUARY).undo();
        settle();
        assertThat(command("web-2").action()).isEqualTo(Command.Action.UNINSTALL);
        assertThat(step("web-2", PREPARE)).isEqualTo("GRANTED");

        new Holds(fleet).pause("operator", null);

        assertThat(step("web-2", APPLY)).isEqualTo(WITHDRAWN + "FLEET_PAUSED");
    }

    @ParameterizedTest
    @CsvSource({"0, GRANTED", "120, GRANTED", "230, WINDOW"})
    void afterASlowDownloadTheWorkHasToFitTheRestOfTheWindow(int minutes, String expected) {
        inJanuary();
        window = MaintenanceWindow.parse("wednesday 12:00 4 UTC");
        create();
        servers("web", 1);
        settle();
        step("web-1", DOWNLOAD);

        settle(Duration.ofMinutes(minutes));

        assertThat(step("web-1", AgentStep.CHECK_WINDOW)).isEqualTo(expected);
        assertThat(step("web-1", PREPARE)).isEqualTo("GRANTED");
    }

    @Test
    void aRequestedUpdateNeedsNoWindowAfterASlowDownloadEither() {
        inJanuary();
        window = MaintenanceWindow.parse("saturday 12:00 4 UTC");
        create();
        servers("web", 1);
        settle();
        submit("now", RequestAction.UPDATE, "web-1");
        settle();
        step("web-1", DOWNLOAD);

        settle(Duration.ofMinutes(20));

        assertThat(step("web-1", AgentStep.CHECK_WINDOW)).isEqualTo("GRANTED");
    }

    private List<String> finishing(String rollout) {
        List<Integer> units =
                fleet.context().topology().units().map(Unit::number).toList();
        return new StoppedWork(fleet.context()).finishing(rollout(rollout), () -> units);
    }

    private void pauseFebruary() {
        settle();
        steer(FEBRUARY).pause();
        settle();
    }

    /// `GRANTED`, the code of a refusal, or that of a withdrawal after [#WITHDRAWN].
    private String step(String machine, AgentStep step) {
        return switch (fleet.requestSlot(number(machine), RestartSlot.AGENT, Duration.ofHours(4), step)) {
            case SlotGrants.Granted granted -> "GRANTED";
            case SlotGrants.Refused refused -> refused.obstacle().code().name();
            case SlotGrants.Withdrawn withdrawn ->
                WITHDRAWN + withdrawn.obstacle().code();
        };
    }

    private void returnCommand(Command command) {
        now = now.plus(MINUTES);
        fleet.setTime(now);
        fleet.releaseSlot(command.machine());
        int seq = fleet.node(command.machine()).seq() + 1;
        NodeReport report = new NodeReport(
                command.machine(),
                seq,
                Minutes.of(now),
                command.id(),
                command.kb(),
                Outcome.DEFERRED,
                null,
                0,
                0,
                0,
                null);
        fleet.report(
                report.restated(
                        command.id(),
                        Outcome.DEFERRED,
                        "withdrawn",
                        new ReportMeaning(ReportMeaning.ReportCode.WITHDRAWN, null)),
                true);
    }
}
