package io.hotfleet.report.scenario;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.application.ApplicationOutage;
import io.hotfleet.domain.message.Message;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// What happened in a scenario, and whether that meets its expectations.
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ScenarioVerdict(
        @Schema(description = "The scenario's simulated fleet.")
        String fleet,

        @Schema(description = "The number of this run. A later run has a higher one.")
        long run,

        @Schema(description = "Whether the scenario has reached its end.")
        boolean finished,

        @Schema(description = "Whether every expectation was met and every event happened. Absent until the end.")
        @Nullable
        Boolean passed,

        @Schema(description = "The fleet time at which the scenario begins.")
        Instant from,

        @Schema(description = "The fleet time at which the scenario ends.")
        Instant to,

        @Schema(description = "The fleet time that the scenario has reached.")
        Instant at,

        @Schema(description = "The time zone in which to show times.", examples = "Europe/Berlin")
        String zone,

        @Schema(description = "The seed of the simulated durations.")
        long seed,

        @Schema(description = "The number of machines.") int machines,

        @Schema(description = "Each figure by its name, such as `quorumLosses`. Empty until the end.")
        Map<String, Long> figures,

        @Schema(description = "The upper limits that the file sets for figures.")
        Map<String, Long> expect,

        @Schema(description = "The exceeded limits, and the events that never happened.")
        List<Finding> failures,

        @Schema(description = "What else affects the result, such as a change by hand or a stopped rollout.")
        List<Finding> notes,

        @Schema(description = "What each cluster went through. Empty until the end.")
        List<ClusterTimeline> clusters,

        @Schema(description = "What happened, in order of time. Empty until the end, and for more than 12 machines.")
        List<StoryEvent> story,

        @Schema(
                description =
                        "Each machine's final state. Empty until the end, in memory, and for more than 12 machines.")
        List<NodeAtEnd> nodes,

        @Schema(description = "The outages of applications, in order of time. Absent if there are none.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<ApplicationOutage> outages) {

    /// The verdicts of 0.6.0 and earlier have neither a story nor nodes.
    public ScenarioVerdict {
        story = Objects.requireNonNullElse(story, List.of());
        nodes = Objects.requireNonNullElse(nodes, List.of());
        outages = Objects.requireNonNullElse(outages, List.of());
    }

    /// A failure or a note.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "ScenarioFinding")
    public record Finding(
            @Schema(description = "The figure that it concerns, if any.") @Nullable
            String figure,

            @Schema(description = "When it happened, in fleet time.") @Nullable
            Instant at,

            @Schema(description = "The machines that it concerns.")
            List<String> machines,

            @Schema(description = "The finding in English.") String text,

            @Schema(description = "The same as a code with arguments.")
            Message message,

            @Schema(description = "The message together with its causes, as in the text; absent if it has none.")
            @Nullable
            Message explanation) {
        public Finding explained(Message withCauses) {
            return withCauses.equals(message)
                    ? this
                    : new Finding(figure, at, machines, withCauses.toString(), message, withCauses);
        }

        public static Finding of(
                @Nullable String figure, @Nullable Instant at, List<String> machines, Message message) {
            return new Finding(figure, at, machines, message.toString(), message, null);
        }
    }
}
