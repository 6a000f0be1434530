package io.hotfleet.report.monthly;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.ServerState;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.message.Message;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What happened in a live fleet from one Patch Tuesday to the next. Times are those of the fleet's clock.
///
/// Final reports are stored as JSON, so a field that is added later must be optional.
///
/// @param to the next Patch Tuesday, or the present if that is earlier
/// @param closed whether the report is final
/// @param closesAt the earliest time at which it becomes final
/// @param recordedSince the upgrade before which approvers and exceptions were not recorded, if it affects this month
/// @param exceptionsOmitted the number of exceptions beyond the limit of the list
/// @param restartsSaved the servers that got a hotpatch and did not restart; null in the reports of earlier versions
/// @param leftOut the servers that the fleet's tables list and leave out, whose state is unknown
/// @param outages of applications, the earliest first
@NullMarked
public record MonthlyReport(
        String fleet,
        YearMonth month,
        Instant from,
        Instant to,
        boolean closed,
        Instant closesAt,
        boolean simulated,
        @Nullable Instant recordedSince,
        List<MonthlyMachine> machines,
        List<MonthlyRecord> approvals,
        List<MonthlyRecord> exceptions,
        int exceptionsOmitted,
        List<MonthlyCve> cves,
        @Nullable Integer restartsSaved,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> leftOut,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MonthlyStep> steps,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MonthlyOutage> outages) {
    public MonthlyReport {
        leftOut = Objects.requireNonNullElse(leftOut, List.of());
        steps = Objects.requireNonNullElse(steps, List.of());
        outages = Objects.requireNonNullElse(outages, List.of());
    }

    /// One step of a command that reached its machine.
    ///
    /// @param result as the step's script has answered, or `unanswered` or `skipped`
    /// @param note the script's; of a skip, who asked for it
    /// @param undone when its clean-up was done or skipped; null if that is owed, or if there is nothing to undo
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MonthlyStep(
            String machine,
            String step,
            @Nullable String kb,
            Instant at,
            String result,
            String note,
            boolean owed,
            @Nullable Instant undone) {}

    /// An outage of an application.
    ///
    /// @param to when all that the application needs served again; it may have been down for longer
    /// @param confirmed by when it served again for certain, because its interrupted servers had restarted or
    ///     reconnected; null if that is unknown
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MonthlyOutage(
            String application,
            Instant from,
            Instant to,
            @Nullable Instant confirmed,
            List<String> causes,
            List<String> interrupted) {}

    /// A month for which there is a report.
    ///
    /// @param machines of the final report, or else of the fleet now
    public record ReportedMonth(YearMonth month, boolean closed, int machines) {}

    /// Whether a machine had the month's Windows security update at the end.
    public enum MonthlyState {
        MISSING,
        UNKNOWN,
        PATCHED
    }

    /// @param kb its Windows update at the end
    /// @param confirmed false if the machine has never reported, so that `kb` comes from the inventory
    /// @param restarts for any reason
    /// @param cvesClosed null if unknown
    /// @param exceptions the first of those that concerned it, as positions in the report's list, from 1
    /// @param joined set if it was registered during the month, as `left` if it was removed
    /// @param cause why it was not patched at the end; null if it was, or if that was not recorded
    /// @param standing its state now; null once the month has ended
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MonthlyMachine(
            String name,
            @Nullable String cluster,
            @Nullable String ring,

            String product,
            MonthlyState state,
            @Nullable String kb,
            boolean confirmed,
            MonthlyExposure exposure,
            int restarts,
            List<MonthlyEvent> events,
            MonthlyMissing missing,
            @Nullable Integer cvesClosed,
            List<Integer> exceptions,
            @Nullable Instant joined,
            @Nullable Instant left,
            @Nullable String patchGroup,
            @Nullable Exposure cause,
            @Nullable ServerStatus standing) {
        /// As the console shows it. Nothing is planned or installing any more in a month that has ended.
        public ServerStatus shownStatus() {
            if (standing != null) {
                return standing;
            }
            ServerState ended =
                    switch (state) {
                        case PATCHED -> ServerState.PROTECTED;
                        case UNKNOWN -> ServerState.UNKNOWN;
                        case MISSING -> lackingState();
                    };
            boolean crashed = events.stream().anyMatch(event -> event.kind() == MonthlyEventKind.STOP_ERROR);
            return ServerStatus.ofProtection(ended.name(), cause)
                    .withHarm(crashed ? MonthlyEventKind.STOP_ERROR.name() : null);
        }

        private ServerState lackingState() {
            if (cause != null && cause.is(Exposure.ExposureCause.FAILED)) {
                return ServerState.FAILED;
            }
            return missing.windows().isEmpty() ? ServerState.NO_UPDATE : ServerState.WAITING;
        }
    }

    /// @param patchedAt since when it has had the month's update without interruption; null if it lacks it or that is
    /// unknown
    /// @param days without the update, from its release; null if unknown
    /// @param atMost whether the times are upper bounds, because an installation was not observed
    /// @param due the first deadline that it missed, or else that of the month's Windows update
    /// @param late whether it lacked any security update after its deadline; null if unknown or without a deadline
    /// @param otherDays of this month without one of the other security updates; null if unknown
    /// @param overdue the updates whose deadlines it missed
    /// @param lapseMinutes without an earlier update that was removed after its deadline; null if there were none
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MonthlyExposure(
            @Nullable Instant patchedAt,
            @Nullable Double days,
            boolean atMost,
            @Nullable Instant due,
            @Nullable Boolean late,
            @Nullable Double otherDays,
            List<String> overdue,
            @Nullable Long lapseMinutes) {}

    /// @param windows the month's updates, of which one suffices
    /// @param since the first month whose update it lacks
    /// @param others other security updates that its source offered, including superseded ones of .NET
    /// @param searched whether it has reported a search since the month began; otherwise `others` may be incomplete
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MonthlyMissing(
            List<String> windows,
            @Nullable YearMonth since,
            List<String> outOfBand,
            List<String> others,
            boolean searched) {}

    /// @param commanded whether Hotfleet ordered it
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MonthlyEvent(
            Instant at, MonthlyEventKind kind, @Nullable String kb, boolean restart, boolean commanded) {}

    public enum MonthlyEventKind {
        INSTALLED,
        REMOVED,
        FAILED,
        /// The agent found another update than expected, for example after a snapshot was restored.
        FOUND,
        RESTARTED,
        STOP_ERROR,
        POWER_LOSS
    }

    /// An approval, a ticket or an exception. Ring, cluster, role, application and machine narrow it.
    ///
    /// @param subject a hold's name, a KB or a rollout; empty for the pause of the fleet
    /// @param by null for the policy and for automatic decisions; empty if unknown
    /// @param text the reason, an approval's reference, or a ticket's number
    /// @param until the planned end, in real time
    /// @param ended null if it was still in effect at the end of the report
    /// @param exceptMachine a machine that a hold did not cover
    /// @param message the end of `text` in each language, if Hotfleet wrote it
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MonthlyRecord(
            MonthlyRecordKind kind,
            String subject,
            @Nullable String ring,
            @Nullable String cluster,
            @Nullable String role,
            @Nullable String machine,
            @Nullable String by,
            @Nullable String text,
            Instant since,
            @Nullable Instant until,
            @Nullable Instant ended,
            @Nullable String exceptMachine,
            @Nullable String application,
            @Nullable Message message) {

        /// Whether the subject is a monthly or out-of-band rollout of the product.
        public boolean concerns(String product) {
            return subject.endsWith("-" + product) || subject.contains("-" + product + "-KB");
        }
    }

    /// The names are stored.
    public enum MonthlyRecordKind {
        APPROVAL,
        TICKET,
        HOLD,
        FLEET_PAUSED,
        BLOCK,
        GLOBAL_BLOCK,
        EXCLUSION,
        SKIP,
        ACCEPTED,
        ROLLOUT_EXPEDITED,
        ROLLOUT_PAUSED,
        ROLLOUT_STOPPED,
        ROLLOUT_ABORTED,
        ROLLOUT_UNDONE,
        UPDATE_REQUESTED,
        RESTART_REQUESTED,
        UNDO_REQUESTED
    }

    /// @param exploited whether CISA lists it; null if that catalogue had not been imported
    /// @param closedBy the installed updates that contain its fix
    /// @param closed the number of machines on which it was closed during the month
    /// @param open the number of machines that lack an update of the month that lists it
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MonthlyCve(String cve, @Nullable Boolean exploited, List<String> closedBy, int closed, int open) {}
}
