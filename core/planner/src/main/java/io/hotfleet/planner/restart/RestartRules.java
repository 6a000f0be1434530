package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Whether other machines can do without a machine now. Commands, slots and the Update Manager gate all ask [#refusal].
///
/// @param silent machines that count as down although their state does not show it yet
/// @param neverSeen machines whose state is unknown, because they have never sent a heartbeat
/// @param graceMinutes how long after its expected end the work of a host or a guest is overdue
@NullMarked
public record RestartRules(
        FleetDefinition fleet,
        Restraints restraints,
        RelatedMachines related,
        Set<Integer> silent,
        Set<Integer> neverSeen,
        long graceMinutes) {
    /// For units that are considered without their related machines.
    public static RestartRules alone(FleetDefinition fleet, Restraints restraints) {
        return new RestartRules(fleet, restraints, RelatedMachines.none(fleet), Set.of(), Set.of(), 0);
    }

    /// Why the machine may not go down; null if it may. The code is RELATED_MACHINE if it only waits for its turn.
    ///
    /// @param member null for a machine that is not registered, and takes turns with the nodes of the cluster
    public @Nullable Obstacle refusal(UnitSnapshot unit, @Nullable Member member, long minute) {
        Obstacle awaited = member == null ? null : awaited(unit, member, true, minute);
        return awaited == null ? refusalBesideAwaited(unit, member, minute) : awaited;
    }

    /// What keeps work from beginning whoever's turn it is: a host that is held, a machine that goes down with its
    /// host, or a claim. Null if nothing does.
    public @Nullable Obstacle awaited(UnitSnapshot unit, Member member, boolean restart, long minute) {
        if (!related.concerns(member.number())) {
            return null;
        }
        ClaimRules claims = new ClaimRules(related, restraints);
        Obstacle found = hosts().awaited(unit, member, restart);
        if (found == null) {
            found = claims.restartingClaimant(member.number(), minute);
        }
        return found == null && restart ? claims.hotpatchingNode(member.number()) : found;
    }

    public HostRules hosts() {
        return new HostRules(this);
    }

    /// [#refusal] for a caller that has already asked [#awaited].
    public @Nullable Obstacle refusalBesideAwaited(UnitSnapshot unit, @Nullable Member member, long minute) {
        Obstacle own = forItself(unit, member, minute);
        if (member == null
                || !related.hosts().concerns(member.number())
                || (own != null && own.code() != WaitCode.RELATED_MACHINE)) {
            return own;
        }
        Obstacle forGuests = hosts().refusal(member, minute);
        return forGuests == null ? own : forGuests;
    }

    private @Nullable Obstacle forItself(UnitSnapshot unit, @Nullable Member member, long minute) {
        Obstacle unknown = neverSeen.isEmpty() ? null : unknown(unit.unit(), member);
        if (unknown != null) {
            return unknown;
        }
        Obstacle other = member == null
                ? null
                : related.refusal(unit.unit(), member, minute)
                        .or(() -> controllers(member, minute))
                        .orElse(null);
        // While the witness's host restarts, a node waits for its turn and is judged afterwards.
        if (unit.cluster() == null
                || (other != null
                        && (other.code() != WaitCode.RELATED_MACHINE
                                || !unit.cluster().quorum().witnessUp()))) {
            return other;
        }
        Obstacle peers = peers(unit, member, minute);
        return peers == null ? other : peers;
    }

    private Optional<Obstacle> controllers(Member member, long minute) {
        return related.concerns(member.number())
                ? InferredControllers.of(this, member).refusal(minute)
                : Optional.empty();
    }

    /// The first minute after this one in which time alone may end a refusal of this machine; or NEVER.
    public long nextChange(Member member, long minute) {
        return related.concerns(member.number())
                ? Math.min(InferredControllers.of(this, member).nextChange(minute), hosts().nextChange(member, minute))
                : Minutes.NEVER;
    }

    /// The first minute in which the unit's next node may be updated.
    public long soaked(UnitSnapshot unit) {
        return soaked(unit, null);
    }

    public long soaked(UnitSnapshot unit, @Nullable Expedite expedite) {
        return unit.unit().cluster()
                ? unit.state().restedFrom() + Expedite.shortened(fleet.policy().clusterSoakMinutes(), expedite)
                : 0;
    }

    public static Obstacle neverSeen(Member member) {
        return new Obstacle(WaitCode.NEVER_SEEN, WaitText.NEVER_SEEN.of(member.name()));
    }

    private @Nullable Obstacle unknown(Unit unit, @Nullable Member member) {
        Stream<Member> others =
                member == null ? Stream.empty() : related.of(unit, member).map(Map.Entry::getValue);
        return Stream.concat(unit.members().stream(), others)
                .filter(other -> neverSeen.contains(other.number()) && !other.equals(member))
                .findFirst()
                .map(RestartRules::neverSeen)
                .orElse(null);
    }

    private @Nullable Obstacle peers(UnitSnapshot unit, @Nullable Member member, long minute) {
        int machine = member == null ? 0 : member.number();
        Optional<Obstacle> votes = member == null
                ? Optional.empty()
                : unit.cluster().refusal(member, unit.unit().members(), minute);
        if (votes.isPresent()) {
            return votes.get();
        }
        // The votes learn of a loss only in the next round.
        for (Node node : unit.nodes()) {
            if (node.machine() != machine
                    && (!node.online() || (!silent.isEmpty() && silent.contains(node.machine())))) {
                return new Obstacle(
                        WaitCode.NODE_DOWN,
                        WaitText.NODES_DOWN.of(
                                unit.unit().member(node.machine()).name(), 1));
            }
            // A node that has left too takes no vote along, and its restart may be the cure.
            if (node.isOutsideCluster()
                    && (member == null || !unit.node(machine).isOutsideCluster())) {
                return new Obstacle(
                        WaitCode.NODE_DOWN,
                        CommonText.SPACED.of(
                                unit.unit().member(node.machine()).name(), WaitText.IS_OUTSIDE_CLUSTER.of()));
            }
        }
        return restraints
                .fence(unit.unit(), machine, minute, fleet)
                .map(reason -> new Obstacle(WaitCode.WITHDRAWN_COMMAND, reason))
                .orElse(null);
    }
}
