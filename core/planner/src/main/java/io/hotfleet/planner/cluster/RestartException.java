package io.hotfleet.planner.cluster;

import io.hotfleet.domain.fleet.Policy;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The one table of exceptions to the rule that a restart needs every partner of every machine that it takes down.
/// Each constant lets a restart go ahead despite a partner's [Absence], and [#mayStop] lets a host stop a service.
@NullMarked
public enum RestartException {
    /// A pause matters only to the machines whose roles would have to move there.
    PAUSE_OF_ANOTHER_CLUSTER,
    /// A hotpatch takes nobody down. Only a claimant waits for it, because the nodes of a cluster take turns.
    HOTPATCH,
    /// A claim may be false, so a claimant holds the declared nodes only during its turn. Its turn concerns only them.
    CLAIM,
    /// A node that has left its cluster too takes no vote along, and its restart may be the cure.
    BOTH_OUTSIDE_CLUSTER,
    /// A partner on the restarting host goes down in any case. That it is away with this host is the restart itself.
    PARTNER_ON_THIS_HOST,
    /// A machine in `first` does not need those in `then`. It only does not restart at the same time.
    LATER_IN_ORDER,
    /// A host waits for the other side of its guest's order only while that restarts as expected.
    ORDER_OF_GUEST,
    /// A guest that is off serves nobody, so its host only takes turns with its partners.
    GUEST_IS_OFF,
    /// Otherwise no host could restart in a fleet whose guests have no agents. Their hosts stand for them.
    PARTNER_OF_GUEST_WITHOUT_AGENT,
    /// A controller answers without a Cluster service, and one that stays down with its host counts as down.
    CONTROLLER,
    /// Nobody has asked for the group of controllers, so a forgotten one must not stop the others for good. One that
    /// was never seen, is reported as stopped or has been down for a day is ignored while a third one of its
    /// domain is up.
    FORGOTTEN_CONTROLLER,
    /// A controller that its role does not link to another one, because groups cover both, waits only while that is
    /// away with its host.
    CONTROLLER_ON_ANOTHER_HOST,
    /// A member of a group with limits that is unavailable itself only takes turns, because its restart may be its
    /// cure.
    ALREADY_UNAVAILABLE,
    /// Nobody has confirmed the group, so a member without an agent must not stop the others.
    UNSEEN_IN_PROPOSED_GROUP;

    public static final long FORGOTTEN_AFTER_MINUTES = Duration.ofDays(1).toMinutes();

    private static final List<RestartException> ALL = List.of(values());

    /// What the table may ask about one absent partner of a machine that would go down.
    public interface Circumstances {
        /// Whether the machine goes down only with its host, which is the one that would restart.
        boolean isGuest();

        boolean isOff();

        boolean isOutsideCluster();

        /// Whether the machine is down or has left its cluster. It is not if that is merely unknown.
        boolean isUnavailable();

        boolean isGroupProposed();

        boolean partnerGoesDownToo();

        /// Whether the host that would restart has its permission already, and has thereby marked the partner as away.
        boolean partnerIsMarkedByThisHost();

        /// Whether the host that would restart is declared as the partner's, rather than only reporting it.
        boolean partnerIsDeclaredHere();

        /// Whether it is down or silent, or has never been seen.
        boolean partnerIsDown();

        boolean partnerIsOverdue();

        /// 0 if it is not down, or if that is not known yet.
        long partnerDownMinutes();

        boolean anotherControllerIsUp();
    }

    /// Whether any exception lets the restart go ahead.
    public static boolean tolerates(Absence absence, Relation relation, Circumstances known) {
        for (RestartException exception : ALL) {
            if (exception.applies(absence, relation, known)) {
                return true;
            }
        }
        return false;
    }

    /// Whether a host may restart although that stops the service.
    ///
    /// @param hasOtherHost false if no member could be moved away, so that holding the host would help nobody
    static boolean mayStop(Service service, ServiceMap map, Policy policy, boolean hasOtherHost) {
        boolean isGuess = service.limits().isProposed() && !service.limits().hasMinimum();
        boolean onlyTakesTurns = isGuess || map.isAuxiliary(service);
        return !hasOtherHost || onlyTakesTurns || policy.allowsOutageOf(service.name());
    }

