package io.hotfleet.simulator.assessment;

import io.hotfleet.assessment.AskedInstant;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.inventory.Source;
import io.hotfleet.report.Document;
import io.hotfleet.report.Format;
import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.wording.Language;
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
import java.io.InputStream;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/checks")
@Tag(name = "checks", description = "Which machines can be hotpatched, and how to fix the others. Nothing is stored.")
@Produces({
    MediaType.APPLICATION_JSON,
    MediaType.TEXT_PLAIN,
    "text/csv",
    MediaType.TEXT_HTML,
    Format.XLSX_TYPE,
    Format.SCRIPT_TYPE
})
class CheckResource {
    private final UploadAssessments assessments;
    private final Clock clock;

    CheckResource(UploadAssessments assessments, Clock clock) {
        this.assessments = assessments;
        this.clock = clock;
    }

    @POST
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @RunOnVirtualThread
    @Operation(
            summary = "Check uploaded fleet files",
            description =
                    "Parts: files (one or more), and optionally releases, at, strict, columns and lang. The Accept header"
                            + " selects JSON, text, CSV, HTML, an Excel workbook, or a PowerShell script that applies the work list.")
    @APIResponse(
            responseCode = "200",
            description = "The eligibility of each machine, and the work list",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = CheckReport.class)),
                @Content(mediaType = MediaType.TEXT_PLAIN),
                @Content(mediaType = "text/csv"),
                @Content(mediaType = MediaType.TEXT_HTML),
                @Content(mediaType = Format.XLSX_TYPE),
                @Content(mediaType = Format.SCRIPT_TYPE)
            })
    public Response checkFiles(@BeanParam CheckForm form, @Context Request request) {
        return answer(
                Uploads.sources(form.files, form.columns),
                form.strict,
                Uploads.releases(form.releases),
                form.at,
                form.lang,
                request);
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @RunOnVirtualThread
    @Operation(summary = "Check a fleet given as JSON", description = "The fleet file is a field of the body.")
    @RequestBody(content = @Content(schema = @Schema(implementation = CheckJson.class)))
    @APIResponse(
            responseCode = "200",
            description = "The eligibility of each machine, and the work list",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = CheckReport.class)),
                @Content(mediaType = MediaType.TEXT_PLAIN),
                @Content(mediaType = "text/csv"),
                @Content(mediaType = MediaType.TEXT_HTML),
                @Content(mediaType = Format.XLSX_TYPE),
                @Content(mediaType = Format.SCRIPT_TYPE)
            })
    public Response checkJson(InputStream body, @Context Request request) {
        CheckJson json = Uploads.json(body, CheckJson.class);
        return answer(
                Uploads.sources(json.fleet()),
                true,
                Uploads.validated(json.releases()),
                json.at(),
                json.lang(),
                request);
    }

    private Response answer(
            List<Source> files, boolean strict, List<Release> releases, String at, String lang, Request request) {
        Language language = Documents.language(lang);
        Instant instant = AskedInstant.of(at, clock);
        CheckReport report = assessments.run(releases, rules -> rules.check(files, strict, instant));
        return Documents.response(Document.of(report, language), request);
    }
}
