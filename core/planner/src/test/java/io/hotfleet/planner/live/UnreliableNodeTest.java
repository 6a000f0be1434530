package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A cluster node whose clock is wrong, or that dies with its command.
class UnreliableNodeTest extends FleetStory {
    @Test
    void aLateNodeWhoseClockIsBehindDoesNotShortenTheSoak() {
        create("'clusterSoakMinutes': 120");
        cluster("c", 2);
        settle();
        Command command = command("c-1");
        settle(SOAK);

        fleet.report(
                new NodeReport(
                        command.machine(),
                        1,
                        command.at() + 2,
                        command.id(),
                        HOTPATCH,
                        Outcome.INSTALLED,
                        null,
                        0,
                        60,
                        0,
                        null),
                true);

        settle(Duration.ZERO);
        settle(Duration.ofMinutes(119));
        assertThat(open()).isEmpty();
        settle(Duration.ofMinutes(1));
        assertThat(open()).containsExactly("c-2 " + HOTPATCH);
    }

    @ParameterizedTest
    @CsvSource({"accept, 600", "skip, 600", "accept all, 600", "accept,", "skip,"})
    void anOperatorFreesTheClusterOfADeadNode(String action, Integer heartbeats) {
        heartbeatSeconds = heartbeats;
        Command lost = startOnFirstNode();
        silent.add("c-1");
        settle(Duration.ofDays(1));

        switch (action) {
            case "accept" -> steer(FEBRUARY).accept(List.of("c-1"));
            case "skip" -> steer(FEBRUARY).skip(List.of("c-1"));
            default -> steer(FEBRUARY).accept(List.of());
        }

        if (heartbeats != null) {
            // Only heartbeats show that the node has not come back, which has stopped the rollout.
            steer(FEBRUARY).resume();
        }
        assertThat(slot("c-2", "cau")).as("a restart beside it").isIn("NODE_DOWN", "WITHDRAWN_COMMAND");
        settle();
        assertThat(open()).containsExactly("c-2 " + HOTPATCH);
        assertThat(counts(FEBRUARY).accepted()).isEqualTo(heartbeats == null ? 0 : 1);
        answer(lost, Outcome.INSTALLED, null, null);
        assertThat(node("c-1").kb()).isEqualTo(HOTPATCH);
    }

    @Test
    void aSlowNodeThatIsUpKeepsItsCommand() {
        Command slow = startOnFirstNode();
        settle(Duration.ofDays(1));

        steer(FEBRUARY).skip(List.of("c-1"));
        settle();

        assertThat(fleet.feed(0)).containsExactly(slow);
    }

    private Command startOnFirstNode() {
        create();
        cluster("c", 3);
        settle();
        assertThat(slot("c-1", "agent")).isEqualTo("GRANTED");
        answer("c-1", Outcome.PROGRESS, "installing");
        return command("c-1");
    }
}
