package io.hotfleet.console.fleet;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;

@NullMarked
@RegisterRestClient(configKey = "node-simulator")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "node-simulator", wholeFleet = true)
interface StressTests {
    @POST
    @Path("fleets/{fleet}/stress-tests")
    @Produces(MediaType.APPLICATION_JSON)
    StressReport run(@PathParam("fleet") String fleet);

    @POST
    @Path("fleets/{fleet}/stress-tests")
    @Produces(MediaType.TEXT_HTML)
    byte[] runAsPage(@PathParam("fleet") String fleet, @QueryParam("lang") String lang);
}
