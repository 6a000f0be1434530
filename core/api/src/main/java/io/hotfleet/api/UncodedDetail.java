package io.hotfleet.api;

import io.hotfleet.planner.machine.RestartCause;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads the `detail` of a machine's report where no code accompanies it: in rows that earlier versions stored, and in
/// a [RolloutFailure]. The phrases here were released, so the list neither changes nor grows.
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

    /// The cause of a restart without a command.
    public static RestartCause cause(@Nullable String detail) {
        return switch (detail) {
            case "stop error" -> RestartCause.STOP_ERROR;
            case "power loss" -> RestartCause.POWER_LOSS;
            case null, default -> RestartCause.UNKNOWN;
        };
    }
}
