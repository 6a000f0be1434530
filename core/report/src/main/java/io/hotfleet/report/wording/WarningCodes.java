package io.hotfleet.report.wording;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Finds the diagnostic behind each English warning of a report, which an earlier release may have stored.
@NullMarked
public final class WarningCodes {
    /// The released templates that have since been reworded.
    private static final Map<DiagnosticCode, String> FORMER_TEMPLATES = Map.of(
            DiagnosticCode.PRODUCT_UNSUPPORTED,
            "Excluded because {version} does not support hotpatching: {machines}",
            DiagnosticCode.WITNESS_ON_OTHER_CLUSTER,
            "{cluster}: the witness share on {host} is served by the cluster {otherCluster}, so the nodes of both "
                    + "clusters restart one at a time; quorum margins and rehearsals assume that the share is always "
                    + "available",
            DiagnosticCode.GROUP_MEMBERS_EXCLUDED,
            "{group}: these members are not in the fleet, so Hotfleet cannot keep their restarts apart from "
                    + "those of the others: {machines}",
            DiagnosticCode.WINDOW_COLUMN_UNREAD,
            "The column \"{heading}\" looks like part of a maintenance window, but is not used. Map the parts with "
                    + "--column windowDay=, windowStart=, windowEnd=, windowLength= and zone=, or write the whole "
                    + "window in one column: {machines}");

    private WarningCodes() {}

    public static Map<String, Diagnostic> byEnglish(List<Diagnostic> diagnostics) {
        Map<String, Diagnostic> coded = new HashMap<>();
        for (Diagnostic diagnostic : diagnostics) {
            coded.put(diagnostic.message(), diagnostic);
            String template = diagnostic.code().template();
            String former = FORMER_TEMPLATES.get(diagnostic.code());
            if (former != null) {
                coded.put(diagnostic.message(text -> text.equals(template) ? former : text), diagnostic);
            }
        }
        return coded;
    }
}
