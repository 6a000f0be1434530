package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.round.NextChange;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `whenLate: continue`. The `early` and `late` servers share a production ring, but the window of the late ones opens
/// only after that of the `app` servers in the next ring.
class LateRingsTest extends FleetStory {
    private static final String CONTINUE = "'whenLate': 'continue'";
    private static final String WAVES = """
            'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120},
                {'name': 'wave', 'machines': ['early-*', 'late-*'], 'soakMinutes': 120, 'pilot': false},
                {'name': 'broad', 'sharePercent': 100}]""";
    private static final MaintenanceWindow MONTHLY = window("fourth saturday 22:00-04:00 UTC");
    private static final MaintenanceWindow WEEKLY = window("saturday 22:00-04:00 UTC");
    private static final MaintenanceWindow LATE = window("second monday 10:00-20:00 UTC");
    private static final String APP_NIGHT = "02-22T22:00";

    @ParameterizedTest
    @ValueSource(strings = {AUTO, GATE})
    void theNextRingOpensInTheMinuteOfItsLastWindow(String gate) {
        waves(2, 1, MONTHLY, gate, WAVES, CONTINUE);
        begin();

        assertThat(NextChange.of(fleet.context()).ofRollouts()).isEqualTo(Minutes.of(time(APP_NIGHT)));
        settle(Duration.between(now, time("02-22T21:59")));
        assertThat(rollout(FEBRUARY).rings().open()).isEqualTo(2);
        settle(Duration.ofMinutes(1));
        assertThat(open()).containsExactly("app-1 " + HOTPATCH);
        work();
        assertThat(at("03-10T10:00")).containsExactly("late-1");
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
    }

    @Test
    void aStatedWaitKeepsTheNextRingClosed() {
        waves(2, 1, MONTHLY, AUTO, WAVES);
        begin();
        assertThat(at(APP_NIGHT)).isEmpty();
    }

    @Test
    void aWeeklyRingWaitsAsLongAsItHasAnotherWindow() {
        waves(2, 1, WEEKLY, AUTO, WAVES, CONTINUE);
        begin();
        assertThat(at(APP_NIGHT)).isEmpty();
        assertThat(at("03-01T22:00")).isEmpty();
        assertThat(at("03-08T22:00")).containsExactly("app-1");
    }

    @Test
    void aFreezeMakesAnEarlierWindowTheLast() {
        waves(2, 1, WEEKLY, AUTO, WAVES, CONTINUE);
        Freeze audit = new Freeze("audit", LocalDate.parse("2025-03-05"), LocalDate.parse("2025-03-09"), null, null);
        fleet.setPolicy(policy(AUTO, WAVES, CONTINUE).with(PolicySetting.FREEZES, List.of(audit)));
        begin();
        assertThat(at(APP_NIGHT)).isEmpty();
        assertThat(at("03-01T22:00")).containsExactly("app-1");
    }

    @Test
    void aRingThatCannotFinishInAnyCaseStillKeepsItsWindow() {
        waves(2, 1, MONTHLY, AUTO, WAVES, CONTINUE);
        group("app-farm", 12);
        fleet.setPolicy(policy(AUTO, WAVES, CONTINUE, "'order': [{'first': ['app-farm-*'], 'then': ['app-1']}]"));
        begin();
        assertThat(at(APP_NIGHT)).contains("app-farm-1");
    }

    @ParameterizedTest
    @CsvSource({"2, 2, false", "3, 2, true", "0, 1, false"})
    void moreThanHalfMustHaveTheUpdate(int early, int late, boolean passes) {
        waves(early, late, MONTHLY, AUTO, WAVES, CONTINUE);
        begin();
        assertThat(at(APP_NIGHT)).hasSize(passes ? 1 : 0);
    }

    @Test
    void theMajorityMustHaveSoaked() {
        waves(2, 1, MONTHLY, AUTO, WAVES, CONTINUE);
        work();
        settle(SOAK);
        finish("early-1");
        hold("early-2");
        settle();
        settle(Duration.between(now, time("02-22T21:00")));
        fleet.lift("freeze");
        work();

        assertThat(at(APP_NIGHT)).isEmpty();
        assertThat(at("02-22T23:10")).containsExactly("app-1");
    }

    @Test
    void anExpediteShortensThatSoak() {
        waves(2, 1, MONTHLY, AUTO, WAVES.replace("120, 'pilot'", "20000, 'pilot'"), CONTINUE);
        notEligible("late-1");
        notEligible("app-1");
        notEligible("test-1");
        begin();
        assertThat(at(APP_NIGHT)).isEmpty();
        steer(FEBRUARY).expedite(new Urgency(60, 0, false));
        assertThat(at("02-22T22:30")).containsExactly("app-1");
    }

