package io.hotfleet.console.preview;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.util.Map;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service", wholeFleet = true)
interface Previews {
    @POST
    @Path("fleets/{fleet}/change-preview")
    ChangePreview preview(
            @PathParam("fleet") String fleet,
            @QueryParam("withoutPlans") boolean withoutPlans,
            @QueryParam("onlyOutcome") boolean onlyOutcome,
            Map<String, Object> change);
}
