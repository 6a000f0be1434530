package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Absence;
import io.hotfleet.planner.cluster.Absence.Urgency;
import io.hotfleet.planner.cluster.Dependencies.Link;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.cluster.Relation;
import io.hotfleet.planner.cluster.RestartException;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.restart.Availability.Fact;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The one check before every restart. An instance judges one machine at one minute.
///
/// The algorithm:
///
/// 1. List what the restart takes down: the machine, and the guests that stay on it. Each is [Affected] in some
///    services and orders.
/// 2. Ask [Availability] about every other participant of each, and about a cluster's witness and pool.
/// 3. Refuse for any absence that no [RestartException] covers. A group with limits refuses only for more of them than
///    it can spare ([GroupCount]).
/// 4. Refuse if the votes would not suffice although everybody is up. For a host, that is known beforehand: it is held.
/// 5. Make a host wait for its own guests ([HostRules]).
/// 6. Refuse for a hold on a server that the restart interrupts, while such a server is being updated, and while a
///    needed one restarts ([NeedTurns]).
/// 7. Refuse if a cluster would depend on a witness whose place is unknown.
///
/// The guarantees, which `RestartCheckTest` checks for every state of several small fleets:
///
/// - No permitted restart stops a service.
/// - A guest and its host get the same answer, because steps 2 and 3 do not distinguish them outside the table.
/// - Worse news about a partner never turns a refusal into a permission.
@NullMarked
final class RestartCheck {
    private final RestartRules rules;
    private final RelatedMachines related;
    private final HostedMachines hosts;
    private final Availability availability;
    private final UnitSnapshot unit;
    private final @Nullable Member member;
    private final int machine;
    private final long minute;
    private @Nullable YoungerCommands younger;

    /// @param member null for a machine that is not registered, and takes turns with the nodes of the cluster
    RestartCheck(RestartRules rules, UnitSnapshot unit, @Nullable Member member, long minute) {
        this.rules = rules;
        this.related = rules.related();
        this.hosts = related.hosts();
        this.availability = rules.availability();
        this.unit = unit;
        this.member = member;
        this.machine = member == null ? 0 : member.number();
        this.minute = minute;
    }

    /// If the machine has a restart command already, the check then only decides whether that may stay open.
    RestartCheck reviewing() {
        Command open = unit.state().open();
        younger = open != null && open.restart() && open.machine() == machine ? new YoungerCommands(rules, open) : null;
        return this;
    }

    /// Null if the machine may restart.
    @Nullable
    Refusal refusal() {
        Refusal found = amongKnownServices();
        return found == null ? unknownWitness() : found;
    }

    private @Nullable Refusal unknownWitness() {
        Set<Integer> clusters = related.dependencies().unknownWitnesses();
        if (member == null || clusters.isEmpty()) {
            return null;
        }
        String name = member.name();
        return related.dependencies()
                .serviceMap()
                .needingWitness(machine, clusters)
                .map(cluster -> Refusal.of(
                        Urgency.AWAITED,
                        WaitCode.WITNESS_UNKNOWN,
                        WaitText.WITNESS_IS_UNKNOWN.of(name, cluster.name())))
                .orElse(null);
    }

    private @Nullable Refusal amongKnownServices() {
        if (member == null || !related.concerns(machine)) {
            return inOwnCluster(false);
        }
        if (hosts.isHeld(machine)) {
            return Refusal.of(
                    Urgency.AWAITED, WaitCode.HOST_HELD, hosts.whyHeld(member).orElseThrow());
        }
        Refusal found = withOwnHost();
        if (found != null) {
            return found;
        }
        found = related.dependencies().hasOnlyNeeds(machine) ? null : amongRelated(member);
        for (Affected group : limitedGroups()) {
            found = Refusal.graver(
                    found,
                    Refusal.graver(GroupCount.shortage(Objects.requireNonNull(group.limited())), inService(group)));
        }
        Refusal peers = inOwnCluster(found != null && found.isTurn());
        // A node that was never seen is the first thing to put right.
        boolean peerIsUnknown = peers != null && peers.urgency() == Urgency.UNKNOWN;
        found = peerIsUnknown && found != null && found.urgency() == Urgency.ABSENT
                ? peers
                : Refusal.graver(found, peers);
        found = Refusal.graver(found, holdOnAffected(member));
        found = hosts.guestsOf(machine).isEmpty() ? found : Refusal.graver(found, forGuests(member));
        // An open command was overdue if the other one has begun beside it. It may stay, but gets no slot meanwhile.
        return found == null && younger == null
                ? NeedTurns.busyNeighbour(rules, machine, NeedTurns.Awaits.UPDATES, minute)
                : found;
    }

