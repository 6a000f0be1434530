package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.registry.ReportedGuests;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/fleets/{fleet}/fleet.yaml")
@Tag(name = "Fleets")
@RunOnVirtualThread
class ExportResource {
    private final LiveFleets fleets;
    private final ExportedFacts licensed;

    ExportResource(LiveFleets fleets, ExportedFacts licensed) {
        this.fleets = fleets;
        this.licensed = licensed;
    }

    @GET
    // Some generated clients read only text types.
    @Produces({"application/yaml;charset=UTF-8", "text/yaml;charset=UTF-8"})
    @Operation(
            summary = "Export a live fleet as a fleet file",
            description = "Applying the file to this fleet changes nothing.")
    public String export(
            @PathParam("fleet") FleetId fleet,
            @RestQuery("reportedGuests")
                    @Parameter(
                            description =
                                    "Whether the placements that hosts report are written too, so that applying the file records them")
                    boolean reportedGuests) {
        Map<String, Facts> facts = licensed.of(fleets.read(fleet, LiveTransaction::name));
        return fleets.scan(
                        fleet,
                        in -> reportedGuests
                                ? new FleetExport(in, facts, new ReportedGuests(in).asIfRecorded())
                                : new FleetExport(in, facts))
                .text();
    }
}
