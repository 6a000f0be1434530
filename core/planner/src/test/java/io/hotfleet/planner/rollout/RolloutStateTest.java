package io.hotfleet.planner.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.rollout.RolloutProgress.Ring;
import io.hotfleet.planner.rollout.RolloutState.Name;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RolloutStateTest {
    private static final FailureGate GATE = new FailureGate(1, null);

    /// `-`: the move is refused.
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "RUNNING,  PAUSED, RUNNING, ABORTED",
        "HELD,     PAUSED, HELD,    ABORTED",
        "PAUSED,   PAUSED, RUNNING, ABORTED",
        "STOPPED,  PAUSED, RUNNING, ABORTED",
        "FINISHED, -,      -,       -",
        "ABORTED,  -,      -,       ABORTED",
        "UNDOING,  -,      -,       ABORTED",
        "UNDONE,   -,      -,       -",
    })
    void peopleMoveIt(Name from, String paused, String resumed, String aborted) {
        RolloutState state = RolloutState.of(from, null);
        assertMove(state, RolloutState::pause, paused);
        assertMove(state, RolloutState::resume, resumed);
        assertMove(state, RolloutState::abort, aborted);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            nullValues = "-",
            value = {
                "RUNNING,  under way, RUNNING,  -",
                "RUNNING,  waiting,   HELD,     quorum",
                "RUNNING,  failing,   STOPPED,  'ring pilot: 2 of 4 machines failed; the limit is 1'",
                "RUNNING,  done,      FINISHED, -",
                "RUNNING,  given up,  FINISHED, 1 of 4 machines failed on every attempt",
                "HELD,     under way, RUNNING,  -",
                "HELD,     done,      FINISHED, -",
                "PAUSED,   failing,   PAUSED,   -",
                "PAUSED,   done,      FINISHED, -",
                "STOPPED,  under way, STOPPED,  why",
                "STOPPED,  done,      FINISHED, it was stopped and never resumed; machines count as done once they have a later update",
                "FINISHED, under way, FINISHED, why",
                "ABORTED,  done,      ABORTED,  why",
                "UNDOING,  failing,   UNDOING,  why",
                "UNDOING,  done,      UNDONE,   why",
                "UNDONE,   under way, UNDOING,  why",
            })
    void progressMovesIt(Name from, String progress, Name to, String reason) {
        RolloutProgress counts = progress(progress);
        RolloutState next = RolloutState.of(from, Message.english("why"))
                .next(
                        counts,
                        counts.breach(Policy.DEFAULT.with(PolicySetting.FAILURE_GATE, GATE), new int[0], 0, 0)
                                .orElse(null),
                        progress.equals("waiting") ? Message.english("quorum") : null);

        assertThat(next.name()).isEqualTo(to);
        assertThat(next.reason()).isEqualTo(reason);
    }

    @ParameterizedTest
    @EnumSource
    void aNameAndAReasonAreTheWholeState(Name name) {
        RolloutState state = RolloutState.of(name, Message.english("why"));

        assertThat(RolloutState.of(state.name(), state.message())).isEqualTo(state);
        assertThat(state.name()).isEqualTo(name);
    }

    private static void assertMove(RolloutState from, UnaryOperator<RolloutState> move, String to) {
        if (to.equals("-")) {
            assertThatThrownBy(() -> move.apply(from)).isInstanceOf(ActionRefused.class);
        } else {
            assertThat(move.apply(from).name()).isEqualTo(Name.valueOf(to));
        }
    }

    private static RolloutProgress progress(String words) {
        return switch (words) {
            case "under way", "waiting" -> progress(1, 1, 0);
            case "failing" -> progress(1, 2, 0);
            case "done" -> progress(4, 0, 0);
            case "given up" -> progress(3, 1, 1);
            default -> throw new IllegalArgumentException(words);
        };
    }

    private static RolloutProgress progress(int done, int failed, int givenUp) {
        return new RolloutProgress(
                List.of(new Ring(
                        0,
                        4,
                        done,
                        failed,
                        givenUp,
                        4 - done - givenUp,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        0)),
                List.of());
    }
}
