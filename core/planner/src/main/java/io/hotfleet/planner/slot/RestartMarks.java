package io.hotfleet.planner.slot;

import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Notes a permission to restart with the machines that have to know of it, in the transaction that gives it.
@NullMarked
public record RestartMarks(LiveContext in, NearbyUnits units) {

    /// Whether the machine is a host, or claims a declared cluster.
    public boolean concern(int machine) {
        Dependencies dependencies = in.topology().dependencies();
        return dependencies.hasMachine(machine)
                && !(dependencies.hosts().guestsOf(machine).isEmpty()
                        && dependencies.claimedNodes(machine).isEmpty());
    }

    /// The machine has just got a restart command or a slot.
    public void permitted(int machine, Restraints restraints) {
        Dependencies dependencies = in.topology().dependencies();

        UnitSnapshot unit = units.unit(in.topology().unitNumberOf(machine));
        RestartPermission permission =
                new RestartPermission(in, unit, unit.unit().member(machine), restraints);
        if (permission.command() == null && permission.slot().isEmpty()) {
            return;
        }
        long until = permission.overdueAfterGrant();
        SortedMap<Integer, UnaryOperator<Marks>> changes = new TreeMap<>();
        for (HostedMachines.Carried carried : dependencies.hosts().guestsOf(machine)) {
            changes.put(
                    carried.guest().machine(),
                    marks -> marks.with(GuestWatch.restarting(marks, until, carried.declared())));
        }
        if (!dependencies.claimedNodes(machine).isEmpty()) {
            changes.put(machine, marks -> withTurn(marks, permission, until));
        }
        units.changeMarks(changes);
    }

    /// A claimant has one turn for each update. Those from before the newest release are forgotten.
    private Marks withTurn(Marks marks, RestartPermission permission, long until) {
        long released = in.plan().offers(permission.member().product()).stream()
                .mapToLong(Offer::appears)
                .filter(appears -> appears <= in.minute())
                .max()
                .orElse(0);
        Marks recent = marks.without(mark -> mark instanceof Mark.ClaimTurn turn && turn.until() < released);
        Command command = permission.command();
        Mark.ClaimTurn turn =
                new Mark.ClaimTurn(command == null ? "SLOT" : command.action().label(command.kb()), until);
        return recent.entries().stream().anyMatch(turn::replaces) ? recent : recent.with(turn);
    }
}