    /// A hotpatch takes nobody down, but it waits for the machine's host and for a claimant of its cluster.
    @Nullable
    Obstacle obstacleToHotpatch() {
        Refusal found = withOwnHost();
        List<Link> claimants = related.dependencies().claimants(machine);
        if (found == null && !claimants.isEmpty()) {
            found = firstAbsence(own(claimants), absence -> true);
        }
        return found == null ? null : found.obstacle();
    }

    private @Nullable Refusal withOwnHost() {
        Fact away = availability.awayWithOwnHost(unit, machine);
        if (away == null) {
            return null;
        }
        WaitCode code = away.absence() == Absence.WITH_HOST ? WaitCode.RELATED_MACHINE : WaitCode.NODE_DOWN;
        return Refusal.of(Urgency.AWAITED, code, away.state());
    }

    private @Nullable Refusal amongRelated(Member restarting) {
        // Nothing else in such a fleet is reported before a busy partner, so a large group need not be listed.
        boolean isPlain = hosts.isEmpty()
                && rules.neverSeen().isEmpty()
                && related.dependencies().claimants(machine).isEmpty()
                && related.dependencies().claimedNodes(machine).isEmpty();
        Refusal busy = isPlain ? busyLinkedPartner() : null;
        if (busy != null) {
            return busy;
        }
        Refusal absent = firstAbsence(Affected.related(related, unit.unit(), restarting), absence -> true);
        Refusal found = absent == null ? witnessLoss(restarting) : absent;
        return found == null ? witnessOfPool(machine) : found;
    }

    /// @param waitsForTurn whether a related machine is busy
    private @Nullable Refusal inOwnCluster(boolean waitsForTurn) {
        if (unit.cluster() == null) {
            return null;
        }
        Affected cluster = Affected.cluster(unit.unit(), member);
        Refusal peers = inService(cluster);
        if (peers != null && peers.urgency() != Urgency.ABSENT && !peers.isTurn()) {
            return peers;
        }
        // While the witness's host restarts, a node waits for its turn and is judged afterwards.
        if (waitsForTurn && !unit.cluster().quorum().witnessUp()) {
            return null;
        }
        Obstacle votes = member == null
                ? null
                : unit.cluster().refusal(member, unit.unit().members(), minute).orElse(null);
        return votes == null ? peers : Refusal.of(Urgency.ABSENT, votes.code(), votes.message());
    }

    private @Nullable Refusal holdOnAffected(Member restarting) {
        return rules.affectedHolds()
                .first(restarting)
                .map(hold -> Refusal.of(Urgency.ABSENT, hold.code(), hold.message()))
                .orElse(null);
    }

    private @Nullable Refusal forGuests(Member host) {
        Refusal found = null;
        for (Affected guest : Affected.guests(related, host)) {
            found = Refusal.graver(found, inService(guest));
        }
        return found == null ? rules.hosts().busyGuest(host, minute) : found;
    }

    /// Steps 2 and 3 for one service or order.
    private @Nullable Refusal inService(Affected affected) {
        if (affected.limited() != null) {
            return count(affected).refusal();
        }
        Refusal found = firstAbsence(affected, absence -> true);
        if (found == null) {
            found = failedWitness(affected);
        }
        return found == null ? resynchronisation(affected) : found;
    }

    /// The most urgent of some absences that no exception covers.
    private @Nullable Refusal firstAbsence(Affected affected, Predicate<Absence> considered) {
        Refusal found = null;
        for (Link link : affected.partners()) {
            for (Fact fact : availability.of(unitOf(link.unit()), link.machine(), minute)) {
                boolean isMoreUrgent = found == null || fact.absence().urgency().compareTo(found.urgency()) < 0;
                if (isMoreUrgent && considered.test(fact.absence())) {
                    Partner partner = partner(affected, link);
                    found = partner.isTolerated(fact.absence()) ? found : partner.refusal(fact);
                }
            }
        }
        return found;
    }

