package io.hotfleet.patch.outcome;

import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

@Path("/api/v1/metrics")
@Produces(MediaType.TEXT_PLAIN)
@Tag(name = "Live fleets")
@RunOnVirtualThread
@NullMarked
class AllGaugesResource {
    private final GaugeScrapes scrapes;

    AllGaugesResource(GaugeScrapes scrapes) {
        this.scrapes = scrapes;
    }

    @GET
    @Operation(
            summary = "Return the gauges of all real fleets in Prometheus format",
            description = "Each request reads all machines, so scrape it at most once a minute.")
    public String scrape() {
        return scrapes.ofRealFleets();
    }
}
