package io.hotfleet.planner.progress;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.rollout.HarmRecord;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Carries what is stored against an update over to other rollouts, until it is explained or an operator decides.
///
/// - Updates are cumulative, so a fault usually persists. An earlier update's findings count until they lapse. Its
///   [HarmRecord] and its block count until the harmed machines have soaked a later update, which they get before
///   their rings. Without such machines, or once one of them is retired, they count until a resume.
/// - Under the automatic gate, whatever counts against another product's update of the same month counts too. So
///   does its undo.
/// - An update is also suspected for its own harm, once a harmed machine has been retired.
@NullMarked
public record Suspicions(LiveView in, Collection<Rollout> all) {
    /// @param id what a resume dismisses; null for a rollout's own harm, whose record a resume removes
    /// @param affectedFrom see [Clearance.Suspicion]
    /// @param needsDecision whether no machine can show that it is cured
    /// @param trials the machines that can
    public record Cause(
            Rollout source,
            @Nullable String id,
            Message what,
            long affectedFrom,
            boolean needsDecision,
            List<Integer> trials) {
        Cause(Rollout source, @Nullable String id, Message what) {
            this(source, id, what, Minutes.NEVER, false, List.of());
        }
    }

    public static String blockId(String kb) {
        return "block/" + kb;
    }

    /// Whether a later month, up to a minute, has reached the product's machines.
    public static boolean isOvertaken(Collection<Rollout> all, Rollout source, long until) {
        return all.stream()
                .anyMatch(later -> later.appeared() > source.appeared()
                        && later.appeared() <= until
                        && later.key().kb() == null
                        && !later.clearance().unproven()
                        && later.key().product().equals(source.key().product())
                        && (later.state() instanceof RolloutState.Finished
                                || later.past() instanceof Rollout.Past.Reopened));
    }

    /// Null without causes.
    public static Clearance.@Nullable Suspicion summary(List<Cause> causes) {
        if (causes.isEmpty()) {
            return null;
        }
        Cause shown = causes.stream().filter(Cause::needsDecision).findFirst().orElse(causes.getFirst());
        return new Clearance.Suspicion(
                (shown.needsDecision ? RolloutReason.SUSPECTED_UNTIL_RESUMED : RolloutReason.SUSPECTED_UPDATE)
                        .of(shown.source.key().id().value(), shown.what),
                causes.stream().flatMap(cause -> Stream.ofNullable(cause.id)).collect(Collectors.toUnmodifiableSet()),
                causes.stream().mapToLong(Cause::affectedFrom).max().orElseThrow());
    }

    /// False if nothing is stored against any update, as in most rounds.
    public boolean arePossible() {
        for (Rollout rollout : all) {
            if (!isClean(rollout)) {
                return true;
            }
        }
        return false;
    }

    private boolean isClean(Rollout rollout) {
        return rollout.harm() == null
                && rollout.findings().items().isEmpty()
                && in.plan().blocks().isEmpty();
    }

    public List<Cause> against(Rollout target) {
        List<Cause> causes = inherited(target.key().product(), target.appeared());
        HarmRecord own = target.harm();
        if (own != null && own.hasRetired(in.topology())) {
            causes.add(new Cause(target, null, own.what()));
        }
        for (Rollout other : all) {
            if (!other.key().product().equals(target.key().product()) && isSameMonth(other, target)) {
                causes.addAll(ofOtherProduct(other));
            }
        }
        causes.removeIf(cause -> all.stream().anyMatch(one -> dismisses(one, cause, target)));
        return causes;
    }

    /// The harmed machines that end the rollout's suspicion by soaking a later update; empty if that is not enough.
    public List<Integer> awaitedTrials(Rollout target) {
        Set<Integer> awaited = new LinkedHashSet<>();
        for (Cause cause : against(target)) {
            // A cause that comes from another product lacks that product's trials.
            List<Integer> trials = inherited(cause.source.key().product(), target.appeared()).stream()
                    .filter(original -> Objects.equals(original.id, cause.id))
                    .flatMap(original -> original.trials.stream())
                    .toList();
            if (trials.isEmpty()) {
                return List.of();
            }
            awaited.addAll(trials);
        }
        return List.copyOf(awaited);
    }

    /// Whether an update that is out, or the next one after harm, has to stay with the pilots that the fleet has.
    public boolean existInFleet() {
        for (String product : in.topology().products()) {
            for (Cause cause : inherited(product, Minutes.NEVER - 1)) {
                boolean applies = cause.source.harm() != null
                        || in.plan().nextOffer(product, cause.source.appeared()) <= in.minute();
                if (applies && all.stream().noneMatch(one -> dismissesForGood(one, cause))) {
                    return true;
                }
            }
        }
        return false;
    }

    /// The ids of the other rollouts that are suspect now, and would go on after this one's resume.
    public List<String> releasedByResuming(Rollout rollout) {
        return releasedBy(rollout.withEvidenceAccepted());
    }

