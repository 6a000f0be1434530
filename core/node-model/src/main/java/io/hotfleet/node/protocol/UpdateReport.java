package io.hotfleet.node.protocol;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.node.workflow.Journal.Cause;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A machine's report of its progress or of a command's result, with the counters of its memory.
///
/// @param seq counts the machine's reports from 1
/// @param at null for the time of the receipt
/// @param command 0 if it answers none
/// @param state the progress, or why the command failed or was deferred
/// @param vbs running, configured or off; null from a machine that is down
/// @param cause of a restart without a command, or of going OFFLINE
/// @param code what a PROGRESS report without a command means
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties("drainSeconds") // in the state files of cluster-node 0.3
public record UpdateReport(
        String machine,
        int seq,
        @Nullable Instant at,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long command,
        @Nullable String kb,
        Outcome outcome,
        @Nullable String state,
        int installSeconds,
        int downSeconds,
        @Nullable String vbs,
        int hooks,
        int patchKiB,
        int retainedKiB,
        @Nullable Cause cause,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
        List<OtherReport> others,

        @Nullable String code) {

    public UpdateReport(
            String machine,
            int seq,
            @Nullable Instant at,
            long command,
            @Nullable String kb,
            Outcome outcome,
            @Nullable String state,
            int installSeconds,
            int downSeconds,
            @Nullable String vbs,
            int hooks,
            int patchKiB,
            int retainedKiB,
            @Nullable Cause cause,
            @Nullable List<OtherReport> others) {
        this(
                machine,
                seq,
                at,
                command,
                kb,
                outcome,
                state,
                installSeconds,
                downSeconds,
                vbs,
                hooks,
                patchKiB,
                retainedKiB,
                cause,
                others,
                null);
    }

    /// A report that answers no command, and says nothing about the machine's memory.
    public static UpdateReport notice(
            String machine, int seq, Instant at, Outcome outcome, @Nullable Cause cause, @Nullable String code) {
        return new UpdateReport(machine, seq, at, 0, null, outcome, null, 0, 0, null, 0, 0, 0, cause, null, code);
    }

    public enum Outcome {
        INSTALLED,
        RESTARTED,
        FAILED,
        OFFLINE,
        ONLINE,
        PROGRESS,
        DEFERRED,
        RECONNECTED
    }

    public record OtherReport(String kb, String outcome) {}
}
