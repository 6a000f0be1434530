package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.registry.ReportedGuests;
import io.hotfleet.planner.rollout.ActionRefused;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Virtual machines that look like another one. `dc-1` runs on `hv-1`, and `dc-2` on `hv-2`.
class CopiesOfGuestsTest extends HostStory {
    private static final String TEMPLATE = "01020304-0506-0708-090A-0B0C0D0E0F10";

    @Test
    void theReportOfOneHostIsDismissedAloneAndThatLastsAcrossItsRestart() {
        createReported();
        lists("hv-2", "dc-1", "dc-2");
        assertThat(problems(ProblemKind.HOST_HELD)).containsExactly("hv-2");

        new ReportedGuests(fleet).dismiss(List.of(member("dc-1")), member("hv-2"));
        assertThat(guestsOf("hv-1")).containsExactly("dc-1");
        assertThat(guestsOf("hv-2")).containsExactly("dc-2");

        lists("hv-2");
        settle(Duration.ofMinutes(5));
        lists("hv-2", "dc-1", "dc-2");
        assertThat(guestsOf("hv-2")).containsExactly("dc-2");
    }

    @Test
    void aCopyOnAHostThatIsOffDoesNotStandForAStoppedGuest() {
        heartbeatSeconds = null;
        createHosts();
        servers("nested", 1);
        lists("hv-1", "dc-1", "nested-1");
        lists("nested-1", "dc-1");
        advance(Duration.ofMinutes(20));

        listsVms("hv-1", stopped("dc-1"), stopped("nested-1"));

        assertThat(refusal("dc-2")).contains("dc-1", "stopped");
    }

    @Test
    void aDismissalEndsOnceTheCopyHasBeenGoneForAnHour() {
        createReported();
        lists("hv-2", "dc-1", "dc-2");
        new ReportedGuests(fleet).dismiss(List.of(member("dc-1")), member("hv-2"));
        lists("hv-2", "dc-2");
        settle(Duration.ofMinutes(61));

        lists("hv-2", "dc-1", "dc-2");
        assertThat(guestsOf("hv-2")).containsExactly("dc-1", "dc-2");
    }

