package io.hotfleet.patch.fleet;

import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.quarkus.virtual.threads.VirtualThreads;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.mutiny.Uni;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/heartbeats")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Live fleets", description = "Clocks and heartbeats")
@NonBlocking
class HeartbeatResource {
    private final LiveFleetService service;
    private final ExecutorService threads;
    private final CurrentCaller caller;

    HeartbeatResource(LiveFleetService service, @VirtualThreads ExecutorService threads, CurrentCaller caller) {
        this.caller = caller;
        this.service = service;
        this.threads = threads;
    }

    /// A machine that lives.
    record Beat(@NotNull String machine) {}

    record Heard(int received) {}

    @POST
    @Operation(
            summary = "Notes that up to 1,000 machines live",
            description =
                    "A report is a sign of life, too. In a fleet with `heartbeatSeconds` a machine that gives none"
                            + " for so many real seconds is down; one that has a command to answer, after"
                            + " `rebootTimeoutSeconds` (900 unless told). Where the fleet does not have one of them, the"
                            + " others are noted, and the answer is 422 and names it.")
    public Uni<Heard> heartbeats(@PathParam("fleet") FleetId fleet, @NotNull List<@NotNull @Valid Beat> beats) {
        caller.requireMachines(beats, Beat::machine);
        List<String> machines = beats.stream().map(Beat::machine).toList();
        return service.heardAtOnce(fleet, machines)
                ? Uni.createFrom().item(new Heard(machines.size()))
                : Uni.createFrom()
                        .item(() -> new Heard(service.heard(fleet, machines)))
                        .runSubscriptionOn(threads);
    }
}
