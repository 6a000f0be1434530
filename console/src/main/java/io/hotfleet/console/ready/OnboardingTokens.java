package io.hotfleet.console.ready;

import io.hotfleet.access.Onboarding;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.Page;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// The tokens of a fleet's agent packages. The call is not retried, because the checklist can do without it.
@RegisterRestClient(configKey = "licensing-service")
@RegisterClientHeaders(AsViewer.class)
interface OnboardingTokens {
    @GET
    @Path("fleets/{fleet}/onboarding-tokens")
    @ClientQueryParam(name = "limit", value = "1000")
    Page<Onboarding.View> of(@PathParam("fleet") String fleet);
}
