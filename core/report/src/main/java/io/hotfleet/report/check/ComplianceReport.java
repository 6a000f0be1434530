package io.hotfleet.report.check;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.message.Message;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Whether each machine has the newest month's security updates, by hotpatch or by cumulative update: for scanners.
///
/// @param at the instant asked for, ISO 8601 in UTC
/// @param suffices what is enough then, by product
/// @param warnings what a person should know of the files
/// @param diagnostics the warnings as data
/// @param inputs what became of each file: one line each
/// @param machines every machine, in the fleet's order, then what was named and could not be judged
public record ComplianceReport(
        String fleet,
        String at,
        Map<String, Needed> suffices,
        List<String> warnings,
        List<Diagnostic> diagnostics,
        List<String> inputs,
        @JsonIgnore List<Message> inputMessages,
        List<Line> machines) {
    public ComplianceReport {
        inputMessages = inputMessages == null ? List.of() : inputMessages;
        suffices = Collections.unmodifiableMap(new TreeMap<>(suffices));
    }

    public boolean hasRings() {
        return !machines.isEmpty() && machines.getFirst().ring() != null;
    }

    /// Whether a machine has what is enough.
    public enum State {
        SUFFICES,
        MISSING,
        UNKNOWN
    }

    /// @param overtaken whether a later month has appeared that the catalogue does not know
    /// @param hotpatch absent in the month of a baseline, and for products without hotpatches
    public record Needed(
            String month,
            boolean overtaken,
            @JsonInclude(JsonInclude.Include.NON_NULL) Suffices hotpatch,
            @JsonInclude(JsonInclude.Include.NON_NULL) Suffices cumulative) {}

    /// @param build such as `26100.7092`; absent where nobody tells it
    public record Suffices(
            String kb,
            @JsonInclude(JsonInclude.Include.NON_NULL) String build) {}

    /// @param name a file's where nobody knows of which machine it was to tell
    /// @param product absent where the machine could not be judged at all
    /// @param kb the newest one that a file lists and the catalogue knows; absent where there is none
    /// @param build as it was measured; absent where no file tells it
    /// @param ring absent if the fleet has only one
    /// @param why absent where the answer needs no reason
    /// @param message the code of `why`, or else `exclusion` if the machine could not be judged; not in JSON
    public record Line(
            String name,
            @JsonInclude(JsonInclude.Include.NON_NULL) String cluster,
            @JsonInclude(JsonInclude.Include.NON_NULL) String product,
            @JsonInclude(JsonInclude.Include.NON_NULL) String kb,
            @JsonInclude(JsonInclude.Include.NON_NULL) String build,
            State state,
            @JsonInclude(JsonInclude.Include.NON_NULL) String why,
            @JsonInclude(JsonInclude.Include.NON_NULL) String ring,
            @JsonInclude(JsonInclude.Include.NON_NULL) String patchGroup,
            @JsonIgnore Message message,
            @JsonIgnore Diagnostic exclusion) {}
}
