package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;

/// `app-1` installs for much longer than expected, and its host `hv-1` lacks the baseline too.
class SlowGuestsTest extends HostStory {
    private static final String GUEST = "app-1 " + BASELINE + " restart";

    @BeforeEach
    void commandTheGuest() {
        inJanuary();
        create();
        servers("app", 1);
        settle();
    }

    @ParameterizedTest
    @NullSource
    @EnumSource(AgentStep.class)
    void theHostWaitsWhileTheAgentIsAliveAndKeepsItsSlot(AgentStep step) {
        fleet.requestSlot(number("app-1"), "agent", Duration.ofHours(4), step);
        addHost();
        pass(30);
        assertThat(Problems.of(fleet.context())).isEmpty();

        pass(70);
        assertThat(open()).containsExactly(GUEST);
        assertThat(refusal("hv-1")).contains("app-1", "longer than expected");
        assertThat(problems(ProblemKind.GUEST_OVERDUE)).containsExactly("app-1");

        fleet.releaseSlot(number("app-1"));
        finish("app-1");
        settle();
        assertThat(open()).containsExactly(FIRST_HOST);
        assertThat(Problems.of(fleet.context())).isEmpty();
    }

    @Test
    void acceptingTheOverdueGuestEndsTheWait() {
        begin();
        addHost();
        pass(100);
        Problem problem = Problems.of(fleet.context()).stream()
                .filter(one -> one.names().contains("app-1"))
                .findFirst()
                .orElseThrow();
        assertThat(remedy(problem)).contains("rollout accept", JANUARY, "app-1");

        steer(JANUARY).accept(List.of("app-1"));
        settle();

        assertThat(open()).contains(FIRST_HOST);
        assertThat(problems(ProblemKind.GUEST_OVERDUE)).isEmpty();
    }

    @Test
    void acceptingAGuestThatIsOnTimeDoesNotExposeIt() {
        begin();
        addHost();
        steer(JANUARY).accept(List.of("app-1"));
        pass(100);

        assertThat(open()).containsExactly(GUEST);
    }

    @Test
    void theRestartAfterASlowInstallationGetsItsTime() {
        begin();
        addHost();
        pass(100);
        switchOff("app-1");
        pass(10);
        assertThat(open()).containsExactly(GUEST);

        pass(30);
        resumeAfterTheLoss();
        assertThat(open()).contains(FIRST_HOST);
    }

    @Test
    void aGuestThatFallsSilentNoLongerDelaysItsHost() {
        begin();
        addHost();
        pass(100);
        silent.add("app-1");
        pass(60);
        resumeAfterTheLoss();

        assertThat(open()).contains(FIRST_HOST);
    }

    @Test
    void aGuestThatNeverBeginsDelaysItsHostOnlyUntilItIsOverdue() {
        addHost();
        pass(100);

        assertThat(open()).contains(FIRST_HOST);
    }

    @Test
    void aSlowGuestIsNoProblemIfItsHostHasNothingToDo() {
        begin();
        installed = BASELINE;
        addHost();
        pass(100);

        assertThat(problems(ProblemKind.GUEST_OVERDUE)).isEmpty();
    }

    @Test
    void aPartnerThatRestartsLateIsNotCalledDown() {
        servers("web", 1);
        fleet.register(new MachineGroup("farm", MachineGroup.Kind.GENERAL, List.of("app-1", "web-1")));
        long expected =
                command("app-1").expectedEnd(fleet.model().plan().definition().assumptions());
        begin();
        settle(Duration.ofMinutes(expected - fleet.minute() - 1));
        switchOff("app-1");
        settle(Duration.ofMinutes(5));
        assertThat(obstacle("web-1")).isEqualTo("RELATED_MACHINE");
        assertThat(Problems.of(fleet.context())).isEmpty();

        pass(30);
        resumeAfterTheLoss();
        assertThat(obstacle("web-1")).isEqualTo("NODE_DOWN");
    }

    /// A machine that does not come back from its update stops the rollout.
    private void resumeAfterTheLoss() {
        assertThat(status(JANUARY)).isEqualTo("STOPPED");
        steer(JANUARY).resume();
        settle();
    }

    private void begin() {
        answer("app-1", Outcome.PROGRESS, "installing");
    }

    private void addHost() {
        roles = List.of("hyper-v");
        servers("hv", 1);
        lists("hv-1", "app-1");
    }

    private void pass(int minutes) {
        for (int passed = 0; passed < minutes; passed += 5) {
            settle(Duration.ofMinutes(5));
        }
    }
}
