package io.hotfleet.simulator.actuals;

import io.hotfleet.report.ActualsReport;
import io.hotfleet.report.CsvReport;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.Report;
import io.hotfleet.report.TextReport;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.simulator.client.KnownReleases;
import io.hotfleet.simulator.client.Patch;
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
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.eclipse.microprofile.rest.client.inject.RestClient;

@Path("/api/v1/actuals")
@Tag(name = "checks")
class ActualsResource {
    private static final MediaType TEXT = new MediaType("text", "plain", "UTF-8");
    private static final MediaType CSV = new MediaType("text", "csv", "UTF-8");

    private final Patch patch;

    ActualsResource(@RestClient Patch patch) {
        this.patch = patch;
    }

    @POST
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces({MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN, "text/csv"})
    @RunOnVirtualThread
    @Operation(
            summary = "Compares each month of each machine of a rehearsal with what was really installed",
            description =
                    "Parts: report (JSON of a rehearsal with detail), files (one or more of installation history)."
                            + " By Accept: application/json, text/csv (one row a machine and month) or text/plain.")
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
        ActualsReport report = report(form);
        MediaType wanted = Optional.ofNullable(
                        request.selectVariant(Variant.mediaTypes(MediaType.APPLICATION_JSON_TYPE, TEXT, CSV)
                                .build()))
                .map(Variant::getMediaType)
                .orElse(MediaType.APPLICATION_JSON_TYPE);
        if (TEXT.isCompatible(wanted)) {
            return Response.ok(TextReport.render(report), TEXT).build();
        }
        return CSV.isCompatible(wanted)
                ? Response.ok(CsvReport.render(report), CSV).build()
                : Response.ok(JsonReport.render(report), MediaType.APPLICATION_JSON_TYPE)
                        .build();
    }

    private ActualsReport report(ActualsForm form) {
        Prediction prediction = Uploads.reading(() -> Prediction.read(form.report));
        List<String> names =
                prediction.machines().stream().map(Report.MachineLine::name).toList();
        Histories histories = Uploads.reading(() -> Histories.read(Uploads.sources(form.files), names));
        if (histories.byMachine().isEmpty()) {
            throw ProblemException.invalid(
                    "/files",
                    "tell of no update on a machine of the rehearsal; "
                            + histories.inputs().getFirst());
        }
        List<String> products = prediction.machines().stream()
                .map(Report.MachineLine::product)
                .distinct()
                .toList();
        return prediction.compare(histories, KnownReleases.ask(patch, products, List.of()));
    }
}
