package io.hotfleet.patch.rollout;

import io.hotfleet.api.RequestView;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.MachineRequest.Scope;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/fleets/{fleet}/request-preview")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Requests")
@RunOnVirtualThread
class RequestPreviewResource {
    private final RequestService requests;

    RequestPreviewResource(RequestService requests) {
        this.requests = requests;
    }

    @GET
    @Operation(
            summary = "Show what a request to act now would do",
            description =
                    "The parameters are the fields of the request. Repeat `targets` for each machine, cluster or pattern.")
    public RequestView preview(
            @PathParam("fleet") FleetId fleet,
            @RestQuery @NotNull RequestAction action,
            @RestQuery @NotEmpty List<String> targets,
            @RestQuery @Nullable String rollout,
            @RestQuery @Min(1) @Max(MachineRequest.MINUTES_MAX) @Nullable Integer expiresInMinutes,
            @RestQuery("passFreeze") boolean passFreeze) {
        Scope scope = RequestScopes.checked(action, targets, rollout, passFreeze, "");
        int minutes = Objects.requireNonNullElse(expiresInMinutes, MachineRequest.MINUTES_DEFAULT);
        return requests.read(fleet, all -> all.preview("", scope, minutes, Remark.NONE));
    }
}
