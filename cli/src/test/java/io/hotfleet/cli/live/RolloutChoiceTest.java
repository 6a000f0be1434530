package io.hotfleet.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.RolloutView;
import io.hotfleet.cli.connection.Responses;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which rollout a command means, and which exit code it has.
class RolloutChoiceTest {
    private static final String MONTH = "2026-11-windows-server-2025";
    private static final String FIX = MONTH + "-KB5138318";

    @ParameterizedTest
    @CsvSource({"2026-11-windows-server-2025, 1", "2026-11, 2", "kb5138318, 1", "5131077, 1", "2026-1, 0"})
    void nameIsAnIdAMonthOrAKb(String name, int matches) {
        assertThat(new RolloutChoice.Chosen(null, name).among(november("FINISHED", "RUNNING"), all -> all))
                .hasSize(matches);
    }

    @Test
    void statusShowsTheActiveRolloutsOrElseTheNewest() {
        assertThat(RolloutChoice.ids(RolloutChoice.current(november("PAUSED", "FINISHED"))))
                .containsExactly(MONTH);
        assertThat(RolloutChoice.ids(RolloutChoice.current(november("UNDONE", "FINISHED"))))
                .containsExactly(FIX);
    }

    @ParameterizedTest
    @CsvSource({"FINISHED, 0, 2, FAILED", "FINISHED, 1, 1, UNFINISHED", "UNDONE, 0, 2, UNFINISHED"})
    void anActiveProductDoesNotHideTheHarmOfAnother(String state, int accepted, int shown, RolloutResult result) {
        ObjectNode crashed = LiveCommand.object()
                .put("id", "2026-11-windows-server-2022")
                .put("product", "windows-server-2022")
                .put("appeared", "2026-11-10T18:00:00Z")
                .put("state", state)
                .put("unhealthy", 1)
                .put("accepted", accepted);

        List<RolloutView> found = RolloutChoice.currentOrHarmful(
                List.of(Responses.read(crashed, RolloutView.class), rollout(MONTH, "HELD", "KB5131077", "10")));

        assertThat(found).hasSize(shown);
        assertThat(RolloutResult.of(found)).isEqualTo(result);
    }

    @Test
    void undoDoesNotPickTheRunningFixByItself() {
        RolloutCommand.Undo undo = new RolloutCommand.Undo();

        assertThat(undo.candidates(november("FINISHED", "RUNNING"))).hasSize(2);
        assertThat(RolloutChoice.ids(undo.candidates(november("STOPPED", "RUNNING"))))
                .containsExactly(MONTH);
    }

    @ParameterizedTest
    @CsvSource({
        "FINISHED FINISHED, 0, 0",
        "FINISHED, 1, 3",
        "FINISHED STOPPED, 0, 3",
        "ABORTED RUNNING, 0, 3",
        "FINISHED PAUSED, 0, 4",
        "UNDOING, 0, 4",
        "FINISHED UNDONE, 1, 3",
        "FINISHED UNDONE, 0, 5"
    })
    void worstResultIsTheExitCode(String states, int failed, int exitCode) {
        List<RolloutView> rollouts = Stream.of(states.split(" "))
                .map(state -> Responses.read(
                        LiveCommand.object().put("state", state).put("failed", failed), RolloutView.class))
                .toList();

        assertThat(RolloutResult.of(rollouts).exitCode()).isEqualTo(exitCode);
    }

    @Test
    void aCumulativeUpdateNamesItsOwnRolloutAndDoesNotHideTheUndo() {
        String kb = "KB5131080";
        List<RolloutView> all =
                List.of(rollout(MONTH, "UNDONE", kb, "10"), rollout(MONTH + "-" + kb, "FINISHED", kb, "10"));

        assertThat(new RolloutChoice.Chosen(null, kb).among(all, any -> any)).containsExactly(all.getLast());
        assertThat(RolloutResult.of(RolloutChoice.current(all))).isEqualTo(RolloutResult.UNDONE);
    }

    private static List<RolloutView> november(String month, String fix) {
        return List.of(rollout(MONTH, month, "KB5131077", "10"), rollout(FIX, fix, "KB5138318", "25"));
    }

    private static RolloutView rollout(String id, String state, String kb, String day) {
        ObjectNode rollout = LiveCommand.object()
                .put("id", id)
                .put("kb", id.endsWith(kb) ? kb : null)
                .put("state", state)
                .put("month", "2026-11")
                .put("product", "windows-server-2025")
                .put("appeared", "2026-11-" + day + "T18:00:00Z");
        rollout.putArray("updates").addObject().put("kb", kb).put("hotpatch", true);
        return Responses.read(rollout, RolloutView.class);
    }
}
