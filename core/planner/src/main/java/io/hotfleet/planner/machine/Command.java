package io.hotfleet.planner.machine;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.message.InterruptionText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import java.util.List;
import java.util.stream.Stream;

/// One node's whole cycle: drain, install, restart, resume, failback.
///
/// @param id the fleet's cursor; 0 until it is assigned
/// @param at not before this minute
/// @param kb null for a fix
/// @param contents null unless it installs
/// @param drainRoles clustered roles to move away first
/// @param others further updates to install after `kb`, before the restart
/// @param withheld the minutes from `at` that its steps may take at most; 0 once the agent may see it
public record Command(
        long id,
        int machine,
        long at,
        Action action,
        String kb,
        Contents contents,
        boolean restart,
        int drainRoles,
        Reason reason,
        List<String> others,
        int withheld) {

    public static final int OTHERS_MAX = 20;

    private static final int SECONDS_A_MINUTE = 60;

    /// How long a reconnect script and the checks after it may take.
    public static final int RECONNECT_MINUTES = 20;

    public Command(
            long id,
            int machine,
            long at,
            Action action,
            String kb,
            Contents contents,
            boolean restart,
            int drainRoles,
            Reason reason) {
        this(id, machine, at, action, kb, contents, restart, drainRoles, reason, List.of());
    }

    public Command(
            long id,
            int machine,
            long at,
            Action action,
            String kb,
            Contents contents,
            boolean restart,
            int drainRoles,
            Reason reason,
            List<String> others) {
        this(id, machine, at, action, kb, contents, restart, drainRoles, reason, others, 0);
    }

    public enum Action {
        INSTALL,
        FIX,
        /// Remove the update `kb` and restart.
        UNINSTALL,
        /// Run the reconnect script, and change nothing else.
        RECONNECT;

        /// What messages call this action on an update.
        public String label(String kb) {
            return switch (this) {
                case INSTALL -> kb;
                case UNINSTALL -> "REMOVAL";
                case FIX, RECONNECT -> name();
            };
        }
    }

    /// Which package is installed.
    public enum Contents {
        HOTPATCH,
        CUMULATIVE
    }

    public static Command reconnect(int machine, long minute) {
        return new Command(0, machine, minute, Action.RECONNECT, null, null, false, 0, Reason.Due.RECONNECT);
    }

    public boolean reconnects() {
        return action == Action.RECONNECT;
    }

    /// What the command is about, for use in a sentence.
    public Message subject() {
        if (reconnects()) {
            return InterruptionText.RECONNECTION.of();
        }
        if (reason == Reason.Due.REQUESTED) {
            return WaitText.REQUESTED_RESTART.of();
        }
        return kb == null ? WaitText.RESTART_FOR_FIXES.of() : Message.verbatim(kb);
    }

    /// The minute by which even a slow machine has carried it out.
    public long expectedEnd(Assumptions assumed) {
        if (reconnects()) {
            return at + RECONNECT_MINUTES;
        }
        long seconds = assumed.longestSeconds(assumed.cumulativeInstall(), restart, drainRoles)
                + (others.isEmpty() ? 0 : assumed.furtherInstall().longestSeconds());
        return at + withheld + Math.ceilDiv(seconds, SECONDS_A_MINUTE);
    }

    public Command numbered(long cursor) {
        return new Command(cursor, machine, at, action, kb, contents, restart, drainRoles, reason, others, withheld);
    }

    /// Whether it waits for its steps. It keeps its turn meanwhile, but no agent has seen it.
    public boolean isWithheld() {
        return withheld > 0;
    }

    /// @param until the minute by which its steps have ended in any case
    public Command withheldUntil(long until) {
        int minutes = (int) Math.max(1, until - at);
        return new Command(id, machine, at, action, kb, contents, restart, drainRoles, reason, others, minutes);
    }

    /// Its time begins anew. It also needs a new id, because agents read the feed from their last one.
    public Command deliveredAt(long minute) {
        return new Command(0, machine, minute, action, kb, contents, restart, drainRoles, reason, others);
    }

    /// Whether the machine may be down because of it.
    public boolean mayHaveRestarted() {
        return restart && !isWithheld();
    }

    /// Whether the agent of a machine in this state is shown the command. A late report for a withdrawn command may
    /// have made its replacement needless. The leader withdraws that in its next round, but the agent may ask
    /// first.
    public boolean isNeeded(String installed, Node.Fix fix, Marks marks) {
        if (isWithheld()) {
            return false;
        }
        return switch (action) {
            case INSTALL ->
                !kb.equals(installed) && !marks.others().hasInstalled(kb) && !marks.has(Mark.Kind.RETURNED_WITHOUT, kb);
            case UNINSTALL -> kb.equals(installed);
            case RECONNECT -> Interruption.anyIs(Interruption.State.OWED, marks);
            case FIX ->
                reason == Reason.Due.REQUESTED
                        ? marks.awaitsRequestedRestart() || marks.has(Mark.Kind.STARTED)
                        : fix != Node.Fix.DONE;
        };
    }

    /// Whether it installs only other updates.
    public boolean isForOthers() {
        return reason == Reason.Due.OTHER_UPDATES;
    }

    /// Every update that it installs.
    public List<String> kbs() {
        return action == Action.INSTALL
                ? Stream.concat(Stream.of(kb), others.stream()).toList()
                : List.of();
    }

    /// The other updates among them.
    public List<String> otherKbs() {
        return isForOthers() ? kbs() : others;
    }
}
