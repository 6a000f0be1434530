package io.hotfleet.planner.policy;

import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/// How many failures a rollout bears.
///
/// @param number most machines of a ring that may fail; null for any
/// @param sharePercent largest share of a ring's machines that may fail; null for any
public record FailureGate(
        @Schema(minimum = "0") Integer number,
        @Schema(minimum = "0", maximum = "100") Double sharePercent) {
    private static final double PERCENT = 100;

    /// What is exceeded, in words; empty if nothing is.
    public Optional<String> breach(int failed, int machines) {
        if (number != null && failed > number) {
            return Optional.of("%d of %d machines failed, at most %d may".formatted(failed, machines, number));
        }
        if (sharePercent != null && failed * PERCENT > sharePercent * machines) {
            return Optional.of(
                    "%d of %d machines failed, at most %s %% may".formatted(failed, machines, plain(sharePercent)));
        }
        return Optional.empty();
    }

    /// The most failures among so many machines that are no breach.
    public int bears(int machines) {
        int byShare = sharePercent == null ? machines : (int) (sharePercent * machines / PERCENT);
        return number == null ? byShare : Math.min(number, byShare);
    }

    private static String plain(double value) {
        return value == Math.rint(value) ? Long.toString((long) value) : Double.toString(value);
    }
}
