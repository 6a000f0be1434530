package io.hotfleet.planner.wait;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// What a unit or a rollout waits for. The names are part of the API and are stored; the text beside them is not.
///
/// A caller that treats several codes alike asks for their [Trait], so this table is all that a new code has to join.
@NullMarked
public enum WaitCode {
    ENTITLEMENT_MISSING(Trait.OWN_TROUBLE, Trait.LASTING),
    ENTITLEMENT_EXPIRED(Trait.OWN_TROUBLE, Trait.LASTING),
    ELIGIBILITY_UNKNOWN(Trait.OWN_TROUBLE, Trait.LASTING),
    INSTALLED_UNKNOWN(Trait.OWN_TROUBLE, Trait.LASTING),
    TRACK_UNKNOWN(Trait.OWN_TROUBLE, Trait.LASTING),
    HOTPATCH_MISSING(Trait.HOLDS_EXPEDITE, Trait.LASTING),
    FLEET_PAUSED(Trait.HOLDS_EXPEDITE, Trait.DELIBERATE, Trait.PASSING),
    ROLLOUT_HALTED,
    HOLD(Trait.HOLDS_EXPEDITE, Trait.LASTING, Trait.DELIBERATE),
    APPROVAL(Trait.STOPS_WORK, Trait.PASSING),
    SLOT(Trait.PASSING),
    NODE_DOWN(Trait.OWN_TROUBLE, Trait.UNREACHABLE, Trait.LASTING),
    HEARTBEAT(Trait.PASSING, Trait.FOUND_BY_ROUNDS),
    QUORUM(Trait.OWN_TROUBLE, Trait.FORBIDS_RESTART, Trait.LASTING),
    WITHDRAWN_COMMAND(Trait.PASSING),
    WINDOW_TOO_SHORT(Trait.OWN_TROUBLE, Trait.LASTING, Trait.DELIBERATE),
    DEFERRED(Trait.OWN_TROUBLE, Trait.FOUND_BY_ROUNDS),
    NODE_REPORT(Trait.LASTING, Trait.PASSING),
    WINDOW,
    /// Only as the refusal of a slot.
    WINDOW_ENDED,
    SLOT_LIMIT(Trait.TURN, Trait.PASSING, Trait.FOUND_BY_ROUNDS),
    CLUSTER_SOAK(Trait.TURN),
    RETRY(Trait.DELIBERATE),
    EXTERNAL_INSTALLER,
    SOAK,
    UNHEALTHY(Trait.HOLDS_EXPEDITE, Trait.DELIBERATE),
    NOT_OFFERED,
    RELEASE_REMOVED(Trait.DELIBERATE),
    OTHER_ROLLOUT(Trait.STOPS_WORK),
    SCHEDULER(Trait.TURN),
    BLOCKED(Trait.HOLDS_EXPEDITE, Trait.DELIBERATE),
    AGENT_OUTDATED(Trait.LASTING, Trait.DELIBERATE),
    REMOVAL_FAILED(Trait.DELIBERATE),
    RELATED_MACHINE(Trait.TURN, Trait.PASSING, Trait.FOUND_BY_ROUNDS),
    NEVER_SEEN(Trait.OWN_TROUBLE, Trait.UNREACHABLE, Trait.LASTING),
    SUPERSEDED,
    ORDER(Trait.TURN, Trait.FOLLOWS_OTHERS, Trait.AWAITS_OUTCOME),
    ORDER_FAILED(Trait.OWN_TROUBLE, Trait.LASTING, Trait.DELIBERATE),
    UNHEALTHY_PEER(Trait.HARM, Trait.STOPS_WORK, Trait.LASTING, Trait.DELIBERATE),
    ROLLOUT_HELD(Trait.STOPS_WORK),
    OTHER_UPDATE(Trait.FOLLOWS_OTHERS, Trait.AWAITS_OUTCOME, Trait.OTHER_TRIAL),
    OTHER_UPDATE_FAILED(Trait.OTHER_TRIAL, Trait.LASTING),
    PILOT_AWAITED(Trait.AWAITS_OUTCOME),
    PILOT_MISSING(Trait.OWN_TROUBLE, Trait.LASTING, Trait.DELIBERATE),
    SUSPECTED_UPDATE(Trait.AWAITS_OUTCOME, Trait.HARM, Trait.STOPS_WORK, Trait.HOLDS_EXPEDITE, Trait.DELIBERATE),
    HOST_HELD(Trait.OWN_TROUBLE, Trait.FORBIDS_RESTART),
    QUESTION_OPEN(Trait.OWN_TROUBLE, Trait.STOPS_WORK, Trait.HOLDS_EXPEDITE, Trait.DELIBERATE),
    WITNESS_UNKNOWN(Trait.OWN_TROUBLE, Trait.FORBIDS_RESTART, Trait.LASTING, Trait.DELIBERATE),
    STEP(Trait.OWN_TROUBLE);

    public enum Trait {
        /// The unit, or a machine that it depends on, is out of order. That says nothing about the update.
        OWN_TROUBLE,
        /// A machine cannot be reached, so an operator may excuse those that wait for it.
        UNREACHABLE,
        /// The machine could not restart even if all others were up.
        FORBIDS_RESTART,
        /// The unit only waits for its turn.
        TURN,
        /// The unit gets the update only after certain other machines.
        FOLLOWS_OTHERS,
        /// The unit waits for the outcome on other machines. That alone does not make its rollout a held one.
        AWAITS_OUTCOME,
        /// The trial of an update other than the Windows update is in the way.
        OTHER_TRIAL,
        /// The update may have harmed another machine.
        HARM,
        /// It holds a rollout for harm, or for a person's consent, so it also withdraws a command that has changed
        /// nothing.
        STOPS_WORK,
        /// No expedite passes it.
        HOLDS_EXPEDITE,
        /// It is a problem of the machine: neither part of an ordinary rollout, nor a problem of the whole rollout.
        LASTING,
        /// Somebody caused it or has to end it, so a rollout that it holds is a problem at once.
        DELIBERATE,
        /// It concerns all products alike, or ends by itself within minutes, so other products go on waiting for the
        /// rollout. An overdue result counts too, because patch-service itself may have been down.
        PASSING,
        /// Only a round knows of it, so a request cannot find it by itself.
        FOUND_BY_ROUNDS
    }

    @SuppressWarnings("ImmutableEnumChecker") // It is never changed.
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);

    WaitCode(Trait... traits) {
        this.traits.addAll(List.of(traits));
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public boolean isOwnTrouble() {
        return has(Trait.OWN_TROUBLE);
    }

    /// Whether a unit that waits for this does not delay the next batch.
    public boolean letsBatchesPass() {
        return isOwnTrouble() || this == HOLD || this == PILOT_AWAITED;
    }
}
