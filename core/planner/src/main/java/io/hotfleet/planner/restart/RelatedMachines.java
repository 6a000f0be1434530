package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Dependencies.Link;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitSource;
import io.hotfleet.planner.wait.Decision.Hold;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The rule for machines that must not be unavailable together ([Dependencies]). Commands, slots and the Azure gate all
/// use it. Not thread-safe.
///
/// ## Safety
///
/// A machine may restart only if no related machine is *busy* (it has an open restart command or holds a slot) or
/// *unavailable* (down, silent, unconfirmed after a restore, or possibly carrying out a withdrawn restart), and if the
/// clusters whose witness it hosts keep quorum without that witness. Related machines in its own unit are left to the
/// cluster's rule, which is stricter. The caller serialises all decisions of a fleet, and [UnitSource] shows the
/// commands of the running round, so of two related machines the second always sees the first.
///
/// ## Progress
///
/// A machine that waits holds nothing, so there is no deadlock. To prevent starvation, units are ordered [#BY_TURN],
/// and a unit lets a related machine of an earlier unit go first if that one is ready to restart and waits only for
/// commands that are still within their expected duration. A witness host therefore gets its turn between the nodes of
/// several busy clusters, but a host that is blocked by a failed machine delays no other cluster.
@NullMarked
public final class RelatedMachines {
    /// The unit whose last command ended first comes first.
    public static final Comparator<UnitSnapshot> BY_TURN = Comparator.<UnitSnapshot>comparingLong(
                    unit -> unit.state().restedFrom())
            .thenComparing(unit -> unit.unit().name());

    private final Dependencies dependencies;
    private final UnitSource units;
    private final Restraints restraints;
    private final Set<Integer> silent;
    private final FleetDefinition fleet;

    /// The members of a large group all wait for the same machine, so that one is checked first.
    private int lastBusy;

    private boolean stepped;

    /// @param restraints must cover the related units
    /// @param silent machines that count as down although their state does not show it yet
    public RelatedMachines(
            Dependencies dependencies,
            UnitSource units,
            Restraints restraints,
            Set<Integer> silent,
            FleetDefinition fleet) {
        this.dependencies = dependencies;
        this.units = units;
        this.restraints = restraints;
        this.silent = silent;
        this.fleet = fleet;
    }

    /// For units that each run ahead in their own time.
    public static RelatedMachines stepped(Dependencies dependencies, UnitSource units, FleetDefinition fleet) {
        RelatedMachines related = new RelatedMachines(dependencies, units, Restraints.NONE, Set.of(), fleet);
        related.stepped = true;
        return related;
    }

    public static RelatedMachines none(FleetDefinition fleet) {
        UnitSource nothing = unit -> {
            throw new IllegalStateException("No unit is related to unit " + unit);
        };
        return new RelatedMachines(Dependencies.NONE, nothing, Restraints.NONE, Set.of(), fleet);
    }

    public boolean concerns(int machine) {
        return dependencies.hasMachine(machine);
    }

    /// See [Dependencies#firsts].
    public List<List<Integer>> firsts(int machine) {
        return concerns(machine) ? dependencies.firsts(machine) : List.of();
    }

    public Dependencies dependencies() {
        return dependencies;
    }

    /// Units that run in their own time cannot follow their hosts.
    HostedMachines hosts() {
        return stepped ? HostedMachines.NONE : dependencies.hosts();
    }

    public UnitSource units() {
        return units;
    }

    /// The related machines outside the machine's own unit, each with its unit.
    public Stream<Map.Entry<UnitSnapshot, Member>> of(Unit unit, Member member) {
        return !concerns(member.number())
                ? Stream.empty()
                : links(unit, member).stream().filter(Link::needed).map(link -> {
                    UnitSnapshot other = units.unit(link.unit());
                    return Map.entry(other, other.unit().member(link.machine()));
                });
    }

