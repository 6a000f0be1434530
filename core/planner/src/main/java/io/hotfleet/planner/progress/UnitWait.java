package io.hotfleet.planner.progress;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.OtherLedger;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitState;
import io.hotfleet.planner.wait.Decision;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Finds what one unit waits for in one rollout.
@NullMarked
final class UnitWait {
    private final UnitProgress progress;
    private final UnitReader reader;
    private final UnitReader.Facts facts;
    private final Unit unit;

    UnitWait(UnitProgress progress) {
        this.progress = progress;
        this.reader = progress.reader();
        this.facts = progress.facts();
        this.unit = facts.snapshot().unit();
    }

    Waiting find() {
        UnitSnapshot snapshot = facts.snapshot();
        Optional<Obstacle> held = progress.held().map(this::forItsRollout);
        if (held.isPresent()) {
            return Waiting.until(held.get().code(), held.get().message(), reader.ends(facts, held.get()));
        }
        Command open = snapshot.state().open();
        if (open != null) {
            return Waiting.until(WaitCode.NODE_REPORT, snapshot.awaited(), reader.deadline(open));
        }
        return switch (reader.decide(facts)) {
            case Decision.Wait(long until, WaitCode code) -> timed(code, until);
            case Decision.Rest unused -> resting();
            case Decision.Act act -> forRelated(act.command());
            case Decision.Hold unused -> Waiting.NEXT_ROUND;
        };
    }

    /// The reader decides a unit without its related machines, so only the leader's timer shows a wait for them. An
    /// overdue verdict sets the timer to the next minute, and a deferral to the end of its pause.
    private Waiting forRelated(Command possible) {
        Dependencies dependencies = reader.in().topology().dependencies();
        UnitState state = facts.snapshot().state();
        boolean hasTimer = state.due() > reader.minute() + 1 && state.deferrals() == 0;
        if (!hasTimer || possible.isForOthers() || !dependencies.hasMachine(possible.machine())) {
            return Waiting.NEXT_ROUND;
        }
        return dependencies.affectedBy(possible.machine()).isEmpty()
                ? new Waiting(WaitCode.CLUSTER_SOAK, WaitText.GROUP_SOAK.of(unit.name()), null)
                : new Waiting(WaitCode.RELATED_MACHINE, WaitText.RELATED_SOAK_OR_WINDOW.of(unit.name()), null);
    }

    /// A unit has one obstacle for all its rollouts, which may concern only another month's or product's update.
    private Obstacle forItsRollout(Obstacle shared) {
        if (progress.rollout().state().undoes()) {
            return removalsWhenBack().orElse(shared);
        }
        Optional<Obstacle> approval = Optional.ofNullable(progress.offer())
                .filter(offer -> shared.code() == WaitCode.APPROVAL)
                .flatMap(offer ->
                        facts.restraints().missingApproval(offer, reader.in().policy()))
                .map(own -> new Obstacle(WaitCode.APPROVAL, own));
        if (approval.isPresent() || !isOfAnotherRollout(shared)) {
            return approval.orElse(shared);
        }
        // The other reasons name their rollout. A suspicion names only its source, and would offer a useless resume.
        Obstacle other = shared.code() == WaitCode.SUSPECTED_UPDATE
                ? new Obstacle(WaitCode.OTHER_ROLLOUT, WaitText.OTHER_ROLLOUT_FIRST.of(unit.name(), shared.message()))
                : shared;
        return pendingAreDown().orElse(other);
    }

    private boolean isOfAnotherRollout(Obstacle shared) {
        Rollout own = progress.rollout();
        return switch (shared.code()) {
            case APPROVAL ->
                RolloutReason.isOtherApproval(shared.message(), own.key().id().value());
            case SUSPECTED_UPDATE -> own.clearance().suspicion() == null;
            case ROLLOUT_HALTED, ROLLOUT_HELD ->
                !shared.message().arguments().contains(own.key().id().value());
            default -> false;
        };
    }

    /// Empty unless all the machines that lack the rollout's update are down.
    private Optional<Obstacle> pendingAreDown() {
        List<Member> pending = progress.members().stream()
                .filter(member -> progress.stage(member) == UnitProgress.Stage.PENDING)
                .toList();
        return pending.stream()
                .findFirst()
                .filter(unused -> pending.stream().allMatch(this::isDown))
                .map(first -> new Obstacle(WaitCode.NODE_DOWN, WaitText.MACHINE_DOWN.of(first.name())));
    }

    /// Empty unless all the machines that have the undone update are down, and none of them has a command.
    private Optional<Obstacle> removalsWhenBack() {
        List<Member> remaining =
                progress.members().stream().filter(progress::hasUndoneUpdate).toList();
        if (progress.isCommanded() || !remaining.stream().allMatch(this::isDown)) {
            return Optional.empty();
        }
        return remaining.stream().findFirst().flatMap(first -> progress.rollout()
                .undoneKb(reader.plan())
                .map(kb -> new Obstacle(WaitCode.NODE_DOWN, WaitText.REMOVES_WHEN_BACK.of(first.name(), kb))));
    }

    private boolean isDown(Member member) {
        Node node = facts.snapshot().node(member.number());
        return !node.online() && !node.marks().restartsWithHost();
    }

    private Waiting timed(WaitCode code, long until) {
        String name = unit.name();
        return switch (code) {
            case WINDOW ->
                Waiting.until(
                        code,
                        progress.members().stream()
                                .flatMap(member -> progress
                                        .freezes(member)
                                        .delaying(unit.window(), unit.ring(), reader.minute(), until)
                                        .or(() -> progress.sparingFreeze(member))
                                        .stream())
                                .findFirst()
                                .map(FreezeCalendar.Period::why)
                                .orElseGet(() -> WaitText.WINDOW_AWAITED.of(name)),
                        until);
            case RETRY -> Waiting.until(code, WaitText.RETRY_DUE.of(Minutes.instant(until)), until);
            case CLUSTER_SOAK -> Waiting.until(code, WaitText.CLUSTER_SOAK.of(name), until);
            default ->
                new Waiting(
                        code,
                        (progress.rollout().state().undoes()
                                        ? WaitText.EXTERNAL_REMOVAL
                                        : WaitText.EXTERNAL_INSTALLATION)
                                .of(name),
                        null);
        };
    }

    private Waiting resting() {
        for (Member member : progress.members()) {
            for (OtherLedger.Entry update : progress.owedOthers(member)) {
                if (update.retryAt() > reader.minute()) {
                    return Waiting.until(
                            WaitCode.RETRY, WaitText.RETRY.of(update.kb(), member.name()), update.retryAt());
                }
            }
        }
        for (Node node : facts.snapshot().nodes()) {
            Node.Failure failure = node.failure();
            if (failure != null && !failure.exhausted() && failure.retryAt() > reader.minute()) {
                return Waiting.until(
                        WaitCode.RETRY,
                        WaitText.RETRY.of(
                                failure.action().label(failure.update()),
                                unit.member(node.machine()).name()),
                        failure.retryAt());
            }
        }
        return new Waiting(
                WaitCode.OTHER_ROLLOUT, progress.withBuildHint(WaitText.OTHER_ROLLOUT.of(unit.name())), null);
    }
}
