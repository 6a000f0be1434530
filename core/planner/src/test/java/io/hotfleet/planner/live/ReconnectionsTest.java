package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.InterruptionChecks;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Interruption.State;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.restart.FleetHold;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What happens to interrupted servers once the needed one is back.
class ReconnectionsTest extends ApplicationStory {

    private static final String APP = "app-1 reconnect";
    private static final String WEB = "web-1 reconnect";

    @Test
    void tiersReconnectFromTheBottomUpAndOutsideTheirWindow() {
        createDatabase();
        window = MaintenanceWindow.parse("Sun 02:00-04:00 UTC");
        addTiers();
        withScripts("app-1", "web-1");

        assertThat(work()).containsExactly(DATABASE, APP, WEB);
        assertThat(node("app-1").restarts()).isZero();
        assertThat(interruptions("web-1")).containsExactly(State.ENDED);
        assertThat(Problems.of(fleet.context())).isEmpty();
    }

    @Test
    void nobodyReconnectsUntilTheNeededServerHasReturnedItsSlot() {
        createTiers();
        withScripts("app-1");
        settle();
        slot("db-1", "agent");
        complete("db-1");
        assertThat(open()).isEmpty();

        fleet.releaseSlot(number("db-1"));
        settle();
        assertThat(open()).containsExactly(APP);
    }

    @Test
    void oneRestartThatIsReportedTwiceCausesOneReconnection() {
        createTiers();
        withScripts("app-1");
        settle();
        answer("db-1", Outcome.PROGRESS, "installing");
        switchOff("db-1");
        settle();
        assertThat(interruptions("app-1")).containsExactly(State.WAITING);

        switchOn("db-1");
        assertThat(work()).containsExactly(DATABASE, APP);
    }

    @Test
    void serverWithoutAScriptDelaysNobody() {
        createTiers();
        withScripts("web-1");

        assertThat(work()).containsExactly(DATABASE, WEB);
        assertThat(interruptions("app-1")).containsExactly(State.LEFT);
    }

    @Test
    void scriptThatIsInstalledLaterDoesNotRunForAnOldInterruption() {
        createTiers();
        work();
        withScripts("app-1");

        assertThat(work()).isEmpty();
    }

    @Test
    void serverThatIsDownDelaysNobodyAndReconnectsWhenItIsBack() {
        createTiers();
        withScripts("app-1", "web-1");
        switchOff("app-1");
        assertThat(work()).containsExactly(DATABASE, WEB);

        switchOn("app-1");
        assertThat(work()).containsExactly(APP, WEB);
    }

    @Test
    void lowerTierThatReturnsBeforeTheCommandStillGoesFirst() {
        createTiers();
        withScripts("app-1", "web-1");
        switchOff("app-1");
        settle();
        hold("web-1");
        switchOff("web-1");
        complete("db-1");
        fleet.lift("freeze");
        switchOn("app-1");
        switchOn("web-1");

        assertThat(work()).containsExactly(APP, WEB);
    }

    @Test
    void ownRestartDoesInsteadIfItCanBeginAtOnce() {
        inJanuary();
        create();
        servers("db", 1);
        addTiers();
        withScripts("app-1", "web-1");

        assertThat(work())
                .containsExactly(DATABASE, "app-1 " + BASELINE + " restart", "web-1 " + BASELINE + " restart");
    }

    @Test
    void ownRestartOfAGroupsMemberReleasesTheTierAbove() {
        inJanuary();
        create();
        servers("db", 1);
        group("app", 2);
        installed = BASELINE;
        servers("web", 1);
        needs(names("app", 2), "db-1");
        needs(List.of("web-1"), "app");
        withScripts("app-1", "app-2", "web-1");

        assertThat(work())
                .containsOnlyOnce(WEB)
                .containsSubsequence("app-1 " + BASELINE + " restart", "app-2 reconnect", WEB);
    }

    @Test
    void scriptDoesNotWaitForTheStepsOfTheOwnRestart() {
        inJanuary();
        create("'steps': [{'name': 'backup', 'roles': ['app']}]");
        servers("db", 1);
        roles = List.of("app");
        addTiers();
        withScripts("app-1");
        complete("db-1");

        assertThat(open()).containsExactly(APP);
    }

    @Test
    void scriptRunsIfTheOwnRestartIsGivenBack() {
        inJanuary();
        create();
        servers("db", 1);
        addTiers();
        withScripts("app-1");
        complete("db-1");
        settle();
        defer("app-1", ReportMeaning.ReportCode.DISK_FULL);
        settle(Duration.ZERO);

        assertThat(open()).contains(APP);
    }

    @Test
    void membersOfAGroupTakeTurns() {
        createDatabase();
        group("app", 2);
        needs(names("app", 2), "db-1");
        withScripts("app-1", "app-2");
        complete("db-1");
        assertThat(open()).containsExactly(APP);

        complete("app-1");
        assertThat(open()).containsExactly("app-2 reconnect");
    }

