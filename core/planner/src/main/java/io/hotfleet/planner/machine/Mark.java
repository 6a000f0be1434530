package io.hotfleet.planner.machine;

import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One entry of a machine's [Marks]. Times are the fleet's minutes, and the names of the enum constants are stored.
@NullMarked
public sealed interface Mark
        permits Mark.Event,
                Mark.UnknownBuild,
                Mark.LostCommand,
                Mark.Deferrals,
                Mark.ReportOnly,
                Mark.NotRemovable,
                Mark.Unordered,
                Mark.Ruled,
                Mark.RequestResult,
                Mark.ClaimTurn,
                Mark.ReconnectScript,
                HostOutage,
                Interruption,
                AwaitedGuests,
                StepDelay,
                StepSkip,
                OpenRequest {

    int REASON_CHARACTERS_MAX = 200;

    /// The agent's words as one short line; empty without any.
    static String line(NodeReport report) {
        String text = Objects.toString(report.state(), "");
        return text.substring(0, Math.min(text.length(), REASON_CHARACTERS_MAX)).replaceAll("\\p{C}+", " ");
    }

    /// Whether an earlier mark is dropped when this one is added.
    boolean replaces(Mark earlier);

    default boolean endsWith(MarkEnd end) {
        return switch (this) {
            case Event event -> event.kind().ends.contains(end);
            case LostCommand lost -> end == MarkEnd.ANSWER;
            case Deferrals series -> end == MarkEnd.NEXT_UPDATE || end == MarkEnd.REPORT;
            case NotRemovable refusal -> end == MarkEnd.NEXT_UPDATE;
            case Unordered arrival -> end == MarkEnd.NEXT_UPDATE;
            case UnknownBuild build -> end == MarkEnd.REPORT;
            case ReportOnly mode -> end == MarkEnd.REPORT;
            case Ruled ruled -> end == MarkEnd.DECISION;
            case OpenRequest request -> end == MarkEnd.REQUEST;
            case RequestResult result -> end == MarkEnd.REQUEST;
            case ClaimTurn turn -> end == MarkEnd.REVIEW;
            case HostOutage outage -> end == MarkEnd.REVIEW;
            case ReconnectScript script -> end == MarkEnd.REPORT;
            case Interruption interruption -> end == MarkEnd.REPORT;
            case AwaitedGuests awaited -> end == MarkEnd.REVIEW;
            case StepDelay delay -> end == MarkEnd.REVIEW || end == MarkEnd.NEXT_UPDATE;
            case StepSkip skip -> end == MarkEnd.REVIEW || end == MarkEnd.NEXT_UPDATE;
        };
    }

    enum Kind {
        STOP_ERROR(MarkEnd.DECISION),
        POWER_LOSS(MarkEnd.REVIEW, MarkEnd.DECISION),
        UNEXPLAINED_RESTART(MarkEnd.REVIEW, MarkEnd.DECISION),
        /// Somebody removed the update. It is not installed again.
        REMOVED(MarkEnd.ITS_UPDATE, MarkEnd.OFFER),
        /// This cumulative update was removed, so the machine restarts for no older one.
        UNDONE(MarkEnd.REPORT, MarkEnd.DECISION),
        /// An undo has removed the update. If the machine has it again, something else has brought it back.
        UNINSTALLED(MarkEnd.DECISION),
        /// The machine has signed off, and has not been seen since.
        DOWN(MarkEnd.CONTACT),
        /// The machine has been silent for longer than it may be, even during a restart.
        SILENT(MarkEnd.CONTACT),
        /// The machine runs, but has reported that it is no active node of its cluster.
        OUTSIDE_CLUSTER(MarkEnd.MEMBERSHIP, MarkEnd.NO_CLUSTER),
        /// Somebody has paused the node. It keeps its vote, but no role can move to it.
        PAUSED(MarkEnd.MEMBERSHIP),
        /// The machine has reported progress, but no result yet.
        STARTED(MarkEnd.ANSWER, MarkEnd.COMMAND),
        /// A guest has taken the slot for its open command at this time, which was later than the command's.
        SLOT_TAKEN(MarkEnd.ANSWER, MarkEnd.COMMAND),
        /// An operator has accepted that a guest's command is overdue, so its host no longer waits for it.
        OVERRUN_ACCEPTED(MarkEnd.ANSWER, MarkEnd.COMMAND),
        /// The machine gave its last command back.
        DEFERRED(MarkEnd.ANSWER),
        /// The update source offers a [#SUCCESSOR] in place of the update.
        SUPERSEDED(MarkEnd.NEXT_UPDATE, MarkEnd.OFFER),
        SUCCESSOR(MarkEnd.NEXT_UPDATE),
        /// The update source offers this hotpatch, while it is unknown whether the machine is eligible.
        HOTPATCH_OFFERED(MarkEnd.NEXT_UPDATE),
        /// The update source offers this cumulative update, but not the hotpatch of its month.
        ONLY_CUMULATIVE_OFFERED(MarkEnd.NEXT_UPDATE),
        /// The update source offers a KB that the catalogue lacked.
        UNKNOWN_OFFER(MarkEnd.NEXT_UPDATE),
        /// Windows has refused the update, because the server lacks Extended Security Updates.
        LICENCE_REFUSED(MarkEnd.NEXT_UPDATE, MarkEnd.OFFER),
        /// An operator has given up on an installation from which the machine has not come back.
        ABANDONED(MarkEnd.CONTACT),
        /// The machine began to install the update, and stayed away for too long outside an outage.
        OVERDUE(MarkEnd.ANSWER, MarkEnd.ITS_UPDATE, MarkEnd.REPORT),
        /// It was [#OVERDUE], and came back without the update. That is not installed again.
        RETURNED_WITHOUT(MarkEnd.ITS_UPDATE, MarkEnd.OFFER),
        /// The update counts as [#REMOVED] only because it was gone after the database was restored.
        FOUND_GONE(MarkEnd.ITS_UPDATE),
        /// An outage has hit the machine. The time is that of its return, once it is back.
        OUTAGE(MarkEnd.REVIEW),
        /// A power loss or unexplained restart that an outage explains, or that has lapsed.
        EXCUSED_RESTART(MarkEnd.NEXT_UPDATE),
        /// The last power loss or unexplained restart was not the first with this update.
        REPEATED_RESTART(MarkEnd.DECISION),
        /// Its own trouble has cost the machine at least half a window since its last update.
        MISSED_WINDOW(MarkEnd.NEXT_UPDATE),
        /// The window closed on the installation that was commanded at this time, and the agent had not begun it.
        UNANSWERED(MarkEnd.ANSWER, MarkEnd.NEXT_UPDATE),
        /// The command to reconnect from this time was withdrawn. Its script may be running, so the partners wait.
        RECONNECT_WITHDRAWN(MarkEnd.REPORT, MarkEnd.REVIEW),
        /// The post-script has been failing since this time, after the update.
        POST_SCRIPT_FAILED(MarkEnd.PASSED_CHECK),
        /// The same for the health script or the check of clustered roles.
        CHECK_FAILED(MarkEnd.PASSED_CHECK),
        /// One of those two has lasted for [Marks#CHECK_MINUTES].
        STILL_FAILING(MarkEnd.PASSED_CHECK),
        /// At least half of the virtual machines that ran before the host's restart have stayed off.
        GUESTS_OFF(MarkEnd.REVIEW, MarkEnd.DECISION),
        /// It is [#OUTSIDE_CLUSTER], and may yet report a restart that explains this.
        LEAVING_CLUSTER(MarkEnd.REPORT, MarkEnd.REVIEW, MarkEnd.NO_CLUSTER),
        /// It has lost its Cluster service with the update, and nothing has explained that.
        LEFT_CLUSTER(MarkEnd.NEXT_UPDATE, MarkEnd.NO_CLUSTER),
        LEFT_CLUSTER_AGAIN(MarkEnd.DECISION),
        /// It was returned to a snapshot soon after the update.
        REVERTED(MarkEnd.REPORT, MarkEnd.OFFER),
        /// A round drops this, unless the machine is a pilot. That also becomes [#RETURNED_WITHOUT].
        REVERTED_AGAIN(MarkEnd.ITS_UPDATE, MarkEnd.OFFER),
        /// Since this time, only holds that let rings continue have kept an update from it.
        ON_HOLD(MarkEnd.REVIEW, MarkEnd.NEXT_UPDATE),
        /// Such holds have ended, and have cost it a window.
        WINDOW_HELD(MarkEnd.REVIEW, MarkEnd.NEXT_UPDATE),
        /// An operator has chosen this cumulative update in place of its month's hotpatch.
        CUMULATIVE_CHOSEN(MarkEnd.REVIEW),
        /// The same by an expedite, with which the choice ends.
        CUMULATIVE_EXPEDITED(MarkEnd.REVIEW);

        @SuppressWarnings("ImmutableEnumChecker") // It is never changed.
        private final Set<MarkEnd> ends;

        Kind(MarkEnd end, MarkEnd... others) {
            this.ends = EnumSet.of(end, others);
        }

        public boolean isCrash() {
            return this == STOP_ERROR || this == POWER_LOSS || this == UNEXPLAINED_RESTART;
        }
    }

    /// An operator's decision about a machine in one rollout.
    enum Ruling {
        /// The evidence before this mark no longer counts.
        ACCEPTED,
        /// The machine's ring does not wait for it.
        EXCUSED,
        /// The machine does not get the rollout's update.
        SKIPPED,
        /// Its failed installations do not count for the gate.
        TOLERATED
    }

    /// Something that happened while the machine was running, installing or being offered an update.
    ///
    /// @param kb null for a plain restart, and if the machine's update is unknown
    /// @param soon whether it happened within [Marks#WATCH_MINUTES] of an installation
    record Event(Kind kind, @Nullable String kb, long at, boolean soon) implements Mark {
        @Override
        public boolean replaces(Mark earlier) {
            return earlier instanceof Event other
                    && other.kind == kind
                    && Objects.equals(other.kb, kb)
                    && other.soon == soon;
        }
    }

    /// The machine has stated an update that the catalogue could not identify.
    ///
    /// @param build such as `26100.1742`; null if it stated only a KB
    record UnknownBuild(@Nullable String build, @Nullable String kb, long at, boolean soon) implements Mark {
        @Override
        public boolean replaces(Mark earlier) {
            return earlier instanceof UnknownBuild;
        }
    }

    /// An operator has given up on the machine's last command. As after a deferral, its peers go first.
    record LostCommand(Command.Action action, long at, boolean soon) implements Mark {
        @Override
        public boolean replaces(Mark earlier) {
            return earlier instanceof LostCommand;
        }
    }

    /// The commands that the machine has given back since it last carried one out or got another update.
    ///
    /// @param code of the last one; null if its agent sent none
    /// @param reason the agent's words for the last one, as one line; empty without any
    record Deferrals(ReportMeaning.@Nullable ReportCode code, String reason, long first, long last, int times)
            implements Mark {

        public static Deferrals after(@Nullable Deferrals before, NodeReport report) {

            return new Deferrals(
                    report.meaning().code(),
                    line(report),
                    before == null ? report.at() : before.first,
                    report.at(),
                    before == null ? 1 : before.times + 1);
        }

        @Override
        public boolean replaces(Mark earlier) {
            return earlier instanceof Deferrals;
        }
    }

    /// The machine's agent has stated that it carries out no commands.
    ///
    /// @param at 0 if that was before Hotfleet recorded the time
    record ReportOnly(long at) implements Mark {
        @Override
        public boolean replaces(Mark earlier) {
            return earlier instanceof ReportOnly;
        }
    }

    /// The machine's agent has stated that it has a reconnect script.
    record ReconnectScript() implements Mark {

        @Override
        public boolean replaces(Mark earlier) {
            return earlier instanceof ReconnectScript;
        }
    }

    /// Windows cannot remove the update that the machine has.
    record NotRemovable(String reason, long at) implements Mark {
        @Override
        public boolean replaces(Mark earlier) {
            return earlier instanceof NotRemovable;
        }
    }

    /// The machine got the update that it has without a command or a slot.
    ///
    /// @param installer as Windows names it; empty if it does not
    record Unordered(String installer, long at) implements Mark {
        @Override
        public boolean replaces(Mark earlier) {
            return earlier instanceof Unordered;
        }
    }

    record Ruled(Ruling ruling, String rollout, long at) implements Mark {
        @Override
        public boolean replaces(Mark earlier) {
            return earlier instanceof Ruled other && other.ruling == ruling && other.rollout.equals(rollout);
        }
    }

    /// A report has ended an [OpenRequest]. The next round stores the result with the request.
    record RequestResult(String id, boolean succeeded) implements Mark {
        @Override
        public boolean replaces(Mark earlier) {
            return equals(earlier);
        }
    }

    /// The declared nodes of the cluster that the machine claims wait for its restart, or have done so for this update.
    ///
    /// @param subject identifies the turn, and is only compared
    record ClaimTurn(String subject, long until) implements Mark {
        @Override
        public boolean replaces(Mark earlier) {
            return earlier instanceof ClaimTurn other && other.subject.equals(subject);
        }
    }
}
