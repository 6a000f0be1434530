package io.hotfleet.domain.fleet;

import io.hotfleet.domain.message.ActionText;
import io.hotfleet.domain.message.ClaimText;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.MessageCode;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// What an operator can do, and how to do it in each client. The names are part of the API.
///
/// Actions are shown in this order, in which those that limit harm precede those that accept it.
@NullMarked
@SuppressWarnings("ImmutableEnumChecker") // Message codes are enums.
public enum ActionKind {
    /// Of a hotpatch.
    UNDO(
            ActionText.LABEL_UNDO,
            ActionText.WHEN_UNDO,
            "rollout undo {fleet} {update}",
            "POST rollouts/{rollout}/undo",
            "rollouts/{rollout}/undo"),
    UNDO_CUMULATIVE(
            ActionText.LABEL_UNDO,
            ActionText.WHEN_UNDO,
            "rollout undo {fleet} {update}",
            "POST rollouts/{rollout}/updates/{kb}/undo",
            "rollouts/{rollout}/updates/{kb}/undo"),
    UNDO_NOW(
            ActionText.LABEL_UNDO_NOW,
            ActionText.WHEN_UNDO_NOW,
            "rollout undo {fleet} {update} --now",
            "PUT requests/{request}",
            "rollouts/{rollout}/updates/{kb}/undo"),
    BLOCK(
            ActionText.LABEL_BLOCK,
            ActionText.WHEN_BLOCK,
            "release block {kb} --fleet {fleet} --reason TEXT",
            "PUT blocks/{kb}",
            "blocks?kb={kb}"),
    PAUSE_MONTH(
            ActionText.LABEL_PAUSE_MONTH,
            ActionText.WHEN_PAUSE_MONTH,
            "rollout pause {fleet} {month} --all-products",
            "POST months/{month}/pause",
            "months/{month}/pause"),
    APPROVE(
            ActionText.LABEL_APPROVE,
            ActionText.WHEN_APPROVE,
            "rollout approve {fleet} {rollout} --reference TICKET",
            "PUT approvals/{rollout}",
            "rollouts/{rollout}/approve"),
    APPROVE_MONTH(
            ActionText.LABEL_APPROVE_MONTH,
            ActionText.WHEN_APPROVE_MONTH,
            "rollout approve {fleet} {month} --all-products --reference TICKET",
            "POST months/{month}/approve",
            "months/{month}/approve"),
    PAUSE(
            ActionText.LABEL_PAUSE,
            ActionText.WHEN_PAUSE,
            "rollout pause {fleet} {rollout}",
            "POST rollouts/{rollout}/pause",
            "rollouts/{rollout}/pause"),
    ABORT(
            ActionText.LABEL_ABORT,
            ActionText.WHEN_ABORT,
            "rollout abort {fleet} {rollout}",
            "POST rollouts/{rollout}/abort",
            "rollouts/{rollout}/abort"),
    IMPORT_RELEASES(
            ExposureText.LABEL_IMPORT_RELEASES,
            ExposureText.WHEN_IMPORT_RELEASES,
            "import --online",
            "POST /online-imports",
            "/administration/import"),
    INSTALL_CUMULATIVE(
            ExposureText.LABEL_INSTALL_CUMULATIVE,
            ExposureText.WHEN_INSTALL_CUMULATIVE,
            "rollout cumulative {fleet} {rollout}",
            "POST rollouts/{rollout}/cumulative",
            "rollouts/{rollout}/cumulative"),
    CONFIRM_RELEASE(
            EmergencyText.LABEL_CONFIRM_RELEASE,
            EmergencyText.WHEN_CONFIRM_RELEASE,
            "release confirm {kb}",
            "POST /unknown-releases/{kb}",
            "/unknown-releases/{kb}"),
    EXPEDITE_FIX(
            EmergencyText.LABEL_EXPEDITE_FIX,
            EmergencyText.WHEN_EXPEDITE_FIX,
            "rollout expedite {fleet} {fix} --all-products",
            "POST fixes/{fix}/expedite",
            "fixes/{fix}/expedite"),
    EXPEDITE(
            ActionText.LABEL_EXPEDITE,
            ActionText.WHEN_EXPEDITE,
            "rollout expedite {fleet} {rollout}",
            "POST rollouts/{rollout}/expedite",
            "rollouts/{rollout}/expedite"),
    CANCEL_EXPEDITE(
            ActionText.LABEL_CANCEL_EXPEDITE,
            ActionText.WHEN_CANCEL_EXPEDITE,
            "rollout expedite {fleet} {rollout} --cancel",
            "DELETE rollouts/{rollout}/expedite",
            "rollouts/{rollout}/cancel-expedite"),
    DISMISS(
            ActionText.LABEL_DISMISS,
            ActionText.WHEN_DISMISS,
            "rollout dismiss {fleet} {rollout} --finding {finding}",
            "PUT rollouts/{rollout}/health/dismissals/{finding}",
            "rollouts/{rollout}/health"),
    ACCEPT(
            ActionText.LABEL_ACCEPT,
            ActionText.WHEN_ACCEPT,
            "rollout accept {fleet} {rollout}",
            "POST rollouts/{rollout}/accept",
            "rollouts/{rollout}/accept"),
    /// An acceptance of guests whose command is overdue.
    RELEASE_HOSTS(
            HostText.LABEL_RELEASE_HOSTS,
            HostText.WHEN_RELEASE_HOSTS,
            "rollout accept {fleet} {rollout} --machine {machines}",
            "POST rollouts/{rollout}/accept?machine={machines}",
            "rollouts/{rollout}/accept?machine={machines}"),
    SKIP(
            ActionText.LABEL_SKIP,
            ActionText.WHEN_SKIP,
            "rollout skip {fleet} {rollout} --machine {machines}",
            "POST rollouts/{rollout}/skip",
            "rollouts/{rollout}/skip?machine={machines}"),
    OFFER(
            ActionText.LABEL_OFFER,
            ActionText.WHEN_OFFER,
            "rollout offer {fleet} {rollout} --machine {machines}",
            "POST rollouts/{rollout}/offer",
            "rollouts/{rollout}/offer?machine={machines}"),

