package io.hotfleet.console.chore;

import io.hotfleet.api.ImportPreview;
import io.hotfleet.console.page.Address;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jspecify.annotations.Nullable;

/// Imports Microsoft's current releases, after a preview.
@Path("/administration/import")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class ImportResource {
    private final Edits edits;

    ImportResource(@RestClient Edits edits) {
        this.edits = edits;
    }

    record Import(ImportPreview found, boolean stored) implements TemplateInstance {}

    record ImportStart() implements TemplateInstance {}

    /// Downloads nothing, because problems and messages link to it.
    @GET
    public TemplateInstance start() {
        return new ImportStart();
    }

    @POST
    @Path("preview")
    public TemplateInstance preview() {
        return new Import(edits.importOnline(new Edits.Confirmation(null)), false);
    }

    @POST
    public TemplateInstance store(@RestForm @Nullable String digest) {
        return new Import(edits.importOnline(new Edits.Confirmation(Address.required("/digest", digest))), true);
    }
}
