package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.policy.Blocks;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The order of assigned rings holds for the fleet, whatever Windows version each machine has.
class RingOrderTest extends FleetStory {
    private static final String SIDES =
            "'rings': [{'name': 'a', 'machines': ['dns-1'], 'soakMinutes': 120}, {'name': 'b', 'machines': ['dns-2']}, {'sharePercent': 100}]";
    private static final String OLD_FIRST = "dns-1 " + OLDER_UPDATE + " restart";
    private static final String NEW_SECOND = "dns-2 " + HOTPATCH;

    @Test
    void aPairOfTwoProductsStaysApart() {
        pair();

        assertThat(open()).containsExactly(OLD_FIRST);
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING ORDER");
        assertThat(work()).containsExactly(OLD_FIRST);
        settle(SOAK);
        assertThat(work()).containsExactly(NEW_SECOND);
    }

    @ParameterizedTest
    @ValueSource(strings = {"paused", "blocked", "down", "held", "frozen", "expedited"})
    void aProductThatCannotProceedDelaysNobody(String how) {
        pair();
        switch (how) {
            case "paused" -> steer(OLDER_FEBRUARY).pause();
            case "blocked" -> fleet.block(OLDER_UPDATE, new Blocks.Block("operator", "bad"));
            case "down" -> switchOff("dns-1");
            case "held" -> hold("dns-1");
            case "expedited" -> steer(FEBRUARY).expedite(new Urgency(0, 0, false));
            default ->
                fleet.setPolicy(policy(SIDES)
                        .with(
                                PolicySetting.FREEZES,
                                List.of(new Freeze(
                                        "audit", LocalDate.of(2025, 2, 12), LocalDate.of(2025, 2, 20), "a", null))));
        }
        settle();

        assertThat(open()).contains(NEW_SECOND);
    }

    @Test
    void aRehearsalKeepsTheOrderWhenAFreezeOfBothProductsEnds() {
        heartbeatSeconds = null;
        create(SIDES);
        LocalDate day = LocalDate.of(2025, 2, 12);
        fleet.setPolicy(policy(SIDES).with(PolicySetting.FREEZES, List.of(new Freeze("audit", day, day, null, null))));
        register(null, List.of("dns-2"));
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        older("dns-1", null);

        assertThat(RunAhead.plan(fleet, new PlanScope.Through(YearMonth.of(2025, 2)), () -> false)
                        .timed())
                .extracting(UpdatePlan.Entry::name)
                .containsExactly("dns-1", "dns-2");
    }

    @Test
    void aProductWithoutPilotsWaitsForEveryRingBeforeProduction() {
        create("'rings': [{'sharePercent': 20, 'soakMinutes': 120}, {'sharePercent': 50, 'soakMinutes': 120},"
                + " {'sharePercent': 100}]");
        names("dns", 3).forEach(name -> older(name, null));
        assertThat(work()).hasSize(1);
        servers("web", 1);
        settle();
        assertThat(ring(2)).contains("web-1");

        settle(SOAK.multipliedBy(3));

        assertThat(work()).containsExactly(ring(1).getFirst() + " " + OLDER_UPDATE + " restart");
        settle(SOAK);
        assertThat(work()).contains("web-1 " + HOTPATCH);
    }

    @Test
    void anOverdueResultDoesNotReleaseTheOtherProduct() {
        heartbeatSeconds = null;
        pair();

        settle(Duration.ofHours(4));

        assertThat(status(OLDER_FEBRUARY)).isEqualTo("HELD NODE_REPORT");
        assertThat(open()).containsExactly(OLD_FIRST);
    }

    @Test
    void aProductWithoutPilotsWaitsForPilotsThatTryASuspectedUpdate() {
        inJanuary();
        create("'rings': [{'name': 'test', 'machines': ['test*']}, {'sharePercent': 100}]");
        servers("test", 1);
        servers("web", 1);
        settle();
        finish("test-1");
        fleet.block(BASELINE, new Blocks.Block("operator", "bad"));
        settle(Duration.ofDays(28));
        work();
        installed = BASELINE;
        servers("tester", 1);
        older("old-1", null);

        settle();

        assertThat(status(FEBRUARY)).isEqualTo("HELD SUSPECTED_UPDATE");
        assertThat(open()).containsExactly("tester-1 " + HOTPATCH);
        work();
        steer(FEBRUARY).resume();
        assertThat(work()).contains("old-1 " + OLDER_UPDATE + " restart");
    }

