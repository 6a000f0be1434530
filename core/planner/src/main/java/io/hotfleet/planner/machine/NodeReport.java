package io.hotfleet.planner.machine;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Node.Memory;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What one machine said, its names resolved.
///
/// @param at the end of what it tells of
/// @param command 0 where it answers none
/// @param memory null where it tells nothing of it
/// @param state a workflow state, of PROGRESS; why not, of FAILED and DEFERRED; null else
/// @param cause of an outage without a command; null if the agent gave none
/// @param offered the KBs that a complete search offered in place of the commanded one; null without such a search
/// @param others the results for the command's further updates
public record NodeReport(
        int machine,
        int seq,
        long at,
        long command,
        String kb,
        Outcome outcome,
        String state,
        int drainSeconds,
        int installSeconds,
        int downSeconds,
        Memory memory,
        RestartCause cause,
        List<String> offered,
        List<OtherResult> others,
        ReportMeaning meaning) {
    private static final int SECONDS_A_MINUTE = 60;

    public NodeReport(
            int machine,
            int seq,
            long at,
            long command,
            String kb,
            Outcome outcome,
            String state,
            int drainSeconds,
            int installSeconds,
            int downSeconds,
            Memory memory,
            RestartCause cause,
            List<String> offered) {
        this(
                machine,
                seq,
                at,
                command,
                kb,
                outcome,
                state,
                drainSeconds,
                installSeconds,
                downSeconds,
                memory,
                cause,
                offered,
                List.of(),
                ReportMeaning.ofText(state));
    }

    public NodeReport(
            int machine,
            int seq,
            long at,
            long command,
            String kb,
            Outcome outcome,
            String state,
            int drain,
            int install,
            int down,
            Memory memory) {
        this(machine, seq, at, command, kb, outcome, state, drain, install, down, memory, null, null);
    }

    public boolean is(ReportCode code) {
        return meaning.code() == code;
    }

    /// Whether it returns a command at Hotfleet's own request. Unlike other deferrals, that leaves no trace.
    public boolean confirmsWithdrawal() {
        return outcome == Outcome.DEFERRED && is(ReportCode.WITHDRAWN);
    }

    /// Whether the machine restarted without a command and without a change of its updates. The `kb` is then the
    /// update that was running, even if it has been removed since.
    public boolean isBareRestart() {
        return command == 0
                && outcome == Outcome.RESTARTED
                && (is(ReportCode.UNPROMPTED_RESTART) || (kb == null && cause != null));
    }

    /// The state as the history shows it: a crash is named by its cause.
    public String detail() {
        if (cause == null || !isBareRestart()) {
            return state;
        }
        return switch (cause) {
            case STOP_ERROR -> "stop error";
            case POWER_LOSS -> "power loss";
            case CLEAN, UNKNOWN -> state;
        };
    }

    public NodeReport with(List<OtherResult> results) {
        return results.equals(others) ? this : copy(at, results);
    }

    /// The same times and figures with another result, and without the details of the first one.
    public NodeReport restated(long command, Outcome outcome, String state, ReportMeaning meaning) {
        return new NodeReport(
                machine,
                seq,
                at,
                command,
                kb,
                outcome,
                state,
                drainSeconds,
                installSeconds,
                downSeconds,
                memory,
                null,
                null,
                List.of(),
                meaning);
    }

    public boolean isCrash() {
        return cause == RestartCause.STOP_ERROR || cause == RestartCause.POWER_LOSS;
    }

    /// For how many minutes up to `at` the machine is known to have been down. Of an outage with an unknown beginning,
    /// that is its last minute.
    public int downMinutes() {
        int minutes = Math.ceilDiv(downSeconds, SECONDS_A_MINUTE);
        if (is(ReportCode.WAS_DOWN)) {
            return Math.max(1, minutes);
        }
        return outcome.installs() || outcome == Outcome.FAILED ? minutes : 0;
    }

    /// Whether it says that the machine went down, came back, or was down.
    public boolean concernsAvailability() {
        return outcome == Outcome.OFFLINE
                || outcome == Outcome.ONLINE
                || downMinutes() > 0
                || is(ReportCode.OVERTAKEN_OFFLINE)
                || is(ReportCode.OVERTAKEN_ONLINE);
    }

    public boolean concernsWitness() {
        return is(ReportCode.WITNESS_OFFLINE) || is(ReportCode.WITNESS_ONLINE);
    }

    public boolean isUnhealthy() {
        return outcome == Outcome.PROGRESS && is(ReportCode.HEALTH_CHECK_FAILED);
    }

    /// The mark for a failed check of the machine itself; null for one of its peers, its witness or the storage.
    public Mark.@Nullable Kind failedCheck() {
        return isUnhealthy() && state != null ? ReportMeaning.ownCheck(state) : null;
    }

    /// Whether it states, without a command, that its `kb` was removed.
    public boolean statesRemoval() {
        return command == 0 && is(ReportCode.UNINSTALLED);
    }
    /// In order of time over machines, and of number within each: a clock that was set back in between reorders
    /// nothing, as a report counts for no earlier than those before it.
    public static List<NodeReport> inTime(List<NodeReport> reports) {
        if (reports.size() < 2) {
            return reports;
        }
        NodeReport[] byNumber = reports.toArray(new NodeReport[0]);
        Arrays.sort(
                byNumber,
                (a, b) ->
                        a.machine == b.machine ? Integer.compare(a.seq, b.seq) : Integer.compare(a.machine, b.machine));
        Timed[] timed = new Timed[byNumber.length];
        for (int i = 0; i < timed.length; i++) {
            NodeReport report = byNumber[i];
            boolean follows = i > 0 && byNumber[i - 1].machine == report.machine;
            timed[i] = new Timed(follows ? Math.max(timed[i - 1].from, report.at) : report.at, report);
        }
        Arrays.sort(timed, (a, b) -> Long.compare(a.from, b.from));
        List<NodeReport> ordered = new ArrayList<>(timed.length);
        for (Timed one : timed) {
            ordered.add(one.report);
        }
        return ordered;
    }

    private record Timed(long from, NodeReport report) {}

    /// The same, with an end that is not before a minute.
    public NodeReport endingFrom(long minute) {
        return minute <= at ? this : copy(minute, others);
    }

    private NodeReport copy(long at, List<OtherResult> others) {
        return new NodeReport(
                machine,
                seq,
                at,
                command,
                kb,
                outcome,
                state,
                drainSeconds,
                installSeconds,
                downSeconds,
                memory,
                cause,
                offered,
                others,
                meaning);
    }

    /// What a person is told of a command that was given back.
    public Message deferral(Member member) {
        Message reason = WaitText.DEFERRED.of(
                member.name(),
                kb == null ? WaitText.THE_RESTART.of() : kb,
                state == null ? WaitText.NO_REASON_REPORTED.of() : Message.english(state));
        return is(ReportCode.RESTART_PENDING) ? WaitText.LASTS_UNTIL_RESTART.of(reason) : reason;
    }

    /// How a report ends; the order is stored.
    public enum Outcome {
        INSTALLED,
        RESTARTED,
        FAILED,
        OFFLINE,
        ONLINE,
        PROGRESS,
        /// The command is given back: the machine could not even begin, and may be told again.
        DEFERRED,
        /// The reconnect script has run, and the checks pass.
        RECONNECTED,
        NOT_RECONNECTED;

        public boolean answersReconnect() {
            return this == RECONNECTED || this == NOT_RECONNECTED;
        }

        public boolean installs() {
            return this == INSTALLED || this == RESTARTED;
        }
    }
}
