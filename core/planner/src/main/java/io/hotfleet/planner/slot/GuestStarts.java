package io.hotfleet.planner.slot;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.intake.ReportMarks;
import io.hotfleet.planner.machine.AwaitedGuests;
import io.hotfleet.planner.machine.AwaitedGuests.Pending;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Counts the virtual machines that stay off after a host's restart against the update that the host has installed.
///
/// 1. Each permission to restart notes those that run, as the host's [AwaitedGuests]. An agent lists them and renews
///    its slot just before it restarts, so the last note is the right one.
/// 2. Half an hour after the host's return, the mark ends unless the restart has brought an update and at least half of
///    them are still off. Otherwise the host gets [Mark.Kind#GUESTS_OFF] for that update.
/// 3. While they stay off, they also count against each later update, which has evidently not cured them. A move no
///    longer excuses them, because emptying a broken host must not release its update to the next one.
/// 4. Once fewer than half are off, the mark ends, and so does the evidence. It stays only against an update that the
///    host has replaced since, because that may have been the cure.
@NullMarked
public record GuestStarts(LiveContext in, NearbyUnits units) {

    /// Whether any guest or other virtual machine is known to be on the machine.
    boolean isHost(int machine) {
        return in.policy().coordinated()
                && !(placements().guestsOf(machine).isEmpty()
                        && placements().vmsOf(machine).isEmpty());
    }

    /// The change of a host's marks when it gets a restart command or a slot.
    UnaryOperator<Marks> permitted(Node host) {
        Pending running = new HostLoad(in, units, host.machine()).running();
        AwaitedGuests earlier = host.marks().first(AwaitedGuests.class);
        if (earlier != null && host.restarts() > earlier.restarts() && !isAccepted(earlier, host.marks())) {
            AwaitedGuests continued =
                    earlier.with(union(earlier.pending(), running)).until(Minutes.NEVER);
            return marks -> marks.with(continued);
        }
        AwaitedGuests fresh = new AwaitedGuests(running, Minutes.NEVER, host.restarts(), changedAt(host), null, false);
        return marks -> running.size() == 0 ? withoutAwaited(marks) : marks.with(fresh);
    }

    private static Pending union(Pending one, Pending other) {
        List<Integer> machines = Stream.concat(one.machines().stream(), other.machines().stream())
                .distinct()
                .toList();
        List<Integer> vms = Stream.concat(one.vms().stream(), other.vms().stream())
                .distinct()
                .toList();
        return new Pending(machines.size() + vms.size(), machines, vms);
    }

    /// Reviews the hosts among some units, and the hosts of the guests among them. It follows [GuestWatch#review].
    ///
    /// @return whether any evidence has begun or ended
    public boolean review(List<UnitSnapshot> changed) {
        SortedMap<Integer, UnaryOperator<Marks>> changes = new TreeMap<>();
        boolean changesEvidence = false;
        for (int machine : hostsAround(changed)) {
            UnitSnapshot unit = units.unit(in.topology().unitNumberOf(machine));
            Node host = unit.node(machine);
            AwaitedGuests awaited = host.marks().first(AwaitedGuests.class);
            UnaryOperator<Marks> change = awaited == null ? null : reviewed(unit, host, awaited);
            if (change != null) {
                changes.put(machine, change);
                changesEvidence |= !suspects(change.apply(host.marks())).equals(suspects(host.marks()));
            }
        }
        units.changeMarks(changes);
        return changesEvidence;
    }

    private Set<Integer> hostsAround(List<UnitSnapshot> changed) {
        Set<Integer> hosts = new TreeSet<>();
        for (UnitSnapshot unit : changed) {
            for (Node node : unit.nodes()) {
                if (node.marks().first(AwaitedGuests.class) != null) {
                    hosts.add(node.machine());
                }
                for (Placements.Guest guest : placements().hostsOf(node.machine())) {
                    if (guest.stays()) {
                        hosts.add(guest.host().machine());
                    }
                }
            }
        }
        if (!hosts.isEmpty()) {
            units.prefetch(hosts.stream().map(in.topology()::unitNumberOf).toList());
        }
        return hosts;
    }

