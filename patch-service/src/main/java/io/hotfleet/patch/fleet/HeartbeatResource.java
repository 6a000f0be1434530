package io.hotfleet.patch.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.FleetCall;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.filter.FastPath;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.virtual.threads.VirtualThreads;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/heartbeats")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Live fleets", description = "Clocks and heartbeats")
@NonBlocking
class HeartbeatResource {
    private static final int NAME_CHARACTERS_MAX = 255;
    private static final String LAST_COMMAND = "Hotfleet-Last-Command";

    private final LiveFleetService service;
    private final Restores restores;
    private final IdleMachines idle;
    private final ExecutorService threads;

    HeartbeatResource(
            LiveFleetService service, Restores restores, IdleMachines idle, @VirtualThreads ExecutorService threads) {
        this.service = service;
        this.restores = restores;
        this.idle = idle;
        this.threads = threads;
    }

    /// A machine that lives.
    ///
    /// @param seq the number of the latest report that it has made, 0 before the first; optional
    record Beat(
            @NotNull @Size(max = NAME_CHARACTERS_MAX) String machine,
            @Schema(minimum = "0") Integer seq) {}

    /// @param restore identifies the latest restore from a backup; absent if there was none. An agent that sees a new
    ///     value reports its machine's present state.
    /// @param idle true if the request named one machine, which has no open command, so that its agent need not
    ///     request `changes`; otherwise absent
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Heard(int received, String restore, Boolean idle) {}

    void register(@Observes StartupEvent start, FastPath fast) {
        fast.post("heartbeats", Beat.class, this::note);
    }

    @POST
    @Operation(
            summary = "Record heartbeats of up to 1,000 machines",
            description = "A report counts as a heartbeat too. In a fleet with `heartbeatSeconds`, a machine is down"
                    + " after that many real seconds of silence, or after `rebootTimeoutSeconds` (default 900) if it"
                    + " has an open command or a slot. If a machine is unknown, the others are recorded and the"
                    + " response is 422 with its name. After an OFFLINE report, a heartbeat counts only if its `seq`"
                    + " is at least that report's or, without `seq`, if it arrives more than `heartbeatSeconds`"
                    + " later. The header `Hotfleet-Last-Command` may state the highest command id that the agent"
                    + " has received. If the database has not issued it, the fleet is paused as after a restore.")
    public Uni<Heard> heartbeats(
            @PathParam("fleet") FleetId fleet, @NotNull List<Beat> beats, @Context RoutingContext http) {
        return Uni.createFrom().completionStage(note(new FleetCall(fleet, http), beats));
    }

    private CompletionStage<Heard> note(FleetCall call, List<Beat> beats) {
        List<String> machines = machines(beats);
        call.requireMachines(beats, Beat::machine);
        FleetId fleet = call.fleet();
        long seen = lastCommand(call);
        Optional<Restores.Position> known = restores.known(fleet, seen);
        if (known.isPresent() && service.heardAtOnce(fleet, machines, beats)) {
            return CompletableFuture.completedFuture(heard(fleet, machines, known.get()));
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    Restores.Position position = known.orElseGet(() -> restores.check(fleet, seen));
                    return new Heard(service.heard(fleet, machines, beats), position.mark(), null);
                },
                threads);
    }

    private static long lastCommand(FleetCall call) {
        String stated = call.http().request().getHeader(LAST_COMMAND);
        try {
            return stated == null ? 0 : Long.parseLong(stated);
        } catch (NumberFormatException e) {
            throw ProblemException.invalid(LAST_COMMAND, "must be the id of a command");
        }
    }

    private Heard heard(FleetId fleet, List<String> machines, Restores.Position position) {
        boolean isIdle = machines.size() == 1 && idle.isIdle(fleet, machines.getFirst());
        return new Heard(machines.size(), position.mark(), isIdle ? true : null);
    }

    /// Checked by hand: looking the constraints up would take longer than all the rest.
    private static List<String> machines(List<Beat> beats) {
        Faults faults = new Faults();
        List<String> machines = new ArrayList<>(beats.size());
        for (int i = 0; i < beats.size(); i++) {
            Beat beat = beats.get(i);
            if (beat == null) {
                faults.add("/" + i, "must be an object");
            } else if (beat.machine == null || beat.machine.length() > NAME_CHARACTERS_MAX) {
                faults.add("/" + i + "/machine", "must be a name of at most " + NAME_CHARACTERS_MAX + " characters");
            } else if (beat.seq != null && beat.seq < 0) {
                faults.add("/" + i + "/seq", "must be 0 or greater");
            } else {
                machines.add(beat.machine);
            }
        }
        faults.throwIfAny();
        return machines;
    }
}
