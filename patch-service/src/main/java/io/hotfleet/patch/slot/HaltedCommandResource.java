package io.hotfleet.patch.slot;

import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.planner.store.OpenCommands;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.simulation.Supersession;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.slot.StoppedWork;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.WaitCode;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

/// The agent renews its slot before each step, and stops if that is refused. Simulated nodes take
/// no slots, because they can be too many, and get the same result here with one request.
@NullMarked
@Path("/api/v1/fleets/{fleet}/halted-commands")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Slots", description = "Permissions to restart a machine")
@RunOnVirtualThread
class HaltedCommandResource {
    private final LiveFleets fleets;

    HaltedCommandResource(LiveFleets fleets) {
        this.fleets = fleets;
    }

    /// @param commands their ids
    /// @param superseded by id, what the update source of a simulated node offers in place of the command's update
    /// @param peersDown by id, another node of the cluster that is down, and keeps a simulated node from restarting
    /// @param refused by id, why a simulated node may not restart now
    /// @param withdrawn the ids of the commands that a simulated node returns if it is still draining
    /// @param late the ids of those refused ones whose maintenance window is over
    /// @param installed the ids of the commands whose update lacks only its restart
    public record HaltedCommands(
            List<Long> commands,
            Map<String, List<String>> superseded,
            Map<String, String> peersDown,
            Map<String, String> refused,
            List<Long> withdrawn,
            List<Long> late,
            List<Long> installed) {}

    @GET
    @Operation(summary = "List the open commands that a block, hold or freeze stops before their next step")
    public HaltedCommands halted(@PathParam("fleet") FleetId fleet) {
        return fleets.read(fleet, in -> {
            LiveContext context = PostgresLiveState.context(in, in.known());
            Supplier<List<Integer>> commanded = () -> new OpenCommands(in.sql(), in.fleet()).units();
            HaltedCommands result = new HaltedCommands(
                    SlotGrants.halted(context, commanded),
                    new TreeMap<>(),
                    new TreeMap<>(),
                    new TreeMap<>(),
                    new ArrayList<>(),
                    new ArrayList<>(),
                    new ArrayList<>());
            if (LiveFleetTables.isSimulated(in.sql(), in.fleet())) {
                addSimulated(context, commanded.get(), result);
            }
            return result;
        });
    }

    private static void addSimulated(LiveContext in, List<Integer> commanded, HaltedCommands result) {
        List<Command> restarts = new ArrayList<>();
        for (UnitSnapshot unit : in.load(commanded).values()) {
            Command command = unit.state().open();
            if (command == null) {
                continue;
            }
            String id = Long.toString(command.id());
            List<String> offered = Supersession.offeredInstead(in.model(), command, command.at());
            if (!offered.isEmpty()) {
                result.superseded().put(id, offered);
            }
            if (command.restart()) {
                restarts.add(command);
                Marks marks = unit.node(command.machine()).marks();
                if (marks.owesRestart() && marks.has(Mark.Kind.DEFERRED, command.kb())) {
                    result.installed().add(command.id());
                }
                unit.nodes().stream()
                        .filter(peer -> peer.machine() != command.machine() && !peer.online())
                        .findFirst()
                        .ifPresent(peer -> result.peersDown()
                                .put(id, in.topology().machine(peer.machine()).name()));
            }
        }
        SlotGrants.refusedRestarts(in, restarts, in.minute()).forEach((id, why) -> {
            result.refused().put(id.toString(), why.reason());
            if (why.code() == WaitCode.WINDOW_ENDED) {
                result.late().add(id);
            }
        });
        List<Command> draining =
                restarts.stream().filter(command -> command.drainRoles() > 0).toList();
        result.withdrawn().addAll(new StoppedWork(in).withdrawn(draining));
    }
}
