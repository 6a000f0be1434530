package io.hotfleet.simulator.assessment;

import io.hotfleet.assessment.AskedInstant;
import io.hotfleet.inventory.Source;
import io.hotfleet.report.Document;
import io.hotfleet.report.Format;
import io.hotfleet.report.check.ComplianceReport;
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

@Path("/api/v1/compliance")
@Tag(name = "checks")
class ComplianceResource {
    private final UploadAssessments assessments;
    private final Clock clock;

    ComplianceResource(UploadAssessments assessments, Clock clock) {
        this.assessments = assessments;
        this.clock = clock;
    }

    @POST
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces({MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN, "text/csv", MediaType.TEXT_HTML, Format.XLSX_TYPE})
    @RunOnVirtualThread
    @Operation(
            summary = "Show whether each machine has the latest security updates",
            description = "A hotpatch or a cumulative update is sufficient. Parts: files (one or more), and optionally"
                    + " releases, at, strict, columns and lang. The Accept header selects JSON, text, CSV, HTML or an"
                    + " Excel workbook.")
    @APIResponse(
            responseCode = "200",
            description = "The compliance of each machine",
            content = {
                @Content(
                        mediaType = MediaType.APPLICATION_JSON,
                        schema = @Schema(implementation = ComplianceReport.class)),
                @Content(mediaType = MediaType.TEXT_PLAIN),
                @Content(mediaType = "text/csv"),
                @Content(mediaType = MediaType.TEXT_HTML),
                @Content(mediaType = Format.XLSX_TYPE)
            })
    public Response comply(@BeanParam CheckForm form, @Context Request request) {
        List<Source> files = Uploads.sources(form.files, form.columns);
        Instant at = AskedInstant.of(form.at, clock);
        ComplianceReport report =
                assessments.run(Uploads.releases(form.releases), rules -> rules.compliance(files, form.strict, at));
        return Documents.response(Document.of(report, Documents.language(form.lang)), request);
    }
}
