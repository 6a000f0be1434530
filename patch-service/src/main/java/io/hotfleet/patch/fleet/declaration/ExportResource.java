package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.apply.ApplyResponses;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.patch.entitlement.LicensingApi;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.registry.ReportedGuests;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.openapi.ParameterOrder;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/fleets/{fleet}/fleet.yaml")
@Tag(name = "Fleets")
@RunOnVirtualThread
class ExportResource {
    private final LiveFleets fleets;
    private final LicensingApi licensing;

    ExportResource(LiveFleets fleets, @RestClient LicensingApi licensing) {
        this.fleets = fleets;
        this.licensing = licensing;
    }

    @GET
    // Some generated clients read only text types.
    @Produces({"application/yaml;charset=UTF-8", "text/yaml;charset=UTF-8"})
    @Operation(
            summary = "Export a live fleet as a fleet file",
            description = "Applying the file to this fleet changes nothing.")
    public String export(
            @PathParam("fleet") FleetId fleet,
            @RestQuery
                    @Parameter(
                            description =
                                    "Whether the placements that hosts report are written too, so that applying the file records them",
                            extensions = @Extension(name = ParameterOrder.ADDED, value = "1"))
                    boolean reportedGuests) {
        Map<String, Facts> facts = facts(fleets.read(fleet, LiveTransaction::name));
        return fleets.scan(
                        fleet,
                        in -> reportedGuests
                                ? new FleetExport(in, facts, new ReportedGuests(in).asIfRecorded())
                                : new FleetExport(in, facts))
                .text();
    }

    /// An outage fails the export, because its file would make known facts unknown.
    private Map<String, Facts> facts(String fleet) {
        Map<String, Facts> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        String after = null;
        try {
            do {
                LicensingApi.FactGroups page = licensing.facts(fleet, after);
                for (LicensingApi.FactGroups.Group group : page.items()) {
                    Facts facts = Facts.fromJson(group.facts());
                    group.machines().forEach(machine -> all.put(machine, facts));
                }
                after = page.next();
            } while (after != null);
        } catch (CallRefused refused) {
            if (refused.status() != Response.Status.NOT_FOUND.getStatusCode()) {
                throw ApplyResponses.problem(refused);
            }
        }
        return all;
    }
}
