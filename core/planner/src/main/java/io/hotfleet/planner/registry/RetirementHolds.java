package io.hotfleet.planner.registry;

import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.Patience;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Holds the partners of a machine that is retired while it may be restarting. Its slot and command
/// leave the fleet with it, so nothing else would keep them from restarting at the same time.
///
/// The holds end by themselves, and an operator who knows better can lift them. A machine that is
/// overdue after going down causes none, so a retirement still ends the wait for it at once.
@NullMarked
record RetirementHolds(FleetTransaction in, FleetModel model, UnitSnapshot unit, Member member) {

    /// @throws ActionRefused if the fleet has no room for the holds
    void place() {
        SortedSet<Integer> partners = partners();
        Instant realEnd = partners.isEmpty() ? in.real() : restartEnds();
        if (!realEnd.isAfter(in.real())) {
            return;
        }
        Instant end = in.fleetTimeAfter(Duration.between(in.real(), realEnd));
        Holds holds = new Holds(in);
        for (int number : partners) {
            Unit partner = Objects.requireNonNull(model.topology().unit(number));
            String name = "retirement-%d-%d".formatted(member.number(), number);
            if (!holds.hasRoomFor(name)) {
                throw new ActionRefused(
                        ActionRefused.Why.MACHINE_BUSY,
                        "%s may be restarting, and has too many related machines to hold them. Retire it when it has finished."
                                .formatted(member.name()));
            }
            holds.place(FleetHold.automatic(
                            name,
                            partner.name(),
                            HoldText.RETIRED_WHILE_RESTARTING.of(member.name(), end.truncatedTo(ChronoUnit.SECONDS)),
                            in.real())
                    .ending(end));
        }
    }

    /// The numbers of the units that wait while the machine restarts.
    private SortedSet<Integer> partners() {
        SortedSet<Integer> partners = new TreeSet<>();
        model.topology().dependencies().links(member.number()).forEach(link -> partners.add(link.unit()));
        HostedMachines hosts = model.topology().dependencies().hosts();
        if (hosts.concerns(member.number())) {
            partners.addAll(hosts.withNeighbours(List.of(unit.unit().number())));
            partners.remove(unit.unit().number());
        }
        if (unit.unit().members().size() > 1) {
            partners.add(unit.unit().number());
        }
        return partners;
    }

    /// The real time by which its restart is over or overdue. It has passed if there is no restart.
    private Instant restartEnds() {
        Patience patience = Patience.of(in.live(), model.plan().definition().assumptions());
        Command open = unit.state().open();
        boolean hasStarted = open != null
                && open.restart()
                && open.machine() == member.number()
                && !in.members().updating(List.of(member.name())).isEmpty();
        Instant ofCommand = hasStarted ? real(patience.deadline(open)) : in.real();
        Instant ofSlot = in.slots()
                .find(member.name())
                .filter(slot -> !RestartSlot.staysUp(slot.holder(), open))
                .map(RestartSlot::until)
                .orElse(in.real());
        Instant end = Collections.max(List.of(ofCommand, ofSlot));
        if (!end.isAfter(in.real())) {
            return end;
        }
        Node node = Objects.requireNonNull(
                in.members().nodes(List.of(member.number())).get(member.number()));
        if (node.online()) {
            return end;
        }
        Mark.Event signedOff = node.marks().first(Mark.Kind.DOWN);
        return signedOff == null || node.marks().has(Mark.Kind.SILENT)
                ? in.real()
                : Collections.min(List.of(end, real(signedOff.at() + patience.silence())));
    }

    /// A clock that is slower than real time, or stands still, counts as real time.
    private Instant real(long minute) {
        long millis = Minutes.instant(in.minute()).until(Minutes.instant(minute), ChronoUnit.MILLIS);
        return in.real()
                .plusMillis(Math.round(millis / Math.max(1, in.live().clock().factor())));
    }
}