    /// The same for any change of one rollout.
    public List<String> releasedBy(Rollout changed) {
        Suspicions after = new Suspicions(
                in,
                all.stream()
                        .map(one -> one.key().equals(changed.key()) ? changed : one)
                        .toList());
        return all.stream()
                .filter(other -> !other.key().equals(changed.key()))
                .filter(other -> !other.state().ended() && !other.state().halted())
                .filter(other ->
                        !against(other).isEmpty() && after.against(other).isEmpty())
                .map(other -> other.key().id().value())
                .toList();
    }

    private List<Cause> ofOtherProduct(Rollout other) {
        List<Cause> causes = new ArrayList<>();
        findings(other).forEach(cause -> causes.add(new Cause(other, cause.id, cause.what)));
        if (other.removes(in.plan())) {
            causes.add(new Cause(other, id(other, "harm"), other.state().message()));
        } else if (other.harm() != null) {
            causes.add(new Cause(other, id(other, "harm"), other.harm().what()));
        }
        if (!other.state().ended() || other.clearance().unproven()) {
            inherited(other.key().product(), other.appeared())
                    .forEach(cause -> causes.add(new Cause(cause.source, cause.id, cause.what)));
        }
        return causes;
    }

    /// What counts against a release of the product that appeared in this minute.
    private List<Cause> inherited(String product, long appeared) {
        List<Cause> causes = new ArrayList<>();
        for (Rollout source : all) {
            if (isClean(source)
                    || source.appeared() >= appeared
                    || !source.key().product().equals(product)
                    || isOvertaken(all, source, appeared)) {
                continue;
            }
            if (!source.state().undoes()) {
                causes.addAll(findings(source));
            }
            HarmRecord harm = source.harm();
            if (harm != null && harm.isCured(appeared)) {
                continue;
            }
            List<Integer> trials = harm == null ? List.of() : harm.uncured(in.topology(), appeared);
            // After a finished rollout, all machines are affected, and none will be held.
            boolean needsDecision = harm == null
                    ? !(source.state() instanceof RolloutState.Finished)
                    : trials.isEmpty() || harm.lacksRetiredMachine(in.topology(), appeared);
            if (harm != null) {
                causes.add(
                        new Cause(source, id(source, "harm"), harm.what(), source.appeared(), needsDecision, trials));
            }
            updatesOf(source).forEach(kb -> in.plan()
                    .blocks()
                    .reason(kb)
                    .ifPresent(why ->
                            causes.add(new Cause(source, blockId(kb), why, source.appeared(), needsDecision, trials))));
        }
        return causes;
    }

    /// Without a cumulative update that has a rollout of its own.
    private Stream<String> updatesOf(Rollout rollout) {
        Set<String> apart = all.stream()
                .filter(other -> !other.key().equals(rollout.key()))
                .flatMap(other -> Stream.ofNullable(other.key().kb()))
                .collect(Collectors.toSet());
        return rollout.offer(in.plan()).stream()
                .flatMap(offer -> offer.rows().stream())
                .map(row -> row.release().kb())
                .filter(kb -> !apart.contains(kb));
    }

    private List<Cause> findings(Rollout source) {
        return source.findings().open().stream()
                .filter(item -> in.policy().holdsOnFindings())
                .map(item ->
                        new Cause(source, id(source, item.id()), item.message(), source.appeared(), false, List.of()))
                .toList();
    }

    /// An operator's decision about a month also covers its cumulative update after an undo.
    private String id(Rollout source, String cause) {
        return source.offer(in.plan())
                        .map(Offer::skippedAs)
                        .orElse(source.key().id().value()) + "/" + cause;
    }

    /// One resume covers all products. It never releases an earlier update, because the resumed one may be the fix.
    private boolean dismisses(Rollout resumed, Cause cause, Rollout target) {
        if (cause.id == null || !resumed.findings().dismissed().contains(cause.id)) {
            return false;
        }
        return resumed.key().equals(target.key())
                || isSameMonth(resumed, target)
                || (resumed.appeared() <= target.appeared() && dismissesForGood(resumed, cause));
    }

    /// Trusting another product's update of the harmful month says nothing about the harmed product's next one.
    private boolean dismissesForGood(Rollout resumed, Cause cause) {
        return resumed.findings().dismissed().contains(cause.id)
                && (resumed.key().product().equals(cause.source.key().product())
                        || resumed.key().month().isAfter(cause.source.key().month()));
    }

    private boolean isSameMonth(Rollout one, Rollout other) {
        return one.key().month().equals(other.key().month()) && isRegular(one) && isRegular(other);
    }

    /// Includes a cumulative update that an undo has separated from its month's hotpatch.
    private boolean isRegular(Rollout rollout) {
        return rollout.key().kb() == null
                || rollout.offer(in.plan()).filter(Offer::isApart).isPresent();
    }
}
