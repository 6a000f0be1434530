package io.hotfleet.report.stress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StressText;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// What a stress test's report lacks, and why.
public record StressOmission(
        @Schema(
                description =
                        "The first part that is incomplete. The parts run in the listed order, and all later ones are missing.")
        Part from,

        @Schema(description = "Whether the time ran out. Otherwise, the request did not ask for more.")
        boolean outOfTime,

        @Schema(description = "What is missing, in English.")
        String text,

        @Schema(description = "The same as a code with arguments.")
        Message message) {
    /// In the order in which they run.
    @Schema(name = "StressPart")
    public enum Part {
        VERDICTS,
        REMEDIES,
        FAULTY_UPDATES,
        /// The pictures, and the scenarios with remedies.
        EVIDENCE
    }

    public static StressOmission of(Part from, boolean outOfTime) {
        StressText missing =
                switch (from) {
                    case VERDICTS -> StressText.STRESS_LACKS_VERDICTS;
                    case REMEDIES -> StressText.STRESS_LACKS_REMEDIES;
                    case FAULTY_UPDATES -> StressText.STRESS_LACKS_FAULTY;
                    case EVIDENCE -> StressText.STRESS_LACKS_EVIDENCE;
                };
        Message message = outOfTime ? StressText.STRESS_OUT_OF_TIME.of(missing.of()) : missing.of();
        return new StressOmission(from, outOfTime, message.toString(), message);
    }
}
