package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.AgentModes;
import io.hotfleet.planner.action.UndoEffect;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.problem.MissingOffers;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.rollout.MachineRequest.Scope;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Something else installs updates, or the update source offers other ones than Hotfleet expects.
class OtherInstallersTest extends FleetStory {
    private static final String AUTOMATIC = "MoUpdateOrchestrator";

    @Test
    void nodesThatUpdateThemselvesBeforeTheirWindowAreAProblemForAWeek() {
        waitingFleet(AUTO);
        installs("sql-1", CUMULATIVE, AUTOMATIC);
        installs("sql-2", CUMULATIVE, null);

        assertThat(listed(ProblemKind.OTHER_INSTALLER)).singleElement().satisfies(problem -> {
            assertThat(problem.cause().toString()).startsWith(CUMULATIVE + " was installed without a command");
            assertThat(problem.machines())
                    .map(one -> one.name() + " " + one.detail())
                    .containsExactly("sql-1 installed by " + AUTOMATIC, "sql-2 null");
        });
        settle(Duration.ofDays(7));
        assertThat(listed(ProblemKind.OTHER_INSTALLER)).isEmpty();
    }

    @Test
    void aSlotAReportOnlyAgentAFirstReportAndTheAgentsOwnWorkAreNoProblem() {
        waitingFleet();
        window = null;
        servers("web", 3);
        hold("web-2");
        hold("web-3");
        new AgentModes(fleet.context()).record(number("web-1"), true);
        switchOn("web-1");
        installs("web-1", CUMULATIVE, AUTOMATIC);
        installs("web-2", CUMULATIVE, AUTOMATIC);
        installs("sql-1", HOTPATCH, "Hotfleet agent");
        settle(Duration.ofHours(3 * 24 + 10));
        assertThat(slot("sql-2", "admin")).isEqualTo("GRANTED");
        installs("sql-2", CUMULATIVE, "wusa");

        assertThat(updates()).startsWith(HOTPATCH, CUMULATIVE, CUMULATIVE, CUMULATIVE);
        assertThat(listed(ProblemKind.OTHER_INSTALLER)).isEmpty();
    }

