package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.node.protocol.UpdateCommand;
import io.hotfleet.node.signal.FaultPeriod;
import io.hotfleet.node.workflow.Fault;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.planner.simulation.AgentClusterCheck;
import io.hotfleet.planner.simulation.FleetDowntimes;
import io.hotfleet.rehearsal.scenario.ScenarioScript;
import io.hotfleet.simulator.client.LiveFeed.Halted;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.ScenarioProgress;
import io.hotfleet.simulator.fleet.SimulatedFleet.Place;
import io.hotfleet.simulator.fleet.node.NodeCache;
import io.hotfleet.simulator.fleet.node.NodeRequests;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Gives the simulated agent's checks what they need to know of a node and its cluster. A scenario has its clusters in
/// its script. For any other fleet, patch-service says which nodes are down. Related machines are always left to
/// patch-service.
@NullMarked
@ApplicationScoped
class CommandChecks {
    private final ScenarioProgress scenario;
    private final NodeCache nodes;
    private final NodeRequests requests;

    CommandChecks(ScenarioProgress scenario, NodeCache nodes, NodeRequests requests) {
        this.scenario = scenario;
        this.nodes = nodes;
        this.requests = requests;
    }

    /// Why the node does not begin the command now.
    Optional<AgentAnswer> atStart(Present present, Place place, UpdateCommand command, Halted halted) {
        return peers(present, command, halted)
                .or(() -> fullDisk(present, place, command))
                .or(() -> Optional.ofNullable(halted.superseded().get(command.id()))
                        .map(AgentAnswer::notOffered));
    }

    /// Why it does not continue to its restart.
    Optional<AgentAnswer> beforeRestart(Present present, Place place, UpdateCommand command, Halted halted) {
        return halted.commands().contains(command.id())
                ? Optional.of(AgentAnswer.HALTED)
                : peers(present, command, halted)
                        .or(() -> Optional.ofNullable(halted.refused().get(command.id()))
                                .map(why -> halted.late().contains(command.id())
                                        ? AgentAnswer.WINDOW_ENDED
                                        : AgentAnswer.refused(why)))
                        .or(() -> fullDisk(present, place, command));
    }

    private Optional<AgentAnswer> fullDisk(Present present, Place place, UpdateCommand command) {
        boolean isFull = command.action() == UpdateCommand.Action.INSTALL
                && nodes.exactly(present, place, Node::faults).containsKey(Fault.DISK_FULL);
        return isFull ? Optional.of(AgentAnswer.DISK_FULL) : Optional.empty();
    }

    private Optional<AgentAnswer> peers(Present present, UpdateCommand command, Halted halted) {
        ScenarioScript script = present.fleet().script().orElse(null);
        if (script == null) {
            return Optional.ofNullable(halted.peersDown().get(command.id()))
                    .map(peer -> AgentAnswer.ofCluster(peer + " is down"));
        }
        boolean canFail = !script.events().isEmpty()
                || !script.hosts().isEmpty()
                || !present.fleet().faults().isEmpty();
        if (!command.restart() || !canFail) {
            return Optional.empty();
        }
        String machine = command.machine();
        FleetDowntimes site = new FleetDowntimes(
                script.hosts(),
                peer -> nodes.exactly(present, present.fleet().find(peer).orElseThrow(), FaultPeriod::absences),
                peer -> requests.drains(present, peer),
                node -> scenario.witnessFailures(present, node));
        return script.peers().stream()
                .filter(peers -> peers.machines().contains(machine))
                .findFirst()
                .flatMap(cluster ->
                        AgentClusterCheck.refusal(machine, cluster, Minutes.notBefore(present.nowSeconds()), site));
    }
}
