package io.hotfleet.console.fleet;

import io.hotfleet.api.RolloutView;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.OfferedAction;
import io.quarkus.qute.TemplateExtension;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The actions on a rollout's own page.
@NullMarked
@TemplateExtension
final class RolloutLinks {
    private RolloutLinks() {}

    /// The first that responds to what needs a person, or else the pause. Null if there is neither.
    static @Nullable OfferedAction mainAction(RolloutView rollout) {
        // Whoever has unblocked an undone update means to start it again.
        return rollout.decisions().stream()
                .min(Comparator.comparing(action -> !action.is(ActionKind.RESTART)))
                .or(() -> rollout.actions().stream()
                        .filter(action -> action.is(ActionKind.PAUSE))
                        .findAny())
                .orElse(null);
    }

    /// Its page. A confirmation below the rollout's page then returns there, instead of to the fleet's first page.
    static String pageAndBack(OfferedAction action) {
        if (action.is(ActionKind.BLOCK, ActionKind.PAUSE_MONTH, ActionKind.DISMISS)) {
            return action.page();
        }
        return action.page() + (action.page().contains("?") ? "&" : "?") + "back=true";
    }

    static boolean removes(RolloutView rollout, String kb) {
        return rollout.undo() != null && rollout.undoneKb().equals(Optional.of(kb));
    }
}
