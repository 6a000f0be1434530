package io.hotfleet.simulator.fleet.node;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.node.workflow.Node;
import io.hotfleet.planner.simulation.AgentAnswer;
import io.hotfleet.rehearsal.scenario.MachineLog;
import io.hotfleet.simulator.fleet.FleetService.Present;
import io.hotfleet.simulator.fleet.SimulatedFleet.Place;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Reads from a node's log the work that it was given. All methods block.
@NullMarked
@ApplicationScoped
public class NodeRequests {
    private static final String COMMAND_KEY = "patch-service command ";
    private static final Set<InputForm.Type> REQUESTS =
            Set.of(InputForm.Type.OFFER, InputForm.Type.RESTART, InputForm.Type.WITHDRAWAL);

    private final InputLog log;
    private final NodeCache nodes;

    NodeRequests(InputLog log, NodeCache nodes) {
        this.log = log;
        this.nodes = nodes;
    }

    public static boolean isCommand(InputLog.Entry entry) {
        return entry.key() != null && entry.key().startsWith(COMMAND_KEY);
    }

    public static List<MachineLog.Request> of(Node node, List<InputLog.Entry> entries) {
        List<MachineLog.Request> requests = new ArrayList<>();
        for (InputLog.Entry entry : entries) {
            InputForm input = entry.logged().input();
            if (REQUESTS.contains(input.type())) {
                String kb = input.type() == InputForm.Type.OFFER ? input.kb() : null;
                boolean drains = isCommand(entry)
                        && input.cycle() != null
                        && input.cycle().downSeconds() > 0;
                requests.add(MachineLog.Request.of(
                        node,
                        entry.logged().atSeconds(),
                        entry.logged().drainedSeconds(),
                        kb,
                        isCommand(entry),
                        drains));
            }
        }
        return requests;
    }

    /// See [MachineLog#refusals].
    public static Map<Instant, AgentAnswer> refusals(List<InputLog.Entry> entries) {
        Map<Instant, AgentAnswer> refusals = new HashMap<>();
        for (InputLog.Entry entry : entries) {
            InputForm input = entry.logged().input();
            if (input.type() == InputForm.Type.RESTART_REFUSED && input.answer() != null) {
                refusals.put(Minutes.instant(Minutes.notBefore(entry.logged().atSeconds())), input.answer());
            }
        }
        return refusals;
    }

    /// See [MachineLog#reconnections].
    public static List<Instant> reconnections(List<InputLog.Entry> entries) {
        return entries.stream()
                .map(InputLog.Entry::logged)
                .filter(logged -> logged.input().type() == InputForm.Type.RECONNECT)
                .map(logged -> Instant.ofEpochSecond(logged.atSeconds()))
                .toList();
    }

    /// A machine that was registered by hand has no simulated node, and is never drained.
    public List<Downtime> drains(Present present, String name) {
        Optional<Place> place = present.fleet().find(name);
        if (place.isEmpty()) {
            return List.of();
        }
        List<InputLog.Entry> entries =
                log.entries(new InputLog.Key(present.fleet().number(), name));
        return nodes.now(present, place.get(), node -> MachineLog.Request.drainsOf(of(node, entries)));
    }
}
