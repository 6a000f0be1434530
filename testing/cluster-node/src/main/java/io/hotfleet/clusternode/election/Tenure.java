package io.hotfleet.clusternode.election;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// An owner's term: who answered its beats when, and who has the newest membership.
///
/// @param sinceMs when it was elected
/// @param heardMs when the last answered beat was sent, by node: the promise of its hearer began no earlier
/// @param settledBy who has answered a beat with this membership
record Tenure(String owner, long sinceMs, Membership membership, Map<String, Long> heardMs, Set<String> settledBy) {
    Tenure {
        heardMs = Map.copyOf(heardMs);
        settledBy = Set.copyOf(settledBy);
    }

    static Tenure begin(String owner, Membership membership, long nowMs) {
        return new Tenure(owner, nowMs, membership, Map.of(), Set.of(owner));
    }

    /// What a node answered before it gave its vote away counts no more when it has it back: by then it is another
    /// process, which may need longer for its first answer than that promise still lasts.
    ///
    /// @param told the membership of the beat that it answered
    Tenure answered(String node, Membership told, long sentMs) {
        if (told.has(node) && !membership.has(node)) {
            return this;
        }
        Map<String, Long> heard = new HashMap<>(heardMs);
        heard.merge(node, sentMs, Math::max);
        Set<String> settled = new HashSet<>(settledBy);
        if (told.equals(membership)) {
            settled.add(node);
        }
        return new Tenure(owner, sinceMs, membership, heard, settled);
    }

    /// Whether a majority is still bound by its promise not to elect another owner.
    boolean holds(long nowMs, long leaseMs) {
        return membership.isMajority(bound(nowMs, leaseMs));
    }

    /// Whether it lost its majority, or never found one.
    boolean isOver(long nowMs, long leaseMs) {
        return nowMs - sinceMs > leaseMs && !holds(nowMs, leaseMs);
    }

    /// Until then nobody can know whether the membership lasts.
    boolean isSettled() {
        return membership.isMajority(settledBy);
    }

    /// @return unchanged where the membership is not settled, or where the change would cost the majority
    Tenure change(Membership changed, long nowMs, long leaseMs) {
        boolean safe = isSettled() && changed.isMajority(bound(nowMs, leaseMs));
        if (!safe) {
            return this;
        }
        Map<String, Long> heard = new HashMap<>(heardMs);
        heard.keySet().removeIf(node -> membership.has(node) && !changed.has(node));
        return new Tenure(owner, sinceMs, changed, heard, Set.of(owner));
    }

    /// Voters that have not answered within the lease; at first nobody can know.
    Set<String> silent(long nowMs, long leaseMs) {
        Set<String> silent = new TreeSet<>(nowMs - sinceMs > leaseMs ? membership.voters() : Set.of());
        silent.removeAll(bound(nowMs, leaseMs));
        return silent;
    }

    Set<String> bound(long nowMs, long leaseMs) {
        Set<String> bound = new HashSet<>();
        bound.add(owner);
        heardMs.forEach((node, sentMs) -> {
            if (nowMs - sentMs < leaseMs) {
                bound.add(node);
            }
        });
        return bound;
    }
}
