package io.hotfleet.system.compatibility;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.OwnStack;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;

/// Sends the recorded calls of a release again.
record CallScript(Client client, Breaks breaks) {
    private static final Duration LONGEST_ROUND = Duration.ofSeconds(30);

    /// The response to a write has these only until the next round. The reads after it are checked for them.
    private static final Pattern DETAIL_OF_A_WAIT = Pattern.compile("/waitingFor/(until|message/arguments\\[])");

    /// The response to a write has this. A later read has it only until a round changes the state again.
    private static final String AUTHOR_OF_A_STATE = "/changedBy";

    /// Returns what the responses lack, as the lines that `breaks.txt` would need.
    List<String> replay(List<Step> steps) {
        List<String> differences = new ArrayList<>();
        for (Step step : steps) {
            List<String> missing = send(step);
            if (!missing.isEmpty() && differences.isEmpty() && step.isRead()) {
                missing = sendUntilNextRound(step);
            }
            differences.addAll(missing);
        }
        return differences;
    }

    /// Some fields appear only when the scheduler has seen the preceding write.
    private List<String> sendUntilNextRound(Step read) {
        try {
            return await().atMost(LONGEST_ROUND)
                    .pollInterval(OwnStack.POLL_INTERVAL)
                    .pollInSameThread()
                    .until(() -> send(read), List::isEmpty);
        } catch (ConditionTimeoutException e) {
            return send(read);
        }
    }

    private List<String> send(Step step) {
        return breaks.withoutStep(missingFields(step, client.run(step)));
    }

    private static List<String> missingFields(Step step, JsonNode response) {
        Set<String> shape = Responses.shape(response, step.texts("same"));
        boolean isWrite = step.json().has("call") && !step.isRead();
        return step.texts("shape").stream()
                .filter(line -> !shape.contains(line))
                .filter(line -> step.isRead() || !DETAIL_OF_A_WAIT.matcher(line).find())
                .filter(line -> isWrite || !line.contains(AUTHOR_OF_A_STATE))
                .map(line -> "call: %s lacks %s; status %s".formatted(step.name(), line, response.path("status")))
                .toList();
    }
}
