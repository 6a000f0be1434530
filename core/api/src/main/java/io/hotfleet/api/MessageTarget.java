package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// A mailbox or a Teams channel that gets a fleet's messages. It never contains a Workflows address.
///
/// @param host of the stored Workflows address
/// @param failingSince null if the latest attempt reached all recipients
/// @param pending messages that are still being tried, and `dead` those that are not
public record MessageTarget(
        String target,
        Settings settings,
        @Nullable String host,
        @Nullable Instant lastDelivered,
        @Nullable Instant failingSince,
        @Nullable String error,
        int pending,
        int dead) {

    public static final String EMAIL = "email";
    public static final String TEAMS = "teams";
    public static final List<String> EVENTS =
            List.of("hold", "finding", "failure", "not-back", "approval", "deadline", "restarts", "end", "summary");

    /// Those that a target for one application can get.
    public static final List<String> APPLICATION_EVENTS = List.of("restarts", "end");

    /// @param urlSecret the name of the file with the Workflows address
    /// @param restartsAt the time of day in `zone` at which the next 24 hours' restarts are announced
    /// @param application null for the whole fleet
    @Schema(name = "MessageSettings")
    public record Settings(
            String kind,
            List<String> to,
            @Nullable String urlSecret,
            String language,
            List<String> events,
            String zone,
            String restartsAt,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String application) {}

    /// @param error why the message did not reach all recipients
    @Schema(name = "TestMessageResult")
    public record TestResult(
            String target, boolean delivered, @Nullable String error) {}

    /// The recipients, or what may be shown of the address.
    public String destination() {
        return host != null ? host : Objects.requireNonNullElse(settings.urlSecret(), String.join(", ", settings.to()));
    }
}
