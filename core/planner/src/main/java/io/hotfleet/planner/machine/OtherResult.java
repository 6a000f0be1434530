package io.hotfleet.planner.machine;

import io.hotfleet.domain.message.WindowsError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How an attempt to install an other update ended.
///
/// @param state why it failed
@NullMarked
public record OtherResult(
        @Schema(required = true) String kb,
        @Schema(required = true) OtherOutcome outcome,
        @Nullable String state,

        @Schema(pattern = "^" + WindowsError.SYNTAX + "$") @Nullable
        String errorCode) {
    public OtherResult(String kb, OtherOutcome outcome, @Nullable String state) {
        this(kb, outcome, state, null);
    }

    public enum OtherOutcome {
        INSTALLED,
        FAILED,
        NOT_OFFERED,
        /// It was not tried, and stays missing.
        DEFERRED
    }

    public static List<OtherResult> allInstalled(Command command) {
        OtherResult[] results = new OtherResult[command.others().size()];
        Arrays.setAll(results, i -> new OtherResult(command.others().get(i), OtherOutcome.INSTALLED, null));
        return List.of(results);
    }

    /// Whether the report of a successful command names this update as installed.
    public static boolean isInstalled(NodeReport report, String kb) {
        return kb.equals(report.kb())
                || report.others().stream().anyMatch(one -> one.kb.equals(kb) && one.outcome == OtherOutcome.INSTALLED);
    }

    /// The results for all other updates of a command that has ended. Those that were not tried have none.
    public static List<OtherResult> of(Command answered, NodeReport report) {
        List<OtherResult> results = new ArrayList<>();
        boolean succeeded = report.outcome().installs();
        if (answered.isForOthers() && report.outcome() != NodeReport.Outcome.DEFERRED) {
            results.add(new OtherResult(
                    answered.kb(), succeeded ? OtherOutcome.INSTALLED : OtherOutcome.FAILED, report.state()));
        }
        for (String kb : answered.others()) {
            OtherResult result = succeeded ? new OtherResult(kb, OtherOutcome.FAILED, null) : null;
            for (int i = report.others().size() - 1; i >= 0; i--) {
                result =
                        report.others().get(i).kb().equals(kb) ? report.others().get(i) : result;
            }
            if (result != null && result.outcome() != OtherOutcome.DEFERRED) {
                results.add(result);
            }
        }
        return results;
    }
}
