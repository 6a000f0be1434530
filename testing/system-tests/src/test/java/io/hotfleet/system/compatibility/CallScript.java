package io.hotfleet.system.compatibility;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.OwnStack;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;

/// The recorded calls of a release, and of each earlier one whose calls are all among them in the same order.
///
/// `calls.yaml` usually only grows, so each call is sent once, and its response is compared with every recording of it.
/// A release with a call that was later changed or removed gets a script of its own.
final class CallScript {
    private static final Duration LONGEST_ROUND = Duration.ofSeconds(30);

    /// The response to a write has these only until the next round. The reads after it are checked for them.
    private static final Pattern DETAIL_OF_A_WAIT = Pattern.compile("/waitingFor/(until|message/arguments\\[])");

    record Recording(Release release, Step step) {}

    /// The recordings of each call. The first one is sent.
    private final List<List<Recording>> calls = new ArrayList<>();

    private CallScript(Release release, List<Step> steps) {
        steps.forEach(step -> calls.add(new ArrayList<>(List.of(new Recording(release, step)))));
    }

    /// Scripts that together contain each step of each release once.
    static List<CallScript> covering(Map<Release, List<Step>> recorded) {
        List<Release> longestFirst = recorded.keySet().stream()
                .sorted(Comparator.comparing(
                        (Release release) -> recorded.get(release).size(), Comparator.reverseOrder()))
                .toList();
        List<CallScript> scripts = new ArrayList<>();
        for (Release release : longestFirst) {
            List<Step> steps = recorded.get(release);
            if (scripts.stream().noneMatch(script -> script.tryToInclude(release, steps))) {
                scripts.add(new CallScript(release, steps));
            }
        }
        return scripts;
    }

    List<List<Recording>> calls() {
        return calls;
    }

    private boolean tryToInclude(Release release, List<Step> steps) {
        List<List<Recording>> matches = new ArrayList<>();
        for (List<Recording> call : calls) {
            if (matches.size() < steps.size() && call.getFirst().step().sendsTheSameAs(steps.get(matches.size()))) {
                matches.add(call);
            }
        }
        if (matches.size() < steps.size()) {
            return false;
        }
        for (int i = 0; i < steps.size(); i++) {
            matches.get(i).add(new Recording(release, steps.get(i)));
        }
        return true;
    }

    /// Sends the calls, and returns what their responses lack, as the lines that `known-breaks.txt` would need.
    List<String> replay(Client client) throws IOException {
        List<String> differences = new ArrayList<>();
        for (List<Recording> call : calls) {
            Step step = call.getFirst().step();
            List<Recording> unmet = new ArrayList<>(call);
            List<String> missing = send(client, step, unmet);
            if (!missing.isEmpty() && differences.isEmpty() && step.isRead()) {
                missing = sendUntilNextRound(client, step, unmet);
            }
            differences.addAll(missing);
        }
        return differences;
    }

    /// Some fields appear only when the scheduler has seen the preceding write.
    private static List<String> sendUntilNextRound(Client client, Step read, List<Recording> unmet) throws IOException {
        try {
            return await().atMost(LONGEST_ROUND)
                    .pollInterval(OwnStack.POLL_INTERVAL)
                    .pollInSameThread()
                    .until(() -> send(client, read, unmet), List::isEmpty);
        } catch (ConditionTimeoutException e) {
            return send(client, read, unmet);
        }
    }

    /// Removes the recordings that the response matches from `unmet`, and returns what it lacks of the others.
    private static List<String> send(Client client, Step step, List<Recording> unmet) throws IOException {
        JsonNode response = client.run(step);
        List<String> differences = new ArrayList<>();
        for (Recording recording : List.copyOf(unmet)) {
            List<String> missing = recording.release().unlisted(missingFields(recording.step(), response));
            missing.forEach(line -> differences.add(recording.release() + " " + line));
            if (missing.isEmpty()) {
                unmet.remove(recording);
            }
        }
        return differences;
    }

    private static List<String> missingFields(Step step, JsonNode response) {
        Set<String> shape = Responses.shape(response, step.texts("same"));
        return step.texts("shape").stream()
                .filter(line -> !shape.contains(line))
                .filter(line -> step.isRead() || !DETAIL_OF_A_WAIT.matcher(line).find())
                .map(line -> "call: %s lacks %s; status %s".formatted(step.name(), line, response.path("status")))
                .toList();
    }
}
