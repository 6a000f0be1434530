package io.hotfleet.console.rehearsal;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;
import org.jspecify.annotations.NullMarked;

/// patch-service's `apply` for real machines.
@NullMarked
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service", wholeFleet = true)
public interface AppliedFiles {
    @POST
    @Path("apply")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    ApplyResult apply(@QueryParam("withoutPlans") boolean withoutPlans, ClientMultipartForm request);

    @POST
    @Path("setup")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    SetupProposal propose(ClientMultipartForm request);
}