    /// The machines whose failure, together with this one's, could stop a service: its related machines, the other
    /// controllers, and the other sides of the services that run on hosts. One may appear twice.
    public List<Dependencies.Place> failingWith(Unit unit, Member member) {
        int machine = member.number();
        boolean hasGuests =
                !stepped && !dependencies.serviceMap().placements().guests().isEmpty();
        if (!concerns(machine) && !hasGuests) {
            return List.of();
        }
        List<Dependencies.Place> found = new ArrayList<>();
        Stream.concat(links(unit, member).stream().filter(Link::needed), dependencies.controllers(machine).stream())
                .forEach(link -> found.add(new Dependencies.Place(link.machine(), link.unit())));
        for (HostedMachines.Stake stake : hosts().stakes(machine)) {
            Stream.concat(
                            stake.hosts().stream(),
                            stake.via().machine() == machine ? Stream.empty() : stake.service().participants().stream())
                    .filter(other ->
                            !hosts().carries(machine, other.machine()) && !hosts().carries(other.machine(), machine))
                    .forEach(found::add);
        }
        if (hasGuests) {
            // One that is up may have moved to another node.
            dependencies
                    .migratingPartners(machine)
                    .filter(guest -> !units.unit(guest.place().unit())
                            .node(guest.place().machine())
                            .online())
                    .forEach(guest -> found.add(guest.host()));
        }
        units.prefetch(found.stream().map(Dependencies.Place::unit).toList());
        return found;
    }

    /// A related machine that has permission to restart.
    ///
    /// @param again when to look again; NEVER if a report or the return of a slot ends the wait
    /// @param expected the minute by which it should be done; 0 if that is unknown
    record Busy(Message reason, long again, long expected) {}

    /// Why the machine may not go down at this minute; empty if it may. The code is RELATED_MACHINE if it only has to
    /// wait for its turn.
    public Optional<Obstacle> refusal(Unit unit, Member member, long minute) {
        if (!dependencies.hasMachine(member.number())) {
            return Optional.empty();
        }
        Busy busy = busy(unit, member, minute);
        return busy == null
                ? Optional.ofNullable(unavailable(unit, member, minute))
                : Optional.of(new Obstacle(WaitCode.RELATED_MACHINE, busy.reason()));
    }

    /// Why two machines may not go down together; empty if they may.
    public Optional<Message> conflict(Member member, Member other) {
        return dependencies
                .link(member.number(), other.number())
                .or(() -> dependencies.link(other.number(), member.number()))
                .map(link -> WaitText.RESTARTS_TOGETHER.of(other.name(), link.why()));
    }

