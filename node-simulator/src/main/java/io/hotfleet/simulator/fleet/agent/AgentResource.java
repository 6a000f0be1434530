package io.hotfleet.simulator.fleet.agent;

import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.fleet.sharding.Shard;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/exchange")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "live fleets")
@RunOnVirtualThread
class AgentResource {
    private final UpdateAgent agent;

    AgentResource(UpdateAgent agent) {
        this.agent = agent;
    }

    @POST
    @Operation(
            summary = "Exchanges reports for commands with patch-service, once",
            description =
                    "Fleets with a live clock do it by themselves; one with a manual clock is asked. The simulator"
                            + " that is asked does it for all nodes, whatever its share is.")
    @APIResponse(responseCode = "200", description = "What was exchanged")
    @APIResponse(responseCode = "409", description = "The fleet takes no commands of patch-service")
    @APIResponse(responseCode = "502", description = "patch-service refused: its words are in the detail")
    public UpdateAgent.Exchange exchange(@PathParam("fleet") FleetId fleet) {
        return agent.exchange(fleet, Shard.ALL);
    }
}
