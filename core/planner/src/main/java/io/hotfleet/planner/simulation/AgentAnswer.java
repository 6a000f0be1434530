package io.hotfleet.planner.simulation;

import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a simulated agent reports, other than a success: mostly why it does not carry out a command.
///
/// @param offered what the update source offers instead
public record AgentAnswer(
        Outcome outcome,
        @Nullable String state,
        @Nullable ReportCode code,
        @Nullable List<String> offered) {
    public static final AgentAnswer STARTED = new AgentAnswer(Outcome.PROGRESS, "offered", null, null);
    public static final AgentAnswer RECONNECTED = new AgentAnswer(Outcome.RECONNECTED, null, null, null);
    public static final AgentAnswer DISK_FULL = deferred("the disk is full", ReportCode.DISK_FULL);
    public static final AgentAnswer BUSY = deferred("another installation is running", ReportCode.INSTALLER_BUSY);
    public static final AgentAnswer HALTED = deferred("a block, hold or freeze has stopped the command", null);
    public static final AgentAnswer WITHDRAWN = deferred("the command was withdrawn", ReportCode.WITHDRAWN);
    public static final AgentAnswer WINDOW_ENDED =
            deferred("the maintenance window ended during the installation", ReportCode.WINDOW_ENDED);
    public static final AgentAnswer INTERRUPTED = deferred("the machine went down during the installation", null);

    /// The longest state that a report may have.
    private static final int STATE_CHARACTERS_MAX = 255;

    /// The engine has refused the restart.
    public static AgentAnswer refused(String reason) {
        return deferred(reason.substring(0, Math.min(reason.length(), STATE_CHARACTERS_MAX)), null);
    }

    public static AgentAnswer deferred(String state, @Nullable ReportCode code) {
        return new AgentAnswer(Outcome.DEFERRED, state, code, null);
    }

    public static AgentAnswer failed(@Nullable String state) {
        return new AgentAnswer(Outcome.FAILED, state, null, null);
    }

    public static AgentAnswer notOffered(List<String> offered) {
        return new AgentAnswer(Outcome.DEFERRED, ReportMeaning.NOT_OFFERED, ReportCode.NOT_OFFERED, offered);
    }

    /// For a reason that every node of the cluster would give.
    public static AgentAnswer ofCluster(String reason) {
        return deferred(ReportMeaning.CLUSTER_NOT_READY + reason, null);
    }
}
