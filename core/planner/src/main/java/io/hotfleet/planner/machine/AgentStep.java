package io.hotfleet.planner.machine;

import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;

/// The step of its command that an agent is about to take, as it states with each request for its slot. The names are
/// part of the API and are stored.
///
/// ```
/// DOWNLOAD ──▶ (CHECK_WINDOW) ──▶ PREPARE ──▶ APPLY ──▶ FINISH
/// └───────── the command can be withdrawn ────────┘
/// ```
@NullMarked
@Schema(name = "SlotStep")
public enum AgentStep {
    /// It searches for the update and downloads it.
    DOWNLOAD,
    /// Its download has taken long, so it goes on only if the work still fits the maintenance window.
    CHECK_WINDOW,
    /// It runs the pre-script, drains its node, or waits for another installation.
    PREPARE,
    /// Once the request is granted, it starts the installer or the removal, or the restart if there is neither.
    APPLY,
    /// The installer or the removal has begun, so only its end and the restart remain.
    FINISH;

    /// Whether the machine is unchanged when it makes this request.
    public boolean canBeWithdrawn() {
        return this != FINISH;
    }

    /// Whether the agent makes another request before it changes the machine.
    public boolean onlyPrepares() {
        return this != APPLY && this != FINISH;
    }
}
