package io.hotfleet.planner.restart;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies.Link;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.HostedMachines.Carried;
import io.hotfleet.planner.cluster.HostedMachines.Stake;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.restart.RelatedMachines.Busy;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitSource;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The part of [RestartRules] that treats a host's restart as an outage of each guest that stays on it.
///
/// - From the moment in which a host gets permission to restart until each guest is back, that guest has a
///   [HostOutage]. It then begins no work, and neither its partners nor their hosts restart ([#awaited]).
/// - A host waits for the work of its guests, and needs their partners as the guests themselves would ([#refusal]).
///   A guest that is off or overdue does not hold it, but a hold or freeze on a running one does.
/// - A host whose restart would itself stop a service is held.
///
/// [HostTurns] keeps hosts from starving.
@NullMarked
public record HostRules(RestartRules rules) {

    @Nullable
    Obstacle awaited(UnitSnapshot unit, Member member, boolean restart) {
        if (hosts().isEmpty()) {
            return null;
        }
        if (restart && hosts().isHeld(member.number())) {
            return new Obstacle(WaitCode.HOST_HELD, hosts().whyHeld(member).orElseThrow());
        }
        HostOutage own = unit.node(member.number()).marks().hostOutage();
        if (own != null && (own.isOnTime() || own.phase() == HostOutage.Phase.HOST_DOWN)) {
            return because(own, member);
        }
        return restart ? partnerWithItsHost(member) : null;
    }

    private @Nullable Obstacle partnerWithItsHost(Member member) {
        List<Link> needed = rules.related().dependencies().links(member.number());
        needed.removeIf(link -> !link.needed() || hosts().carries(member.number(), link.machine()));
        hosts().stakes(member.number()).forEach(stake -> needed.addAll(partners(member, stake)));
        for (Link link : needed) {
            HostOutage outage = hosts().hostsOf(link.machine()).isEmpty()
                    ? null
                    : node(link).marks().hostOutage();
            // A controller that stays away is left to the rule that ignores it after a day.
            if (outage != null
                    && outage.holdsPartners()
                    && (link.needed() || outage.isOnTime() || node(link).online())) {
                Obstacle away = because(outage, member(link));
                return new Obstacle(away.code(), CommonText.BRACKETED.of(away.message(), link.why()));
            }
        }
        return null;
    }

    private static Obstacle because(HostOutage outage, Member guest) {
        HostText text =
                switch (outage.phase()) {
                    case RESTARTING, OVERDUE -> HostText.HOST_RESTARTS;
                    case HOST_DOWN -> HostText.HOST_IS_DOWN;
                    case RETURNING, MISSING, BACK -> HostText.GUEST_NOT_BACK;
                };
        return new Obstacle(outage.isOnTime() ? WaitCode.RELATED_MACHINE : WaitCode.NODE_DOWN, text.of(guest.name()));
    }

    /// Why a host's guests may not go down now; null if they may. The code is RELATED_MACHINE if it only waits for its
    /// turn.
    public @Nullable Obstacle refusal(Member host, long minute) {
        Optional<Obstacle> hold = holdOnGuest(host);
        if (hold.isPresent()) {
            return hold.get();
        }
        for (Stake stake : stakesOfGuests(host)) {
            Obstacle missing = isRunning(stake.via()) ? missingPartner(host, stake, minute) : null;
            if (missing != null) {
                return missing;
            }
        }
        Busy busy = busy(host, minute);
        return busy == null ? null : new Obstacle(WaitCode.RELATED_MACHINE, busy.reason());
    }

    public Optional<Obstacle> holdOnGuest(Member host) {
        if (rules.restraints().holds().isEmpty()) {
            return Optional.empty();
        }
        Restraints holds = rules.restraints().withoutPause();
        return ofRunningGuests(
                host, (unit, guest) -> holds.hold(unit, guest, rules.fleet().policy())
                        .map(why -> guestIsHeld(host, guest, why)));
    }

    /// A freeze of a running guest's ring.
    public record GuestFreeze(FreezeCalendar.Period period, Obstacle obstacle) {}

