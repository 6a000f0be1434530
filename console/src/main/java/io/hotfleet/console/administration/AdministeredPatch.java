package io.hotfleet.console.administration;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.io.File;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// patch-service, as an administrator calls it.
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
interface AdministeredPatch extends Administered {
    @POST
    @Path("releases")
    @Consumes(MediaType.APPLICATION_JSON)
    Imported importReleases(@QueryParam("replace") boolean replace, File rows);

    record Imported(int created, int unchanged, int replaced) {}
}
