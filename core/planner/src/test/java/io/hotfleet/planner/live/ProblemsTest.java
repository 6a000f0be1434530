package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.AgentModes;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.problem.Announcements;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.restart.FleetHold;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ProblemsTest extends FleetStory {
    private static final Instant SATURDAY = Instant.parse("2025-02-15T22:00:00Z");

    /// Each as its day of the month with its problems; a reminder is marked with `again`.
    private final List<String> messages = new ArrayList<>();
    private Announcements memory = Announcements.NONE;

    ProblemsTest() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
    }

    @Test
    void healthyMonthHasNoProblemAtAnyTime() {
        inJanuary();
        create(RINGS, GATE);
        cluster("sql", 3);
        group("dc", 2);
        servers("web", 4);
        for (int hour = 0; hour < 20 * 24; hour++) {
            pass(1);
            assertThat(problems()).isEmpty();
            fleet.feed(0).forEach(command -> finish(name(command)));
        }
        assertThat(status(JANUARY)).isEqualTo("FINISHED");
    }

    @Test
    void missedWindowIsExplained() {
        create();
        servers("test", 1);
        now = SATURDAY;
        settle();
        long first = Minutes.of(now);
        defer("test-1", ReportCode.RESTART_PENDING);
        assertThat(problems()).isEmpty();
        for (pass(1); !open().isEmpty(); pass(1)) {
            defer("test-1", ReportCode.RESTART_PENDING);
        }
        pass(6 * 24);

        assertThat(node("test-1").marks().deferrals().times()).isEqualTo(6);
        assertThat(problems()).containsExactly("DEFERRED [test-1]");
        assertThat(first().since()).isBetween(first, first + 1);
        assertThat(remedy(first())).contains("machine restart");
        assertThat(first().machines().getFirst().detail()).hasToString("not now");
        assertThat(first().window()).isEqualTo(Minutes.of(SATURDAY.plus(Duration.ofDays(7))));
        assertThat(messages).containsExactly("16 DEFERRED", "19 DEFERRED again");

        pass(19);
        work();
        assertThat(node("test-1").marks().deferrals()).isNull();
        assertThat(problems()).isEmpty();
    }

    @Test
    void updateThatWsusHasNotApprovedKeepsItsReasonUntilTheMachineHasIt() {
        create();
        servers("web", 1);
        now = SATURDAY;
        settle();
        defer("web-1", ReportCode.NOT_OFFERED);
        pass(24);
        assertThat(remedy(first())).contains("WSUS");

        report("web-1", Outcome.INSTALLED, HOTPATCH, null);
        settle();
        assertThat(node("web-1").marks().deferrals()).isNull();
        assertThat(problems()).containsExactly("OTHER_INSTALLER [web-1]");
    }

    @Test
    void fullDiskIsListedOnceAndHidesNoOtherCheck() {
        create();
        servers("web", 2);
        now = SATURDAY;
        settle();
        defer("web-1", ReportCode.DISK_FULL);
        finish("web-2");
        pass(24);
        var in = fleet.context();
        var rollouts = List.of(rollout(FEBRUARY));
        Problems list = Problems.readAll(in, rollouts);

        for (String name : names("web", 2)) {
            for (ProblemText remedy : List.of(ProblemText.DO_FREE_SPACE, ProblemText.DO_SET_CLOCK)) {
                Problem check =
                        Problem.of(ProblemKind.NOT_READY, remedy.name(), ProblemText.CAUSE_NOT_READY.of(), remedy.of());
                list.add(number(name), in.topology().unitOf(number(name)), check.on(name, 0));
            }
        }

        assertThat(list.list(in, rollouts))
                .map(problem -> problem.id() + " " + problem.names())
                .containsExactly("DISK_FULL [web-1]", "DO_FREE_SPACE [web-2]", "DO_SET_CLOCK [web-1, web-2]");
    }

    @Test
    void crashedMachineThatStaysDownIsOneIncident() {
        create();
        servers("web", 1);
        now = SATURDAY;
        work();
        crash("web-1");
        silent.add("web-1");
        pass(4);

        assertThat(problems()).contains("STOP_ERROR [web-1]", "SILENT [web-1]");
        assertThat(Problems.of(fleet.context()))
                .extracting(Problem::incident)
                .doesNotContainNull()
                .containsOnly(first().incident());
    }

    @Test
    void crashIsListedUntilTheUndoHasRemovedItsUpdate() {
        create();
        servers("web", 1);
        now = SATURDAY;
        work();
        crash("web-1");
        settle();
        steer(FEBRUARY).undo();
        settle();
        assertThat(problems()).containsExactly("STOP_ERROR [web-1]", "HOTPATCH_UNDONE [web-1]");
        assertThat(remedy(first())).contains("is being undone");

        work();
        assertThat(problems()).containsExactly("HOTPATCH_UNDONE [web-1]");
    }

    @Test
    void stoppedMonthAsksAboutItsHotpatchOnceItsCumulativeUpdateIsUndone() {
        create(RINGS, GATE);
        servers("web", 2);
        String pilot = ring(0).getFirst();
        notEligible(pilot);
        now = SATURDAY;
        work();
        crash(pilot);
        settle();
        steer(FEBRUARY).undo(CUMULATIVE);
        work();

        assertThat(first().kind()).isEqualTo(ProblemKind.STOPPED);
        assertThat(remedy(first())).contains("only the hotpatch remains");
    }

    @Test
    void pauseIsNoProblemAsSoonAsTheFleetIsResumed() {
        create();
        servers("web", 1);
        fleet.hold(FleetHold.of(new FleetPause("operator", null, now)));
        now = SATURDAY;
        settle();
        assertThat(first().id()).isEqualTo("FLEET_PAUSED");

        fleet.lift("");
        assertThat(problems()).isEmpty();
    }

    @Test
    void remedyWarnsOfRestartsOnlyWhileTheWindowIsOpen() {
        create();
        servers("web", 1);
        fleet.hold(FleetHold.of(new FleetPause("operator", null, now)));
        now = SATURDAY;
        settle();
        assertThat(remedy(first())).contains("fleet resume", "is open until", "04:00");

        pass(6);

        assertThat(remedy(first())).contains("fleet resume").doesNotContain("is open");
    }

    @Test
    void waitForAPendingRestartNamesItsRemedyAtOnce() {
        create();
        servers("web", 1);
        now = SATURDAY;
        settle();

        defer("web-1", ReportCode.RESTART_PENDING);

        assertThat(rollout(FEBRUARY).waiting().message().toString()).contains("hotfleet machine restart");
    }

    @Test
    void requestedRestartDoesNotWaitForThePendingRestart() {
        create();
        servers("web", 1);
        now = SATURDAY;
        settle();
        defer("web-1", ReportCode.RESTART_PENDING);

        var request = submit("r", RequestAction.RESTART, "web-1");

        assertThat(request.parts().getFirst().obstacle()).isNull();
        assertThat(states("r")).containsExactly("WAITING");
        settle();
        assertThat(command("web-1").restart()).isTrue();
    }

    @Test
    void requestedRestartDoesNotWaitForThePendingRestartOfAnotherNode() {
        create();
        cluster("hv", 3);
        now = SATURDAY;
        settle();
        defer("hv-1", ReportCode.RESTART_PENDING);

        submit("r", RequestAction.RESTART, "hv-2");

        assertThat(states("r")).containsExactly("WAITING");
        settle();
        assertThat(command("hv-2").restart()).isTrue();
    }

    @Test
    void agentThatIgnoresItsCommandStaysListedAfterTheWindow() {
        create();
        servers("web", 1);
        pass(5 * 24);
        assertThat(problems()).containsExactly("WINDOW_MISSED [web-1]");
    }

    @Test
    void aServerThatFoundItsUpdateSupersededHasMissedNoWindow() {
        create("'rings': [{'name': 'pilot', 'sharePercent': 30, 'soakMinutes': 4320}, {'sharePercent': 100}]");
        servers("web", 3);
        now = SATURDAY;
        settle();
        work();
        release("2025-02-20", Release.Kind.OUT_OF_BAND, FIX);
        now = SATURDAY.plus(Duration.ofDays(7));
        settle();
        String late = ring(1).getFirst();
        String asleep = ring(1).getLast();
        finish(ring(0).getFirst());

        answer(command(late), Outcome.DEFERRED, "not offered by the update source", List.of(FIX));
        pass(5 * 24);
        assertThat(problems()).containsExactly("WINDOW_MISSED [" + asleep + "]");

        pass(4 * 24);
        assertThat(problems()).containsExactly("WINDOW_MISSED [" + late + ", " + asleep + "]");
    }

    @Test
    void patchTuesdayWithoutAnImport() {
        installed = HOTPATCH;
        create();
        servers("web", 1);
        now = Instant.parse("2025-03-11T00:00:00Z");
        pass(3 * 24);
        assertThat(messages).containsExactly("12 MONTH_MISSING", "13 MONTH_MISSING again");

        releaseMarch();
        settle();
        assertThat(problems()).isEmpty();
    }

    @Test
    void deadNodeIsReportedBeforeItsWindowAndBeforeItsRingOpens() {
        inJanuary();
        create(RINGS);
        cluster("a", 2);
        cluster("b", 2);
        settle();
        List<String> nodes = ring(1);
        switchOff(nodes.getFirst());
        settle(Duration.ofMinutes(33));

        assertThat(problems())
                .containsExactly("SILENT [" + nodes.getFirst() + "]", "BLOCKED [" + nodes.getLast() + "]");
        assertThat(memory.next(Problems.of(fleet.context()), fleet.minute()).news())
                .isNotEmpty();
    }

    @Test
    void stoppedRolloutIsRepeatedOnceADayWithTheWindowThatItWillWaste() {
        create(RINGS, GATE);
        servers("web", 2);
        now = SATURDAY;
        settle();
        answer(ring(0).getFirst(), Outcome.FAILED, "0x80073712");
        pass(60);

        assertThat(remedy(first())).containsSubsequence("release block", "rollout resume");
        assertThat(first().window()).isEqualTo(Minutes.of(SATURDAY.plus(Duration.ofDays(7))));
        assertThat(messages)
                .containsExactly(
                        "15 STOPPED, FAILED", "16 STOPPED again, FAILED again", "17 STOPPED again, FAILED again");
    }

    @Test
    void silentAgentIsReportedBetweenRolloutsButAnHoursOutageIsNot() {
        installed = HOTPATCH;
        create();
        servers("web", 2);
        settle();
        silent.addAll(names("web", 2));
        pass(2);
        silent.remove("web-1");
        pass(8 * 24);

        assertThat(problems()).containsExactly("SILENT [web-2]");
        assertThat(messages).containsExactly("12 SILENT", "19 SILENT again");
    }

    @Test
    void reportOnlyAgentIsAProblemUnlessAnotherToolInstalls() {
        create();
        servers("web", 2);
        new AgentModes(fleet.context()).record(1, true);
        new AgentModes(fleet.context()).record(2, true);
        new AgentModes(fleet.context()).record(2, false);
        settle();
        assertThat(problems()).containsExactly("REPORT_ONLY [web-1]");

        fleet.setPolicy(policy(EXTERNAL));
        releaseMarch();
        settle();
        assertThat(problems()).isEmpty();
        settle(Duration.ofDays(29));
        assertThat(problems()).containsExactly("BEHIND [web-1, web-2]");
    }

    @Test
    void oneMonthlyWindowForAllRingsIsAStandingProblem() {
        window = MaintenanceWindow.parse("patch-tuesday+3 22:00 6 UTC");
        installed = HOTPATCH;
        create(RINGS.replace("120", "1440"));
        servers("web", 2);
        pass(8 * 24);
        assertThat(messages).containsExactly("12 POLICY", "19 POLICY again");
        assertThat(remedy(first())).contains("patch-tuesday+10 22:00 6h UTC");
    }

    @Test
    void largeGroupIsCountedInFullButNamedInPart() {
        create(APPROVAL);
        servers("web", Problem.MACHINES_MAX + 1);
        silent.addAll(names("web", Problem.MACHINES_MAX + 1));
        settle();

        assertThat(first().cause().toString()).startsWith("1001 machines get the update only after");
        Problem unseen = Problems.of(fleet.context()).getLast();
        assertThat(unseen.title()).hasToString("1001 machines have no agent yet");
        assertThat(unseen.machines()).hasSize(Problem.MACHINES_MAX);
    }

    private void pass(int hours) {
        for (int hour = 0; hour < hours; hour++) {
            settle(Duration.ofHours(1));
            Announcements.Step<Problem> step = memory.next(Problems.of(fleet.context()), fleet.minute());
            memory = step.memory();
            if (!step.news().isEmpty()) {
                messages.add(step.news().stream()
                        .map(news -> news.topic().kind() + (news.reminder() ? " again" : ""))
                        .collect(Collectors.joining(
                                ", ", now.atZone(ZoneOffset.UTC).getDayOfMonth() + " ", "")));
            }
        }
    }

    private Problem first() {
        return Problems.of(fleet.context()).getFirst();
    }

    private List<String> problems() {
        return Problems.of(fleet.context()).stream()
                .map(problem -> problem.kind() + " " + problem.names())
                .toList();
    }
}
