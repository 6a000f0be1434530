package io.hotfleet.console.fleet;

import io.hotfleet.console.page.CsvDownload;
import io.hotfleet.report.stress.StressReport;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The stress test of a live fleet. It changes nothing, so every viewer may run it.
@NullMarked
@Path("/fleets/{fleet}/stress")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class FleetStressResource {
    private final StressTests tests;

    FleetStressResource(@RestClient StressTests tests) {
        this.tests = tests;
    }

    record Stressed(String fleet, StressReport report) implements TemplateInstance {}

    @GET
    public TemplateInstance run(@PathParam("fleet") String fleet) {
        return new Stressed(fleet, tests.run(fleet));
    }

    @GET
    @Path("download")
    public Response download(@PathParam("fleet") String fleet, @RestQuery @Nullable String lang) {
        return CsvDownload.attachment(
                fleet + "-stress.html", MediaType.TEXT_HTML, tests.runAsPage(fleet, "de".equals(lang) ? "de" : "en"));
    }
}
