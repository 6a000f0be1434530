package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.node.protocol.UpdateReport.Outcome;
import io.hotfleet.node.view.NodeView;
import io.hotfleet.node.workflow.Failure.Next;
import io.hotfleet.node.workflow.Journal.How;
import io.hotfleet.node.workflow.Journal.Update;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.planner.intake.NotOffered;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.simulator.fleet.FleetService.Present;
import java.util.Optional;

/// What a node has to say about a command: where it stands, or how it ended. It follows from the node alone, so it can
/// be said again until patch-service has heard it.
///
/// @param state where it stands, or why the command failed; null where it ended well
record ReportDraft(Outcome outcome, String state, int installSeconds, int downSeconds, String code) {

    private static final int MINUTE_SECONDS = 60;

    ReportDraft(Outcome outcome, String state, int installSeconds, int downSeconds) {
        this(outcome, state, installSeconds, downSeconds, null);
    }

    /// What the source offers instead is sent in the text, which every version of patch-service reads.
    static ReportDraft of(AgentAnswer answer) {
        String state = answer.offered() == null
                ? answer.state()
                : NotOffered.COMPLETE_SEARCH + String.join(", ", answer.offered());
        return new ReportDraft(
                Outcome.valueOf(answer.outcome().name()),
                state,
                0,
                0,
                answer.code() == null ? null : answer.code().name());
    }

    /// @param why in one word
    static ReportDraft failed(String why) {
        return new ReportDraft(Outcome.FAILED, why, 0, 0);
    }

    /// @param takenSeconds when the node took the command
    /// @param present whether the node has the command's update
    static ReportDraft of(UpdateCommand command, long takenSeconds, Node node, boolean present) {
        if (isUnderWay(node.state()) && !command.reconnects()) {
            return new ReportDraft(Outcome.PROGRESS, NodeView.state(node.state()), 0, 0);
        }
        int down = restart(node, takenSeconds)
                .map(own -> (int) (own.toSeconds() - own.fromSeconds()))
                .orElse(0);
        return switch (command.action()) {
            case INSTALL -> present ? installed(command.kb(), takenSeconds, node, down) : failed(why(node.state()));
            case FIX -> new ReportDraft(Outcome.RESTARTED, null, 0, down);
            case RECONNECT -> new ReportDraft(Outcome.RECONNECTED, null, 0, 0);
            case UNINSTALL ->
                present
                        ? failed("not-removable")
                        : update(node, takenSeconds, How.UNINSTALLED)
                                .map(_ -> new ReportDraft(Outcome.RESTARTED, null, 0, down))
                                .orElse(new ReportDraft(Outcome.INSTALLED, null, 0, 0));
        };
    }

    /// Adds the build that is left, or why the update stays.
    ReportDraft ofCumulativeRemoval(String kb, Release has) {
        if (outcome == Outcome.FAILED) {
            return failed(
                    "not removable; " + (has.kb().equals(kb) ? "it is part of the image" : has.kb() + " builds on it"));
        }
        return hasEnded() && has.build() != null && has.revision() != null
                ? new ReportDraft(
                        outcome,
                        "uninstalled; build " + has.build() + "." + has.revision(),
                        installSeconds,
                        downSeconds)
                : this;
    }

    static String vbs(Node node) {
        return node.vbs().fact();
    }

    /// The downtime to report. patch-service rounds up both a report's time and its downtime,
    /// which can date the beginning a minute earlier than a scenario's verdict does.
    /// So a scenario reports at most the minutes between the rounded times.
    static int downSeconds(Present present, long upSeconds, int downSeconds) {
        long minutes = Math.ceilDiv(upSeconds, MINUTE_SECONDS) - Math.ceilDiv(upSeconds - downSeconds, MINUTE_SECONDS);
        return present.fleet().script().isEmpty() || minutes == 0
                ? downSeconds
                : (int) Math.min(downSeconds, minutes * MINUTE_SECONDS);
    }

    boolean hasEnded() {
        return outcome != Outcome.PROGRESS;
    }

    static boolean isUnderWay(NodeState state) {
        return switch (state) {
            case NodeState.Installing _, NodeState.Failed _, NodeState.Restarting _ -> true;
            case NodeState.RolledBack rolledBack -> rolledBack.next() == Next.RETRY;
            case NodeState.Retiring _, NodeState.Active _, NodeState.PartlyActive _ -> false;
        };
    }

    private static String why(NodeState state) {
        return state instanceof NodeState.RolledBack rolledBack
                ? rolledBack.failure().code()
                : "offer-ignored";
    }

    private static ReportDraft installed(String kb, long takenSeconds, Node node, int down) {
        Optional<Update> made = node.journal().updates().stream()
                .filter(update ->
                        update.atSeconds() >= takenSeconds && update.kb().equals(kb))
                .reduce((_, later) -> later);
        int took = made.map(update -> (int) (update.atSeconds() - takenSeconds)).orElse(0);
        boolean restarted = made.filter(Update::restarted).isPresent();
        return new ReportDraft(restarted ? Outcome.RESTARTED : Outcome.INSTALLED, null, took, restarted ? down : 0);
    }

    private static Optional<Update> update(Node node, long takenSeconds, How how) {
        return node.journal().updates().stream()
                .filter(update -> update.atSeconds() >= takenSeconds && update.how() == how)
                .findFirst();
    }

    /// The restart that belongs to a command, as opposed to a crash or an outage in the meantime.
    static Optional<Downtime> restart(Node node, long takenSeconds) {
        return node.journal().downtimes().stream()
                .filter(down -> down.fromSeconds() >= takenSeconds)
                .filter(down -> down.reason() == Downtime.Reason.UPDATE
                        || (down.reason() == Downtime.Reason.REQUESTED && down.fromSeconds() == takenSeconds))
                .findFirst();
    }
}
