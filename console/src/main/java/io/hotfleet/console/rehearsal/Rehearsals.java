package io.hotfleet.console.rehearsal;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.report.check.Explanation;
import io.hotfleet.report.rehearsal.RehearsalView;
import io.hotfleet.report.stress.StressReport;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;

/// What node-simulator tells of rehearsals.
@RegisterRestClient(configKey = "node-simulator")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "node-simulator")
interface Rehearsals {
    String XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
    String POWERSHELL = "application/x-powershell";

    /// The newest first.
    @GET
    @Path("rehearsals")
    Page<RehearsalView> page(@QueryParam("after") String after);

    @GET
    @Path("rehearsals/{id}")
    RehearsalView one(@PathParam("id") String id);

    /// The report's page: it needs nothing else.
    @GET
    @Path("rehearsals/{id}/report")
    @Produces(MediaType.TEXT_HTML)
    String report(@PathParam("id") String id, @QueryParam("lang") String lang);

    /// The same as JSON, for [ResultReader].
    @GET
    @Path("rehearsals/{id}/report")
    @Produces(MediaType.APPLICATION_JSON)
    byte[] figures(@PathParam("id") String id);

    @GET
    @Path("rehearsals/{id}/report")
    @Produces("text/csv")
    byte[] table(@PathParam("id") String id);

    @POST
    @Path("checks")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @Repeated(service = "node-simulator", wholeFleet = true)
    byte[] check(ClientMultipartForm files);

    @POST
    @Path("checks")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.TEXT_HTML)
    @Repeated(service = "node-simulator", wholeFleet = true)
    byte[] checkAsPage(ClientMultipartForm files);

    @POST
    @Path("checks")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(XLSX)
    @Repeated(service = "node-simulator", wholeFleet = true)
    byte[] checkAsWorkbook(ClientMultipartForm files);

    @POST
    @Path("checks")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(POWERSHELL)
    @Repeated(service = "node-simulator", wholeFleet = true)
    byte[] checkAsScript(ClientMultipartForm files);

    @POST
    @Path("stress-tests")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @Repeated(service = "node-simulator", wholeFleet = true)
    StressReport stress(ClientMultipartForm files);

    @POST
    @Path("stress-tests")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.TEXT_HTML)
    @Repeated(service = "node-simulator", wholeFleet = true)
    byte[] stressAsPage(ClientMultipartForm files);

    @POST
    @Path("forecasts/year")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @Repeated(service = "node-simulator", wholeFleet = true)
    byte[] comingYear(ClientMultipartForm files);

    @POST
    @Path("forecasts/month")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @Repeated(service = "node-simulator", wholeFleet = true)
    UpdatePlan comingMonth(ClientMultipartForm files);

    @POST
    @Path("apply")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @Repeated(service = "node-simulator", wholeFleet = true)
    ApplyResult apply(ClientMultipartForm request);

    @POST
    @Path("rehearsals")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Repeated(service = "node-simulator", wholeFleet = true)
    RehearsalView begin(@HeaderParam("Idempotency-Key") String key, ClientMultipartForm files);

    @POST
    @Path("explanations")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces(MediaType.APPLICATION_JSON)
    @Repeated(service = "node-simulator", wholeFleet = true)
    List<Explanation> explain(ClientMultipartForm files);

    /// Cancels one that is under way, removes one that has ended.
    @DELETE
    @Path("rehearsals/{id}")
    void remove(@PathParam("id") String id);
}
