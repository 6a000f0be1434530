package io.hotfleet.benchmarks.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.process.ProgressWait;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The scripts of a night's steps, which all succeed at once. Neither step is kept, so the night also has to undo them.
@NullMarked
final class NightScripts {
    private static final List<String> STEPS = List.of("snapshot", "downtime");

    /// The step runner's default `-ThrottleLimit`.
    private static final int HANDLERS = 8;

    /// What those finish in the five seconds between two of its exchanges, if each takes one second.
    private static final int RUNNER_ANSWERS = 5 * HANDLERS;

    /// One tick of the scheduler. A second round follows each that has had news.
    private static final Duration FOLLOWING_ROUND = Duration.ofMillis(500);

    private final LiveFleet fleet;
    private final Answers answers;
    private int answered;
    private long undone;

    enum Answers {
        NO_STEPS(""),
        AS_THE_RUNNER(" with two steps, answered as the step runner does"),
        ONE_BY_ONE(" with two steps, answered one by one");

        final String words;

        Answers(String words) {
            this.words = words;
        }
    }

    NightScripts(LiveFleet fleet, Answers answers) {
        this.fleet = fleet;
        this.answers = answers;
    }

    /// The end of the policy. Older builds refuse even an empty list.
    String policy() {
        return steps().isEmpty()
                ? ""
                : ", \"steps\": "
                        + steps().stream().map("{\"name\": \"%s\"}"::formatted).toList();
    }

    /// Whether each step of these commands has had its "afterwards".
    boolean haveUndone(int commands) {
        return undone >= (long) steps().size() * commands;
    }

    /// Answers all that is due, until nothing is left.
    ///
    /// @param settle waits for the scheduler
    void work(Runnable settle) {
        int before;
        do {
            before = answered;
            for (String step : steps()) {
                if (answers == Answers.ONE_BY_ONE) {
                    answerOneByOne(step, settle);
                } else {
                    answerAsTheRunner(step, settle);
                }
            }
        } while (answered > before);
    }

    /// The requests of `agent-windows/steps/lib/StepLoop.ps1`. Its five seconds are not waited out, but each batch gets
    /// the rounds that it would get in them.
    private void answerAsTheRunner(String step, Runnable settle) {
        List<JsonNode> batch = List.of();
        do {
            batch = fetch(step, 2 * HANDLERS + batch.size()).stream()
                    .limit(RUNNER_ANSWERS)
                    .toList();
            if (!batch.isEmpty()) {
                List<String> items = batch.stream().map(NightScripts::answer).toList();
                fleet.post("steps/%s/answers".formatted(step), "{\"items\": %s}".formatted(items));
                batch.forEach(this::count);
            }
            if (!batch.stream().allMatch(NightScripts::undoes)) {
                settle.run();
                ProgressWait.pause(FOLLOWING_ROUND);
            }
        } while (!batch.isEmpty());
    }

    private void answerOneByOne(String step, Runnable settle) {
        int before = answered;
        for (List<JsonNode> items = fetch(step, 100); !items.isEmpty(); items = fetch(step, 100)) {
            items.forEach(item -> answer(step, item));
            items.forEach(this::count);
        }
        if (answered > before) {
            settle.run();
        }
    }

    private List<JsonNode> fetch(String step, int limit) {
        return fleet.post("steps/%s/fetch?limit=%d".formatted(step, limit), "")
                .path("items")
                .valueStream()
                .toList();
    }

    private void count(JsonNode item) {
        answered++;
        undone += undoes(item) ? 1 : 0;
    }

    private static boolean undoes(JsonNode item) {
        return item.path("phase").asText().equals("afterwards");
    }

    private void answer(String step, JsonNode item) {
        String path = "api/v1/fleets/%s/steps/%s/items/%s/%s"
                .formatted(
                        fleet.id(),
                        step,
                        item.path("id").asText(),
                        item.path("phase").asText());
        LiveFleet.put(fleet.patch(), path, "{\"result\": \"done\", \"note\": %s}".formatted(item.path("id")));
    }

    private static String answer(JsonNode item) {
        return "{\"id\": %s, \"phase\": %s, \"result\": \"done\", \"note\": %1$s}"
                .formatted(item.path("id"), item.path("phase"));
    }

    private List<String> steps() {
        return answers == Answers.NO_STEPS ? List.of() : STEPS;
    }
}
