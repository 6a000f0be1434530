package io.hotfleet.licensing.image;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.vendor.AzureImage;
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

@Path("/api/v1/images")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "images", description = "Azure images that can be hotpatched")
class ImageResource {
    private final ImportedVendorData imported;

    ImageResource(ImportedVendorData imported) {
        this.imported = imported;
    }

    record Images(List<AzureImage> items) {}

    @GET
    @Operation(summary = "List the shipped and imported Azure images")
    public Uni<Images> images() {
        return imported.current(Section.IMAGES).map(Images::new);
    }

    @PUT
    @Audited("image")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Import Azure images, all or none",
            description = "Up to 1,000 images. Each replaces the one with the same publisher, offer and SKU.")
    @RequestBody(content = @Content(schema = @Schema(type = SchemaType.ARRAY, implementation = AzureImage.class)))
    public Uni<Void> put(@NotNull List<JsonNode> body) {
        return imported.put(Section.IMAGES, body);
    }

    @DELETE
    @Audited("image")
    @Path("{publisher}/{offer}/{sku}")
    @Operation(
            summary = "Remove an imported Azure image",
            description = "A shipped image that it replaced applies again. Succeeds even if it was not imported.")
    public Uni<Void> remove(
            @PathParam("publisher") String publisher, @PathParam("offer") String offer, @PathParam("sku") String sku) {
        return imported.remove(Section.IMAGES, Section.imageKey(publisher, offer, sku));
    }
}