    /// Null if nothing changes.
    private @Nullable UnaryOperator<Marks> reviewed(UnitSnapshot unit, Node host, AwaitedGuests before) {
        HostLoad load = new HostLoad(in, units, host.machine());
        boolean excusesMoves = !before.isMalfunction();
        Pending expected = excusesMoves ? load.withoutMovedMachines(before.pending()) : before.pending();
        AwaitedGuests awaited =
                timed(unit, host, withUpdate(host, before)).with(load.withoutReturnedMachines(expected));
        boolean isDue = awaited.until() <= in.minute();
        // Until then, a list that shows them as running may still be the one from before the restart.
        if (isDue || (awaited.isMalfunction() && !awaited.isHostAway())) {
            Pending off =
                    load.withoutRunningVms(excusesMoves ? load.withoutMovedVms(awaited.pending()) : awaited.pending());
            boolean followsUpdate = awaited.kb() != null && host.restarts() > awaited.restarts();
            if (!off.isHalfOrMore() || !(followsUpdate || awaited.isMalfunction())) {
                return marks -> withoutAwaited(awaited.isMalfunction() ? withoutEvidence(host, marks) : marks);
            }
            if (isDue && awaited.kb() != null && !load.expectsAny(off)) {
                return marks -> withEvidence(host, awaited, marks)
                        .with(awaited.with(off).counted(changedAt(host)));
            }
        }
        return awaited.equals(before) ? null : marks -> marks.with(awaited);
    }

    /// Notes an update that has come with the restart, or that follows a malfunction. Another installer's update may be
    /// reported after its slot has ended.
    private AwaitedGuests withUpdate(Node host, AwaitedGuests awaited) {
        String kb = host.kb();
        if (kb == null || awaited.kb() != null || changedAt(host) <= awaited.changedAt()) {
            return awaited;
        }
        if (awaited.isMalfunction()) {
            return isAccepted(awaited, host.marks())
                    ? awaited
                    : awaited.after(kb, changedAt(host)).until(Minutes.NEVER);
        }
        return awaited.isHostAway() || in.plan().isCumulative(product(host), kb)
                ? awaited.after(kb, changedAt(host))
                : awaited;
    }

    private AwaitedGuests timed(UnitSnapshot unit, Node host, AwaitedGuests awaited) {
        if (!host.online()) {
            return awaited.until(Minutes.NEVER);
        }
        if (!awaited.isHostAway()) {
            return awaited;
        }
        Restraints restraints = in.state()
                .restraints()
                .restraints(List.of(unit.unit().number()))
                .get();
        return new RestartPermission(in, unit, unit.unit().member(host.machine()), restraints).exists()
                ? awaited
                : awaited.until(in.minute() + AwaitedGuests.START_MINUTES);
    }

    /// An earlier update that an undo has brought back is not suspected.
    private Marks withEvidence(Node host, AwaitedGuests awaited, Marks marks) {
        List<String> updates = Stream.of(awaited.kb(), changedAt(host) > awaited.changedAt() ? host.kb() : null)
                .filter(Objects::nonNull)
                .filter(kb -> !ReportMarks.isNewer(in.plan(), product(host), awaited.kb(), kb))
                .filter(kb -> !awaited.isMalfunction()
                        || suspects(marks).stream()
                                .noneMatch(suspect -> ReportMarks.isNewer(in.plan(), product(host), suspect, kb)))
                .toList();
        Marks now = marks;
        for (String kb : updates) {
            now = now.with(new Mark.Event(Mark.Kind.GUESTS_OFF, kb, in.minute(), true));
        }
        return now;
    }

    private static Marks withoutEvidence(Node host, Marks marks) {
        return marks.without(mark -> {
            if (!(mark instanceof Mark.Event event) || event.kind() != Mark.Kind.GUESTS_OFF) {
                return false;
            }
            boolean hasKeptItsUpdate = marks.installedAt() > 0 && marks.installedAt() < event.at();
            return hasKeptItsUpdate || Objects.equals(event.kb(), host.kb());
        });
    }

    /// Whether an operator has accepted the host since its last evidence of this kind.
    private static boolean isAccepted(AwaitedGuests awaited, Marks marks) {
        return awaited.isMalfunction()
                && marks.entries().reversed().stream()
                        .takeWhile(mark -> !(mark instanceof Mark.Event event && event.kind() == Mark.Kind.GUESTS_OFF))
                        .anyMatch(mark -> mark instanceof Mark.Ruled ruled && ruled.ruling() == Mark.Ruling.ACCEPTED);
    }

    private static List<String> suspects(Marks marks) {
        return marks.kbs(Mark.Kind.GUESTS_OFF).toList();
    }

    private static Marks withoutAwaited(Marks marks) {
        return marks.without(mark -> mark instanceof AwaitedGuests);
    }

    private static long changedAt(Node host) {
        return host.marks().changedAt(host.kb());
    }

    private String product(Node host) {
        return in.topology().machine(host.machine()).product();
    }

    private Placements placements() {
        return in.topology().dependencies().serviceMap().placements();
    }
}
