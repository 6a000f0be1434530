package io.hotfleet.planner.intake;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Interruption;
import io.hotfleet.planner.machine.Interruption.State;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import org.jspecify.annotations.NullMarked;

/// Ends a server's [Interruption] with its own restart, or with the result of its reconnect script. Neither helps
/// before what the server needs is back.
@NullMarked
final class InterruptionMarks {

    private InterruptionMarks() {}

    /// An agent that does not know the command, or that cannot begin it, has not reconnected.
    static NodeReport asAnswerToReconnect(NodeReport report) {
        Outcome outcome =
                switch (report.outcome()) {
                    case FAILED, DEFERRED -> Outcome.NOT_RECONNECTED;
                    case INSTALLED, RESTARTED -> Outcome.RECONNECTED;
                    case RECONNECTED, NOT_RECONNECTED, PROGRESS, OFFLINE, ONLINE -> report.outcome();
                };
        return report.restated(report.command(), outcome, report.state(), report.meaning());
    }

    static Marks afterScript(Marks marks, Command answered, NodeReport result) {
        return Interruption.changing(marks.without(Mark.Kind.RECONNECT_WITHDRAWN), one -> {
            if (!isCuredFrom(one, answered.at())) {
                return one;
            }
            return result.outcome() == Outcome.RECONNECTED
                    ? one.entering(State.ENDED, result.at())
                    : one.entering(State.FAILED, result.at()).failing(Mark.line(result));
        });
    }

    static Marks afterRestart(Marks marks, long minute) {
        return Interruption.changing(marks, one -> isCuredFrom(one, minute) ? one.entering(State.ENDED, minute) : one);
    }

    private static boolean isCuredFrom(Interruption one, long minute) {
        return one.state() != State.WAITING && one.state() != State.ENDED && one.at() <= minute;
    }
}
