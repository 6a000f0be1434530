package io.hotfleet.planner.round;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.Suspicions;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.HarmLimits;
import io.hotfleet.planner.rollout.HarmRecord;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.wait.Evidence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Keeps each rollout's [HarmRecord] up to date.
///
/// The record follows the evidence, so it ends when an operator accepts the machines. After an undo, or once a harmed
/// machine is retired, the evidence is incomplete, and the record only grows until a resume removes it.
@NullMarked
final class HarmRecorder {
    /// So many harmed units try a later update, because they ignore their batches.
    private static final int TRIALS_MAX = 20;

    private static final int SOAK_MINUTES_MIN = 60;

    private final UnitReader reader;
    private final RolloutCounts counts;
    private final RoundRollouts rollouts;
    private final Topology topology;
    private long nextCure = Minutes.NEVER;

    HarmRecorder(UnitReader reader, RolloutCounts counts, RoundRollouts rollouts) {
        this.reader = reader;
        this.counts = counts;
        this.rollouts = rollouts;
        this.topology = reader.in().topology();
    }

    /// Returns the next minute in which a harmed machine has soaked a later update; or NEVER.
    long update() {
        for (Rollout rollout : List.copyOf(rollouts.all())) {
            HarmRecord harm = counts.has(rollout) ? recorded(rollout) : rollout.harm();
            if (harm != null && !Suspicions.isOvertaken(rollouts.all(), rollout, Minutes.NEVER)) {
                harm = withCures(rollout, harm);
            }
            if (!Objects.equals(harm, rollout.harm())) {
                rollouts.write(rollout.withHarm(harm));
            }
        }
        return nextCure;
    }

    private @Nullable HarmRecord recorded(Rollout rollout) {
        HarmRecord before = rollout.harm();
        boolean lasts = before != null && (rollout.state().wasUndone() || before.hasRetired(topology));
        Message what = isOpenToEvidence(rollout) ? beyondLimits(rollout).orElse(null) : null;
        if (what == null) {
            return lasts ? before : null;
        }
        Map<Integer, Long> known = before == null ? Map.of() : before.curedBy();
        Map<Integer, Long> machines = new HashMap<>(lasts ? known : Map.of());
        IntStream units = counts.of(rollout).units(tally -> tally.harmed() > 0);
        for (UnitProgress unit : reader.progress(units.limit(TRIALS_MAX), rollout)) {
            for (Member member : unit.members()) {
                if (unit.evidence(member).stream()
                        .anyMatch(one -> !one.accepted() && one.weight() != Evidence.Weight.WEAK)) {
                    machines.put(member.number(), known.getOrDefault(member.number(), Minutes.NEVER));
                }
            }
        }
        return machines.equals(known) ? before : new HarmRecord(what, Map.copyOf(machines));
    }

    /// An undo that was lifted, or that is older than stored suspicion, raises none afterwards.
    private boolean isOpenToEvidence(Rollout rollout) {
        return !rollout.state().undoes()
                || (rollout.removes(reader.plan())
                        && rollout.undoneKb(reader.plan())
                                .map(Suspicions::blockId)
                                .filter(rollout.findings().dismissed()::contains)
                                .isEmpty());
    }

    private Optional<Message> beyondLimits(Rollout rollout) {
        RolloutCount count = counts.of(rollout);
        for (RolloutProgress.Ring ring : count.progress().rings()) {
            if (ring.harmed() > 0
                    && new HarmLimits(reader.in().policy(), rollout, reader.minute()).effect(ring)
                            != HarmLimits.Effect.NONE) {
                return Optional.of(count.harm(reader, rollout, ring));
            }
        }
        return Optional.empty();
    }

    private HarmRecord withCures(Rollout source, HarmRecord harm) {
        List<Integer> uncured = harm.uncured(topology, reader.minute());
        if (reader.plan().nextOffer(source.key().product(), source.appeared()) > reader.minute()) {
            return harm;
        }
        Map<Integer, Long> curedBy = new HashMap<>(harm.curedBy());
        for (UnitReader.Facts unit :
                reader.read(uncured.stream().mapToInt(topology::unitNumberOf).distinct())) {
            for (Member member : unit.snapshot().unit().members()) {
                if (uncured.contains(member.number())) {
                    curedBy.put(member.number(), cure(source, unit, member));
                }
            }
        }
        return new HarmRecord(harm.what(), Map.copyOf(curedBy));
    }

    /// When the later release that the machine has soaked healthily appeared; or NEVER.
    private long cure(Rollout source, UnitReader.Facts unit, Member member) {
        Node node = unit.snapshot().node(member.number());
        Offer offer = reader.plan()
                .offerOf(member.product(), node.kb())
                .map(whole -> reader.gates().part(whole, node.kb()))
                .orElse(null);
        Rollout later = offer == null ? null : rollouts.get(offer.rollout());
        if (later == null || later.appeared() <= source.appeared()) {
            return Minutes.NEVER;
        }
        long soaked = node.marks().installedAt() + Math.max(SOAK_MINUTES_MIN, reader.pilotSoak(later));
        if (soaked > reader.minute()) {
            nextCure = Math.min(nextCure, soaked);
            return Minutes.NEVER;
        }
        boolean healthy = new UnitProgress(reader, unit, later, offer)
                .evidence(member).stream().allMatch(Evidence::accepted);
        return healthy ? later.appeared() : Minutes.NEVER;
    }
}
