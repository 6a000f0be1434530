package io.hotfleet.console.decision;

import io.hotfleet.api.RolloutView;
import io.hotfleet.planner.rollout.RolloutState;
import org.jspecify.annotations.Nullable;

/// Carries out the steps of an option.
///
/// @param fingerprint of the previewed choice of a cumulative update
record StepRunner(
        DecisionCalls calls,
        String fleet,
        @Nullable String fingerprint,
        @Nullable String reason) {

    /// A rollout that is resumed on the side is read again, because it may have failed since the preview.
    void run(Step step) {
        switch (step) {
            case Step.Undo(String rollout, String kb) -> calls.undo(fleet, rollout, kb, reason);
            case Step.Cumulative(String rollout) -> calls.installCumulative(fleet, rollout, fingerprint, reason);
            case Step.Resume(String rollout) -> calls.resume(fleet, rollout, reason);
            case Step.EndPause(String rollout) -> {
                RolloutView now = calls.rollout(fleet, rollout);
                if (now.in(RolloutState.Name.PAUSED) && !SuspectedRollouts.hasTrouble(now)) {
                    calls.resume(fleet, rollout, reason);
                }
            }
            case Step.Release(String rollout) -> {
                RolloutView now = calls.rollout(fleet, rollout);
                if (now.suspected() && !now.wasUndone() && !SuspectedRollouts.hasTrouble(now)) {
                    calls.resume(fleet, rollout, reason);
                }
            }
        }
    }
}
