package io.hotfleet.planner.month;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.planner.action.RolloutAction;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// One action of a [DecisionOption].
///
/// @param kb the update that an undo removes
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DecisionStep(
        Action action, String rollout, @Nullable String kb) {

    @Schema(name = "DecisionAction")
    public enum Action {
        UNDO,
        INSTALL_CUMULATIVE,
        /// Resumes the rollout of a cumulative update if it has begun paused.
        END_PAUSE,
        /// Accepts the rollout's failures and findings.
        RESUME,
        /// Resumes a rollout that is held only because its update is suspected.
        RELEASE
    }

    DecisionStep(Action action, String rollout) {
        this(action, rollout, null);
    }

    RolloutAction toAction() {
        return switch (action) {
            case UNDO -> new RolloutAction.Undo(kb, false);
            case INSTALL_CUMULATIVE -> new RolloutAction.Cumulative(List.of(), null);
            case END_PAUSE, RESUME, RELEASE -> new RolloutAction.Plain(ActionKind.RESUME);
        };
    }

    PreviewRequest preview() {
        return action == Action.END_PAUSE ? PreviewRequest.endPause(rollout) : PreviewRequest.of(toAction(), rollout);
    }
}
