package io.hotfleet.planner.decision;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer.Dated;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.selection.CumulativeChoice;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One machine of a service gets a Windows update first, and the others wait until it has had it for `clusterSoak`. The
/// host of a cluster's witness counts as one of them, and the hosts of a service's members soak among themselves.
/// Claimed nodes wait for each other, as declared ones do. The updates of one day count as one, whatever their
/// products.
///
/// @param minutes the length of the soak
@NullMarked
record GroupSoak(FleetPlan plan, RestartRules rules, Dated wanted, int minutes) {

    /// The first minute in which the machine may get the update. While the first one is still installing, this is an
    /// estimate, and its report has the group decided again.
    long end(Member member, long minute) {
        if (!rules.related().concerns(member.number()) || minutes == 0) {

            return 0;
        }
        Dependencies dependencies = rules.related().dependencies();
        long end = 0;
        for (Service service : dependencies.serviceMap().servicesOf(member.number())) {
            if (service.kind() != Service.Kind.DOMAIN) {
                end = Math.max(end, endIn(service, member, minute));
            }
        }
        for (HostedMachines.Stake stake : dependencies.hosts().stakes(member.number())) {
            if (stake.via().machine() != member.number()) {
                end = Math.max(end, afterFirst(stake.hosts(), member, minute));
            }
        }
        return end;
    }

    private long endIn(Service service, Member member, long minute) {
        if (service.kind() == Service.Kind.CLAIMED_CLUSTER
                || service.claimants().stream().anyMatch(claimant -> claimant.machine() == member.number())) {
            return Math.max(
                    afterEach(service.members(), member, minute), afterEach(service.claimants(), member, minute));
        }
        if (service.kind() == Service.Kind.CONTROLLERS_BY_ROLE
                && rules.related().dependencies().controllers(member.number()).isEmpty()) {
            // Groups cover all controllers, and they soak within those.
            return 0;
        }
        boolean isClusterAlone =
                service.votes() != null && service.votes().witnessHosts().isEmpty();
        if (service.isLimited() && isFirstAtWork(service, member, minute)) {
            return minute + minutes;
        }
        return isClusterAlone ? 0 : afterFirst(service.participants(), member, minute);
    }

    /// Several members of this group may restart at once, so nothing else keeps them from following a first one that
    /// takes longer than expected.
    private boolean isFirstAtWork(Service group, Member member, long minute) {
        boolean isAtWork = false;
        for (Dependencies.Place place : group.members()) {
            UnitSnapshot unit = rules.related().units().unit(place.unit());
            Member peer = unit.unit().member(place.machine());
            if (has(unit, peer, minute)) {
                return false;
            }
            isAtWork |= peer.number() != member.number()
                    && installingUntil(unit, peer, minute) > 0
                    && rules.isAtWork(unit, peer.number(), minute);
        }
        return isAtWork;
    }

    private boolean has(UnitSnapshot unit, Member peer, long minute) {
        Node node = unit.node(peer.number());
        return contains(peer, node.kb())
                && !CumulativeChoice.awaits(plan, node, peer.product(), wanted.appears(), minute);
    }

    private long afterEach(List<Dependencies.Place> nodes, Member member, long minute) {
        long end = 0;
        for (Dependencies.Place node : nodes) {
            end = Math.max(end, afterFirst(List.of(node), member, minute));
        }
        return end;
    }

    private long afterFirst(List<Dependencies.Place> peers, Member member, long minute) {
        long first = Minutes.NEVER;
        long installing = 0;
        for (Dependencies.Place place : peers) {
            UnitSnapshot unit = rules.related().units().unit(place.unit());
            Member peer = unit.unit().member(place.machine());
            if (has(unit, peer, minute)) {
                first = Math.min(first, unit.node(peer.number()).marks().installedAt());
            } else if (peer.number() != member.number()) {
                installing = Math.max(installing, installingUntil(unit, peer, minute));
            }
        }
        return first == Minutes.NEVER ? installing : first + minutes;
    }

    /// 0 if it is not installing the update. An overdue command delays nobody, unless its agent is at work with a slot.
    private long installingUntil(UnitSnapshot unit, Member peer, long minute) {
        Command open = unit.state().open();
        if (open == null
                || open.machine() != peer.number()
                || open.action() != Command.Action.INSTALL
                || !contains(peer, open.kb())) {
            return 0;
        }
        long expected = open.expectedEnd(plan.definition().assumptions());
        // A host may have only reported the guests for whose sake it is waited for.
        boolean isAtWork = rules.related().dependencies().hosts().guestsOf(peer.number()).stream()
                        .allMatch(HostedMachines.Carried::declared)
                && unit.node(peer.number()).online()
                && rules.restraints().slot(unit.unit()).isPresent();
        return isAtWork && expected <= minute ? minute + minutes : expected;
    }

    private boolean contains(Member peer, @Nullable String kb) {
        Dated row = plan.row(peer.product(), kb);
        return row != null && row.appears() >= wanted.appears();
    }
}
