package io.hotfleet.api;

import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Reads the `detail` of a machine's report where no code accompanies it, as in a [RolloutFailure]. The phrases are
/// part of the agents' protocol.
///
/// @param code such as `stop-error`; simulated nodes start their details with one
/// @param rest what follows the code, after a colon or in parentheses; empty if nothing does
@NullMarked
public record UncodedDetail(String code, String rest) {
    private static final Pattern CODE_END = Pattern.compile(": | (?=\\()");
    private static final Map<String, String> PHRASES = Map.of(
            "stop error", "stop-error",
            "power loss", "power-loss",
            "health check failed", "health-check-failed",
            "a restart is pending", "a-restart-is-pending");

    public static UncodedDetail of(String detail) {
        String[] parts = CODE_END.split(detail, 2);
        return new UncodedDetail(PHRASES.getOrDefault(parts[0], parts[0]), parts.length > 1 ? parts[1] : "");
    }
}
