package io.hotfleet.planner.machine;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a report's `state` means. Decisions use this, and the text is for people.
///
/// @param code null if the state has none
/// @param build the machine's build, such as `26100.1742`, with the codes PRESENT and UNINSTALLED
/// @param installer the program that Windows names for an installation without a command
@NullMarked
public record ReportMeaning(
        @Nullable ReportCode code,
        @Nullable String build,
        @Nullable String installer) {
    public static final String BUILD_SYNTAX = "[0-9]{1,6}\\.[0-9]{1,6}";

    /// Starts the text of a failed health check.
    public static final String UNHEALTHY = "health check failed: ";

    /// Starts the text for an update that is not offered.
    public static final String NOT_OFFERED = "not offered by the update source";

    /// Starts the text for an update that can never be removed.
    public static final String NOT_REMOVABLE = "not removable; ";

    /// Starts the text for a command that any node of the cluster would have returned.
    public static final String CLUSTER_NOT_READY = "the cluster is not ready: ";

    /// The text of a PROGRESS report with which an agent states what it is, from a machine that is in its cluster
    /// or has none.
    public static final String REPORTING = "reporting";

    /// The same from a node whose Cluster service has stopped.
    public static final String OUTSIDE_CLUSTER = "reporting; outside its cluster";

    /// The same from a node that somebody else has paused.
    public static final String PAUSED = "reporting; paused";

    /// The Windows agents of all releases send these without a code.
    private static final Pattern CLUSTER_FAULT = Pattern.compile(
            "node \\S+ is (Down|Joining)|the witness .+ is not online|virtual disk .+ is being repaired");

    /// How the Windows agents of all releases begin the text of a failed health script or role check.
    private static final Pattern OWN_CHECK =
            Pattern.compile("the health script |the role .+ was (partly )?online before the drain");

    private static final ReportMeaning NONE = new ReportMeaning(null, null);
    private static final Pattern WITH_BUILD = Pattern.compile("(.*); build (" + BUILD_SYNTAX + ")");

    /// The names are stored.
    public enum ReportCode {
        HEALTH_CHECK_FAILED,
        NOT_OFFERED,
        /// The report's `kb` was removed.
        UNINSTALLED,
        /// The report's `kb` is what remains after a newer update was removed.
        ROLLED_BACK,
        /// The report's `kb` was running when the machine restarted without a command.
        UNPROMPTED_RESTART,
        /// The report states what the machine has.
        PRESENT,
        /// The same, and the machine has restarted for its fixes.
        PRESENT_AND_FIXED,
        RESTART_PENDING,
        INSTALLER_BUSY,
        COMMAND_OUTDATED,
        NEEDS_RESTART,
        NOT_IN_EFFECT,
        SOURCE_UNREACHABLE,
        DISK_FULL,
        DRAIN_FAILED,
        /// Windows can never remove the report's `kb`.
        NOT_REMOVABLE,
        /// The machine must not restart without the administrator's script.
        SCRIPT_REQUIRED,
        /// An operation before the installer has passed its deadline.
        TIMED_OUT,
        /// Any other trouble before the installer changed anything.
        PREPARATION_FAILED,
        /// The machine was down until the report's time, for `downSeconds` if that is known. Like the next two, this is
        /// sent as PROGRESS and changes only the outage figures.
        WAS_DOWN,
        /// The witness of the machine's cluster has failed.
        WITNESS_OFFLINE,
        WITNESS_ONLINE,
        /// How an OFFLINE report is stored that a later report has overtaken. The machine was back within
        /// `downSeconds`.
        OVERTAKEN_OFFLINE,
        /// The same for an ONLINE report.
        OVERTAKEN_ONLINE,
        /// Another node or the witness is down, or the storage pool resynchronises.
        CLUSTER_NOT_READY,
        /// The agent returns its command because Hotfleet has withdrawn it. That is no trouble of the machine.
        WITHDRAWN,
        /// A host cannot list its virtual machines, so it is unknown what its restart would take down.
        GUESTS_UNKNOWN,
        /// The update is installed, but the window was over before its restart.
        WINDOW_ENDED,
        /// Windows has refused the update, because the server lacks Extended Security Updates.
        LICENCE_REFUSED
    }

    public ReportMeaning(@Nullable ReportCode code, @Nullable String build) {
        this(code, build, null);
    }

    /// Whether the text says that the machine is in its cluster, or has none.
    public static boolean isInCluster(@Nullable String state) {
        return REPORTING.equals(state) || PAUSED.equals(state);
    }

    /// @param code the stored name; null for none
    public static ReportMeaning ofCode(@Nullable String code) {
        return code == null ? NONE : new ReportMeaning(ReportCode.valueOf(code), null);
    }

    /// Reads the text of a report without a code. These texts are part of the protocol, and never change.
    public static ReportMeaning ofText(@Nullable String state) {
        if (state == null) {
            return NONE;
        }
        if (state.contains("; build ")) {
            Matcher parts = WITH_BUILD.matcher(state);
            if (parts.matches()) {
                return new ReportMeaning(codeOf(parts.group(1)), parts.group(2));
            }
        }
        return new ReportMeaning(codeOf(state), null);
    }

    private static @Nullable ReportCode codeOf(String state) {
        return switch (state) {
            case "present" -> ReportCode.PRESENT;
            case "present; fixed" -> ReportCode.PRESENT_AND_FIXED;
            case "rolled-back" -> ReportCode.ROLLED_BACK;
            case "restarted without a command" -> ReportCode.UNPROMPTED_RESTART;
            case "uninstalled" -> ReportCode.UNINSTALLED;
            default -> prefixed(state);
        };
    }

    private static @Nullable ReportCode prefixed(String state) {
        if (state.startsWith(UNHEALTHY)) {
            return ReportCode.HEALTH_CHECK_FAILED;
        }
        if (state.startsWith(CLUSTER_NOT_READY) || CLUSTER_FAULT.matcher(state).matches()) {
            return ReportCode.CLUSTER_NOT_READY;
        }
        if (state.startsWith(NOT_REMOVABLE)) {
            return ReportCode.NOT_REMOVABLE;
        }
        if (state.startsWith(NOT_OFFERED)) {
            return ReportCode.NOT_OFFERED;
        }
        return state.startsWith("uninstalled;") ? ReportCode.UNINSTALLED : null;
    }

    public @Nullable String codeName() {
        return code == null ? null : code.name();
    }

    static Mark.@Nullable Kind ownCheck(String state) {
        String problem = state.startsWith(UNHEALTHY) ? state.substring(UNHEALTHY.length()) : state;
        if (problem.startsWith("the post-script ")) {
            return Mark.Kind.POST_SCRIPT_FAILED;
        }
        return OWN_CHECK.matcher(problem).lookingAt() ? Mark.Kind.CHECK_FAILED : null;
    }
}
