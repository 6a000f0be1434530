package io.hotfleet.planner.action;

import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.planner.rollout.Rollout;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What an operator does to one rollout, with its options. The command and the console build this value and send it;
/// the routes and the preview build it again and apply it.
@NullMarked
public sealed interface RolloutAction
        permits RolloutAction.Plain, RolloutAction.ForMachines, RolloutAction.Undo, RolloutAction.Cumulative, Urgency {

    /// It has the route, and its name is that of the action in a preview.
    ActionKind kind();

    /// Stores and returns the rollout.
    ///
    /// @throws ActionRefused if it does not apply
    Rollout applyTo(Steering steering);

    /// By their names in a query and in a preview. One that is not set may be omitted.
    default Map<String, List<Object>> parameters() {
        return Map.of();
    }

    /// The note in the decision log. An action that leaves the rollout's state as it is names itself there.
    default @Nullable String note(@Nullable String reason) {
        return reason;
    }

    static String explained(String action, @Nullable String reason) {
        return reason == null ? action : action + ": " + reason;
    }

    /// An action without options.
    record Plain(ActionKind kind) implements RolloutAction {
        @Override
        public Rollout applyTo(Steering steering) {
            return switch (kind) {
                case PAUSE -> steering.pause();
                case RESUME -> steering.resume();
                case ABORT -> steering.abort();
                case CANCEL_EXPEDITE -> steering.cancelExpedite();
                default -> throw new IllegalArgumentException(kind + " needs options");
            };
        }

        @Override
        public @Nullable String note(@Nullable String reason) {
            return kind == ActionKind.CANCEL_EXPEDITE ? explained("expedite --cancel", reason) : reason;
        }
    }

    /// @param machines empty to accept all
    record ForMachines(ActionKind kind, List<String> machines) implements RolloutAction {
        @Override
        public Rollout applyTo(Steering steering) {
            return switch (kind) {
                case ACCEPT -> steering.accept(machines);
                case SKIP -> steering.skip(machines);
                case OFFER -> steering.offer(machines);
                default -> throw new IllegalArgumentException(kind + " takes no machines");
            };
        }

        @Override
        public Map<String, List<Object>> parameters() {
            return Map.of("machine", List.copyOf(machines));
        }

        @Override
        public String note(@Nullable String reason) {
            return explained(kind.verb() + " " + (machines.isEmpty() ? "all" : String.join(", ", machines)), reason);
        }
    }

    /// See [Steering#undo(String, boolean)].
    record Undo(@Nullable String kb, boolean passFreeze) implements RolloutAction {
        @Override
        public ActionKind kind() {
            return ActionKind.UNDO;
        }

        @Override
        public Rollout applyTo(Steering steering) {
            return steering.undo(kb, passFreeze);
        }

        @Override
        public Map<String, List<Object>> parameters() {
            return passFreeze ? Map.of("passFreeze", List.of(true)) : Map.of();
        }
    }

    /// See [CumulativeSteering#choose].
    record Cumulative(List<String> machines, @Nullable String confirmed) implements RolloutAction {
        @Override
        public ActionKind kind() {
            return ActionKind.INSTALL_CUMULATIVE;
        }

        @Override
        public Rollout applyTo(Steering steering) {
            return new CumulativeSteering(steering).choose(machines, confirmed);
        }

        @Override
        public Map<String, List<Object>> parameters() {
            return Map.of(
                    "machine", List.copyOf(machines), "confirmed", confirmed == null ? List.of() : List.of(confirmed));
        }

        @Override
        public String note(@Nullable String reason) {
            return explained("cumulative " + (machines.isEmpty() ? "all" : String.join(", ", machines)), reason);
        }
    }
}
