package io.hotfleet.simulator.apply;

import io.hotfleet.access.Caller;
import io.hotfleet.apply.ApplyRequest;
import io.hotfleet.apply.ApplyResponses;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.StrictForm;
import io.hotfleet.simulator.rehearsal.recovery.StoredRequests;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/apply")
@Tag(name = "apply", description = "Create and update live fleets from fleet files")
class ApplyResource {

    private final SimulatorApplier applier;
    private final StoredRequests rehearsals;
    private final CurrentCaller caller;

    ApplyResource(SimulatorApplier applier, StoredRequests rehearsals, CurrentCaller caller) {
        this.applier = applier;
        this.rehearsals = rehearsals;
        this.caller = caller;
    }

    @POST
    @Audited("fleet")
    @StrictForm
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Produces({MediaType.APPLICATION_JSON, MediaType.TEXT_PLAIN})
    @RunOnVirtualThread
    @Operation(
            summary = "Create or update a live fleet from its files",
            description = "Send `files`, or the id of a stored `rehearsal`. A new fleet starts paused. The call is"
                    + " idempotent and can be retried after a failure. `dryRun`, `prune`, `anyTime` and `simulate`"
                    + " are true or false; `from`, `faulty` and `releases` require `simulate`.")
    @APIResponse(
            responseCode = "200",
            description = "What changed, and what happens next",
            content = {
                @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = ApplyResult.class)),
                @Content(mediaType = MediaType.TEXT_PLAIN)
            })
    @APIResponse(responseCode = "409", description = "The files change a setting that is fixed once the fleet exists")
    @APIResponse(
            responseCode = "428",
            description = "A machine, a protection or an edit would be lost, and that is not confirmed")
    @APIResponse(responseCode = "422", description = "A machine has no maintenance window, or cannot be registered")
    public Response apply(@BeanParam ApplyForm form, @Context HttpHeaders headers, @Context Request http) {
        Caller user = caller.get();
        ApplyRequest request = form.request(id -> {
            if (!user.seesAll()) {
                throw new ProblemException(ProblemType.FORBIDDEN, "Rehearsals require a token for all fleets.");
            }
            return rehearsals.input(id);
        });
        ApplyResult result = applier.apply(request, user, headers.getHeaderString(HttpHeaders.AUTHORIZATION));
        return ApplyResponses.of(result, http, headers);
    }
}
