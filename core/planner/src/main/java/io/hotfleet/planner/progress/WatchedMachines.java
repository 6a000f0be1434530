package io.hotfleet.planner.progress;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Interruption;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveView;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The machines that a health verdict on a rollout compares: those that installed its update, and those of any
/// product that have been left alone since. A machine that got another update meanwhile, or lost this one, is
/// neither.
@NullMarked
public final class WatchedMachines {
    private static final int UNITS_AT_ONCE = 1_000;

    private WatchedMachines() {}

    /// @param kb the update that it has
    /// @param updatedAt when it installed the rollout's update; null if it has not
    /// @param pilot whether its ring comes before the broad one
    /// @param movedOn whether it is a pilot that got a later update before the next ring opened. It is unknown
    ///     which of the two harms it, so it counts for both
    /// @param group the first of its `neverTogether` groups
    public record Machine(
            Member member,
            @Nullable String cluster,
            @Nullable String kb,
            @Nullable Instant updatedAt,
            boolean pilot,
            boolean movedOn,
            @Nullable String group,
            List<Interruption> interruptions) {

        /// Whether the restart of a server that it needs may explain what it observed between two minutes.
        public boolean wasInterrupted(long from, long to) {
            return interruptions.stream().anyMatch(one -> one.since() < to && from < one.excusesUntil());
        }
    }

    private record Peer(Machine machine, long changedAt) {}

    /// Empty until a machine has installed the update.
    public static List<Machine> of(LiveView in, Rollout rollout) {
        Offer offer = rollout.offer(in.plan()).orElse(null);
        if (offer == null) {
            return List.of();
        }
        RolloutGates gates = in.gates(in.state().rollouts().all().get());
        List<Machine> watched = new ArrayList<>();
        List<Peer> peers = new ArrayList<>();
        Map<Integer, String> groups = new HashMap<>();
        in.topology().dependencies().groups().forEach(group -> group.machines()
                .forEach(machine -> groups.putIfAbsent(machine, group.name())));
        long first = Minutes.NEVER;
        int last = in.topology().lastUnit();
        for (int from = 1; from <= last; from += UNITS_AT_ONCE) {
            int[] units = IntStream.rangeClosed(from, Math.min(last, from + UNITS_AT_ONCE - 1))
                    .filter(in.topology()::hasUnit)
                    .toArray();
            for (UnitSnapshot unit : in.state().load(units)) {
                String cluster = unit.unit().cluster() ? unit.unit().name() : null;
                boolean pilot = unit.unit().ring() < in.policy().productionRing();
                boolean soaking = pilot
                        && !rollout.state().ended()
                        && unit.unit().ring() == rollout.rings().open() - 1;
                for (Member member : unit.unit().members()) {
                    Node node = unit.node(member.number());
                    long changedAt = node.marks().changedAt(node.kb());
                    // Comparing from a later other update would make the harm of the Windows update look normal.
                    long installedAt =
                            node.marks().installedAt() > 0 ? node.marks().installedAt() : changedAt;
                    Offer.Dated has = in.plan().row(member.product(), node.kb());
                    if (has == null) {
                        continue;
                    }
                    String group = groups.get(member.number());
                    List<Interruption> interruptions = Interruption.among(node.marks());
                    boolean own = gates.covers(offer, node.kb());
                    boolean movedOn = !own && soaking && has.appears() > offer.appears();
                    if (installedAt > 0 && member.product().equals(offer.product()) && (own || movedOn)) {
                        watched.add(new Machine(
                                member,
                                cluster,
                                node.kb(),
                                Minutes.instant(installedAt),
                                pilot,
                                movedOn,
                                group,
                                interruptions));
                        first = Math.min(first, installedAt);
                    } else if (isBehind(offer, has, node)) {
                        peers.add(new Peer(
                                new Machine(member, cluster, node.kb(), null, pilot, false, group, interruptions),
                                changedAt));
                    }
                }
            }
        }
        for (Peer peer : peers) {
            if (first < Minutes.NEVER && peer.changedAt() < first) {
                watched.add(peer.machine());
            }
        }
        return watched;
    }

    private static boolean isBehind(Offer offer, Offer.Dated has, Node node) {
        return has.appears() < offer.appears() && !node.marks().hasIn(Mark.Kind.REMOVED, offer);
    }
}