    @Test
    void theWaitReturnsWithAMachineThatWasDown() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        pair();
        switchOff("dns-1");
        settle(SOAK);
        switchOn("dns-1");
        settle();

        until("2025-02-15T22:00:00Z");

        assertThat(open()).containsExactly(OLD_FIRST);
    }

    @Test
    void theOrderSurvivesAPauseOfTheFleet() {
        pair();
        new Holds(fleet).pause("operator", null);
        settle(Duration.ofDays(1));
        assertThat(open()).isEmpty();

        new Holds(fleet).resume(false);
        settle();

        assertThat(issued).noneMatch(command -> name(command).equals("dns-2"));
    }

    @Test
    void noMachineLosesItsLastWindowToAnotherProduct() {
        create(SIDES);
        older("dns-1", null);
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        register(null, List.of("dns-2"));
        settle();
        fleet.start(command("dns-1"));

        until("2025-03-08T22:00:00Z");
        assertThat(open()).doesNotContain(NEW_SECOND);
        until("2025-03-09T02:00:00Z");

        assertThat(open()).contains(NEW_SECOND);
    }

    @Test
    void aProductWithoutPilotsWaitsForAllPilotRings() {
        create(
                AUTO,
                "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120},"
                        + " {'name': 'pilot', 'sharePercent': 1, 'perRole': 1, 'soakMinutes': 120}, {'sharePercent': 100}]");
        servers("test", 1);
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        servers("s", 3);
        older("old", null);
        work();
        settle(SOAK);

        until("2025-02-15T22:00:00Z");
        assertThat(work()).containsExactly(ring(1).getFirst() + " " + HOTPATCH);

        settle(SOAK);
        assertThat(work()).contains("old " + OLDER_UPDATE + " restart");
    }

    @Test
    void aProductionGroupIsNoPilotForASuspectedUpdate() {
        create(
                AUTO,
                "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120},"
                        + " {'name': 'erp', 'machines': ['erp-*'], 'pilot': false}, {'sharePercent': 100}]");
        servers("test", 1);
        older("test-old", null);
        servers("erp", 2);
        work();
        crash("test-old");

        settle(SOAK);

        assertThat(work()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD SUSPECTED_UPDATE");
    }

    @Test
    void aSupersededMachineWaitsForTheRingBeforeIt() {
        supersededBehindProduction();

        until("2025-03-20T12:00:00Z");
        assertThat(open()).containsExactly("prod-1 " + MARCH_HOTPATCH);

        finish("prod-1");
        settle();
        settle(SOAK);
        assertThat(open()).containsExactly("critical-1 " + MARCH_HOTPATCH);
    }

    @Test
    void aSupersededMachineGoesFirstInItsLastWindow() {
        supersededBehindProduction();

        until("2025-03-27T14:00:00Z");
        assertThat(open()).doesNotContain("critical-1 " + MARCH_HOTPATCH);
        supersede();

        until("2025-04-03T16:00:00Z");
        assertThat(open()).contains("critical-1 " + MARCH_HOTPATCH);
    }

    private void supersededBehindProduction() {
        create(
                "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120},"
                        + " {'name': 'prod', 'sharePercent': 100, 'soakMinutes': 120}, {'name': 'critical', 'machines': ['critical-*']}]");
        servers("test", 1);
        servers("prod", 1);
        window = MaintenanceWindow.parse("thursday 12:00 6 UTC");
        servers("critical", 1);
        work();
        settle(SOAK);
        work();
        releaseMarch();
        until("2025-03-13T12:00:00Z");
        supersede();
        finish("test-1");
        settle();
        settle(SOAK);
    }

    private void supersede() {
        answer(command("critical-1"), Outcome.DEFERRED, "not offered by the update source", List.of(MARCH_HOTPATCH));
    }

    private void pair() {
        create(SIDES);
        older("dns-1", null);
        register(null, List.of("dns-2"));
        settle();
    }

    private void until(String time) {
        settle(Duration.between(now, Instant.parse(time)));
    }
}
