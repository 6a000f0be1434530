package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.node.workflow.NodeState;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.ScenarioProgress;
import io.hotfleet.simulator.fleet.ScenarioScript;
import io.hotfleet.simulator.fleet.node.NodeCache;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// What the real agent checks before it installs an update that needs a restart, and again before that restart, as far
/// as a scenario can make it fail.
@NullMarked
@ApplicationScoped
class RestartChecks {
    private static final long MINUTE_SECONDS = 60;

    private final ScenarioProgress scenario;
    private final NodeCache nodes;

    RestartChecks(ScenarioProgress scenario, NodeCache nodes) {
        this.scenario = scenario;
        this.nodes = nodes;
    }

    /// The last step before the node restarts for its update; [NodeState#NEVER] if no check is to come.
    static long lastCheckSeconds(Present present, Node node) {
        long due = node.restartDueSeconds();
        return due == NodeState.NEVER || !canFail(present)
                ? NodeState.NEVER
                : (due - 1) / MINUTE_SECONDS * MINUTE_SECONDS;
    }

    /// Why the node must not restart in this step, which is the present one or an earlier one; empty if it may.
    Optional<String> refusal(Present present, String node, long atSeconds) {
        if (!canFail(present)) {
            return Optional.empty();
        }
        if (scenario.lacksWitness(present, node, atSeconds)) {
            return Optional.of("the witness is not online");
        }
        List<String> leaving = scenario.scheduled(present).stream()
                .filter(one -> atSeconds - MINUTE_SECONDS < one.fromSeconds() && one.fromSeconds() <= atSeconds)
                .map(ScenarioProgress.Occurrence::event)
                .filter(RestartChecks::takesDown)
                .flatMap(event -> event.machines().stream())
                .toList();
        return present.fleet().script().orElseThrow().peers().stream()
                .filter(peers -> peers.machines().contains(node))
                .flatMap(peers -> peers.machines().stream()
                        .filter(peer -> !peer.equals(node))
                        .flatMap(peer -> (leaving.contains(peer)
                                        ? Optional.of(peer + " is down")
                                        : obstacle(present, peer, peers.resyncMinutes(), atSeconds))
                                .stream()))
                .findFirst();
    }

    /// Reads the peer's log up to the minute before, because another simulator may have yet to add this one. Restarts
    /// for updates are the scheduler's concern.
    private Optional<String> obstacle(Present present, String peer, int resyncMinutes, long atSeconds) {
        long settled = atSeconds - MINUTE_SECONDS;
        long repaired = atSeconds - resyncMinutes * MINUTE_SECONDS;
        List<Downtime> downtimes =
                nodes.now(present, present.fleet().find(peer).orElseThrow(), node -> node.journal().downtimes().stream()
                        .filter(down -> down.fromSeconds() <= settled)
                        .toList());
        if (downtimes.stream()
                .anyMatch(down -> down.reason() != Downtime.Reason.UPDATE && down.toSeconds() > settled)) {
            return Optional.of(peer + " is down");
        }
        return resyncMinutes > 0 && downtimes.stream().anyMatch(down -> down.toSeconds() > repaired)
                ? Optional.of("a virtual disk is being repaired")
                : Optional.empty();
    }

    private static boolean takesDown(ScenarioScript.Event event) {
        return switch (event.kind()) {
            case OFFLINE, SHUTDOWN, RESTART -> true;
            case FAULT -> event.fault() == Fault.POWER_LOSS && event.value() == 0;
            case HEAL, WITNESS_OFFLINE, FACTS, INSTALL -> false;
        };
    }

    private static boolean canFail(Present present) {
        return present.fleet()
                .script()
                .filter(script -> !script.events().isEmpty()
                        || !present.fleet().faults().isEmpty()
                        || script.peers().stream().anyMatch(peers -> peers.resyncMinutes() > 0))
                .isPresent();
    }
}
