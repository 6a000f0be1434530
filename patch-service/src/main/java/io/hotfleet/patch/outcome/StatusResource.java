package io.hotfleet.patch.outcome;

import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/status")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Fleets")
@RunOnVirtualThread
class StatusResource {
    private final SummaryService summaries;

    StatusResource(SummaryService summaries) {
        this.summaries = summaries;
    }

    @GET
    @Operation(
            summary = "Counts a live fleet's machines as they stand",
            description =
                    "By track and installed KB, with those that are down or have failed. The sums are kept with each"
                            + " report, so a million machines take no longer than ten.")
    public FleetStatus status(@PathParam("fleet") FleetId fleet) {
        return summaries.status(fleet);
    }
}