    /// @param freezes those that the host's restart may not pass
    public Optional<GuestFreeze> freezeOnGuest(Member host, FreezeCalendar freezes, long start, long end) {
        if (freezes.periods().isEmpty()) {
            return Optional.empty();
        }
        return ofRunningGuests(host, (unit, guest) -> freezes.during(unit.ring(), start, end)
                .map(period -> new GuestFreeze(period, guestIsHeld(host, guest, period.why()))));
    }

    private <T> Optional<T> ofRunningGuests(Member host, BiFunction<Unit, Member, Optional<T>> finder) {
        for (Place guest : guests(host)) {
            Unit unit = units().unit(guest.unit()).unit();
            Optional<T> found = finder.apply(unit, unit.member(guest.machine()));
            if (found.isPresent() && isRunning(guest)) {
                return found;
            }
        }
        return Optional.empty();
    }

    private static Obstacle guestIsHeld(Member host, Member guest, Message why) {
        return new Obstacle(
                WaitCode.HOLD, CommonText.EXPLAINED.of(HostText.GUEST_IS_HELD.of(guest.name(), host.name()), why));
    }

    /// A guest whose agent has failed may still serve, so it is off only if its host does not contradict that.
    private boolean isRunning(Place guest) {
        Node node = units().unit(guest.unit()).node(guest.machine());
        if (rules.neverSeen().contains(guest.machine())) {
            return !placements().isReportedStopped(guest.machine());
        }
        return node.online() || node.marks().isExcusedByHost() || placements().isReportedRunning(guest.machine());
    }

    private @Nullable Obstacle missingPartner(Member host, Stake stake, long minute) {
        List<Link> partners = partners(host, stake);
        if (partners.stream().anyMatch(link -> rules.related().busy(link, minute) != null)) {
            return null;
        }
        for (Link link : partners) {
            Obstacle missing = link.needed() && rules.neverSeen().contains(link.machine())
                    ? withoutAgent(link)
                    : rules.related().unavailable(link, minute);
            if (missing != null) {
                return missing;
            }
        }
        // Without heartbeats, nothing but its host's report shows that a guest has stopped.
        List<Link> stopped = partners.stream()
                .filter(link ->
                        rules.fleet().heartbeatSeconds() == null && placements().isReportedStopped(link.machine()))
                .toList();
        if (!stopped.isEmpty() && (stopped.getFirst().needed() || stopped.size() == partners.size())) {
            return new Obstacle(
                    WaitCode.NODE_DOWN,
                    HostText.GUEST_STOPPED.of(member(stopped.getFirst()).name()));
        }
        Optional<Link> paused = pausedPeer(peersElsewhere(host, stake));
        if (paused.isPresent()) {
            return new Obstacle(
                    WaitCode.NODE_DOWN,
                    HostText.PEER_OF_GUEST_PAUSED.of(
                            member(paused.get()).name(), stake.service().name()));
        }
        return stake.service().kind() == Service.Kind.CONTROLLERS_BY_ROLE
                ? controllers(partners).refusal(minute).orElse(null)
                : failedWitness(stake, peersElsewhere(host, stake));
    }

    /// The other nodes of the guest's cluster that may run on another host. One that this host has only reported may
    /// have left, because no report withdraws a guest during the host's slot.
    private List<Link> peersElsewhere(Member host, Stake stake) {
        List<Place> nodes = stake.service().members();
        if (stake.service().votes() == null || !nodes.contains(stake.via())) {
            return List.of();
        }
        Message why = HostText.SHARES_SERVICE.of(stake.service().name());
        List<Link> peers = new ArrayList<>();
        for (Place node : nodes) {
            boolean isDeclaredHere = hosts().hostsOf(node.machine()).stream()
                    .anyMatch(carried -> carried.declared() && carried.host().machine() == host.number());
            if (!node.equals(stake.via()) && node.machine() != host.number() && !isDeclaredHere) {
                peers.add(new Link(node.machine(), node.unit(), why, true));
            }
        }
        return peers;
    }

