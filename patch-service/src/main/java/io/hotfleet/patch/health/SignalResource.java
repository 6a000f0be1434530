package io.hotfleet.patch.health;

import io.hotfleet.patch.machinekey.MachineQuota;
import io.hotfleet.rest.FleetCall;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/signals")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Health", description = "Signals of machines, and the verdicts on updates")
@RunOnVirtualThread
class SignalResource {
    private final SignalIntake intake;
    private final MachineQuota quota = new MachineQuota("observations");

    SignalResource(SignalIntake intake) {
        this.intake = intake;
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Store up to 1,000 hourly observations of machines",
            description =
                    "An absent part was not observed, whereas an empty one was observed to be empty. Sending an hour again"
                            + " replaces the parts that it has, and metrics and checks by name. Observations that are beyond the"
                            + " retention or more than two hours ahead are ignored. If one is refused, none is stored.")
    public SignalIntake.SignalReceipt store(
            @PathParam("fleet") FleetId fleet, @NotNull List<SignalBody> batch, @Context RoutingContext http) {
        SignalBody.validate(batch);
        FleetCall call = new FleetCall(fleet, http);
        call.requireMachines(batch, SignalBody::machine);
        quota.charge(call, batch.size());
        return intake.take(fleet, batch);
    }
}
