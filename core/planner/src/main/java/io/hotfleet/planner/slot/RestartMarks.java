package io.hotfleet.planner.slot;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.Collection;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Notes a permission to restart with the machines that have to know of it, in the transaction that gives it.
@NullMarked
public record RestartMarks(LiveContext in, NearbyUnits units) {
    // The prefixes of a turn's subject, which is stored.
    private static final String OWN = "";
    private static final String OF_HOST = "HOST_";
    private static final String WITH_SLOT = "SLOT_";

    /// Whether the machine is a host, or claims a declared cluster.
    public boolean concern(int machine) {
        Dependencies dependencies = in.topology().dependencies();
        return new GuestStarts(in, units).isHost(machine)
                || (dependencies.hasMachine(machine)
                        && !dependencies.claimedNodes(machine).isEmpty());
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
        Collection<HostedMachines.Carried> guests = dependencies.hosts().guestsOf(machine);
        Set<Integer> stopped = GuestWatch.stoppedUnseen(
                in, guests.stream().map(carried -> carried.guest().machine()).toList());
        for (HostedMachines.Carried carried : guests) {
            boolean claims =
                    !dependencies.claimedNodes(carried.guest().machine()).isEmpty();
            changes.put(carried.guest().machine(), marks -> {
                Marks away = marks.with(GuestWatch.restarting(marks, until, carried, stopped));
                return claims ? withTurn(away, OF_HOST, permission, until) : away;
            });
        }
        if (!dependencies.claimedNodes(machine).isEmpty()) {
            changes.put(machine, marks -> withTurn(marks, OWN, permission, until));
        }
        GuestStarts starts = new GuestStarts(in, units);
        if (starts.isHost(machine)) {
            changes.merge(
                    machine,
                    starts.permitted(unit.node(machine)),
                    (turn, note) -> marks -> note.apply(turn.apply(marks)));
        }
        units.changeMarks(changes);
    }

    /// The machine has just got a slot that it did not have. A guest may have fetched its command late, so its host
    /// counts the time for its work from now.
    void began(int machine) {
        if (in.topology().dependencies().hosts().hostsOf(machine).isEmpty()) {
            return;
        }
        Command open = units.unit(in.topology().unitNumberOf(machine)).state().open();
        if (open != null && open.machine() == machine && open.at() < in.minute()) {
            SortedMap<Integer, UnaryOperator<Marks>> changes = new TreeMap<>();
            changes.put(machine, marks -> marks.with(new Mark.Event(Mark.Kind.SLOT_TAKEN, null, in.minute(), false)));
            units.changeMarks(changes);
        }
    }

    /// The machine has just been told to return its command. That uses up no turn of a claimant, whether it is the
    /// machine itself or one of its guests.
    void withdrawn(int machine) {
        Dependencies dependencies = in.topology().dependencies();
        Command open = dependencies.hasMachine(machine)
                ? units.unit(in.topology().unitNumberOf(machine)).state().open()
                : null;
        if (open == null || open.machine() != machine) {
            return;
        }
        String update = open.action().label(open.kb());
        SortedMap<Integer, UnaryOperator<Marks>> changes = new TreeMap<>();
        changes.put(machine, marks -> withoutTurn(marks, OWN, update));
        for (HostedMachines.Carried carried : dependencies.hosts().guestsOf(machine)) {
            changes.put(carried.guest().machine(), marks -> withoutTurn(marks, OF_HOST, update));
        }
        changes.keySet().removeIf(other -> dependencies.claimedNodes(other).isEmpty());
        units.changeMarks(changes);
    }

    /// A restart has ended before it was delivered, so no guest went down for it, and no claimant has used a turn.
    public void undelivered(int machine, String update) {
        Dependencies dependencies = in.topology().dependencies();
        SortedMap<Integer, UnaryOperator<Marks>> changes = new TreeMap<>();
        changes.put(machine, marks -> withoutTurn(marks, OWN, update));
        // Guests may still be returning from a restart that the host has just carried out.
        UnitSnapshot unit = units.unit(in.topology().unitNumberOf(machine));
        boolean hasRested = unit.state().restedFrom() + in.patience().grace() <= in.minute();
        for (HostedMachines.Carried carried : dependencies.hosts().guestsOf(machine)) {
            changes.put(carried.guest().machine(), marks -> withoutTurn(marks, OF_HOST, update)
                    .without(mark -> hasRested
                            && mark instanceof HostOutage outage
                            && outage.host() == machine
                            && marks.downSince() == Minutes.NEVER));
        }
        units.changeMarks(changes);
    }

    private static Marks withoutTurn(Marks marks, String whose, String update) {
        Set<String> subjects = Set.of(whose + update, whose + WITH_SLOT + update);
        return marks.without(mark -> mark instanceof Mark.ClaimTurn turn && subjects.contains(turn.subject()));
    }

    /// A claimant has one turn for each of its own and its host's updates. The turn begins anew with the first slot,
    /// because an agent downloads before it asks for one. Turns from before the newest release are forgotten.
    private Marks withTurn(Marks marks, String whose, RestartPermission permission, long until) {
        long released = in.plan().offers(permission.member().product()).stream()
                .mapToLong(Offer::appears)
                .filter(appears -> appears <= in.minute())
                .max()
                .orElse(0);
        Marks recent = marks.without(mark -> mark instanceof Mark.ClaimTurn turn && turn.until() < released);
        Command command = permission.command();
        String update = command == null ? "" : command.action().label(command.kb());
        Mark.ClaimTurn turn =
                new Mark.ClaimTurn(whose + (permission.slot().isPresent() ? WITH_SLOT : "") + update, until);
        return recent.entries().stream().anyMatch(turn::replaces) ? recent : recent.with(turn);
    }
}
