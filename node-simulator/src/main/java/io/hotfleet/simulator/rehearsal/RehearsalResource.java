package io.hotfleet.simulator.rehearsal;

import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.report.rehearsal.RehearsalView;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.wording.Language;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.Parameters;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.simulator.rehearsal.request.RehearsalForm;
import io.hotfleet.simulator.rehearsal.request.RehearsalJson;
import io.hotfleet.simulator.rehearsal.request.RehearsalRequest;
import io.hotfleet.simulator.upload.IdempotencyKey;
import io.hotfleet.simulator.upload.Uploads;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.net.URI;
import java.time.Clock;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestHeader;
import org.jboss.resteasy.reactive.RestQuery;

@Path("/api/v1/rehearsals")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "rehearsals", description = "Simulate a fleet's patching over a period, under three strategies")
class RehearsalResource {
    private final Rehearsals rehearsals;
    private final RehearsalStore store;
    private final ProgressStream progress;
    private final Clock clock;

    RehearsalResource(Rehearsals rehearsals, RehearsalStore store, ProgressStream progress, Clock clock) {
        this.clock = clock;
        this.rehearsals = rehearsals;
        this.store = store;
        this.progress = progress;
    }

    @POST
    @Audited("rehearsal")
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @RunOnVirtualThread
    @Operation(
            summary = "Start a rehearsal of uploaded fleet files",
            description = "Parts: files (one or more; their names matter), and optionally columns (such as"
                    + " name=Server ID), releases (additional releases in the catalogue's format), from, to, next"
                    + " (true for the coming twelve months), seed, pricePlan, runs, detail and strict. With an"
                    + " Idempotency-Key, the request starts only one rehearsal, however often it is sent.")
    @APIResponse(
            responseCode = "202",
            description = "Started; Location has the rehearsal's address",
            content = @Content(schema = @Schema(implementation = RehearsalView.class)))
    @APIResponse(responseCode = "400", description = "Invalid; the detail names the field and the accepted values")
    @APIResponse(responseCode = "503", description = "Too many rehearsals are running")
    public Response beginWithFiles(
            @BeanParam RehearsalForm form, @RestHeader("Idempotency-Key") String idempotencyKey) {
        return begin(new RehearsalRequest(
                Uploads.sources(form.files, form.columns),
                Uploads.releases(form.releases),
                form.parameters(clock.instant()),
                IdempotencyKey.checked(idempotencyKey),
                form.strict));
    }

    @POST
    @Audited("rehearsal")
    @Consumes(MediaType.APPLICATION_JSON)
    @RunOnVirtualThread
    @Operation(
            summary = "Start a rehearsal of a fleet given as JSON",
            description = "The fleet file is a field of the body, which can have up to 4 MiB.")
    @RequestBody(content = @Content(schema = @Schema(implementation = RehearsalJson.class)))
    @APIResponse(
            responseCode = "202",
            description = "Started; Location has the rehearsal's address",
            content = @Content(schema = @Schema(implementation = RehearsalView.class)))
    public Response beginWithJson(InputStream body, @RestHeader("Idempotency-Key") String idempotencyKey) {
        RehearsalJson json = Uploads.json(body, RehearsalJson.class);
        return begin(new RehearsalRequest(
                Uploads.sources(json.fleet()),
                Uploads.validated(json.releases()),
                json.parameters(clock.instant()),
                IdempotencyKey.checked(idempotencyKey)));
    }

    @GET
    @RunOnVirtualThread
    @Operation(summary = "List rehearsals, newest first")
    public Page<RehearsalView> list(@BeanParam PageRequest page) {
        List<StoredRehearsal> found = store.page(page.cursor(), page.fetch());
        return Page.of(found, page.limit(), StoredRehearsal::id).map(rehearsals::view);
    }

    @GET
    @Path("{id}")
    @RunOnVirtualThread
    @Operation(summary = "Show a rehearsal's state and progress")
    public RehearsalView get(@PathParam("id") String id) {
        return rehearsals.require(id);
    }

    @GET
    @Path("{id}/events")
    @Produces(ProgressStream.MEDIA_TYPE)
    @RunOnVirtualThread
    @Operation(
            summary = "Stream the progress as server-sent events",
            description = "Events named progress, at least one each second; the last one is named end.")
    @APIResponse(responseCode = "200", content = @Content(mediaType = ProgressStream.MEDIA_TYPE))
    public Response events(@PathParam("id") String id) {
        rehearsals.require(id);
        return Response.ok(progress.of(id), ProgressStream.MEDIA_TYPE).build();
    }

    @GET
    @Path("{id}/report")
    @RunOnVirtualThread
    @Produces({
        MediaType.APPLICATION_JSON,
        ReportFormat.CSV,
        MediaType.TEXT_HTML + ";charset=UTF-8",
        MediaType.TEXT_PLAIN + ";charset=UTF-8"
    })
    @Operation(
            summary = "Show the report of a finished rehearsal",
            description = "The Accept header selects JSON, CSV, HTML or text. The JSON of a rehearsal is always the"
                    + " same; HTML and text are in the language `lang`.")
    @APIResponse(
            responseCode = "200",
            description = "The report",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = Report.class)),
                @Content(mediaType = ReportFormat.CSV),
                @Content(mediaType = MediaType.TEXT_HTML),
                @Content(mediaType = MediaType.TEXT_PLAIN)
            })
    public Response report(
            @PathParam("id") String id,
            @RestQuery @Schema(enumeration = {"en", "de"}) String lang,
            @Context Request request) {
        Parameters.oneOf("lang", lang, List.of("en", "de"));
        return ReportFormat.negotiate(request)
                .answer(rehearsals.report(id), "de".equals(lang) ? Language.DE : Language.EN);
    }

    @DELETE
    @Audited("rehearsal")
    @Path("{id}")
    @RunOnVirtualThread
    @Operation(summary = "Cancel a running rehearsal, or delete a finished one")
    @APIResponse(responseCode = "204", description = "The rehearsal was cancelled or deleted")
    public void remove(@PathParam("id") String id) {
        rehearsals.remove(id);
    }

    private Response begin(RehearsalRequest request) {
        String id = rehearsals.start(request);
        return Response.accepted(rehearsals.require(id))
                .location(URI.create("/api/v1/rehearsals/" + id))
                .build();
    }
}