    RESUME(
            ActionText.LABEL_RESUME,
            ActionText.WHEN_RESUME,
            "rollout resume {fleet} {rollout}",
            "POST rollouts/{rollout}/resume",
            "rollouts/{rollout}/resume"),
    /// A resume of an undone rollout.
    RESTART(
            ActionText.LABEL_RESTART,
            ActionText.WHEN_RESTART,
            "rollout resume {fleet} {rollout}",
            "POST rollouts/{rollout}/resume",
            "rollouts/{rollout}/restart"),
    RESTART_MACHINES(
            ActionText.LABEL_RESTART_MACHINES,
            ActionText.WHEN_RESTART_MACHINES,
            "machine restart {fleet} {machines}",
            "PUT requests/{request}",
            "requests?action=RESTART&targets={machines}"),
    /// A request for an update that lacks only its restart.
    FINISH_RESTART(
            ActionText.LABEL_RESTART_MACHINES,
            ActionText.WHEN_FINISH_RESTART,
            "machine update {fleet} {machines}",
            "PUT requests/{request}",
            "requests?action=UPDATE&targets={machines}"),
    ACCEPT_KNOWN_ISSUE(
            ActionText.LABEL_ACCEPT_KNOWN_ISSUE,
            ActionText.WHEN_ACCEPT_KNOWN_ISSUE,
            "apply FILES --fleet {fleet} --dry-run",
            "PUT policy",
            "policy"),
    ACKNOWLEDGE(
            EmergencyText.LABEL_ACKNOWLEDGE,
            EmergencyText.WHEN_ACKNOWLEDGE,
            "rollout acknowledge {fleet} {month}",
            "POST months/{month}/acknowledge",
            "fixes/{month}/acknowledge"),
    RECORD_CLAIMS(
            ClaimText.LABEL_RECORD_CLAIMS,
            ClaimText.WHEN_RECORD_CLAIMS,
            "machine record {fleet} {machines}",
            "POST machine-edits",
            "claims/record?machines={machines}"),
    DISMISS_CLAIMS(
            ClaimText.LABEL_DISMISS_CLAIMS,
            ClaimText.WHEN_DISMISS_CLAIMS,
            "machine record {fleet} {machines} --dismiss",
            "POST machine-edits",
            "claims/dismiss?machines={machines}"),
    DECLINE_GROUP(
            ActionText.LABEL_DECLINE_GROUP,
            ActionText.WHEN_DECLINE_GROUP,
            "apply FILES --fleet {fleet} --dry-run",
            "DELETE groups/{group}",
            "services"),
    RESUME_FLEET(
            ActionText.LABEL_RESUME_FLEET,
            ActionText.WHEN_RESUME_FLEET,
            "fleet resume {fleet}",
            "POST resume",
            "resume"),
    CHANGE_MACHINE_WINDOW(
            ActionText.LABEL_CHANGE_WINDOW,
            ActionText.WHEN_CHANGE_WINDOW,
            "apply FILES --fleet {fleet} --dry-run",
            "PUT machines/{unit}/window",
            "windows/machines/{unit}?text={window}"),
    CHANGE_CLUSTER_WINDOW(
            ActionText.LABEL_CHANGE_WINDOW,
            ActionText.WHEN_CHANGE_WINDOW,
            "apply FILES --fleet {fleet} --dry-run",
            "PUT clusters/{unit}/window",
            "windows/clusters/{unit}?text={window}"),
    SHOW_HOLDS(ActionText.LABEL_SHOW_HOLDS, ActionText.WHEN_SHOW_HOLDS, "hold list {fleet}", "GET holds", "holds"),
    SHOW_BLOCKS(ActionText.LABEL_SHOW_BLOCKS, ActionText.WHEN_SHOW_BLOCKS, "release list", "GET blocks", "blocks");

    final MessageCode label;
    final MessageCode purpose;
    final String command;
    final String request;
    final String page;

    /// Each `{name}` is one of the [Action]'s names. A path without a leading slash is below the fleet's.
    ///
    /// @param request its access rule decides who is offered the action
    ActionKind(MessageCode label, MessageCode purpose, String command, String request, String page) {
        this.label = label;
        this.purpose = purpose;
        this.command = command;
        this.request = request;
        this.page = page;
    }

    /// The last segment of its route.
    public String verb() {
        return request.substring(request.lastIndexOf('/') + 1);
    }

    /// An action that needs no name but the fleet's.
    public Action action() {
        return new Action(this, Map.of(), true);
    }

    public Action with(String name, Object value) {
        return action().with(name, value);
    }
}
