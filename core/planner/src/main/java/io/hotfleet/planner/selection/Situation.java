package io.hotfleet.planner.selection;

import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.entitlement.Gate;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Everything that decides which updates an untroubled machine is offered. A large fleet has few distinct situations,
/// so counts are worked out once for each. A new input of [UpdateSelector] must be added here.
///
/// @param certain whether the machine has an entitlement without unknown facts
@NullMarked
public record Situation(
        String kb,
        Track track,
        List<Gate> gates,
        boolean certain,
        String product,
        Set<String> roles,
        @Nullable UpdateSource source,
        ExtendedSupport support) {
    /// Null if the machine has to be judged by itself.
    public static @Nullable Situation of(Node node, Member member, Entitlements entitlements, long minute) {
        Entitlement entitlement = entitlements.latest(node.machine(), minute);
        if (node.marks().mayConcernUpdates()
                || node.failure() != null
                || node.kb() == null
                || !node.online()
                || node.track() instanceof Track.Unknown
                || node.memory().deniesVbs()
                || (entitlement != null && entitlement.until() <= minute)) {
            return null;
        }
        return new Situation(
                node.kb(),
                node.track(),
                entitlements.gates(node.machine(), minute),
                entitlement != null && !entitlement.unknown(),
                member.product(),
                member.roles(),
                member.source(),
                ExtendedSupport.of(node, entitlements, minute));
    }

    /// Written out, because the generated methods are slow until the optimising compiler has reached them.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Situation that
                && kb.equals(that.kb)
                && Objects.equals(track, that.track)
                && Objects.equals(gates, that.gates)
                && certain == that.certain
                && product.equals(that.product)
                && Objects.equals(roles, that.roles)
                && source == that.source
                && support == that.support;
    }

    @Override
    public int hashCode() {
        return kb.hashCode() + gates.size() + (roles.isEmpty() ? 0 : roles.hashCode());
    }
}
