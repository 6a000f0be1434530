package io.hotfleet.planner.restart;

import io.hotfleet.planner.cluster.Absence;
import io.hotfleet.planner.cluster.Dependencies.Link;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.unit.UnitSnapshot;
import org.jspecify.annotations.NullMarked;

/// If a member fails while several restarts of its group are open, the youngest commands that have not begun give way.
/// Each open command is therefore reviewed without those that are younger, and without those that have given way
/// already. A slot counts all of them, because a machine may yet carry out a command that has reached it.
///
/// @param own the command that is reviewed
@NullMarked
record YoungerCommands(RestartRules rules, Command own) {

    /// Whether the partner is absent only for a command that gives way.
    boolean explain(Link partner, Absence absence) {
        return switch (absence) {
            case WITHDRAWN -> true;
            case RESTARTING -> givesWay(partner.machine(), partner.unit());
            case WITH_HOST ->
                rules.related().hosts().hostsOf(partner.machine()).stream()
                        .anyMatch(carried -> givesWay(
                                carried.host().machine(), carried.host().unit()));
            default -> false;
        };
    }

    private boolean givesWay(int machine, int unitNumber) {
        UnitSnapshot unit = rules.related().units().unit(unitNumber);
        if (!unit.node(machine).online() || rules.restraints().slot(unit.unit()).isPresent()) {
            return false;
        }
        Command open = unit.state().open();
        if (open == null || open.machine() != machine) {
            return rules.restraints().fences(unit.unit()).stream().anyMatch(fence -> fence.machine() == machine);
        }
        return open.id() > own.id() && !unit.node(machine).marks().has(Mark.Kind.STARTED);
    }
}
