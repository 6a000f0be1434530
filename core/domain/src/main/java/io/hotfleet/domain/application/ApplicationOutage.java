package io.hotfleet.domain.application;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// A time in which an application does not serve. Both lists are in order of name.
public record ApplicationOutage(
        @Schema(description = "The application.") String application,

        @Schema(description = "The beginning, in fleet time.")
        Instant from,

        @Schema(description = "The end, in fleet time.") Instant to,

        @Schema(description = "The machines whose restart or failure causes it.")
        List<String> causes,

        @Schema(description = "The application's machines that keep running, but lack one that they need.")
        List<String> interrupted) {

    public long minutes() {
        return Duration.between(from, to).toMinutes();
    }
}
