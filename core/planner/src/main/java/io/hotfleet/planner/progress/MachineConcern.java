package io.hotfleet.planner.progress;

import io.hotfleet.domain.Kb;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.Evidence;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A machine that is unhealthy in a rollout, or that the rollout has left without its update. It is derived from
/// [UnitProgress], so lists and gauges agree with the rollout's counts.
///
/// @param accepted whether an operator has accepted that it is unhealthy
/// @param kb the update that an unhealthy machine was running or installing; null if it is unknown or does not apply
@NullMarked
public record MachineConcern(
        String machine,
        RolloutId rollout,
        ConcernKind kind,
        Message why,
        boolean accepted,
        @Nullable String kb) {
    /// The longest time from one Patch Tuesday to the next.
    private static final long RECENT_MINUTES = Duration.ofDays(35).toMinutes();

    public enum ConcernKind {
        /// Somebody removed the update.
        REMOVAL,
        STOP_ERROR,
        /// It is down, lost power or restarted for an unknown reason.
        SUSPECTED,
        SKIPPED,
        /// Its update source offers only a later release.
        SUPERSEDED,
        /// Its own checks keep failing, its virtual machines stay off, or it has twice lost its Cluster service or
        /// returned to a snapshot.
        MALFUNCTION
    }

    /// Whether the concerns of a rollout are still shown outside its own page.
    public static boolean isRecent(Rollout rollout, long minute) {
        return !rollout.state().ended() || rollout.changed() + RECENT_MINUTES >= minute;
    }

    /// Whether the update that harmed a machine was undone, and the machine is running without it.
    public static boolean hasRecovered(FleetPlan plan, Member member, Node node, @Nullable String kb) {
        return kb != null
                && plan.removes(member.product(), kb)
                && node.online()
                && !kb.equals(node.kb())
                && !node.marks().stillMalfunctions(kb);
    }

    /// Whether the concern is history, because its machine [#hasRecovered].
    public boolean isOver(FleetPlan plan, UnitSnapshot unit) {
        return unit.unit().members().stream()
                .anyMatch(member ->
                        member.name().equals(machine) && hasRecovered(plan, member, unit.node(member.number()), kb));
    }

    /// At most one for each machine of the unit in each rollout.
    public static Stream<MachineConcern> in(UnitReader reader, UnitReader.Facts unit, List<Rollout> rollouts) {
        return rollouts.stream()
                .map(rollout -> new UnitProgress(
                        reader, unit, rollout, rollout.offer(reader.plan()).orElse(null)))
                .flatMap(progress -> progress.members().stream().flatMap(member -> of(progress, member).stream()));
    }

    /// Evidence that still counts comes first, and then the reason for which the machine lacks the update.
    private static Optional<MachineConcern> of(UnitProgress unit, Member member) {
        RolloutId rollout = unit.rollout().key().id();
        Optional<MachineConcern> harm = unit.evidence(member).stream()
                .min(Comparator.comparing(Evidence::accepted)
                        .thenComparing(found -> unit.hasRecovered(member, found))
                        .thenComparing(Evidence::weight))
                .map(found -> new MachineConcern(
                        member.name(),
                        rollout,
                        kind(found),
                        found.what(),
                        found.accepted(),
                        Kb.isValid(found.kb()) ? found.kb() : null));
        return harm.filter(found -> !found.accepted()).or(() -> switch (unit.stage(member)) {
            case SKIPPED ->
                Optional.of(new MachineConcern(
                        member.name(), rollout, ConcernKind.SKIPPED, whySkipped(unit, member), false, null));
            case SUPERSEDED ->
                Optional.of(new MachineConcern(
                        member.name(), rollout, ConcernKind.SUPERSEDED, RolloutReason.IS_SUPERSEDED.of(), false, null));
            default -> harm;
        });
    }

    private static ConcernKind kind(Evidence evidence) {
        return switch (evidence.weight()) {
            case REMOVAL -> ConcernKind.REMOVAL;
            case STOP_ERROR -> ConcernKind.STOP_ERROR;
            case MALFUNCTION -> ConcernKind.MALFUNCTION;
            case WEAK -> ConcernKind.SUSPECTED;
        };
    }

    private static Message whySkipped(UnitProgress unit, Member member) {
        if (unit.isOutOfSupport(member)) {
            return RolloutReason.IS_OUT_OF_SUPPORT.of();
        }
        return unit.isSparedAfterUndo(member) ? WaitText.SPARED_AFTER_UNDO.of() : RolloutReason.WAS_SKIPPED.of();
    }
}
