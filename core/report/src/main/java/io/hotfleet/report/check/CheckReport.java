package io.hotfleet.report.check;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Finding;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.eligibility.Target;
import io.hotfleet.domain.message.Message;
import io.hotfleet.report.rehearsal.Report;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Who can hotpatch at one instant, and what to do for the others: the result of `check`, without a calendar.
///
/// @param at the instant asked for, ISO 8601 in UTC
/// @param catalogueEnds the last month that the catalogue knows, by product
/// @param diagnostics the warnings as data
/// @param inputs what became of each file: one line each
/// @param inputMessages the codes of those lines; empty in a report of an earlier version
/// @param machines every machine, in the fleet's order
/// @param leftOut what was named and is counted nowhere; absent where there is nothing
public record CheckReport(
        String fleet,
        String at,
        int servers,
        int clusters,
        Map<String, String> catalogueEnds,
        Report.Eligibility eligibility,
        List<Report.WorkItem> workList,
        List<String> warnings,
        List<Diagnostic> diagnostics,
        List<String> inputs,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Message> inputMessages,
        List<MachineLine> machines,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LeftOut> leftOut) {
    public CheckReport {
        inputMessages = inputMessages == null ? List.of() : inputMessages;
        leftOut = leftOut == null ? List.of() : leftOut;
        catalogueEnds = Collections.unmodifiableMap(new TreeMap<>(catalogueEnds));
    }

    public boolean hasRings() {
        return !machines.isEmpty() && machines.getFirst().ring() != null;
    }

    /// @param name a machine's; a file's where nobody knows of which machine it was to tell
    public record LeftOut(
            String name,
            String why,
            @JsonInclude(JsonInclude.Include.NON_NULL) Diagnostic cause) {}

    /// @param cluster absent for a stand-alone machine
    /// @param build as it was measured, with its revision where that is told; absent where no file tells it
    /// @param status ELIGIBLE | BLOCKED | UNKNOWN
    /// @param gates every gate that does not pass, in order
    /// @param remedies what opens them, in the order of the gates, each once
    /// @param findings for the script and the workbook, which list the steps of every machine; not in JSON
    /// @param ring absent if the fleet has only one
    /// @param related whether it hosts a cluster's witness or is in a never-together group; for the script
    public record MachineLine(
            String name,
            @JsonInclude(JsonInclude.Include.NON_NULL) String cluster,
            String product,
            String status,
            List<String> gates,
            List<String> remedies,
            @JsonInclude(JsonInclude.Include.NON_NULL) String build,
            @JsonIgnore List<Finding> findings,
            @JsonIgnore Target target,
            @JsonIgnore boolean related,
            @JsonInclude(JsonInclude.Include.NON_NULL) String ring,
            @JsonInclude(JsonInclude.Include.NON_NULL) String patchGroup) {
        public MachineLine {
            findings = findings == null ? List.of() : findings;
            target = target == null ? Target.of(name, null) : target;
        }

        /// The findings without those that repeat a remedy.
        public List<Finding> work() {
            Set<Remedy> seen = EnumSet.noneOf(Remedy.class);
            return findings.stream().filter(one -> seen.add(one.remedy())).toList();
        }

        public MachineLine(
                String name,
                String cluster,
                String product,
                String status,
                List<String> gates,
                List<String> remedies,
                String build) {
            this(name, cluster, product, status, gates, remedies, build, null, null, false, null, null);
        }
    }
}