    @Test
    void theReportOfOneHostIsRecordedAlthoughAnotherHasACopy() {
        createReported();
        lists("hv-2", "dc-1", "dc-2");
        assertThatThrownBy(() -> new ReportedGuests(fleet).record(List.of(member("dc-1")), null))
                .isInstanceOf(ActionRefused.class);

        new ReportedGuests(fleet).record(List.of(member("dc-1")), member("hv-1"));
        lists("hv-1");
        lists("hv-2", "dc-2");
        assertThat(guestsOf("hv-1")).containsExactly("dc-1");
        assertThat(guestsOf("hv-2")).containsExactly("dc-2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStoppedCopyDoesNotCountWhileTheGuestSendsHeartbeatsFromAnotherHost(boolean declared) {
        createHosts();
        if (declared) {
            place("hv-1", "dc-1");
        } else {
            lists("hv-1", "dc-1");
        }
        settle();

        listsVms("hv-2", stopped("dc-1"), running("dc-2"));
        assertThat(guestsOf("hv-2")).containsExactly("dc-2");

        listsVms("hv-2", running("dc-1"), running("dc-2"));
        assertThat(guestsOf("hv-2")).containsExactly("dc-1", "dc-2");
    }

    @Test
    void aStoppedCopyOfAMachineWithoutAKnownHostCountsUntilAHeartbeatHasFollowedIt() {
        createHosts();
        settle();
        listsVms("hv-2", stopped("dc-1"), running("dc-2"));
        assertThat(guestsOf("hv-2")).containsExactly("dc-1", "dc-2");

        settle();
        listsVms("hv-2", stopped("dc-1"), running("dc-2"));
        assertThat(guestsOf("hv-2")).containsExactly("dc-2");
    }

    @Test
    void aGuestThatHasJustBeenShutDownIsNoCopyOfItself() {
        createReported();
        settle();
        silent.add("dc-1");
        for (int list = 0; list < 2; list++) {
            settle();
            listsVms("hv-1", stopped("dc-1"));
        }

        assertThat(guestsOf("hv-1")).containsExactly("dc-1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noRestartOfEitherHostMakesAStoppedCopyCountAgain(boolean hasAgents) {
        if (!hasAgents) {
            silent.addAll(names("dc", 2));
        }
        createReported();
        settle();
        listsVms("hv-2", stopped("dc-1"), running("dc-2"));
        settle();
        lists("hv-1", "dc-1");

        restartAndList("hv-1", List.of(stopped("dc-1")), List.of(running("dc-1")));
        restartAndList("hv-2", List.of(stopped("dc-1"), stopped("dc-2")), List.of(stopped("dc-1"), running("dc-2")));
    }

    @Test
    void aPossibleCopyDoesNotLetItsHostStopTheLastControllerThatIsUp() {
        createHosts("'allowOutages': ['domain-controllers']");
        hold("hv-1");
        switchOff("dc-1");
        listsVms("hv-1", stopped("dc-1"));
        listsVms("hv-2", stopped("dc-1"), running("dc-2"));
        settle();
        assertThat(guestsOf("hv-2")).containsExactly("dc-1", "dc-2");

        assertThat(slot("hv-2", "cau")).isEqualTo("NODE_DOWN");
    }

    @Test
    void withoutHeartbeatsTheListsShowThatAPossibleCopyIsOff() {
        heartbeatSeconds = null;
        createHosts("'allowOutages': ['domain-controllers']");
        hold("hv-1");
        listsVms("hv-1", stopped("dc-1"));
        listsVms("hv-2", stopped("dc-1"), running("dc-2"));
        settle();

        assertThat(slot("hv-2", "cau")).isEqualTo("NODE_DOWN");
    }

    @Test
    void aHostDoesNotWaitForItsOwnRestartBecauseOfAPossibleCopyThatIsOff() {
        createHosts("'allowOutages': ['domain-controllers']");
        hold("hv-1");
        switchOff("dc-1");
        switchOff("dc-2");
        listsVms("hv-1", stopped("dc-1"));
        listsVms("hv-2", stopped("dc-1"), stopped("dc-2"));
        settle();
        Command first = command("hv-2");

        settle(Duration.ofMinutes(20));

        assertThat(command("hv-2")).isEqualTo(first);
        assertThat(slot("hv-2", "agent")).isEqualTo("GRANTED");
    }

    @Test
    void clonesAreMatchedByName() {
        createClones("dc-1", "dc-2");
        listsVms("hv-1", cloned("First", "DC-1.corp.example"));
        listsVms("hv-2", cloned("dc-2", null));

        assertThat(guestsOf("hv-1")).containsExactly("dc-1");
        assertThat(guestsOf("hv-2")).containsExactly("dc-2");
    }

    @Test
    void aCloneThatNoNameSettlesCountsAsEachMachineWithItsId() {
        createClones("dc-1", "dc-2");
        listsVms("hv-1", cloned("New Virtual Machine", null));

        assertThat(guestsOf("hv-1")).containsExactly("dc-1", "dc-2");
        assertThat(problems(ProblemKind.HOST_HELD)).containsExactly("hv-1");
    }

    @Test
    void aCloneThatHasYetToEnrolIsMatchedByName() {
        createClones("dc-1");
        listsVms("hv-1", cloned("First", null));
        listsVms("hv-2", cloned("dc-2", null));

        assertThat(guestsOf("hv-1")).containsExactly("dc-1");
        assertThat(guestsOf("hv-2")).containsExactly("dc-2");
    }

    @Test
    void stoppedClonesWithOneNameOnOneHostStayTheMachinesThatTheyWere() {
        silent.addAll(names("dc", 2));
        createClones("dc-1", "dc-2");
        listsVms("hv-1", cloned("Template", "dc-1"), cloned("Template", "dc-2"));

        ReportedVm saved = new ReportedVm("Template", null, TEMPLATE, false, false, false);
        listsVms("hv-1", saved, saved);
        assertThat(guestsOf("hv-1")).containsExactly("dc-1", "dc-2");
    }

    private void restartAndList(String host, List<ReportedVm> booting, List<ReportedVm> started) {
        settle(Duration.ofMinutes(20));
        assertThat(slot(host, "agent")).isEqualTo("GRANTED");
        for (List<ReportedVm> list : List.of(List.<ReportedVm>of(), booting, started)) {
            settle();
            fleet.reportGuests(number(host), list);
            assertThat(problems(ProblemKind.HOST_HELD)).isEmpty();
        }
        fleet.releaseSlot(number(host));
        finish(host);
        settle();
    }

    private void createClones(String... machines) {
        createHosts();
        for (String machine : machines) {
            fleet.reportFacts(number(machine), new Membership.Reported(List.of(), null, null, TEMPLATE));
        }
    }

    private static ReportedVm cloned(String name, String computerName) {
        return new ReportedVm(name, computerName, TEMPLATE, true, false, false);
    }

    private Member member(String name) {
        return fleet.model().topology().machine(number(name));
    }
}
