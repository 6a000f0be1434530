package io.hotfleet.console.decision;

import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.planner.action.RolloutAction;
import java.util.List;

/// One operation of an [Option].
public sealed interface Step {
    String rollout();

    default PreviewRequest preview() {
        return switch (this) {
            case Undo undo -> PreviewRequest.of(new RolloutAction.Undo(undo.kb(), false), rollout());
            case Cumulative _ -> PreviewRequest.of(new RolloutAction.Cumulative(List.of(), null), rollout());
            case EndPause _ -> PreviewRequest.endPause(rollout());
            case Resume _, Release _ -> PreviewRequest.of(new RolloutAction.Plain(ActionKind.RESUME), rollout());
        };
    }

    record Undo(String rollout, String kb) implements Step {}

    record Cumulative(String rollout) implements Step {}

    /// Resumes the rollout of a cumulative update if it has begun paused.
    record EndPause(String rollout) implements Step {}

    /// Accepts the rollout's failures and findings.
    record Resume(String rollout) implements Step {}

    /// Resumes a rollout that is held only because its update is suspected.
    record Release(String rollout) implements Step {}
}