    /// The wait of a machine that could otherwise restart now; empty if it is its turn.
    ///
    /// @param ready the machine that a unit would restart at this minute if it did not have to take turns
    public Optional<Hold> turn(
            UnitSnapshot own, Member member, long minute, Function<UnitSnapshot, Optional<Member>> ready) {
        Busy busy = busy(own.unit(), member, minute);
        if (busy != null) {
            return Optional.of(new Hold(busy.again(), WaitCode.RELATED_MACHINE, busy.reason()));
        }
        for (Link link : links(own.unit(), member)) {
            UnitSnapshot other = units.unit(link.unit());
            if (other.state().open() == null && other.state().deferrals() == 0 && BY_TURN.compare(other, own) < 0) {
                Member first = ready.apply(other).orElse(null);
                if (first != null && first.number() == link.machine()) {
                    long until = precedence(other, first, minute);
                    if (until > minute) {
                        return Optional.of(new Hold(
                                until, WaitCode.RELATED_MACHINE, WaitText.RESTARTS_FIRST.of(first.name(), link.why())));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /// Until when others wait for a machine that is ready to restart.
    private long precedence(UnitSnapshot unit, Member member, long minute) {
        Busy busy = busy(unit.unit(), member, minute);
        if (busy == null) {
            return unit.state().next() <= minute ? minute + 1 : minute;
        }
        return Math.min(busy.again(), busy.expected());
    }

    private List<Link> links(Unit unit, Member member) {
        List<Link> links = dependencies.links(member.number());
        links.removeIf(link -> link.unit() == unit.number());
        units.prefetch(links.stream().map(Link::unit).toList());
        return links;
    }

    @Nullable
    Busy busy(Unit unit, Member member, long minute) {
        Link last = dependencies.link(member.number(), lastBusy).orElse(null);
        Busy again = last == null || last.unit() == unit.number() ? null : busy(last, minute);
        if (again != null) {
            return again;
        }
        for (Link link : links(unit, member)) {
            Busy busy = busy(link, minute);
            if (busy != null) {
                lastBusy = link.machine();
                return busy;
            }
        }
        return null;
    }

    @Nullable
    Busy busy(Link link, long minute) {
        UnitSnapshot other = units.unit(link.unit());
        Command open = other.state().open();
        if (stepped) {
            // A step learns the end of a command ahead of time, and keeps it only as the time of the whole unit.
            long end = open == null ? other.state().at() : minute + 1;
            return end > minute ? new Busy(reason(other, link, WaitText.IS_BEING_UPDATED.of()), end, end) : null;
        }
        if (open != null && open.restart() && open.machine() == link.machine()) {
            long expected = open.expectedEnd(fleet.assumptions());
            boolean up = other.node(link.machine()).online();
            // A machine that stays down is unavailable, so a cluster goes on with the nodes that do not depend on it.
            if (up || minute < expected) {
                return new Busy(
                        reason(other, link, WaitText.IS_RESTARTING.of()), up ? Minutes.NEVER : expected, expected);
            }
        }
        return restraints
                .slot(other.unit())
                .filter(slot -> slot.machine()
                        .equals(other.unit().member(link.machine()).name()))
                .filter(slot -> !RestartSlot.staysUp(slot.holder(), open))
                .map(slot -> new Busy(
                        reason(other, link, WaitText.HOLDS_SLOT.of(slot.holder(), slot.until())), Minutes.NEVER, 0))
                .orElse(null);
    }

    private @Nullable Obstacle unavailable(Unit unit, Member member, long minute) {
        for (Link link : links(unit, member)) {
            Obstacle obstacle = unavailable(link, minute);
            if (obstacle != null) {
                return obstacle;
            }
        }
        return witnessLoss(unit, member, minute);
    }

    @Nullable
    Obstacle unavailable(Link link, long minute) {
        UnitSnapshot other = units.unit(link.unit());
        if (link.needed() && !other.node(link.machine()).online()) {
            return new Obstacle(WaitCode.NODE_DOWN, reason(other, link, WaitText.IS_DOWN.of()));
        }
        if (link.needed() && other.node(link.machine()).isOutsideCluster()) {
            return new Obstacle(WaitCode.NODE_DOWN, reason(other, link, WaitText.IS_OUTSIDE_CLUSTER.of()));
        }
        if (link.needed() && silent.contains(link.machine())) {
            return new Obstacle(WaitCode.HEARTBEAT, reason(other, link, WaitText.IS_SILENT.of()));
        }
        if (restraints.isRestored(other.unit(), fleet.policy())) {
            return new Obstacle(WaitCode.NODE_REPORT, reason(other, link, WaitText.IS_UNKNOWN_AFTER_RESTORE.of()));
        }
        Optional<Message> fence = restraints.fence(other.unit(), machine -> machine == link.machine(), minute, fleet);
        if (fence.isPresent()) {
            return new Obstacle(WaitCode.WITHDRAWN_COMMAND, CommonText.BRACKETED.of(fence.get(), link.why()));
        }
        return null;
    }

    private @Nullable Obstacle witnessLoss(Unit unit, Member host, long minute) {
        for (int number : dependencies.witnessed(host.number())) {
            UnitSnapshot cluster = units.unit(number);
            // The restart comes after whatever has changed in this minute.
            Quorum quorum = cluster.cluster().quorum().judgedFrom(minute);
            Quorum before = number == unit.number() ? quorum.drained(host.position(), minute) : quorum;
            if (quorum.nodes() > 0
                    && before.serves()
                    && !before.loseWitness(minute).serves()) {
                return new Obstacle(
                        WaitCode.QUORUM,
                        WaitText.WITNESS_QUORUM.of(cluster.unit().name(), host.name()));
            }
        }
        return null;
    }

    static Message reason(UnitSnapshot other, Link link, Message state) {
        return WaitText.RELATED_MACHINE.of(other.unit().member(link.machine()).name(), state, link.why());
    }
}