    @Test
    void anExternalInstallerIsNoProblem() {
        waitingFleet(EXTERNAL);
        installs("sql-1", CUMULATIVE, "CcmExec");

        assertThat(listed(ProblemKind.OTHER_INSTALLER)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBlockedUpdateThatAnExpectedInstallerBringsIsAProblemUntilItIsUnblocked(boolean external) {
        waitingFleet(external ? EXTERNAL : AUTO);
        new AgentModes(fleet.context()).record(number("sql-1"), !external);
        new AgentModes(fleet.context()).record(number("sql-2"), !external);
        installs("sql-1", CUMULATIVE, "CcmExec");
        fleet.block(CUMULATIVE, new Blocks.Block("operator", "crashes"));
        installs("sql-2", CUMULATIVE, "CcmExec");
        settle(Duration.ofDays(10));

        assertThat(listed(ProblemKind.OTHER_INSTALLER)).singleElement().satisfies(problem -> {
            assertThat(problem.names()).containsExactly("sql-2");
            assertThat(problem.cause()).hasToString(CUMULATIVE + " was installed although it is blocked.");
        });
        fleet.unblock(CUMULATIVE);
        assertThat(listed(ProblemKind.OTHER_INSTALLER)).isEmpty();
    }

    @Test
    void anUndoThatAnotherToolHasToCarryOutIsAProblemUntilItHas() {
        waitingFleet(EXTERNAL);
        installs("sql-1", HOTPATCH, "CcmExec");
        UndoEffect effect = steer(FEBRUARY).previewUndo(HOTPATCH);
        assertThat(effect.restarting()).isEmpty();
        assertThat(effect.keeping().get("sql-1").toString()).startsWith("Hotfleet removes nothing");

        steer(FEBRUARY).undo();
        settle(Duration.ofDays(10));
        assertThat(listed(ProblemKind.OTHER_INSTALLER)).singleElement().satisfies(problem -> {
            assertThat(problem.names()).containsExactly("sql-1");
            assertThat(problem.title()).hasToString("Remove the undone update from 1 machine with your own tool");
            assertThat(remedy(problem)).contains("remove it with that tool").doesNotContain("--now");
        });

        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        fleet.setPolicy(
                policy(EXTERNAL).with(PolicySetting.FREEZES, List.of(new Freeze("audit", today, today, null, null))));
        settle();
        assertThat(listed(ProblemKind.BLOCKED)).singleElement().satisfies(problem -> assertThat(remedy(problem))
                .contains("shorten or remove the freeze"));

        removeByHand("sql-1");
        settle();
        assertThat(listed(ProblemKind.OTHER_INSTALLER)).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("UNDONE");
    }

    @Test
    void aRemovalThatTheUndoAsksForIsNeitherHarmNorAFailure() {
        waitingFleet(EXTERNAL);
        installs("sql-1", HOTPATCH, "CcmExec");
        steer(FEBRUARY).undo();
        settle();

        removeByHand("sql-1");
        settle();

        assertThat(counts(FEBRUARY).removed()).isOne();
        assertThat(counts(FEBRUARY).unhealthy()).isZero();
        assertThat(counts(FEBRUARY).failed()).isZero();
        assertThat(node("sql-1").failure()).isNull();
    }

    @Test
    void aHotpatchThatReturnsAfterItsUndoCostsNoFurtherRestartUntilAnOperatorAsks() {
        undoneServer();
        installs("web-1", HOTPATCH, AUTOMATIC);
        settle(Duration.ofDays(10));

        assertThat(open()).isEmpty();
        assertThat(node("web-1").restarts()).isEqualTo(1);
        assertThat(listed(ProblemKind.OTHER_INSTALLER)).singleElement().satisfies(problem -> {
            assertThat(problem.names()).containsExactly("web-1");
            assertThat(remedy(problem)).contains("rollout undo " + fleet.name() + " " + HOTPATCH + " --now");
        });

        requests().submit("again", new Scope(RequestAction.UNDO, List.of("web-1"), FEBRUARY), 240, null, REMARK);
        assertThat(work()).containsExactly("web-1 uninstall " + HOTPATCH + " restart");
        assertThat(Problems.of(fleet.context())).extracting(Problem::kind).containsExactly(ProblemKind.HOTPATCH_UNDONE);
        installs("web-1", HOTPATCH, AUTOMATIC);
        assertThat(work()).isEmpty();
    }

    @Test
    void theSecondRemovalIsWithdrawnWhenItsRequestExpires() {
        undoneServer();
        installs("web-1", HOTPATCH, AUTOMATIC);
        requests().submit("again", new Scope(RequestAction.UNDO, List.of("web-1"), FEBRUARY), 240, null, REMARK);
        settle();
        assertThat(open()).hasSize(1);

        settle(Duration.ofHours(5));

        assertThat(open()).isEmpty();
        assertThat(listed(ProblemKind.OTHER_INSTALLER)).hasSize(1);
    }

    @Test
    void aHotpatchThatReturnsRightAfterAnImportCostsNoFurtherRestart() {
        undoneServer();
        releaseMarch();
        fleet.report(
                new NodeReport(1, 100, Minutes.of(now), 0, HOTPATCH, Outcome.INSTALLED, null, 0, 0, 0, null), true);

        assertThat(work()).isEmpty();
    }

    @Test
    void anUndoneHotpatchIsRemovedOnceFromAMachineThatGetsItForTheFirstTime() {
        undoneServer();
        servers("late", 1);
        switchOn("late-1");
        installs("late-1", HOTPATCH, AUTOMATIC);

        assertThat(work()).containsExactly("late-1 uninstall " + HOTPATCH + " restart");
    }

    @Test
    void aSecondUndoRemovesWhatHotfleetHasInstalledAgain() {
        undoneServer();
        fleet.unblock(HOTPATCH);
        steer(FEBRUARY).resume();
        assertThat(work()).containsExactly("web-1 " + HOTPATCH);

        steer(FEBRUARY).undo();

        assertThat(work()).containsExactly("web-1 uninstall " + HOTPATCH + " restart");
    }

    @Test
    void aSourceThatOffersNothingIsAProblemFromTwoDaysAfterTheRelease() {
        waitingFleet();
        assertThat(afterSearch()).isEmpty();
        settle(Duration.ofDays(2));

        assertThat(afterSearch(HOTPATCH)).isEmpty();
        assertThat(afterSearch()).singleElement().satisfies(problem -> {
            assertThat(problem.cause()).hasToString(HOTPATCH + " is due, but the update source does not offer it.");
            assertThat(remedy(problem)).contains("Configuration Manager");
            assertThat(Minutes.instant(problem.window())).hasToString("2025-02-15T22:00:00Z");
        });
    }

    @Test
    void aCumulativeUpdateInPlaceOfTheHotpatchPointsToTheEnrolment() {
        waitingFleet();
        settle(Duration.ofDays(2));

        assertThat(afterSearch(CUMULATIVE)).singleElement().satisfies(problem -> assertThat(remedy(problem))
                .contains("enrolment"));
    }

    @Test
    void aSupersededOrBlockedUpdateNeedNotBeOffered() {
        waitingFleet();
        settle(Duration.ofDays(2));
        releaseMarch();
        assertThat(afterSearch(MARCH_HOTPATCH)).isEmpty();
        assertThat(afterSearch("KB9999999")).isEmpty();

        steer(FEBRUARY).undo();

        assertThat(afterSearch()).isEmpty();
    }

    private void waitingFleet(String... settings) {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        create(settings);
        cluster("sql", 2);
        names("sql", 2).forEach(this::switchOn);
        settle();
    }

    private void undoneServer() {
        create(AUTO);
        servers("web", 1);
        work();
        steer(FEBRUARY).undo();
        assertThat(work()).containsExactly("web-1 uninstall " + HOTPATCH + " restart");
    }

    private void installs(String machine, String kb, String installer) {
        Outcome outcome = kb.equals(HOTPATCH) ? Outcome.INSTALLED : Outcome.RESTARTED;
        fleet.report(
                new NodeReport(
                                number(machine),
                                node(machine).seq() + 1,
                                Minutes.of(now),
                                0,
                                kb,
                                outcome,
                                null,
                                0,
                                0,
                                0,
                                null)
                        .restated(0, outcome, null, new ReportMeaning(null, null, installer)),
                true);
        settle();
    }

    private List<Problem> listed(ProblemKind kind) {
        return Problems.of(fleet.context()).stream()
                .filter(problem -> problem.kind() == kind)
                .toList();
    }

    private List<Problem> afterSearch(String... offered) {
        Problems problems = new Problems();
        MissingOffers.addTo(
                problems,
                fleet.context(),
                List.of(new MissingOffers.Search(number("sql-1"), Minutes.of(now), List.of(offered))));
        return problems.list(fleet.context(), List.of()).stream()
                .filter(problem -> problem.kind() == ProblemKind.NOT_READY)
                .toList();
    }
}
