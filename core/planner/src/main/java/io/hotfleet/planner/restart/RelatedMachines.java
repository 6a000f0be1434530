package io.hotfleet.planner.restart;

import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Dependencies.Link;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Relation;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The machines that must not be unavailable together ([Dependencies]), with the state of their units. [RestartCheck]
/// judges a restart among them, and [PartnerTurns] says who goes first. Not thread-safe.
///
/// The caller serialises all decisions of a fleet, and [UnitSource] shows the commands of the running round, so of two
/// related machines the second always sees the first.
@NullMarked
public final class RelatedMachines {
    /// The unit whose last command ended first comes first.
    public static final Comparator<UnitSnapshot> BY_TURN = (one, other) -> {
        int byTime = Long.compare(one.state().restedFrom(), other.state().restedFrom());
        return byTime == 0 ? one.unit().name().compareTo(other.unit().name()) : byTime;
    };

    private final Dependencies dependencies;
    private final UnitSource units;

    /// The members of a large group all wait for the same machine, so [RestartCheck] asks about that one first.
    int lastBusy;

    public RelatedMachines(Dependencies dependencies, UnitSource units) {
        this.dependencies = dependencies;
        this.units = units;
    }

    static RelatedMachines none() {
        return new RelatedMachines(Dependencies.NONE, unit -> {
            throw new IllegalStateException("No unit is related to unit " + unit);
        });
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

    HostedMachines hosts() {
        return dependencies.hosts();
    }

    public UnitSource units() {
        return units;
    }

    /// The machines whose failure, together with this one's, could stop a service: its related machines, the other
    /// controllers, and the other sides of the services that run on hosts. One may appear twice.
    public List<Dependencies.Place> failingWith(Unit unit, Member member) {
        int machine = member.number();
        boolean hasGuests = !dependencies.serviceMap().placements().guests().isEmpty();
        if (!hasGuests && (!concerns(machine) || dependencies.hasOnlyNeeds(machine))) {
            return List.of();
        }
        List<Dependencies.Place> found = new ArrayList<>();
        for (Link link : links(unit, member)) {
            if (link.needed()) {
                found.add(new Dependencies.Place(link.machine(), link.unit()));
            }
        }
        for (Link link : dependencies.controllers(machine)) {
            found.add(new Dependencies.Place(link.machine(), link.unit()));
        }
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

    /// The [#links] without the members of groups with limits, of which a restart needs only some.
    List<Link> bindingLinks(Unit unit, Member member) {
        List<Link> links = links(unit, member);
        links.removeIf(link -> link.relation() == Relation.LIMITED_GROUP);
        return links;
    }

    /// Those outside the machine's own unit.
    List<Link> links(Unit unit, Member member) {
        List<Link> links = dependencies.links(member.number());
        links.removeIf(link -> link.unit() == unit.number());
        units.prefetch(links.stream().map(Link::unit).toList());
        return links;
    }
}
