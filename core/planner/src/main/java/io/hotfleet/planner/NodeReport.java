package io.hotfleet.planner;

import io.hotfleet.planner.Node.Memory;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What one machine said, its names resolved.
///
/// @param at the end of what it tells of
/// @param command 0 where it answers none
/// @param memory null where it tells nothing of it
/// @param state a workflow state, of PROGRESS; why not, of FAILED and DEFERRED; null else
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
        Memory memory) {
    /// The `state` of a report that says that an update was removed again.
    public static final String ROLLED_BACK = "rolled-back";
    /// In order of time over machines, and of number within each: a clock that was set back in between reorders
    /// nothing, as a report counts for no earlier than those before it.
    public static List<NodeReport> inTime(List<NodeReport> reports) {
        List<NodeReport> byNumber = reports.stream()
                .sorted(Comparator.comparingInt(NodeReport::machine).thenComparingInt(NodeReport::seq))
                .toList();
        Map<Integer, Long> latest = new HashMap<>();
        return byNumber.stream()
                .map(report -> new Timed(latest.merge(report.machine(), report.at(), Math::max), report))
                .sorted(Comparator.comparingLong(Timed::from))
                .map(Timed::report)
                .toList();
    }

    private record Timed(long from, NodeReport report) {}

    /// The same, with an end that is not before a minute.
    public NodeReport endingFrom(long minute) {
        return new NodeReport(
                machine,
                seq,
                Math.max(at, minute),
                command,
                kb,
                outcome,
                state,
                drainSeconds,
                installSeconds,
                downSeconds,
                memory);
    }

    /// What a person is told of a command that was given back.
    public String deferral(Member member) {
        return "%s put off %s: %s"
                .formatted(member.name(), kb == null ? "its fix" : kb, state == null ? "it does not say why" : state);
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
        DEFERRED;

        public boolean installs() {
            return this == INSTALLED || this == RESTARTED;
        }
    }
}
