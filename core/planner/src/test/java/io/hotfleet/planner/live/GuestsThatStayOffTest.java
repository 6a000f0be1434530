package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.AwaitedGuests;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.problem.ProblemKind;
import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `hv-1` is the pilot for January's baseline, and `hv-2` follows after two hours. The `app` servers already have it.
class GuestsThatStayOffTest extends HostStory {
    private static final String PILOT = "'rings': [{'name': 'pilot', 'sharePercent': 0, 'machines': ['hv-1'],"
            + " 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]";
    private static final Duration HALF_AN_HOUR = Duration.ofMinutes(30);

    @Test
    void virtualMachinesOutsideTheFleetHoldTheUpdateAfterHalfAnHourAndUntilTheyRun() {
        createPilot();
        restartPilot(List.of(running("a"), running("b")), List.of(stopped("a"), stopped("b")));
        settle(Duration.ofMinutes(29));
        assertThat(malfunctions()).isEmpty();

        settle(Duration.ofMinutes(1));
        assertThat(malfunctions()).containsExactly("hv-1");
        settle(Duration.ofDays(8));
        assertThat(status(JANUARY)).startsWith("HELD");
        assertThat(work()).isEmpty();

        lists("hv-1", "a", "b");
        assertThat(work()).containsExactly(SECOND_HOST);
        assertThat(malfunctions()).isEmpty();
        assertThat(node("hv-1").marks().first(AwaitedGuests.class)).isNull();
    }

    /// Each letter is a virtual machine: running, stopped, running but set to stay off (`n`), or not listed.
    @ParameterizedTest
    @CsvSource({
        "rrrr, ssrr, true",
        "rrr, srr, false",
        "r, s, true",
        "rss, rss, false",
        "rsss, ssss, true",
        "nnr, ssr, false",
        "nnr, sss, true",
        "rrr, --r, false",
        "rrr, --s, true",
        "r--, rss, false",
    })
    void atLeastHalfOfThoseThatRanAndShouldStartAgainCount(String before, String after, boolean isMalfunction) {
        createPilot();
        restartPilot(vms(before), vms(after));
        settle(HALF_AN_HOUR);

        assertThat(malfunctions()).hasSize(isMalfunction ? 1 : 0);
    }

    @Test
    void aVirtualMachineThatNowRunsOnAnotherHostHasMoved() {
        createPilot();
        ReportedVm up = new ReportedVm("a", null, "A1", true, false, false);
        restartPilot(List.of(up), List.of(new ReportedVm("a", null, "A1", false, false, false)));
        listsVms("hv-2", up);
        settle(HALF_AN_HOUR);

        assertThat(malfunctions()).isEmpty();
    }

    @Test
    void theLastListBeforeTheRestartDecides() {
        createPilot();
        lists("hv-1", "a");
        settle();
        assertThat(slot("hv-1", "agent")).isEqualTo("GRANTED");
        restartPilot(List.of(stopped("a")), List.of(stopped("a")));
        settle(HALF_AN_HOUR);

        assertThat(malfunctions()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"declared", "reported", "simulated"})
    void guestsOfTheFleetCountUntilTheyAreBack(String kind) {
        heartbeatSeconds = kind.equals("simulated") ? null : heartbeatSeconds;
        createPilot();
        if (kind.equals("reported")) {
            // The host cannot see that they hang, or have lost their network.
            lists("hv-1", "app-1", "app-2");
        } else {
            place("hv-1", "app-1", "app-2");
        }
        settle();
        names("app", 2).forEach(this::switchOff);
        finish("hv-1");
        settle();
        settle(HALF_AN_HOUR);
        assertThat(malfunctions()).containsExactly("hv-1");

        switchOn("app-1");
        settle();
        assertThat(malfunctions()).containsExactly("hv-1");
        switchOn("app-2");
        settle();
        assertThat(malfunctions()).isEmpty();
    }

    @Test
    void guestsWithoutAgentsCountByTheirHostsList() {
        silent.addAll(names("app", 2));
        createPilot();
        restartPilot(List.of(running("app-1")), List.of(stopped("app-1")));
        settle(HALF_AN_HOUR);

        assertThat(malfunctions()).containsExactly("hv-1");
    }

