package io.hotfleet.simulator.assessment;

import io.hotfleet.inventory.Source;
import io.hotfleet.report.Document;
import io.hotfleet.report.rehearsal.ActualsReport;
import io.hotfleet.rest.ProblemException;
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
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/actuals")
@Tag(name = "checks")
class ActualsResource {
    private final UploadAssessments assessments;

    ActualsResource(UploadAssessments assessments) {
        this.assessments = assessments;
    }

    @POST
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces({MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN, "text/csv"})
    @RunOnVirtualThread
    @Operation(
            summary = "Compare a rehearsal with the updates that were actually installed",
            description = "Compares each machine month by month. Parts: report (the JSON report of a detailed"
                    + " rehearsal), files (one or more files of installation history), and optionally columns"
                    + " (such as name=Server ID). The Accept header selects JSON, text, or CSV with one row for"
                    + " each machine and month.")
    @APIResponse(
            responseCode = "200",
            description = "The differences and their causes",
            content = {
                @Content(
                        mediaType = MediaType.APPLICATION_JSON,
                        schema = @Schema(implementation = ActualsReport.class)),
                @Content(mediaType = MediaType.TEXT_PLAIN),
                @Content(mediaType = "text/csv")
            })
    public Response compare(@BeanParam ActualsForm form, @Context Request request) {
        if (form.report == null) {
            throw ProblemException.invalid(
                    "/report", "is missing; attach the file that `hotfleet rehearse --detail --json` writes");
        }
        List<Source> history = Uploads.sources(form.files, form.columns);
        ActualsReport report = assessments.run(rules -> rules.actuals(Uploads.source(form.report), history));
        return Documents.response(Document.of(report), request);
    }
}
