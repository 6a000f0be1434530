package io.hotfleet.patch.agent;

import io.hotfleet.patch.agent.changes.Capabilities;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.machinekey.MachineQuota;
import io.hotfleet.rest.Batch;
import io.hotfleet.rest.FleetCall;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.filter.FastPath;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/// Takes what live nodes report. Nobody who waits for a commit holds a thread.
@Path("/api/v1/fleets/{fleet}/reports")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Exchange", description = "The agents' reports and commands")
class ReportResource {
    private final ReportWriter writer;
    private final LiveFleets fleets;
    private final MachineQuota quota = new MachineQuota("reports");

    ReportResource(ReportWriter writer, LiveFleets fleets) {
        this.writer = writer;
        this.fleets = fleets;
    }

    void register(@Observes StartupEvent start, FastPath fast) {
        fast.post("reports", ReportBody.class, this::take);
    }

    @POST
    @NonBlocking
    @ReportRoom.Needed
    @Consumes({MediaType.APPLICATION_JSON, Batch.NDJSON})
    @Operation(
            summary = "Store up to 1,000 reports from the machines of a live fleet",
            description =
                    "The response is sent after the commit. Reports from machines that have left the fleet count as stale."
                            + " An agent that supports the command UNINSTALL"
                            + " sends the header `Hotfleet-Capabilities: uninstall` with every report.")
    public Uni<ReportBuffer.Taken> reports(
            @PathParam("fleet") FleetId fleet, @NotNull List<ReportBody> reports, @Context RoutingContext http) {
        return Uni.createFrom().completionStage(take(new FleetCall(fleet, http), reports));
    }

    @GET
    @Operation(
            summary = "Count the stored reports of a live fleet",
            description = "The counts are by outcome, since the fleet was created. A repeated report counts once.")
    @APIResponse(responseCode = "200", description = "The number of reports")
    @RunOnVirtualThread
    public ReportCount count(@PathParam("fleet") FleetId fleet) {
        return fleets.read(fleet, in -> ReportCount.of(in.sql(), in.fleet()));
    }

    private CompletionStage<ReportBuffer.Taken> take(FleetCall call, List<ReportBody> reports) {
        call.requireMachines(reports, ReportBody::machine);
        quota.charge(call, reports.size());
        return writer.take(call.fleet(), reports, Capabilities.uninstalls(call.http()));
    }
}
