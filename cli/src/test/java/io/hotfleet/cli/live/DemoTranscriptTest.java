package io.hotfleet.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.hotfleet.api.RolloutView;
import io.hotfleet.cli.connection.Responses;
import java.util.List;
import org.junit.jupiter.api.Test;

class DemoTranscriptTest {
    @Test
    void aChangeOfAnEarlierRolloutIsPrintedUnderItsOwnHeading() {
        DemoTranscript transcript = new DemoTranscript();
        transcript.newLines(List.of(rollout("hotpatch", "RUNNING"), rollout("cumulative", "RUNNING")));

        List<String> undoing =
                transcript.newLines(List.of(rollout("hotpatch", "UNDOING"), rollout("cumulative", "HELD")));
        List<String> undone =
                transcript.newLines(List.of(rollout("hotpatch", "UNDONE"), rollout("cumulative", "RUNNING")));

        assertThat(undoing).hasSize(3).startsWith("", "hotpatch, continued");
        assertThat(undone).singleElement().asString().contains("undone");
    }

    private static RolloutView rollout(String id, String state) {
        return Responses.read(
                JsonNodeFactory.instance
                        .objectNode()
                        .put("id", id)
                        .put("state", state)
                        .put("changed", "2026-11-11T08:00:00Z"),
                RolloutView.class);
    }
}
