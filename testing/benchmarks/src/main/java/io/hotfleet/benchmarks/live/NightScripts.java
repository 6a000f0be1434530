package io.hotfleet.benchmarks.live;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The scripts of a night's steps, which all succeed at once. Neither step is kept, so the night also has to undo them.
@NullMarked
final class NightScripts {
    private static final List<String> STEPS = List.of("snapshot", "downtime");

    private final LiveFleet fleet;
    private final Answers answers;
    private int answered;
    private long undone;

    enum Answers {
        NO_STEPS(""),
        IN_BATCHES(" with two steps, answered in batches"),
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
                if (answerAll(step)) {
                    settle.run();
                }
            }
        } while (answered > before);
    }

    private boolean answerAll(String step) {
        int before = answered;
        JsonNode items;
        do {
            items = fleet.post("steps/%s/fetch?limit=100".formatted(step), "").path("items");
            if (answers == Answers.ONE_BY_ONE) {
                items.forEach(item -> answer(step, item));
            } else if (!items.isEmpty()) {
                List<String> batch =
                        items.valueStream().map(NightScripts::answer).toList();
                fleet.post("steps/%s/answers".formatted(step), "{\"items\": %s}".formatted(batch));
            }
            answered += items.size();
            undone += items.findValuesAsText("phase").stream()
                    .filter("afterwards"::equals)
                    .count();
        } while (!items.isEmpty());
        return answered > before;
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
