package io.hotfleet.planner.model;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.MarkEnd;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.machine.StepDelay;
import io.hotfleet.planner.machine.StepSkip;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.MachineClaim;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.List;

/// Checks after a round that no mark has outlived what it declares as its end, as far as the fleet's state shows that.
record MarkOracle(LiveContext in) {

    void check() {
        List<Integer> units = in.topology().units().map(Unit::number).toList();
        for (UnitSnapshot unit : in.load(units).values()) {
            for (Node node : unit.nodes()) {
                for (Mark mark : node.marks().entries()) {
                    check(unit, node, mark);
                }
            }
        }
    }

    private void check(UnitSnapshot unit, Node node, Mark mark) {
        for (MarkEnd end : MarkEnd.values()) {
            if (mark.endsWith(end) && hasCome(end, unit, node, mark)) {
                Violation.check(
                        false,
                        "no mark outlives its end, but %s still has %s after %s"
                                .formatted(unit.unit().member(node.machine()).name(), mark, end));
            }
        }
    }

    private boolean hasCome(MarkEnd end, UnitSnapshot unit, Node node, Mark mark) {
        Command open = unit.state().open();
        return switch (end) {
            case COMMAND -> node.online() && (open == null || open.machine() != node.machine());
            case REQUEST -> !isOpen(mark, open, node);
            case CONTACT -> node.online();
            case NO_CLUSTER ->
                !unit.unit().cluster()
                        && in.topology()
                                        .claims()
                                        .getOrDefault(node.machine(), MachineClaim.NONE)
                                        .cluster()
                                == null;
            case NEXT_UPDATE ->
                node.marks().installedAt() > 0
                        && setAt(mark) < node.marks().installedAt()
                        && !namesItsUpdate(mark, node);
            case ITS_UPDATE -> namesItsUpdate(mark, node);
            // These are occurrences that leave no trace in the state.
            case ANSWER, MEMBERSHIP, PASSED_CHECK, OFFER, REPORT, REVIEW, DECISION -> false;
        };
    }

    private static boolean namesItsUpdate(Mark mark, Node node) {
        return mark instanceof Mark.Event event
                && event.kb() != null
                && event.kb().equals(node.kb());
    }

    private boolean isOpen(Mark mark, Command open, Node node) {
        boolean isInForce = mark instanceof OpenRequest.Granted granted && in.minute() < granted.until();
        return isInForce || (mark instanceof OpenRequest request && request.isCommanded(open, node.machine()));
    }

    private static long setAt(Mark mark) {
        return switch (mark) {
            case Mark.Event event -> event.at();
            case Mark.Deferrals series -> series.last();
            case Mark.NotRemovable refusal -> refusal.at();
            case Mark.Unordered arrival -> arrival.at();
            case StepDelay delay -> delay.answer().at();
            case StepSkip skip -> skip.at();
            default -> throw new IllegalArgumentException(mark.toString());
        };
    }
}
