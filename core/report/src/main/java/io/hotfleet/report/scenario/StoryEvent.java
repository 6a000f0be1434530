package io.hotfleet.report.scenario;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ScenarioText;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// One line of a small scenario's story.
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StoryEvent(
        @Schema(description = "What kind of event it is.") Kind kind,

        @Schema(description = "The beginning, in fleet time.")
        Instant from,

        @Schema(description = "The end, at the latest that of the scenario.")
        Instant to,

        @Schema(description = "The machines that it concerns.")
        List<String> machines,

        @Schema(description = "The event in English.") String text,

        @Schema(description = "The same as a code with arguments.")
        Message message,

        @Schema(description = "The cluster's votes in that minute, if a node or witness went down.") @Nullable
        Votes votes) {

    /// Events of the same minute are listed in this order, so that causes precede their effects.
    @Schema(name = "StoryEventKind")
    public enum Kind {
        HOTPATCH,
        /// A restart for an update, or a guest or witness that goes down with it.
        RESTART,
        /// A reconnect script has run.
        RECONNECT,
        /// A failure or a change that is no part of a normal patch night.
        DISTURBANCE,
        /// A cluster or group did not serve.
        OUTAGE
    }

    @Schema(name = "StoryVotes")
    public record Votes(
            @Schema(description = "The votes that were present.")
            int present,

            @Schema(description = "The votes that were assigned. Quorum needs more than half of them.")
            int total,

            @Schema(description = "Whether the witness had one of the present votes.")
            boolean witness) {}

    /// Whether a guest goes down with its host.
    public static boolean isOfGuest(StoryEvent event) {
        List<Object> parts = event.message().arguments();
        return event.message().is(ScenarioText.STORY_WITH_HOST)
                || (!parts.isEmpty()
                        && parts.getFirst() instanceof Message what
                        && what.is(ScenarioText.STORY_WITH_HOST));
    }

    boolean isUnderWayAt(Instant time) {
        return !time.isBefore(from) && !time.isAfter(to);
    }
}