    @Test
    void aGuestThatWasBackOrWasOffBeforeDoesNotCount() {
        createPilot();
        place("hv-1", "app-1", "app-2");
        switchOff("app-2");
        settle();
        finish("hv-1");
        settle();
        settle();
        switchOff("app-1");
        settle(HALF_AN_HOUR);

        assertThat(malfunctions()).isEmpty();
    }

    @Test
    void aRestartThatInstallsNothingIsNoEvidence() {
        createPilot();
        lists("hv-1", "a");
        work();
        settle(HALF_AN_HOUR);
        submit("restart", RequestAction.RESTART, "hv-1");
        restartPilot(List.of(running("a")), List.of(stopped("a")));
        settle(HALF_AN_HOUR);

        assertThat(malfunctions()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theUpdateOfAnotherInstallerCountsWhetherItIsReportedDuringOrAfterTheSlot(boolean during) {
        createPilot(EXTERNAL);
        lists("hv-1", "a");
        settle();
        assertThat(slot("hv-1", "cau")).isEqualTo("GRANTED");
        settle();
        listsVms("hv-1", stopped("a"));
        if (during) {
            report("hv-1", Outcome.RESTARTED, BASELINE, null);
        }
        settle();
        fleet.releaseSlot(number("hv-1"));
        settle();
        if (!during) {
            report("hv-1", Outcome.RESTARTED, BASELINE, null);
        }
        settle(HALF_AN_HOUR);

        assertThat(malfunctions()).containsExactly("hv-1");
    }

    @Test
    void anEmptyListAfterAnotherBootDoesNotEndIt() {
        createMalfunction();
        lists("hv-1");
        settle();

        assertThat(malfunctions()).containsExactly("hv-1");
    }

    @Test
    void movingTheVirtualMachinesOffTheBrokenHostDoesNotReleaseTheUpdate() {
        createMalfunction();
        lists("hv-2", "a");
        lists("hv-1");
        settle(SOAK);
        lists("hv-1");
        settle(SOAK);

        assertThat(malfunctions()).containsExactly("hv-1");
        assertThat(work()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGuestOfTheFleetThatIsStartedOnAnotherHostIsExcusedOnlyBeforeItHasCounted(boolean hasCounted) {
        createPilot();
        place("hv-1", "app-1");
        settle();
        switchOff("app-1");
        finish("hv-1");
        settle();
        settle(Duration.ofMinutes(hasCounted ? 30 : 20));

        place("hv-2", "app-1");
        switchOn("app-1");
        settle(HALF_AN_HOUR);
        assertThat(malfunctions()).hasSize(hasCounted ? 1 : 0);
    }

    @Test
    void anAcceptanceEndsItAlsoForLaterUpdates() {
        createMalfunction();
        steer(JANUARY).accept(List.of("hv-1"));
        settle(SOAK);
        assertThat(work()).containsExactly(SECOND_HOST);

        settle(Duration.ofDays(28));
        assertThat(work()).contains("hv-1 " + HOTPATCH);
        settle(SOAK);
        assertThat(malfunctions()).isEmpty();
    }

    @Test
    void theHostTakesTheFixWhichReachesTheOthersOnlyOnceTheVirtualMachinesRun() {
        createMalfunction();
        release("2025-01-16", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(2));
        assertThat(work()).containsExactly("hv-1 " + FIX);
        settle(SOAK);
        assertThat(work()).isEmpty();

        lists("hv-1", "a");
        settle(SOAK);
        assertThat(work()).contains("app-1 " + FIX);
    }

    @Test
    void afterAnUndoTheHostIsAProblemUntilTheVirtualMachinesRun() {
        createMalfunction();
        steer(JANUARY).undo(BASELINE);
        settle();
        finish("hv-1");
        settle();
        settle(HALF_AN_HOUR);
        assertThat(malfunctions()).containsExactly("hv-1");

        lists("hv-1", "a");
        settle();
        assertThat(malfunctions()).isEmpty();
    }

    @Test
    void anUndoBeforeTheVerdictDoesNotMakeTheEarlierHotpatchASuspect() {
        String earlier = "KB9000002";
        release("2024-10-08", Release.Kind.BASELINE, OLD);
        release("2024-11-12", Release.Kind.HOTPATCH, earlier);
        installed = earlier;
        createPilot();
        restartPilot(List.of(running("a")), List.of(stopped("a")));
        steer(JANUARY).undo(BASELINE);
        settle();
        finish("hv-1");
        settle();
        advance(MINUTES);
        report("hv-1", Outcome.INSTALLED, earlier, null);
        settle();

        settle(HALF_AN_HOUR);

        assertThat(node("hv-1").kb()).isEqualTo(earlier);
        assertThat(node("hv-1").marks().kbs(Mark.Kind.GUESTS_OFF)).containsExactly(BASELINE);
    }

    @Test
    void aPlanExpectsTheVirtualMachinesOfAHostThatHasJustRestartedToStart() {
        createPilot();
        restartPilot(List.of(running("a")), List.of(stopped("a")));

        assertThat(RunAhead.plan(
                                StateCopy.of(fleet.context()),
                                new PlanScope.Through(YearMonth.of(2025, 1)),
                                () -> false)
                        .timed())
                .anyMatch(entry -> entry.name().equals("hv-2"));
    }

    @Test
    void aGuestThatLeavesDuringItsHostsSlotAndFailsElsewhereDoesNotCount() {
        createPilot();
        lists("hv-1", "app-1");
        settle();
        assertThat(slot("hv-1", "agent")).isEqualTo("GRANTED");
        settle();
        restartPilot(List.of(), List.of());
        switchOff("app-1");
        settle(HALF_AN_HOUR);

        assertThat(malfunctions()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aShortSoakEndsOnlyWithTheVerdict(boolean haveStarted) {
        createPilotWithoutSoak();
        restartPilot(List.of(running("a")), List.of(haveStarted ? running("a") : stopped("a")));
        settle(Duration.ofMinutes(29));
        assertThat(status(JANUARY)).isEqualTo("RUNNING SOAK");
        assertThat(open()).isEmpty();

        settle(Duration.ofMinutes(1));
        assertThat(open()).isEqualTo(haveStarted ? List.of(SECOND_HOST) : List.of());
    }

    @Test
    void guestsThatSendHeartbeatsAgainEndTheWaitAtOnce() {
        createPilotWithoutSoak();
        restartPilot(List.of(running("app-1")), List.of(running("app-1")));
        settle();

        assertThat(open()).containsExactly(SECOND_HOST);
    }

    private void createPilot(String... settings) {
        inJanuary();
        create(Stream.concat(Stream.of(AUTO, PILOT), Stream.of(settings)).toArray(String[]::new));
        servers("hv", 2);
        installed = BASELINE;
        servers("app", 2);
    }

    private void createPilotWithoutSoak() {
        createPilot();
        fleet.setPolicy(policy(AUTO, PILOT.replace("120", "0")));
    }

    private void createMalfunction() {
        createPilot();
        restartPilot(List.of(running("a")), List.of(stopped("a")));
        settle(HALF_AN_HOUR);
        assertThat(malfunctions()).containsExactly("hv-1");
    }

    private void restartPilot(List<ReportedVm> before, List<ReportedVm> after) {
        settle();
        fleet.reportGuests(number("hv-1"), before);
        assertThat(slot("hv-1", "agent")).isEqualTo("GRANTED");
        settle();
        lists("hv-1");
        settle();
        fleet.reportGuests(number("hv-1"), after);
        fleet.releaseSlot(number("hv-1"));
        finish("hv-1");
        settle();
    }

    private static List<ReportedVm> vms(String letters) {
        return names("vm", letters.length()).stream()
                .<ReportedVm>mapMulti((name, listed) -> {
                    char state = letters.charAt(Integer.parseInt(name.substring(3)) - 1);
                    if (state != '-') {
                        listed.accept(new ReportedVm(name, null, null, state != 's', false, state == 'n'));
                    }
                })
                .toList();
    }

    private List<String> malfunctions() {
        return problems(ProblemKind.MALFUNCTION).stream().distinct().toList();
    }
}