    /// The guest's roles could not fail over to it.
    private Optional<Link> pausedPeer(List<Link> peers) {
        return peers.stream().filter(link -> node(link).isPaused()).findFirst();
    }

    /// A node's agent checks the witness before its own restart, but a host's agent cannot see it.
    private @Nullable Obstacle failedWitness(Stake stake, List<Link> peers) {
        if (stake.service().kind() != Service.Kind.CLUSTER || peers.isEmpty()) {
            return null;
        }
        UnitSnapshot unit = units().unit(stake.via().unit());
        if (!unit.cluster().quorum().witness() || !unit.cluster().outages().hasFailedWitness()) {
            return null;
        }
        String guest = unit.unit().member(stake.via().machine()).name();
        return new Obstacle(
                WaitCode.QUORUM, HostText.GUEST_LACKS_WITNESS.of(stake.service().name(), guest));
    }

    /// A guest without an agent counts as up while its host is, unless that reports it as stopped.
    private @Nullable Obstacle withoutAgent(Link partner) {
        List<Carried> carriers = hosts().hostsOf(partner.machine());
        if (carriers.isEmpty()) {
            return RestartRules.neverSeen(member(partner));
        }
        for (Carried carried : carriers) {
            Link host = new Link(carried.host().machine(), carried.host().unit(), partner.why(), true);
            if (rules.neverSeen().contains(host.machine())) {
                return RestartRules.neverSeen(member(host));
            }
            if (!node(host).online() || rules.silent().contains(host.machine())) {
                return new Obstacle(
                        WaitCode.NODE_DOWN,
                        HostText.HOST_IS_DOWN.of(member(partner).name()));
            }
        }
        return placements().isReportedStopped(partner.machine())
                ? new Obstacle(
                        WaitCode.NODE_DOWN,
                        HostText.GUEST_STOPPED.of(member(partner).name()))
                : null;
    }

    private InferredControllers controllers(List<Link> partners) {
        return new InferredControllers(rules, partners, () -> partners, link -> withoutAgent(link) == null);
    }

    /// The guest or partner whose work a host waits for; null if there is none.
    @Nullable
    Busy busy(Member host, long minute) {
        Busy partner = busyPartner(host, minute);
        return partner == null ? busyGuest(host, minute) : partner;
    }

    @Nullable
    Busy busyPartner(Member host, long minute) {
        for (Stake stake : stakesOfGuests(host)) {
            for (Link link : partners(host, stake)) {
                Busy busy = rules.related().busy(link, minute);
                if (busy != null) {
                    return busy;
                }
            }
            UnitSnapshot cluster = units().unit(stake.via().unit());
            long resynchronised = cluster.state().restedFrom();
            if (cluster.cluster() != null && cluster.cluster().quorum().mode().pool() && resynchronised > minute) {
                return new Busy(WaitText.CLUSTER_SOAK.of(cluster.unit().name()), resynchronised, resynchronised);
            }
            Obstacle claimant = stake.service().claimants().isEmpty()
                    ? null
                    : new ClaimRules(rules.related(), rules.restraints())
                            .restartingClaimant(stake.via().machine(), minute);
            if (claimant != null) {
                return new Busy(claimant.message(), Minutes.NEVER, 0);
            }
        }
        return null;
    }

    /// The one that is expected to take longest.
    @Nullable
    Busy busyGuest(Member host, long minute) {
        Busy longest = null;
        for (Place guest : guests(host)) {
            Busy busy = workOf(guest, minute);
            if (busy != null && (longest == null || busy.expected() > longest.expected())) {
                longest = busy;
            }
        }
        return longest;
    }

