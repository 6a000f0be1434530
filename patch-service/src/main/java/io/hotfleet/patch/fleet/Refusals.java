package io.hotfleet.patch.fleet;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Turns the engine's refusals into problems before they leave a resource, so that the audit trail has their status.
@NullMarked
public final class Refusals {
    private Refusals() {}

    public static <T> T translating(Supplier<T> work) {
        try {
            return work.get();
        } catch (ActionRefused refused) {
            throw new ProblemException(type(refused), String.valueOf(refused.getMessage()));
        } catch (InvalidInput invalid) {
            throw ProblemException.of(invalid);
        }
    }

    public static ProblemType type(ActionRefused refused) {
        return switch (refused.why()) {
            case ROLLOUT_NOT_FOUND -> ProblemType.ROLLOUT_NOT_FOUND;
            case ROLLOUT_ENDED -> ProblemType.ROLLOUT_ENDED;
            case NOT_REMOVABLE -> ProblemType.NOT_REMOVABLE;
            case MACHINE_NOT_FOUND -> ProblemType.MACHINE_NOT_FOUND;
            case REQUEST_NOT_FOUND, STEP_NOT_FOUND -> ProblemType.NOT_FOUND;
            case ID_REUSED, STEP_NOT_DUE -> ProblemType.CONFLICT;
            case PREVIEW_OUTDATED -> ProblemType.PREVIEW_OUTDATED;
            case REQUEST_REFUSED -> ProblemType.CANNOT_ACT_NOW;
            case FLEET_DIFFERS -> ProblemType.FLEET_DIFFERS;
            case MACHINE_DIFFERS -> ProblemType.MACHINE_DIFFERS;
            case MACHINE_REFUSED -> ProblemType.MACHINE_REFUSED;
            case MACHINE_BUSY -> ProblemType.MACHINE_BUSY;
        };
    }
}
