package io.hotfleet.planner.round;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.rollout.HarmLimits;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.wait.Evidence;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Carries the evidence against other updates over to one rollout, until it is explained or an operator decides.
///
/// - Updates are cumulative, so a fault usually persists. An earlier update's findings count until they lapse. Its harm
///   counts until the harmed machines have soaked this update, which they get before their rings.
/// - Under the automatic gate, whatever counts against another product's update of the same month counts too. So
///   does its undo, which confirms the fault even though it removes the evidence.
@NullMarked
final class Suspicions {
    /// So many harmed machines try a later update, because they ignore their batches.
    private static final int TRIALS_MAX = 20;

    private static final int SOAK_MINUTES_MIN = 60;

    private final UnitReader reader;
    private final RolloutCounts counts;
    private final Collection<Rollout> all;
    private final Rollout target;
    private final Set<String> ids = new HashSet<>();
    private @Nullable Message why;
    private long affectedFrom;

    final Set<Integer> harmed = new HashSet<>();
    long review = Minutes.NEVER;

    Suspicions(UnitReader reader, RolloutCounts counts, Collection<Rollout> all, Rollout target) {
        this.reader = reader;
        this.counts = counts;
        this.all = all;
        this.target = target;
    }

    Clearance.@Nullable Suspicion find() {
        inherit(target);
        if (reader.in().policy().hasAutoGate() && isRegular(target)) {
            for (Rollout other : all) {
                if (other.key().month().equals(target.key().month())
                        && !other.key().product().equals(target.key().product())
                        && isRegular(other)) {
                    addFindings(other, other);
                    undo(other).or(() -> harm(other)).ifPresent(what -> add(other, other, "harm", what));
                    if (!other.state().ended() && counts.has(other)) {
                        inherit(other);
                    }
                }
            }
        }
        return why == null ? null : new Clearance.Suspicion(why, Set.copyOf(ids), affectedFrom);
    }

    /// Includes a cumulative update that an undo has separated from its month's hotpatch.
    private boolean isRegular(Rollout rollout) {
        return rollout.key().kb() == null
                || rollout.offer(reader.plan()).filter(Offer::isApart).isPresent();
    }

    private Optional<Message> undo(Rollout rollout) {
        return rollout.removes(reader.plan()) ? Optional.of(rollout.state().message()) : Optional.empty();
    }

    private void inherit(Rollout heir) {
        for (Rollout earlier : all) {
            if (earlier.appeared() < heir.appeared()
                    && (!earlier.findings().items().isEmpty() || harm(earlier).isPresent())
                    && earlier.key().product().equals(heir.key().product())
                    && !earlier.state().undoes()
                    && between(earlier, heir)
                            .noneMatch(later -> later.state() instanceof RolloutState.Finished
                                    && later.key().kb() == null)) {
                addFindings(earlier, heir);
                harm(earlier)
                        .filter(what -> !isCured(earlier, heir))
                        .ifPresent(what -> add(earlier, heir, "harm", what));
            }
        }
    }

    private Stream<Rollout> between(Rollout earlier, Rollout heir) {
        return all.stream()
                .filter(one -> one.key().product().equals(heir.key().product())
                        && one.appeared() > earlier.appeared()
                        && one.appeared() <= heir.appeared());
    }

    private void addFindings(Rollout source, Rollout heir) {
        if (reader.in().policy().holdsOnFindings()) {
            source.findings().open().forEach(item -> add(source, heir, item.id(), item.message()));
        }
    }

    private void add(Rollout source, Rollout heir, String cause, Message what) {
        // An operator's decision about a month also covers its cumulative update after an undo.
        String id = source.offer(reader.plan())
                        .map(Offer::skippedAs)
                        .orElse(source.key().id().value()) + "/" + cause;
        if (Stream.concat(Stream.of(target), between(source, heir))
                .noneMatch(one -> one.findings().dismissed().contains(id))) {
            ids.add(id);
            why = why == null
                    ? RolloutReason.SUSPECTED_UPDATE.of(source.key().id().value(), what)
                    : why;
            affectedFrom = Math.max(affectedFrom, heir.key().equals(target.key()) ? source.appeared() : Minutes.NEVER);
        }
    }

    /// Empty unless stop errors or removals are beyond the rollout's limits.
    private Optional<Message> harm(Rollout rollout) {
        if (!counts.has(rollout)) {
            return Optional.empty();
        }
        HarmLimits limits = new HarmLimits(reader.in().policy(), rollout, reader.minute());
        for (RolloutProgress.Ring ring : counts.of(rollout).progress().rings()) {
            if (ring.stopErrors() + ring.removals() > 0 && limits.effect(ring) != HarmLimits.Effect.NONE) {
                return Optional.of(counts.of(rollout).harm(reader, rollout, ring));
            }
        }
        return Optional.empty();
    }

    /// Whether the harmed machines have soaked the later update, as far as it is meant for them.
    private boolean isCured(Rollout earlier, Rollout heir) {
        boolean cured = true;
        for (UnitProgress was : reader.progress(
                counts.of(earlier)
                        .units(tally -> tally.stopErrors() + tally.removals() > 0)
                        .limit(TRIALS_MAX),
                earlier)) {
            UnitProgress now = new UnitProgress(
                    reader, was.facts(), heir, heir.offer(reader.plan()).orElse(null));
            for (Member member : was.members()) {
                Node node = was.facts().snapshot().node(member.number());
                if (was.evidence(member).stream()
                                .allMatch(one -> one.accepted() || one.weight() == Evidence.Weight.WEAK)
                        || now.stage(member) == UnitProgress.Stage.NOT_OFFERED) {
                    continue;
                }
                boolean done = now.isDone(member, node);
                long soaked = done
                        ? node.marks().installedAt() + Math.max(SOAK_MINUTES_MIN, reader.pilotSoak(heir))
                        : Minutes.NEVER;
                review = soaked > reader.minute() ? Math.min(review, soaked) : review;
                cured &= soaked <= reader.minute()
                        && now.evidence(member).stream().allMatch(Evidence::accepted);
                if (!done && heir.key().equals(target.key())) {
                    harmed.add(member.number());
                }
            }
        }
        return cured;
    }
}
