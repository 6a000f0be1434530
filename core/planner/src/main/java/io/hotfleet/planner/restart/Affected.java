package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Dependencies.Link;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines.OrderStake;
import io.hotfleet.planner.cluster.HostedMachines.Stake;
import io.hotfleet.planner.cluster.Relation;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.unit.Unit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A machine that a restart takes down, with those that have to do without it in a service or an order.
///
/// @param via the restarting machine itself, or one of its guests. Its machine is 0 if it is not registered
/// @param service the name of a guest's service or of a group with limits; otherwise empty
/// @param limited the group against whose limits the partners are counted; null if the restart needs each of them
@NullMarked
record Affected(
        Place via,
        boolean isGuest,
        String service,
        List<Link> partners,
        @Nullable Service limited) {

    Affected(Place via, boolean isGuest, String service, List<Link> partners) {
        this(via, isGuest, service, partners, null);
    }

    /// One for each group with limits that has the machine itself as a member.
    static List<Affected> limitedGroups(RelatedMachines related, Unit unit, Member member) {
        List<Affected> all = new ArrayList<>();
        for (Service service : related.dependencies().serviceMap().servicesOf(member.number())) {
            if (service.isLimited()) {
                all.add(inLimitedGroup(related, service, new Place(member.number(), unit.number()), member));
            }
        }
        return all;
    }

    /// Its partners are the members that the restart leaves up.
    private static Affected inLimitedGroup(RelatedMachines related, Service group, Place via, Member restarting) {
        Message why = Dependencies.whyInGroup(
                group.name(), group.limits(), group.members().size());
        List<Link> partners = new ArrayList<>();
        add(group.members(), restarting, via, why, Relation.LIMITED_GROUP, partners);
        partners.removeIf(link -> related.hosts().carries(restarting.number(), link.machine()));
        related.units().prefetch(partners.stream().map(Link::unit).toList());
        return new Affected(via, via.machine() != restarting.number(), group.name(), partners, group);
    }

    /// The other nodes of the machine's own cluster.
    static Affected cluster(Unit unit, @Nullable Member member) {
        int machine = member == null ? 0 : member.number();
        Message why = WaitText.SAME_CLUSTER.of(unit.name());
        List<Link> peers = new ArrayList<>(unit.members().size());
        for (Member peer : unit.members()) {
            if (peer.number() != machine) {
                peers.add(new Link(peer.number(), unit.number(), why, Relation.PEER));
            }
        }
        return new Affected(new Place(machine, unit.number()), false, "", peers);
    }

    /// The machine's own partners in other units, without those of groups with limits.
    static Affected related(RelatedMachines related, Unit unit, Member member) {
        List<Link> partners = related.bindingLinks(unit, member);
        partners.addAll(related.dependencies().claimants(member.number()));
        for (Stake stake : related.hosts().stakes(member.number())) {
            if (stake.via().machine() == member.number()
                    && stake.service().kind() == Service.Kind.CONTROLLERS_BY_ROLE) {
                Message why = HostText.SHARES_SERVICE.of(stake.service().name());
                add(stake.service().members(), member, stake.via(), why, Relation.CONTROLLER_BESIDE_HOSTS, partners);
            }
        }
        return new Affected(new Place(member.number(), unit.number()), false, "", partners);
    }

    /// One for each service and order of each guest that stays on the host.
    static List<Affected> guests(RelatedMachines related, Member host) {
        List<Affected> all = new ArrayList<>();
        for (Stake stake : related.hosts().stakes(host.number())) {
            if (stake.via().machine() != host.number()) {
                all.add(
                        stake.service().isLimited()
                                ? inLimitedGroup(related, stake.service(), stake.via(), host)
                                : new Affected(
                                        stake.via(), true, stake.service().name(), partners(stake, host)));
            }
        }
        for (OrderStake stake : related.hosts().orderStakes(host.number())) {
            if (stake.via().machine() != host.number()) {
                List<Link> others = new ArrayList<>();
                add(stake.others(), host, stake.via(), HostText.SHARES_ORDER.of(), stake.relation(), others);
                all.add(new Affected(stake.via(), true, "", others));
            }
        }
        return all;
    }

    private static List<Link> partners(Stake stake, Member host) {
        Service service = stake.service();
        Place via = stake.via();
        Message why = HostText.SHARES_SERVICE.of(service.name());
        List<Link> partners = new ArrayList<>();
        boolean isClaimant = service.claimants().contains(via);
        add(service.members(), host, via, why, toMembers(service, via, isClaimant), partners);
        Service.Votes votes = service.votes();
        if (votes != null) {
            add(votes.witnessHosts(), host, via, why, Relation.WITNESS, partners);
            if (isClaimant || service.members().contains(via)) {
                add(
                        votes.claimants(),
                        host,
                        via,
                        why,
                        isClaimant ? Relation.FELLOW_CLAIMANT : Relation.CLAIMANT,
                        partners);
            }
        }
        return partners;
    }

    private static Relation toMembers(Service service, Place via, boolean isClaimant) {
        if (isClaimant) {
            return Relation.CLAIMED_NODE;
        }
        return switch (service.kind()) {
            case CLUSTER -> service.members().contains(via) ? Relation.PEER : Relation.WITNESS;
            case CLAIMED_CLUSTER -> Relation.FELLOW_CLAIMANT;
            case AVAILABILITY_GROUP, CONTROLLER_GROUP, GENERAL_GROUP -> Relation.GROUP;
            case CONTROLLERS_BY_ROLE, DOMAIN -> Relation.CONTROLLER;
        };
    }

    private static void add(
            List<Place> places, Member restarting, Place via, Message why, Relation relation, List<Link> partners) {
        for (Place other : places) {
            if (other.machine() != restarting.number() && other.machine() != via.machine()) {
                partners.add(new Link(other.machine(), other.unit(), why, relation));
            }
        }
    }
}
