package io.hotfleet.domain.fleet;

import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Why a machine lacks a Windows update, or may lack it.
///
/// @param cause a string, so that a client can read the causes of a later version
/// @param label the same for all machines with that cause
/// @param rollout the one that brings the update, or would have; null if there is none
@NullMarked
public record Exposure(
        @Schema(implementation = ExposureCause.class) String cause,
        FleetProblem.Text label,
        FleetProblem.Text reason,
        @Nullable String rollout) {

    /// Those that need a person come first. The names are stored.
    public enum ExposureCause {
        FAILED,
        UNDONE,
        HOTPATCH_MISSING,
        HOTPATCH_UNCONFIRMED,
        NOT_IMPORTED,
        UNKNOWN,
        NOT_READY,
        ON_HOLD,
        BLOCKED,
        LEFT_OUT,
        HALTED,
        APPROVAL,
        FROZEN,
        OTHER_MACHINES,
        SCHEDULED,
        NOT_RECORDED;

        public Exposure because(Message reason, @Nullable String rollout) {
            return new Exposure(
                    name(),
                    FleetProblem.Text.of(
                            ExposureText.valueOf("EXPOSURE_" + name()).of()),
                    FleetProblem.Text.of(reason),
                    rollout);
        }
    }

    public boolean is(ExposureCause... any) {
        return Stream.of(any).anyMatch(one -> one.name().equals(cause));
    }
}
