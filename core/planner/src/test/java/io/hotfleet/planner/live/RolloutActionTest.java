package io.hotfleet.planner.live;

import static io.hotfleet.domain.fleet.ActionKind.ABORT;
import static io.hotfleet.domain.fleet.ActionKind.ACCEPT;
import static io.hotfleet.domain.fleet.ActionKind.APPROVE;
import static io.hotfleet.domain.fleet.ActionKind.EXPEDITE;
import static io.hotfleet.domain.fleet.ActionKind.PAUSE;
import static io.hotfleet.domain.fleet.ActionKind.RESTART;
import static io.hotfleet.domain.fleet.ActionKind.RESUME;
import static io.hotfleet.domain.fleet.ActionKind.SKIP;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.Action;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Audience;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.OfferedAction;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.RolloutActions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutActionTest extends FleetStory {

    @Test
    void approvalAndPauseHaveTheirWayOut() {
        create(APPROVAL);
        servers("s", 2);
        settle();
        assertThat(offered(FEBRUARY)).containsExactly(APPROVE, PAUSE, ABORT, EXPEDITE, ACCEPT, SKIP);

        steer(FEBRUARY).pause();
        assertThat(offered(FEBRUARY)).containsExactly(ABORT, ACCEPT, SKIP, RESUME);

        steer(FEBRUARY).abort();
        assertThat(offered(FEBRUARY)).isEmpty();
    }

    @Test
    void everyStateAfterABadUpdateHasItsWayOut() {
        create(RINGS, GATE);
        servers("s", 2);
        work();
        crash(ring(0).getFirst());
        settle();
        assertThat(actions(FEBRUARY).suspects()).containsExactly(HOTPATCH);
        assertThat(decisions(FEBRUARY))
                .containsExactly("hotfleet rollout undo lab " + HOTPATCH, "hotfleet rollout resume lab " + FEBRUARY);
        assertThat(FleetProblem.entries(Problems.of(fleet.context()).stream()
                        .map(problem -> problem.view(Audience.anyone("lab"), 1))
                        .toList()))
                .singleElement()
                .satisfies(entry -> {
                    assertThat(entry.problem().cause().text())
                            .contains("stop error")
                            .doesNotContain("resume");
                    assertThat(entry.problem().actions())
                            .extracting(OfferedAction::kind)
                            .containsExactly("UNDO", "RESUME");
                    assertThat(entry.related()).extracting(FleetProblem::kind).containsExactly("STOP_ERROR");
                });

        steer(FEBRUARY).undo();
        assertThat(decisions(FEBRUARY)).containsExactly("hotfleet rollout undo lab " + HOTPATCH + " --now");
        work();
        settle();
        assertThat(decisions(FEBRUARY)).isEmpty();

        fleet.unblock(HOTPATCH);
        assertThat(offered(FEBRUARY)).contains(RESTART);
    }

    @Test
    void rolloutThatIsHeldBySuspicionCanBeResumed() {
        inJanuary();
        create(
                "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]");
        servers("test", 1);
        servers("s", 2);
        settle();
        finish("test-1");
        fleet.block(BASELINE, new Blocks.Block("operator", "bad"));
        settle(Duration.ofDays(28));
        work();
        settle(SOAK);

        assertThat(status(FEBRUARY)).isEqualTo("HELD SUSPECTED_UPDATE");
        assertThat(decisions(FEBRUARY)).containsExactly("hotfleet rollout resume lab " + FEBRUARY);
    }

    /// Without those on single updates.
    private List<ActionKind> offered(String id) {
        return actions(id).available().stream()
                .filter(action -> !action.names().containsKey("kb"))
                .map(Action::kind)
                .toList();
    }

    private List<String> decisions(String id) {
        return actions(id).decisions().stream()
                .map(action -> action.view("lab").command())
                .toList();
    }

    private RolloutActions actions(String id) {
        return RolloutActions.of(fleet.context(), rollout(id), fleet.rollouts());
    }
}
