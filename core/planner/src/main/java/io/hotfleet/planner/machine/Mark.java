package io.hotfleet.planner.machine;

import java.util.Objects;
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
                HostOutage,
                AwaitedGuests,
                OpenRequest {

    int REASON_CHARACTERS_MAX = 200;

    /// The agent's words as one short line; empty without any.
    static String line(NodeReport report) {
        String text = Objects.toString(report.state(), "");
        return text.substring(0, Math.min(text.length(), REASON_CHARACTERS_MAX)).replaceAll("\\p{C}+", " ");
    }

    /// Whether an earlier mark is dropped when this one is added.
    boolean replaces(Mark earlier);

    enum Kind {
        STOP_ERROR,
        POWER_LOSS,
        UNEXPLAINED_RESTART,
        /// Somebody removed the update. It is not installed again.
        REMOVED,
        /// This cumulative update was removed, so the machine restarts for no older one.
        UNDONE,
        /// A command has removed the update. If the machine has it again, something else has brought it back.
        UNINSTALLED,
        /// The machine has signed off, and has not been seen since.
        DOWN,
        /// The machine has been silent for longer than it may be, even during a restart.
        SILENT,
        /// The machine runs, but has reported that it is no active node of its cluster.
        OUTSIDE_CLUSTER,
        /// Somebody has paused the node. It keeps its vote, but no role can move to it.
        PAUSED,
        /// The machine has reported progress, but no result yet.
        STARTED,
        /// A guest has taken the slot for its open command at this time, which was later than the command's.
        SLOT_TAKEN,
        /// An operator has accepted that a guest's command is overdue, so its host no longer waits for it.
        OVERRUN_ACCEPTED,
        /// The machine gave its last command back.
        DEFERRED,
        /// The update source offers a [#SUCCESSOR] in place of the update.
        SUPERSEDED,
        SUCCESSOR,
        /// The update source offers a KB that the catalogue lacked.
        UNKNOWN_OFFER,
        /// An operator has given up on an installation from which the machine has not come back.

        ABANDONED,
        /// The machine began to install the update, and stayed away for too long outside an outage.
        OVERDUE,
        /// It was [#OVERDUE], and came back without the update. That is not installed again.
        RETURNED_WITHOUT,
        /// The update counts as [#REMOVED] only because it was gone after the database was restored.
        FOUND_GONE,
        /// An outage has hit the machine. The time is that of its return, once it is back.
        OUTAGE,
        /// A power loss or unexplained restart that an outage explains, or that has lapsed.
        EXCUSED_RESTART,
        /// The last power loss or unexplained restart was not the first with this update.
        REPEATED_RESTART,
        /// Its own trouble has cost the machine at least half a window since its last update.
        MISSED_WINDOW,
        /// The post-script has been failing since this time, after the update.
        POST_SCRIPT_FAILED,
        /// The same for the health script or the check of clustered roles.
        CHECK_FAILED,
        /// One of those two has lasted for [Marks#CHECK_MINUTES].
        STILL_FAILING,
        /// At least half of the virtual machines that ran before the host's restart have stayed off.
        GUESTS_OFF,
        /// It is [#OUTSIDE_CLUSTER], and may yet report a restart that explains this.
        LEAVING_CLUSTER,
        /// It has lost its Cluster service with the update, and nothing has explained that.
        LEFT_CLUSTER,
        LEFT_CLUSTER_AGAIN,
        /// It was returned to a snapshot soon after the update.
        REVERTED,
        /// A round drops this, unless the machine is a pilot. That also becomes [#RETURNED_WITHOUT].
        REVERTED_AGAIN,
        /// Since this time, only holds that let rings continue have kept an update from it.
        ON_HOLD,
        /// Such holds have ended, and have cost it a window.
        WINDOW_HELD,
        /// An operator has chosen this cumulative update in place of its month's hotpatch.
        CUMULATIVE_CHOSEN,
        /// The same by an expedite, with which the choice ends.
        CUMULATIVE_EXPEDITED;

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
