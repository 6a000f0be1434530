package io.hotfleet.planner.round;

import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.intake.NotOffered;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Interruption;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.state.Patience;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitState;
import io.hotfleet.planner.wait.Decision;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/// Keeps the pause after a deferral when its unit is woken. Most wakes concern the whole fleet, and say nothing about
/// the cause of one machine's deferral.
///
/// The pause ends early if the unit has reported since, if an operator has requested work, if a reconnection is owed,
/// or if the unit would now do anything but repeat the deferred installation.
@NullMarked
record DeferralPause(UnitDecider planner, Patience patience, long minute) {
    /// When the pause of a woken unit ends; empty if the unit is to be decided now.
    OptionalLong end(UnitSnapshot unit) {
        UnitState state = unit.state();
        if (state.deferrals() == 0
                || state.open() != null
                || unit.nodes().stream().anyMatch(DeferralPause::hasUrgentWork)) {
            return OptionalLong.empty();
        }
        for (Node node : unit.nodes()) {
            Mark.Deferrals series = node.marks().deferrals();
            Mark.Event deferred = node.marks().first(Mark.Kind.DEFERRED);
            if (series != null && deferred != null && series.last() == state.at()) {
                long end = lacksOffer(node.marks(), series, deferred)
                        ? state.at() + NotOffered.RETRY_MINUTES
                        : state.pauseEnd(patience.pause());
                return end > minute && repeats(unit, node, deferred) ? OptionalLong.of(end) : OptionalLong.empty();
            }
        }
        return OptionalLong.empty();
    }

    private static boolean hasUrgentWork(Node node) {
        return node.marks().hasRequest() || Interruption.anyIs(Interruption.State.OWED, node.marks());
    }

    private static boolean lacksOffer(Marks marks, Mark.Deferrals series, Mark.Event deferred) {
        return series.code() == ReportCode.NOT_OFFERED && !marks.has(Mark.Kind.SUPERSEDED, deferred.kb());
    }

    private boolean repeats(UnitSnapshot unit, Node node, Mark.Event deferred) {
        return planner.decide(unit, minute) instanceof Decision.Act act
                && act.command().machine() == node.machine()
                && act.command().action() == Command.Action.INSTALL
                && act.command().kb().equals(deferred.kb());
    }
}