    public boolean applies(Absence absence, Relation relation, Circumstances known) {
        boolean isWithHost = absence == Absence.WITH_HOST || absence == Absence.LATE_WITH_HOST;
        return switch (this) {
            case PAUSE_OF_ANOTHER_CLUSTER -> absence == Absence.PAUSED && !relation.takesRoles();
            case HOTPATCH -> absence == Absence.HOTPATCHING && relation != Relation.CLAIMED_NODE;
            case CLAIM -> (absence == Absence.CLAIMED_TURN) != (relation == Relation.CLAIMANT);
            case BOTH_OUTSIDE_CLUSTER ->
                absence == Absence.OUTSIDE_CLUSTER && relation == Relation.PEER && known.isOutsideCluster();
            case PARTNER_ON_THIS_HOST ->
                known.partnerGoesDownToo()
                        ? isExplainedByHost(absence, isWithHost, known)
                        : absence == Absence.WITH_HOST && known.partnerIsMarkedByThisHost();
            case LATER_IN_ORDER -> relation == Relation.THEN && !mayBeRestarting(absence);
            case ORDER_OF_GUEST -> relation.isOrder() && known.isGuest() && !restartsAsExpected(absence, known);
            case GUEST_IS_OFF -> known.isGuest() && isNoTurn(absence, known) && known.isOff();
            case PARTNER_OF_GUEST_WITHOUT_AGENT -> absence == Absence.WITHOUT_AGENT && known.isGuest();
            case CONTROLLER ->
                isController(relation) && (absence == Absence.OUTSIDE_CLUSTER || countsAsDown(absence, known));
            case FORGOTTEN_CONTROLLER ->
                relation == Relation.CONTROLLER && isForgotten(absence, known) && known.anotherControllerIsUp();
            case CONTROLLER_ON_ANOTHER_HOST -> relation == Relation.CONTROLLER_BESIDE_HOSTS && !isWithHost;
            case ALREADY_UNAVAILABLE ->
                relation == Relation.LIMITED_GROUP && !mayBeRestarting(absence) && known.isUnavailable();
            case UNSEEN_IN_PROPOSED_GROUP -> absence.urgency() == Absence.Urgency.UNKNOWN && known.isGroupProposed();
        };
    }

    /// A node that the host has only reported may have left, because no report withdraws a guest during the host's
    /// slot. Its pause therefore still counts.
    private static boolean isExplainedByHost(Absence absence, boolean isWithHost, Circumstances known) {
        return known.isGuest() ? absence != Absence.PAUSED || known.partnerIsDeclaredHere() : isWithHost;
    }

    private static boolean mayBeRestarting(Absence absence) {
        return switch (absence) {
            case RESTARTING, WITH_HOST, UNCONFIRMED, WITHDRAWN -> true;
            default -> false;
        };
    }

    private static boolean restartsAsExpected(Absence absence, Circumstances known) {
        return absence == Absence.WITH_HOST || (absence == Absence.RESTARTING && !known.partnerIsOverdue());
    }

    private static boolean isNoTurn(Absence absence, Circumstances known) {
        return absence.urgency() == Absence.Urgency.ABSENT
                || absence.urgency() == Absence.Urgency.UNKNOWN
                || staysDownWithHost(absence, known);
    }

    private static boolean staysDownWithHost(Absence absence, Circumstances known) {
        return absence == Absence.LATE_WITH_HOST && known.partnerIsDown();
    }

    /// A host ignores a partner without an agent, so for a host only the partner's own host shows that it is down.
    private static boolean countsAsDown(Absence absence, Circumstances known) {
        return staysDownWithHost(absence, known) && (!known.isGuest() || known.anotherControllerIsUp());
    }

    private static boolean isController(Relation relation) {
        return relation == Relation.CONTROLLER || relation == Relation.CONTROLLER_BESIDE_HOSTS;
    }

    private static boolean isForgotten(Absence absence, Circumstances known) {
        return switch (absence) {
            case NEVER_SEEN, WITHOUT_AGENT, HOST_NEVER_SEEN, HOST_DOWN, STOPPED -> true;
            case DOWN, SILENT -> known.partnerDownMinutes() >= FORGOTTEN_AFTER_MINUTES;
            default -> false;
        };
    }
}
