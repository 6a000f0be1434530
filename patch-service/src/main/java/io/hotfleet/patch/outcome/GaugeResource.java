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

@Path("/api/v1/fleets/{fleet}/metrics")
@Produces(MediaType.TEXT_PLAIN)
@Tag(name = "Live fleets")
@RunOnVirtualThread
class GaugeResource {

    private final GaugeScrapes scrapes;

    GaugeResource(GaugeScrapes scrapes) {
        this.scrapes = scrapes;
    }

    @GET
    @Operation(
            summary = "Return a live fleet's gauges in Prometheus format",
            description = "Each request reads all machines, so scrape a large fleet at most once a minute.")
    public String scrape(@PathParam("fleet") FleetId fleet) {
        return scrapes.of(fleet);
    }
}
