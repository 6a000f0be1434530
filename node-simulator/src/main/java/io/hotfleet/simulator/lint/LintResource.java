package io.hotfleet.simulator.lint;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.lint.LintReport;
import io.hotfleet.inventory.lint.Sarif;
import io.hotfleet.inventory.lint.SettingsFile;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.simulator.upload.Documents;
import io.hotfleet.simulator.upload.UploadAssessments;
import io.hotfleet.simulator.upload.Uploads;
import io.quarkus.runtime.annotations.RegisterForReflection;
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

@Path("/api/v1/lints")
@Tag(name = "lints", description = "Find contradictory settings. Nothing is stored.")
@RegisterForReflection(
        targets = {LintReport.class, Sarif.class},
        registerFullHierarchy = true)
class LintResource {
    private final UploadAssessments assessments;

    LintResource(UploadAssessments assessments) {
        this.assessments = assessments;
    }

    @POST
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces({MediaType.APPLICATION_JSON, Sarif.MEDIA_TYPE, MediaType.TEXT_PLAIN})
    @RunOnVirtualThread
    @Operation(
            summary = "Lint uploaded exports, templates and plans",
            description = "Part: files (one or more), " + SettingsFile.ACCEPTED
                    + ". The Accept header selects JSON, SARIF 2.1.0 (application/sarif+json), or text with one"
                    + " finding on each line. An error means that Azure rejects the settings or that they prevent"
                    + " hotpatching. A warning means an unnecessary cost, or sources that disagree.")
    @APIResponse(
            responseCode = "200",
            description = "The findings, which may be empty",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = LintReport.class)),
                @Content(mediaType = Sarif.MEDIA_TYPE),
                @Content(mediaType = MediaType.TEXT_PLAIN)
            })
    public Response lint(@BeanParam LintForm form, @Context Request request) {
        List<Source> files = Uploads.sources(form.files);
        return Documents.response(Assessments.document(assessments.run(rules -> rules.lint(files))), request);
    }
}