    private GroupCount count(Affected affected) {
        Service group = Objects.requireNonNull(affected.limited());
        GroupCount count = new GroupCount(
                group, group.members().size() - affected.partners().size());
        for (Link link : affected.partners()) {
            Partner partner = partner(affected, link);
            count.add(partner, gravestAbsence(partner));
        }
        return count;
    }

    private @Nullable Fact gravestAbsence(Partner partner) {
        Link link = partner.link();
        Fact found = null;
        for (Fact fact : availability.of(unitOf(link.unit()), link.machine(), minute)) {
            boolean isMoreUrgent = found == null
                    || fact.absence().urgency().compareTo(found.absence().urgency()) < 0;
            boolean givesWay = younger != null && younger.explain(link, fact.absence());
            if (isMoreUrgent && !givesWay && !partner.isTolerated(fact.absence())) {
                found = fact;
            }
        }
        return found;
    }

    /// One for each group with limits from which the restart takes the machine itself or a guest.
    List<GroupCount> counts() {
        return Stream.concat(limitedGroups().stream(), guests().stream())
                .filter(affected -> affected.limited() != null)
                .map(this::count)
                .toList();
    }

    /// Only those that have the machine itself as a member.
    List<GroupCount> ownCounts() {
        return limitedGroups().stream().map(this::count).toList();
    }

    private @Nullable Refusal failedWitness(Affected affected) {
        UnitSnapshot cluster = clusterOf(affected);
        if (cluster == null || !availability.hasFailedWitness(cluster)) {
            return null;
        }
        boolean hasPeerElsewhere = affected.partners().stream()
                .filter(link -> link.relation() == Relation.PEER)
                .anyMatch(link -> partner(affected, link).mustTakeRoles());
        if (!hasPeerElsewhere) {
            return null;
        }
        String name = cluster.unit().name();
        Message reason = affected.isGuest()
                ? HostText.GUEST_LACKS_WITNESS.of(
                        name, cluster.unit().member(affected.via().machine()).name())
                : WaitText.WITNESS_FAILED.of(name);
        return Refusal.of(Urgency.ABSENT, WaitCode.QUORUM, reason);
    }

    private @Nullable Refusal resynchronisation(Affected affected) {
        Refusal found = resynchronisation(clusterOf(affected));
        return found == null && affected.isGuest()
                ? witnessOfPool(affected.via().machine())
                : found;
    }

    /// A pool of two nodes cannot spare its witness while one of them resynchronises.
    private @Nullable Refusal witnessOfPool(int witnessHost) {
        Refusal found = null;
        for (int number : related.dependencies().witnessed(witnessHost)) {
            UnitSnapshot cluster = unitOf(number);
            if (found == null && cluster.nodes().size() == 2) {
                found = resynchronisation(cluster);
            }
        }
        return found;
    }

    private @Nullable Refusal resynchronisation(@Nullable UnitSnapshot cluster) {
        long end = cluster == null ? 0 : availability.resynchronised(cluster);
        return cluster != null && end > minute
                ? Refusal.turn(WaitText.CLUSTER_SOAK.of(cluster.unit().name()), end, end)
                : null;
    }

    /// Null unless the machine is affected as a node of its declared cluster.
    private @Nullable UnitSnapshot clusterOf(Affected affected) {
        for (Link link : affected.partners()) {
            if (link.relation() == Relation.PEER) {
                UnitSnapshot cluster = unitOf(affected.via().unit());
                return cluster.cluster() == null ? null : cluster;
            }
        }
        return null;
    }

    /// A cluster that cannot do without the witness on this machine.
    private @Nullable Refusal witnessLoss(Member host) {
        for (int number : related.dependencies().witnessed(machine)) {
            UnitSnapshot cluster = unitOf(number);
            // The restart comes after whatever has changed in this minute.
            Quorum quorum = cluster.cluster().quorum().judgedFrom(minute);
            Quorum before = number == unit.unit().number() ? quorum.drained(host.position(), minute) : quorum;
            if (quorum.nodes() > 0
                    && before.serves()
                    && !before.loseWitness(minute).serves()) {
                return Refusal.of(
                        Urgency.ABSENT,
                        WaitCode.QUORUM,
                        WaitText.WITNESS_QUORUM.of(cluster.unit().name(), host.name()));
            }
        }
        return null;
    }

