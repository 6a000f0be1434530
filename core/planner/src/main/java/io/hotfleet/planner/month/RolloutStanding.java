package io.hotfleet.planner.month;

import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.wait.WaitCode;
import java.time.YearMonth;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a decision needs to know of one rollout.
///
/// @param kb see [Rollout.Key#kb]
/// @param undoneKb null unless it was undone
/// @param isHalted whether its own failures, harm or findings keep it from going on
/// @param beganPaused whether it is paused, and nobody has acted on it since it began
/// @param isSuspected whether a related update has done harm, so that this one stays with its pilots
record RolloutStanding(
        String id,
        String product,
        YearMonth month,
        @Nullable String kb,
        List<Update> updates,
        @Nullable String undoneKb,
        boolean hasEnded,
        boolean isHalted,
        boolean beganPaused,
        boolean isSuspected,
        Trouble trouble) {

    record Update(String kb, boolean hotpatch) {}

    /// What a resume would accept.
    ///
    /// @param unhealthy the machines that nobody has accepted
    /// @param suspects see [RolloutActions#suspects]
    record Trouble(int failed, int unhealthy, int findings, List<String> suspects) {}

    static RolloutStanding of(RolloutActions counted) {
        Rollout rollout = counted.rollout();
        RolloutState state = rollout.state();
        RolloutProgress.Ring total = counted.progress().total();
        List<Update> updates = rollout.releases(counted.plan()).stream()
                .map(release -> new Update(release.kb(), release.patchesInMemory()))
                .toList();
        WaitCode wait = rollout.waiting() == null ? null : rollout.waiting().code();
        boolean isHeldByItself =
                state instanceof RolloutState.Held && (wait == WaitCode.UNHEALTHY || wait == WaitCode.RETRY);
        boolean isActive = !state.ended() && (!state.halted() || state.undoes());
        return new RolloutStanding(
                rollout.key().id().value(),
                rollout.key().product(),
                rollout.key().month(),
                rollout.key().kb(),
                updates,
                state.wasUndone() ? rollout.undoneKb(counted.plan()).orElse("") : null,
                state.ended(),
                state.name() == RolloutState.Name.STOPPED || isHeldByItself,
                state instanceof RolloutState.Paused && rollout.changed() == rollout.started(),
                isActive && rollout.clearance().suspicion() != null,
                new Trouble(
                        total.failed(),
                        total.unhealthy() - total.accepted(),
                        rollout.findings().open().size(),
                        counted.suspects()));
    }

    boolean wasUndone() {
        return undoneKb != null;
    }

    boolean hasHarm() {
        return trouble.unhealthy() > 0 || trouble.findings() > 0;
    }

    boolean hasTrouble() {
        return isHalted || hasHarm() || !trouble.suspects().isEmpty();
    }
}
