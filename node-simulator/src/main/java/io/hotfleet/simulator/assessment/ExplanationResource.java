package io.hotfleet.simulator.assessment;

import io.hotfleet.assessment.AskedInstant;
import io.hotfleet.inventory.Source;
import io.hotfleet.report.Document;
import io.hotfleet.report.check.Explanation;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.simulator.upload.Documents;
import io.hotfleet.simulator.upload.UploadAssessments;
import io.hotfleet.simulator.upload.Uploads;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/explanations")
@Tag(name = "checks")
class ExplanationResource {
    private final UploadAssessments assessments;
    private final Clock clock;

    ExplanationResource(UploadAssessments assessments, Clock clock) {
        this.assessments = assessments;
        this.clock = clock;
    }

    @POST
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces({MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN})
    @RunOnVirtualThread
    @Operation(
            summary = "Explain the verdicts of individual machines in uploaded fleet files",
            description = "Parts: files (one or more), machines (1 to 100 names), and optionally columns (such as"
                    + " name=Server ID), releases, at and strict. The Accept header selects JSON or text.")
    @APIResponse(
            responseCode = "200",
            description = "One explanation for each machine",
            content = {
                @Content(
                        mediaType = MediaType.APPLICATION_JSON,
                        schema = @Schema(implementation = Explanation[].class)),
                @Content(mediaType = MediaType.TEXT_PLAIN)
            })
    public Response explain(@BeanParam ExplanationForm form, @Context Request request) {
        List<String> machines = form.machines == null ? List.of() : form.machines;
        List<Source> files = Uploads.sources(form.files, form.columns);
        Instant at = AskedInstant.of(form.at, clock);
        List<Explanation> explanations = assessments.run(
                Uploads.releases(form.releases), rules -> rules.explain(machines, files, form.strict, at));
        return Documents.response(Document.of(explanations, Documents.language(form.lang)), request);
    }
}