    /// The wait for partners of the machine itself that have permission to restart; null if it is not kept waiting.
    @Nullable
    Refusal busyPartner() {
        Refusal busy = busyLinkedPartner();
        for (Affected group : busy == null ? limitedGroups() : List.<Affected>of()) {
            busy = busy == null ? busyIn(group) : busy;
        }
        return busy == null ? witnessOfPool(machine) : busy;
    }

    private @Nullable Refusal busyLinkedPartner() {
        Link last = related.dependencies().link(machine, related.lastBusy).orElse(null);
        Refusal again = last == null || last.unit() == unit.unit().number() ? null : busyIn(own(List.of(last)));
        if (again != null || member == null) {
            return again;
        }
        for (Link link : related.bindingLinks(unit.unit(), member)) {
            Refusal busy = busyIn(own(List.of(link)));
            if (busy != null) {
                related.lastBusy = link.machine();
                return busy;
            }
        }
        return null;
    }

    /// The same for the partners and pools of its guests.
    @Nullable
    Refusal busyPartnerOfGuests() {
        for (Affected guest : guests()) {
            Refusal busy = busyIn(guest);
            busy = busy == null ? resynchronisation(guest) : busy;
            if (busy != null) {
                return busy;
            }
        }
        return null;
    }

    /// The wait of a host for its guests or their partners; null if it is its turn.
    @Nullable
    Refusal turnOfHost() {
        Refusal partner = busyPartnerOfGuests();
        return partner == null && member != null ? rules.hosts().busyGuest(member, minute) : partner;
    }

    private @Nullable Refusal busyIn(Affected affected) {
        if (affected.limited() == null) {
            return firstAbsence(affected, absence -> absence == Absence.RESTARTING);
        }
        Refusal refusal = count(affected).refusal();
        return refusal != null && refusal.isTurn() ? refusal : null;
    }

    /// See [RestartRules#reliedOn].
    List<Integer> reliedOn() {
        List<Integer> machines = new ArrayList<>();
        for (Affected affected : beyondOwnCluster()) {
            for (Link link : affected.partners()) {
                Partner partner = partner(affected, link);
                if (!partner.partnerIsDown() && !partner.isTolerated(Absence.SILENT)) {
                    machines.add(link.machine());
                }
            }
        }
        return machines;
    }

    /// The first minute after this one from which a controller counts as forgotten; or NEVER.
    long nextChange() {
        List<Place> controllers = new ArrayList<>();
        related.dependencies()
                .controllers(machine)
                .forEach(link -> controllers.add(new Place(link.machine(), link.unit())));
        for (HostedMachines.Stake stake : hosts.stakes(machine)) {
            if (stake.via().machine() != machine && stake.service().kind() == Service.Kind.CONTROLLERS_BY_ROLE) {
                controllers.addAll(stake.service().members());
            }
        }
        long next = Minutes.NEVER;
        for (Place other : controllers) {
            long down = unitOf(other.unit()).node(other.machine()).marks().downSince();
            if (down != Minutes.NEVER && down + RestartException.FORGOTTEN_AFTER_MINUTES > minute) {
                next = Math.min(next, down + RestartException.FORGOTTEN_AFTER_MINUTES);
            }
        }
        return next;
    }

    private List<Affected> beyondOwnCluster() {
        List<Affected> all = new ArrayList<>(guests());
        if (member != null && related.concerns(machine)) {
            all.add(Affected.related(related, unit.unit(), member));
            all.addAll(limitedGroups());
        }
        return all;
    }

    private List<Affected> limitedGroups() {
        return member == null ? List.of() : Affected.limitedGroups(related, unit.unit(), member);
    }

    private List<Affected> guests() {
        return member == null || hosts.guestsOf(machine).isEmpty() ? List.of() : Affected.guests(related, member);
    }

    private Partner partner(Affected affected, Link link) {
        return new Partner(rules, this::unitOf, machine, affected, link, minute);
    }

    private Affected own(List<Link> partners) {
        return new Affected(new Place(machine, unit.unit().number()), false, "", partners);
    }

    /// The caller's copy of the machine's own unit may be newer than the source's.
    private UnitSnapshot unitOf(int number) {
        return number == unit.unit().number() ? unit : related.units().unit(number);
    }
}