    private @Nullable Busy workOf(Place guest, long minute) {
        UnitSnapshot unit = units().unit(guest.unit());
        Marks marks = unit.node(guest.machine()).marks();
        String name = unit.unit().member(guest.machine()).name();
        HostOutage outage = marks.hostOutage();
        if (outage != null && outage.phase() == HostOutage.Phase.RETURNING) {
            return new Busy(HostText.GUEST_NOT_BACK.of(name), Minutes.NEVER, 0);
        }
        if (marks.has(Mark.Kind.SILENT)) {
            return null;
        }
        Command open = unit.state().open();
        if (open != null && open.machine() == guest.machine()) {
            Mark.Event slotTaken = marks.first(Mark.Kind.SLOT_TAKEN);
            long delay = slotTaken == null ? 0 : Math.max(0, slotTaken.at() - open.at());
            long expected = open.expectedEnd(rules.fleet().assumptions()) + delay;
            long overdue = expected + rules.graceMinutes();
            return minute < overdue ? new Busy(HostText.GUEST_IS_UPDATED.of(name), overdue, expected) : null;
        }
        // Without a command, an agent has its slot only because a check has failed.
        return rules.restraints()
                .slot(unit.unit())
                .filter(slot -> slot.machine().equals(name) && !slot.holder().equals(RestartSlot.AGENT))
                .map(slot -> new Busy(HostText.GUEST_IS_UPDATED.of(name), Minutes.NEVER, 0))
                .orElse(null);
    }

    /// Why two machines of one request may not go down together; empty if no host keeps them apart.
    public Optional<Message> conflict(Member member, Member other) {
        if (hosts().carries(member.number(), other.number())) {
            return Optional.of(HostText.RUNS_ON_THIS_HOST.of());
        }
        if (hosts().carries(other.number(), member.number())) {
            return Optional.of(HostText.IS_THE_HOST.of());
        }
        return hosts().sharedService(member.number(), other.number())
                .map(service -> HostText.SHARES_SERVICE.of(service.name()));
    }

    /// The partners of a host's guests that count as up, and whose heartbeats its restart therefore needs.
    public List<Link> partnersOfGuests(Member host) {
        List<Link> all = new ArrayList<>();
        stakesOfGuests(host).forEach(stake -> all.addAll(partners(host, stake)));
        all.removeIf(link -> !node(link).online());
        return all;
    }

    long nextChange(Member host, long minute) {
        long next = Minutes.NEVER;
        for (Stake stake : stakesOfGuests(host)) {
            if (stake.service().kind() == Service.Kind.CONTROLLERS_BY_ROLE) {
                next = Math.min(next, controllers(partners(host, stake)).nextChange(minute));
            }
        }
        return next;
    }

    private List<Stake> stakesOfGuests(Member host) {
        List<Stake> stakes = new ArrayList<>(hosts().stakes(host.number()));
        stakes.removeIf(stake -> stake.via().machine() == host.number());
        return stakes;
    }

    /// The participants of the service that stay up while the machine restarts.
    private List<Link> partners(Member member, Stake stake) {
        Message why = HostText.SHARES_SERVICE.of(stake.service().name());
        boolean needed = stake.service().kind() != Service.Kind.CONTROLLERS_BY_ROLE;
        List<Place> involved = stake.service().participants();
        if (stake.service().claimants().contains(stake.via())) {
            involved = Stream.concat(involved.stream(), stake.service().claimants().stream())
                    .toList();
        }
        List<Link> partners = new ArrayList<>();
        for (Place other : involved) {
            if (other.machine() != member.number() && !hosts().carries(member.number(), other.machine())) {
                partners.add(new Link(other.machine(), other.unit(), why, needed));
            }
        }
        return partners;
    }

    private List<Place> guests(Member host) {
        List<Place> guests = new ArrayList<>();
        List<Integer> numbers = new ArrayList<>();
        for (Carried carried : hosts().guestsOf(host.number())) {
            guests.add(carried.guest());
            numbers.add(carried.guest().unit());
        }
        if (!numbers.isEmpty()) {
            units().prefetch(numbers);
        }
        return guests;
    }

    private Node node(Link link) {
        return units().unit(link.unit()).node(link.machine());
    }

    private Member member(Link link) {
        return units().unit(link.unit()).unit().member(link.machine());
    }

    private UnitSource units() {
        return rules.related().units();
    }

    private HostedMachines hosts() {
        return rules.related().hosts();
    }

    private Placements placements() {
        return rules.related().dependencies().serviceMap().placements();
    }
}
