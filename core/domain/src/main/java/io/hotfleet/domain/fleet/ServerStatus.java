package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.message.Message;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A server's [ServerState], and why it has it. Names are strings, so that a client can read those of a later version.
///
/// @param cause what it waits for, or what else is going on; null if the state says it all
/// @param reason the first cause, and not a wait in between; null if it lacks nothing
/// @param rollout the one that awaits a decision; null if none does
/// @param harm the kind of concern, if an update may have harmed it and nobody has accepted that. A server that has
///     crashed with the month's update has that update, so it is protected and harmed
@NullMarked
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ServerStatus(
        @Schema(implementation = ServerState.class) String state,

        @Schema(implementation = StatusCause.class) @Nullable
        String cause,

        FleetProblem.@Nullable Text reason,
        @Nullable String rollout,
        @Nullable String harm) {

    public enum StatusCause {
        /// An operator has to approve, resume, unblock or choose an update.
        DECISION,
        HOLD,
        FREEZE,
        /// Another server is down, has failed or is not ready.
        OTHER_SERVER,
        /// It is not going to get this month's update.
        LATER_UPDATE,
        MISSING_FACTS,
        NOT_READY,
        NO_AGENT,
        OFFLINE,
        INSTALLING,
        RESTARTING,
        /// The result of the work that it has begun is late.
        NO_RESULT,
        /// It has the month's update, but another installation or a removal has failed.
        OTHER_FAILURE,
        /// Its update was undone, and it has not removed it yet.
        REMOVAL_DUE
    }

    public static ServerStatus of(ServerState state, @Nullable StatusCause cause, @Nullable Message reason) {
        return new ServerStatus(
                state.name(),
                cause == null ? null : cause.name(),
                reason == null ? null : FleetProblem.Text.of(reason),
                null,
                null);
    }

    /// For a line of a final report, which has only the name of a [Protection].
    public static ServerStatus ofProtection(String protection, @Nullable Exposure why) {
        return new ServerStatus(protection, null, why == null ? null : why.reason(), null, null);
    }

    public boolean is(ServerState wanted) {
        return wanted.name().equals(state);
    }

    public ServerStatus awaiting(@Nullable String decided) {
        return new ServerStatus(state, cause, reason, decided, harm);
    }

    public ServerStatus withHarm(@Nullable String kind) {
        return new ServerStatus(state, cause, reason, rollout, kind);
    }

    public ServerStatus withoutReason() {
        return new ServerStatus(state, cause, null, rollout, harm);
    }
}
