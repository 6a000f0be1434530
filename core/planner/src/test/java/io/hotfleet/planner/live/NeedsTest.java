package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.problem.ProblemKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whom a restart interrupts, and what it owes them beforehand.
class NeedsTest extends ApplicationStory {

    @Test
    void restartInterruptsEveryTierAbove() {
        createTiers();

        assertThat(interruptedBy("db-1")).containsExactly("app-1", "web-1");
        assertThat(interruptedBy("app-1")).containsExactly("web-1");
        assertThat(interruptedBy("web-1")).isEmpty();
    }

    @Test
    void hostInterruptsThoseThatNeedItsGuest() {
        createTiers();
        servers("hv", 2);
        place("hv-1", "db-1");

        assertThat(interruptedBy("hv-1")).containsExactly("app-1", "web-1");
        assertThat(interruptedBy("hv-2")).isEmpty();
    }

    @Test
    void nodeStandsForItsCluster() {
        createDatabase();
        cluster("sql", 3);
        needs(List.of("db-1"), "sql-1");

        assertThat(interruptedBy("sql-1")).isEmpty();
    }

    @Test
    void controllerStandsForItsDomain() {
        createDatabase();
        roles = List.of("domain-controller");
        servers("dc", 2);
        needs(List.of("db-1"), "dc-1");

        assertThat(interruptedBy("dc-1")).isEmpty();
    }

    @Test
    void severalMembersStandForTheirGroupButOneDoesNot() {
        createDatabase();
        group("farm", 3);
        servers("web", 2);
        needs(List.of("web-1"), "farm-1", "farm-2");
        needs(List.of("web-2"), "farm-1");

        assertThat(interruptedBy("farm-1")).containsExactly("web-2");
        assertThat(interruptedBy("farm-2")).isEmpty();
    }

    @Test
    void groupStopsServingWhenAllItsMembersAreInterrupted() {
        createDatabase();
        group("farm", 2);
        servers("web", 1);
        needs(names("farm", 2), "db-1");
        needs(List.of("web-1"), "farm");

        assertThat(interruptedBy("db-1")).containsExactly("farm-1", "farm-2", "web-1");
    }

    @Test
    void holdOnAnInterruptedServerDelaysTheRestart() {
        createTiers();
        hold("web-1");
        settle();

        assertThat(open()).isEmpty();
        assertThat(refusal("db-1")).contains("the restart of db-1 would interrupt web-1", "change freeze");

        fleet.lift("freeze");
        settle();
        assertThat(open()).containsExactly(DATABASE);
    }

    @Test
    void holdWithdrawsARestartThatHasNotBegun() {
        createTiers();
        settle();
        hold("app-1");
        settle();

        assertThat(open()).isEmpty();
    }

    @Test
    void holdOnAServerThatIsOffDoesNotCount() {
        createTiers();
        hold("web-1");
        settle();
        switchOff("web-1");
        settle();

        assertThat(open()).containsExactly(DATABASE);
    }

    @Test
    void holdDoesNotDelayAHotpatchOfTheNeededServer() {
        create();
        servers("db", 1);
        addTiers();
        hold("app-1");
        settle();

        assertThat(open()).contains("db-1 " + HOTPATCH);
    }

    @Test
    void interruptedServersWindowDoesNotCount() {
        createDatabase();
        window = MaintenanceWindow.parse("Sun 02:00-04:00 UTC");
        addTiers();
        settle();

        assertThat(open()).containsExactly(DATABASE);
    }

    @Test
    void lowerTiersRestartFirstAndOneAtATime() {
        inJanuary();
        create();
        servers("db", 1);
        addTiers();

        for (String machine : List.of("db-1", "app-1", "web-1")) {
            settle();
            assertThat(open()).containsExactly(machine + " " + BASELINE + " restart");
            complete(machine);
        }
        assertThat(interruptions("web-1")).isEmpty();
    }

    @Test
    void anotherInstallerGetsNoSlotWhileTheNeededServerRestarts() {
        inJanuary();
        create(EXTERNAL);
        servers("db", 1);
        addTiers();
        settle();

        assertThat(slot("db-1", "cau")).isEqualTo("GRANTED");
        assertThat(refusal("web-1")).contains("the restart of db-1 interrupts this server");
    }

    @Test
    void neededServerThatNeverBeginsDelaysTheOthersOnlyUntilItIsOverdue() {
        inJanuary();
        create();
        servers("db", 1);
        addTiers();
        settle();
        settle(Duration.ofHours(3));
        settle();

        assertThat(open()).containsExactly(DATABASE, "app-1 " + BASELINE + " restart");
    }

    @Test
    void neededServerThatIsDownDelaysNobody() {
        inJanuary();
        create();
        servers("db", 1);
        addTiers();
        switchOff("db-1");
        settle();
        settle();

        assertThat(open()).containsExactly("app-1 " + BASELINE + " restart");
    }

    @Test
    void failedCheckAfterAnInterruptionIsNoEvidenceAgainstTheUpdate() {
        createTiers(AUTO);
        complete("db-1");
        now = Instant.parse("2025-02-11T20:00:00Z");
        notEligible("db-1");
        settle();
        finish("db-1");
        settle();
        Command hotpatch = command("app-1");
        answer(hotpatch, Outcome.PROGRESS, "health check failed: the health script returned 1", null);
        for (int i = 0; i < 4; i++) {
            settle(Duration.ofMinutes(30));
        }

        assertThat(problems(ProblemKind.MALFUNCTION)).isEmpty();
        assertThat(problems(ProblemKind.NOT_RECONNECTED)).containsExactly("app-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'sharePercent': 40", "'sharePercent': 40, 'perRole': 1"})
    void neededServerIsNoPilotIfAnotherQualifies(String pilots) {
        create(policy("'rings': [{'name': 'pilot', " + pilots + "}, {'name': 'broad', 'sharePercent': 100}]")
                .with(
                        PolicySetting.APPLICATIONS,
                        List.of(new ApplicationEntry("erp", names("app", 5), names("db", 5)))));
        register(
                null,
                Stream.concat(names("db", 5).stream(), names("app", 5).stream()).toList());

        assertThat(ring(0)).hasSize(4).isSubsetOf(names("app", 5));
    }

    @Test
    void noServerIsInAnEarlierBatchThanOneThatItNeeds() {
        inJanuary();
        create("'rings': [{'name': 'all', 'sharePercent': 100, 'batchPercent': 20}]");
        servers("db", 5);
        servers("app", 5);
        IntStream.rangeClosed(1, 5).forEach(i -> needs(List.of("app-" + i), "db-" + i));

        List<String> order = work();

        IntStream.rangeClosed(1, 5).forEach(i -> assertThat(order)
                .containsSubsequence(
                        "db-" + i + " " + BASELINE + " restart", "app-" + i + " " + BASELINE + " restart"));
    }
}