    @Test
    void pilotsAreAwaited() {
        waves(2, 1, MONTHLY, AUTO, WAVES.replace(", 'pilot': false", ""), CONTINUE);
        begin();
        assertThat(at(APP_NIGHT)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {AUTO, GATE})
    void onlyAnUntriedRoleWaits(String gate) {
        waves(4, 0, MONTHLY, gate, WAVES, CONTINUE);
        roles = List.of("erp");
        servers("app-erp", 1);
        window = LATE;
        servers("late", 1);
        roles = List.of("web");
        servers("late-web", 1);
        window = null;
        servers("early-web", 1);
        window = MONTHLY;
        servers("app-web", 1);
        begin();

        assertThat(at(APP_NIGHT)).containsExactlyInAnyOrder("app-1", "app-web-1");
        assertThat(obstacle("app-erp-1")).isEqualTo("PILOT_AWAITED");
    }

    @Test
    void theOrderIsAwaited() {
        waves(2, 1, MONTHLY, AUTO, WAVES, CONTINUE);
        servers("app-client", 1);
        fleet.setPolicy(policy(AUTO, WAVES, CONTINUE, "'order': [{'first': ['late-1'], 'then': ['app-client-1']}]"));
        begin();
        assertThat(at(APP_NIGHT)).containsExactly("app-1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHoldDecidesWhetherRingsContinue(boolean lets) {
        waves(2, 1, MONTHLY, AUTO, WAVES, CONTINUE);
        fleet.hold(new FleetHold("h", null, "late-1", null, "audit", now, null).lettingRingsContinue(lets));
        begin();
        assertThat(at(APP_NIGHT)).hasSize(lets ? 1 : 0);
        fleet.lift("h");
        assertThat(at("02-22T23:00")).hasSize(lets ? 0 : 1);
    }

    @Test
    void evidenceWithinTheLimitsIsAwaitedUntilItIsAccepted() {
        waves(4, 1, MONTHLY, "'failureGate': {'number': 5}", WAVES, CONTINUE);
        begin();
        settle(Duration.ofDays(2));
        crash("early-1");
        settle();

        assertThat(at(APP_NIGHT)).isEmpty();
        assertThat(status(FEBRUARY)).startsWith("RUNNING");
        steer(FEBRUARY).accept(List.of("early-1"));
        assertThat(at("02-22T23:00")).containsExactly("app-1");
    }

    @Test
    void aPausedRolloutPassesNothing() {
        waves(2, 1, MONTHLY, AUTO, WAVES, CONTINUE);
        begin();
        steer(FEBRUARY).pause();
        assertThat(at(APP_NIGHT)).isEmpty();
        assertThat(rollout(FEBRUARY).rings().open()).isEqualTo(2);
    }

    @Test
    void theLateRingKeepsItsBatches() {
        String batches = WAVES.replace("'pilot'", "'batchPercent': 20, 'batchSoakMinutes': 60, 'pilot'");
        waves(3, 2, MONTHLY, AUTO, batches, CONTINUE);
        begin();

        assertThat(at(APP_NIGHT)).containsExactly("app-1");
        assertThat(at("03-10T10:00")).hasSize(1);
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING SOAK");
        assertThat(Minutes.instant(NextChange.of(fleet.context()).ofRollouts())).isBefore(time("03-10T11:10"));
        assertThat(at("03-10T11:10")).hasSize(1);
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
    }

    @Test
    void eachProductNeedsItsOwnMajority() {
        waves(3, 0, MONTHLY, AUTO, WAVES, CONTINUE);
        older("app-old", null);
        window = LATE;
        older("late-old", null);
        window = null;
        older("test-old", null);
        begin();
        assertThat(at(APP_NIGHT)).containsExactly("app-1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWaitForAnotherProductEndsWhenTheWindowOpens(boolean continues) {
        String named = WAVES.replace("{'name': 'broad'", "{'name': 'apps', 'machines': ['app-*']}, {'name': 'broad'");
        waves(1, 0, MONTHLY, AUTO, named, continues ? CONTINUE : "'whenLate': 'wait'");
        window = LATE;
        older("late-old", null);
        window = null;
        List.of("test-old", "early-old1", "early-old2").forEach(name -> older(name, null));
        begin();
        assertThat(at(APP_NIGHT)).hasSize(continues ? 1 : 0);
    }

    @Test
    void noRingIsPassedWhileAMachineFailsACheck() {
        waves(3, 0, MONTHLY, AUTO, WAVES, CONTINUE);
        work();
        settle(SOAK);
        finish("early-1");
        finish("early-2");
        settle(Duration.between(now, time("02-22T21:50")));
        answer("early-3", Outcome.PROGRESS, ReportMeaning.UNHEALTHY + "the post-script exited with code 1");

        settle(Duration.ofMinutes(20));

        assertThat(open()).containsExactly("early-3 " + HOTPATCH);
        steer(FEBRUARY).accept(List.of("early-3"));
        settle();
        assertThat(open()).contains("app-1 " + HOTPATCH);
    }

    private void waves(int early, int late, MaintenanceWindow apps, String... settings) {
        create(settings);
        servers("test", 1);
        servers("early", early);
        window = LATE;
        servers("late", late);
        window = apps;
        servers("app", 1);
    }

    /// Updates the machines that have no window.
    private void begin() {
        for (int soaks = 0; soaks < 6; soaks++) {
            work();
            settle(SOAK);
        }
    }

    /// The machines that are updated at a later time.
    private List<String> at(String time) {
        settle(Duration.between(now, time(time)));
        return work().stream().map(command -> command.split(" ", 2)[0]).toList();
    }

    private static Instant time(String text) {
        return Instant.parse("2025-" + text + ":00Z");
    }

    private static MaintenanceWindow window(String text) {
        return Window.parse(text).resolve();
    }
}
