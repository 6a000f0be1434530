package io.hotfleet.simulator.rehearsal;

import io.hotfleet.inventory.Source;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.report.rehearsal.RehearsalView;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.simulator.upload.IdempotencyKey;
import io.hotfleet.simulator.upload.Uploads;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestHeader;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/rehearsal-reports")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "rehearsals")
class FinishedRehearsalResource {
    private final FinishedRehearsals finished;
    private final Rehearsals rehearsals;

    FinishedRehearsalResource(FinishedRehearsals finished, Rehearsals rehearsals) {
        this.finished = finished;
        this.rehearsals = rehearsals;
    }

    @POST
    @Audited("rehearsal")
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @RunOnVirtualThread
    @Operation(
            summary = "Store the report of a rehearsal that ran elsewhere",
            description = "The part `report` is the file that `hotfleet rehearse --json` writes, up to "
                    + FinishedRehearsals.REPORT_MIB_MAX
                    + " MiB. It is listed as a finished rehearsal. Its figures are not recomputed."
                    + " With an Idempotency-Key, the request can be retried.")
    @APIResponse(
            responseCode = "201",
            description = "Stored; Location is the rehearsal's address",
            content = @Content(schema = @Schema(implementation = RehearsalView.class)))
    @APIResponse(responseCode = "400", description = "The part is missing, too large, or not a rehearsal's report")
    public Response add(
            @BeanParam FinishedRehearsalForm form, @RestHeader("Idempotency-Key") @Nullable String idempotencyKey) {
        if (form.report == null) {
            throw ProblemException.invalid("/report", "is missing; attach the JSON report of a rehearsal");
        }
        List<Source> files =
                form.files == null || form.files.isEmpty() ? List.of() : Uploads.sources(form.files, form.columns);
        String id = finished.add(form.report.uploadedFile(), files, IdempotencyKey.checked(idempotencyKey));
        return Response.created(URI.create("/api/v1/rehearsals/" + id))
                .entity(rehearsals.require(id))
                .build();
    }
}