    @Test
    void nodesOfAClusterTakeTurns() {
        createDatabase();
        cluster("app", 2);
        needs(names("app", 2), "db-1");
        withScripts("app-1", "app-2");

        assertThat(work()).containsExactly(DATABASE, APP, "app-2 reconnect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"group", "cluster"})
    void partnerWaitsForTheResultOfAWithdrawnCommand(String kind) {
        Command withdrawn = withdrawFirstOfTwo(kind);
        assertThat(open()).isEmpty();

        answer(withdrawn, Outcome.RECONNECTED, null, null);
        settle();

        assertThat(open()).containsExactly("app-2 reconnect");
    }

    @ParameterizedTest
    @ValueSource(strings = {"group", "cluster"})
    void partnerWaitsForAWithdrawnCommandOnlyAsLongAsItsScriptMayRun(String kind) {
        long commandedAt = withdrawFirstOfTwo(kind).at();

        settle(Duration.ofMinutes(commandedAt + 19 - Minutes.of(now)));
        assertThat(open()).isEmpty();

        settle(Duration.ofMinutes(1));
        assertThat(open()).containsExactly("app-2 reconnect");
    }

    private Command withdrawFirstOfTwo(String kind) {
        createDatabase();
        if (kind.equals("group")) {
            group("app", 2);
        } else {
            cluster("app", 2);
        }
        needs(names("app", 2), "db-1");
        withScripts("app-1", "app-2");
        complete("db-1");
        Command first = command("app-1");
        fleet.hold(new FleetHold("repair", null, null, null, "test", now, null, "app-1"));
        settle(Duration.ofMinutes(1));
        return first;
    }

    @Test
    void reconnectionStaysOwedAcrossAPauseAndBecomesAProblem() {
        createTiers();
        withScripts("app-1");
        complete("db-1");
        new Holds(fleet).pause("operator", null);
        settle();
        assertThat(open()).isEmpty();

        settle(Duration.ofHours(1));
        assertThat(problems(ProblemKind.NOT_RECONNECTED)).containsExactly("app-1");

        new Holds(fleet).resume(false);
        assertThat(work()).containsExactly(APP);
        assertThat(problems(ProblemKind.NOT_RECONNECTED)).isEmpty();
    }

    @Test
    void reconnectionSurvivesAnOutageOfTheService() {
        createTiers();
        withScripts("app-1");
        settle();
        advance(MINUTES);
        finish("db-1");
        advance(Duration.ofHours(5));
        fleet.restartService();

        assertThat(work()).containsExactly(APP);
    }

    @Test
    void failedScriptNamesTheApplicationAndTheNeededServerUntilARestart() {
        createTiers(AUTO);
        withScripts("app-1", "web-1");
        complete("db-1");
        settle();
        answer("app-1", Outcome.NOT_RECONNECTED, "the reconnect script returned 1");

        assertThat(work()).containsExactly(WEB);
        assertThat(Problems.of(fleet.context())).singleElement().satisfies(problem -> {
            assertThat(problem.names()).containsExactly("app-1");
            assertThat(problem.cause().toString()).contains("erp may be down. It needs db-1");
            assertThat(problem.machines().getFirst().detail()).hasToString("the reconnect script returned 1");
        });
        assertThat(status(JANUARY)).isEqualTo("FINISHED");

        restart("app-1", RestartCause.CLEAN);
        settle();
        assertThat(Problems.of(fleet.context())).isEmpty();
    }

    @Test
    void failingCheckOfAServerWithoutAScriptIsAProblemUntilItPasses() {
        createTiers();
        work();
        long hour = fleet.minute() / 60 * 60;
        settle(Duration.ofHours(3));

        checked(hour - 60, false);
        assertThat(problems(ProblemKind.NOT_RECONNECTED)).isEmpty();
        checked(hour + 60, false);
        assertThat(problems(ProblemKind.NOT_RECONNECTED)).containsExactly("app-1");
        checked(hour + 120, true);
        assertThat(problems(ProblemKind.NOT_RECONNECTED)).isEmpty();
        assertThat(interruptions("app-1")).containsExactly(State.ENDED);
    }

    private void checked(long hour, boolean passed) {
        new InterruptionChecks(fleet.context())
                .record(List.of(new InterruptionChecks.Results(number("app-1"), hour, Map.of("shop", passed))));
    }

    @Test
    void agentThatDoesNotKnowTheCommandHasNoFailedUpdate() {
        createTiers();
        withScripts("app-1");
        complete("db-1");
        settle();
        answer("app-1", Outcome.FAILED, "the agent does not support the action RECONNECT");

        assertThat(work()).isEmpty();
        assertThat(node("app-1").failure()).isNull();
        assertThat(interruptions("app-1")).containsExactly(State.FAILED);
    }

    @Test
    void restartThatNobodyOrderedRunsNoScript() {
        createTiers();
        withScripts("app-1");
        work();
        restart("db-1", RestartCause.CLEAN);

        assertThat(work()).isEmpty();
    }

    @Test
    void shutdownBeforeTheCommandHasBegunRunsNoScript() {
        createTiers();
        withScripts("app-1");
        settle();
        switchOff("db-1");
        settle();

        assertThat(interruptions("app-1")).isEmpty();
    }

    @Test
    void deferredRestartRunsNoScript() {
        createTiers();
        withScripts("app-1");
        settle();
        settle();
        defer("db-1", ReportMeaning.ReportCode.DISK_FULL);

        assertThat(interruptions("app-1")).isEmpty();
    }

    @Test
    void anotherInstallersRestartIsFollowedByAReconnection() {
        createTiers(EXTERNAL);
        withScripts("app-1");
        settle();
        slot("db-1", "cau");
        settle();
        report("db-1", Outcome.RESTARTED, BASELINE, null);
        settle();
        assertThat(open()).isEmpty();

        fleet.releaseSlot(number("db-1"));
        settle();
        assertThat(refusal("app-1")).contains("app-1 is running its reconnect script");
        assertThat(work()).containsExactly(APP);
    }

    @Test
    void guestHasToBeBackFromItsHostsRestart() {
        inJanuary();
        create();
        servers("hv", 1);
        installed = BASELINE;
        servers("db", 1);
        addTiers();
        place("hv-1", "db-1");
        withScripts("app-1");
        settle();
        silent.add("db-1");
        complete("hv-1");
        assertThat(open()).isEmpty();

        switchOn("db-1");
        settle();
        assertThat(work()).containsExactly(APP);
    }
}
