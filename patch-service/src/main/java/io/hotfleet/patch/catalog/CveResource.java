package io.hotfleet.patch.catalog;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.catalog.ExploitedCve;
import io.hotfleet.domain.catalog.FixedCves;
import io.hotfleet.inventory.vendor.Section;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.postgres.vendor.ImportedVendorData;
import io.smallrye.mutiny.Uni;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

/// Lists and imports the CVEs of updates, and those that are exploited.
@NullMarked
@Path("/api/v1")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "CVEs", description = "Which updates fix which CVEs, and which CVEs are exploited")
class CveResource {
    private final ImportedVendorData imported;

    record FixedCvesList(List<FixedCves> items) {}

    record ExploitedCveList(List<ExploitedCve> items) {}

    CveResource(ImportedVendorData imported) {
        this.imported = imported;
    }

    @GET
    @Path("fixed-cves")
    @Operation(summary = "List the CVEs of each update")
    public Uni<FixedCvesList> listFixed() {
        return imported.current(Section.FIXED_CVES).map(FixedCvesList::new);
    }

    @PUT
    @Audited("fixed-cves")
    @Path("fixed-cves")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Import the CVEs of updates in one transaction",
            description = "Up to 1,000 entries. Each replaces the one with the same product and KB; all others stay.")
    @RequestBody(content = @Content(schema = @Schema(type = SchemaType.ARRAY, implementation = FixedCves.class)))
    public Uni<Void> putFixed(@NotNull List<JsonNode> body) {
        return imported.put(Section.FIXED_CVES, body);
    }

    @DELETE
    @Audited("fixed-cves")
    @Path("fixed-cves/{product}/{kb}")
    @Operation(summary = "Remove the CVEs of an update", description = "Succeeds even if there is no such entry.")
    public Uni<Void> removeFixed(@PathParam("product") String product, @PathParam("kb") String kb) {
        return imported.remove(Section.FIXED_CVES, product + "/" + kb);
    }

    @GET
    @Path("exploited-cves")
    @Operation(summary = "List the exploited CVEs")
    public Uni<ExploitedCveList> listExploited() {
        return imported.current(Section.EXPLOITED_CVES).map(ExploitedCveList::new);
    }

    @PUT
    @Audited("exploited-cve")
    @Path("exploited-cves")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Import exploited CVEs in one transaction",
            description = "Up to 1,000 entries. Each replaces the one with the same CVE; all others stay.")
    @RequestBody(content = @Content(schema = @Schema(type = SchemaType.ARRAY, implementation = ExploitedCve.class)))
    public Uni<Void> putExploited(@NotNull List<JsonNode> body) {
        return imported.put(Section.EXPLOITED_CVES, body);
    }

    @DELETE
    @Audited("exploited-cve")
    @Path("exploited-cves/{cve}")
    @Operation(
            summary = "Remove a CVE from the exploited ones",
            description = "Succeeds even if there is no such entry.")
    public Uni<Void> removeExploited(@PathParam("cve") String cve) {
        return imported.remove(Section.EXPLOITED_CVES, cve);
    }
}
