package io.hotfleet.simulator.assessment;

import io.hotfleet.inventory.Evidence;
import io.hotfleet.report.Explanation;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.TextReport;
import io.hotfleet.rest.ProblemException;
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
import jakarta.ws.rs.core.Variant;
import java.time.Clock;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/explanations")
@Tag(name = "checks")
class ExplanationResource {
    private static final int MACHINES_MAX = 100;
    private static final MediaType TEXT = new MediaType("text", "plain", "UTF-8");

    private final Explainer explainer;
    private final Clock clock;

    ExplanationResource(Explainer explainer, Clock clock) {
        this.explainer = explainer;
        this.clock = clock;
    }

    @POST
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces({MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN})
    @RunOnVirtualThread
    @Operation(
            summary = "Explains single machines of uploaded fleet files",
            description = "Parts: files (one or more), machines (1 to 100 names), optionally releases, at, strict. By"
                    + " Accept: application/json or text/plain.")
    @APIResponse(
            responseCode = "200",
            description = "One for each machine",
            content = {
                @Content(
                        mediaType = MediaType.APPLICATION_JSON,
                        schema = @Schema(implementation = Explanation[].class)),
                @Content(mediaType = MediaType.TEXT_PLAIN)
            })
    public Response explain(@BeanParam ExplanationForm form, @Context Request request) {
        List<String> machines = form.machines == null ? List.of() : form.machines;
        if (machines.isEmpty() || machines.size() > MACHINES_MAX) {
            throw ProblemException.invalid(
                    "/machines", "names " + machines.size() + " machines; accepted are 1 to " + MACHINES_MAX);
        }
        Evidence evidence = Uploads.evidence(Uploads.sources(form.files), form.strict, machines);
        List<Explanation> explanations =
                explainer.explain(evidence, machines, AskedInstant.of(form.at, clock), Uploads.releases(form.releases));
        Variant chosen = request.selectVariant(
                Variant.mediaTypes(MediaType.APPLICATION_JSON_TYPE, TEXT).build());
        return chosen != null && TEXT.isCompatible(chosen.getMediaType())
                ? Response.ok(TextReport.render(explanations), TEXT).build()
                : Response.ok(JsonReport.render(explanations), MediaType.APPLICATION_JSON_TYPE)
                        .build();
    }
}
