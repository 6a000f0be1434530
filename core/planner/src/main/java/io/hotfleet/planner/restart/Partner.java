package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Absence;
import io.hotfleet.planner.cluster.Dependencies.Link;
import io.hotfleet.planner.cluster.Relation;
import io.hotfleet.planner.cluster.RestartException;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.restart.Availability.Fact;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.WaitCode;
import io.hotfleet.windows.MachineRole;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;

/// One partner of a machine that a restart would take down. It answers the questions of the [RestartException]s, and
/// words a refusal.
///
/// @param restarting the number of the machine that would restart
@NullMarked
record Partner(
        RestartRules rules, IntFunction<UnitSnapshot> units, int restarting, Affected affected, Link link, long minute)
        implements RestartException.Circumstances {

    boolean isTolerated(Absence absence) {
        return RestartException.tolerates(absence, link.relation(), this);
    }

    /// Whether the restart relies on it to take over the clustered roles.
    boolean mustTakeRoles() {
        return !isTolerated(Absence.PAUSED);
    }

    /// Whether the restart of a machine takes it down.
    boolean goesDownWith(int machine) {
        return link.machine() == machine || rules.related().hosts().carries(machine, link.machine());
    }

    Refusal refusal(Fact fact) {
        if (fact.absence() != Absence.RESTARTING) {
            return Refusal.of(fact.absence().urgency(), code(fact.absence()), reason(fact));
        }
        boolean endsWhenOverdue = affected.isGuest() && link.relation().isOrder();
        return Refusal.turn(
                reason(fact), endsWhenOverdue ? Math.min(fact.again(), overdue()) : fact.again(), fact.expected());
    }

    private WaitCode code(Absence absence) {
        return switch (absence) {
            case CLAIMED_TURN, HOTPATCHING, WITH_HOST, RESTARTING -> WaitCode.RELATED_MACHINE;
            case NEVER_SEEN, WITHOUT_AGENT, HOST_NEVER_SEEN -> WaitCode.NEVER_SEEN;
            case LATE_WITH_HOST, HOST_DOWN, DOWN, OUTSIDE_CLUSTER, STOPPED, PAUSED -> WaitCode.NODE_DOWN;
            case SILENT -> isOwnPeer() || !link.needed() ? WaitCode.NODE_DOWN : WaitCode.HEARTBEAT;
            case UNCONFIRMED -> WaitCode.NODE_REPORT;
            case WITHDRAWN -> WaitCode.WITHDRAWN_COMMAND;
        };
    }

    private Message reason(Fact fact) {
        Absence absence = fact.absence();
        String name = member(link).name();
        if (isOwnPeer() && (absence == Absence.DOWN || absence == Absence.SILENT)) {
            return WaitText.NODES_DOWN.of(name, 1);
        }
        if (affected.isGuest() && absence == Absence.PAUSED) {
            return HostText.PEER_OF_GUEST_PAUSED.of(name, affected.service());
        }
        if (fact.isClause()) {
            return WaitText.RELATED_MACHINE.of(name, fact.state(), link.why());
        }
        boolean explainsItself =
                absence.urgency() == Absence.Urgency.UNKNOWN || (isOwnPeer() && absence == Absence.WITHDRAWN);
        return explainsItself ? fact.state() : CommonText.BRACKETED.of(fact.state(), link.why());
    }

    private boolean isOwnPeer() {
        return !affected.isGuest() && link.relation() == Relation.PEER;
    }

    @Override
    public boolean isGuest() {
        return affected.isGuest();
    }

    @Override
    public boolean isOff() {
        return !rules.availability()
                .isRunning(units.apply(affected.via().unit()), affected.via().machine());
    }

    @Override
    public boolean isOutsideCluster() {
        int machine = affected.via().machine();
        return machine != 0 && units.apply(affected.via().unit()).node(machine).isOutsideCluster();
    }

    @Override
    public boolean isUnavailable() {
        // A host's guests may still serve. A guest that is off has an exception of its own.
        Node own = units.apply(affected.via().unit()).node(affected.via().machine());
        return !affected.isGuest()
                && rules.related().hosts().guestsOf(restarting).isEmpty()
                && (!own.online() || own.isOutsideCluster());
    }

    @Override
    public boolean isGroupProposed() {
        Service group = affected.limited();
        return group != null && group.limits().isProposed();
    }

    @Override
    public boolean partnerGoesDownToo() {
        return rules.related().hosts().carries(restarting, link.machine())
                && !(affected.isGuest() && partnerIsOff() && mayBeOnAnotherHost());
    }

    /// Without heartbeats, only its hosts show that it is.
    private boolean partnerIsOff() {
        return partnerIsDown() || rules.availability().isStopped(link.machine());
    }

    /// Several hosts claim the partner, so this one may have only a copy, and the service may depend on its other
    /// guest.
    private boolean mayBeOnAnotherHost() {
        return rules.related().dependencies().serviceMap().placements().hostsOf(link.machine()).stream()
                        .map(guest -> guest.host().machine())
                        .distinct()
                        .count()
                > 1;
    }

    @Override
    public boolean partnerIsMarkedByThisHost() {
        return rules.related().hosts().hostsOf(link.machine()).stream()
                .anyMatch(carried -> carried.host().machine() == restarting
                        && rules.availability()
                                .mayRestart(units.apply(carried.host().unit()), restarting, minute));
    }

    @Override
    public boolean partnerIsDeclaredHere() {
        return rules.related().hosts().hostsOf(link.machine()).stream()
                .anyMatch(carried -> carried.declared() && carried.host().machine() == restarting);
    }

    @Override
    public boolean partnerIsDown() {
        return !rules.availability().isInTouch(node());
    }

    @Override
    public boolean partnerIsOverdue() {
        return overdue() <= minute;
    }

    private long overdue() {
        Availability.Work work = rules.availability().workOf(units.apply(link.unit()), link.machine());
        return work == null ? 0 : work.overdue();
    }

    @Override
    public long partnerDownMinutes() {
        long since = node().marks().downSince();
        return since == Minutes.NEVER ? 0 : minute - since;
    }

    @Override
    public boolean anotherControllerIsUp() {
        // The third one may be a node of the machine's own cluster.
        List<Link> others = affected.isGuest()
                ? affected.partners()
                : rules.related().dependencies().links(restarting);
        return others.stream()
                .filter(other ->
                        other.machine() != link.machine() && other.relation() != Relation.CONTROLLER_BESIDE_HOSTS)
                .filter(other -> member(other).roles().contains(MachineRole.DOMAIN_CONTROLLER))
                .filter(other -> isReadOnly(own()) || !isReadOnly(member(other)))
                .filter(this::isOfSameDomain)
                .anyMatch(this::isServingController);
    }

    /// The machine that would go down.
    private Member own() {
        return units.apply(affected.via().unit()).unit().member(affected.via().machine());
    }

    private static boolean isReadOnly(Member controller) {
        return controller.roles().contains(MachineRole.READ_ONLY_CONTROLLER);
    }

    private boolean isOfSameDomain(Link third) {
        return rules.related()
                .dependencies()
                .controllerDomains()
                .standsIn(member(third).name(), own().name(), member(link).name());
    }

    private boolean isServingController(Link other) {
        if (affected.isGuest() && rules.related().hosts().carries(restarting, other.machine())) {
            return false;
        }
        return rules.availability().of(units.apply(other.unit()), other.machine(), minute).stream()
                .map(Fact::absence)
                .noneMatch(absence -> absence.meansOff() && !(absence == Absence.WITHOUT_AGENT && affected.isGuest()));
    }

    private Node node() {
        return units.apply(link.unit()).node(link.machine());
    }

    private Member member(Link other) {
        return units.apply(other.unit()).unit().member(other.machine());
    }
}
