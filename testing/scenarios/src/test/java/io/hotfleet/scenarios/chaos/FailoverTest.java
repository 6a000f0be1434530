package io.hotfleet.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.hotfleet.scenarios.chaos.SimulatedFleet.NodeState;
import io.hotfleet.scenarios.suite.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailoverTest {
    private static final NodeState HOTPATCHED = node(0, "tcpip.sys");
    private static final NodeState RESTARTED = node(1);
    private static final Map<String, NodeState> UNDISTURBED = Map.of("a", HOTPATCHED, "b", RESTARTED);

    @Test
    void equalRunsPass() {
        assertThat(broken(UNDISTURBED, UNDISTURBED)).isEmpty();
    }

    @Test
    void secondRestartFails() {
        assertThat(broken(UNDISTURBED, Map.of("a", HOTPATCHED, "b", node(2)))).contains("no node restarts twice");
    }

    @Test
    void missingHookOrNodeFails() {
        for (var actual : List.of(Map.of("a", node(0), "b", RESTARTED), Map.of("a", HOTPATCHED))) {
            assertThat(broken(UNDISTURBED, actual)).singleElement().asString().contains("hooks and patch memory");
        }
    }

    @Test
    void monthWithoutHooksProvesNothing() {
        assertThat(broken(Map.of("b", RESTARTED), Map.of("b", RESTARTED)))
                .containsExactly("the month has both hotpatches and restarts");
    }

    private static List<String> broken(Map<String, NodeState> expected, Map<String, NodeState> actual) {
        Outcome outcome = new Outcome(Failover.NAME, Duration.ZERO, List.of());
        Failover.judge(outcome, expected, actual);
        return outcome.show()
                .lines()
                .filter(line -> line.contains("BROKEN"))
                .map(line -> line.replace("BROKEN", "").strip())
                .toList();
    }

    private static NodeState node(int restarts, String... hooked) {
        JsonNode none = JsonNodeFactory.instance.objectNode();
        var hooks = JsonNodeFactory.instance.arrayNode();
        Stream.of(hooked).forEach(hooks::add);
        return new NodeState(restarts, none, none, hooks, none, none);
    }
}
