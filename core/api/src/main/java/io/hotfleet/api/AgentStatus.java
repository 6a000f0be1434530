package io.hotfleet.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// What an agent last reported about itself.
///
/// @param mode `PATCH` or `REPORT_ONLY`
/// @param observes whether it sends health signals
/// @param reconnectScript whether it has a script that reconnects its application
/// @param selfTest null until it has run
public record AgentStatus(
        String version,
        String mode,
        boolean observes,
        boolean reconnectScript,
        @Nullable SelfTest selfTest) {

    public record SelfTest(
            int passed, int failed, int skipped, List<FailedCheck> failures, List<FailedCheck> warnings) {
        public SelfTest {
            warnings = warnings == null ? List.of() : warnings;
        }
    }

    public record FailedCheck(String check, String detail) {}

    public boolean reportsOnly() {
        return mode.equals("REPORT_ONLY");
    }

    /// The first failed check of the self-test, with its detail.
    public @Nullable String firstFailure() {
        if (selfTest == null || selfTest.failures().isEmpty()) {
            return null;
        }
        FailedCheck first = selfTest.failures().getFirst();
        return first.check() + ": " + first.detail();
    }

    public boolean failsSelfTest() {
        return selfTest != null && selfTest.failed() > 0;
    }
}
