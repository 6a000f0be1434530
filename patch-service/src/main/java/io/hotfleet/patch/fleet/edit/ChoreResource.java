package io.hotfleet.patch.fleet.edit;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.body.WindowBody;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.BodyRules;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.windows.HostName;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/fleets/{fleet}")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Machines")
@RunOnVirtualThread
class ChoreResource {
    static final int MACHINES_MAX = 1_000;

    private final LiveFleets fleets;
    private final CurrentCaller caller;

    ChoreResource(LiveFleets fleets, CurrentCaller caller) {
        this.fleets = fleets;
        this.caller = caller;
    }

    enum ClaimDecision {
        RECORD,
        DISMISS
    }

    @JsonBody
    record MachineEdit(
            @Schema(required = true, minItems = 1, maxItems = MACHINES_MAX)
            List<String> machines,

            @Nullable String ring,
            @Nullable Window window,
            @Nullable String skipReason,
            @Nullable ClaimDecision claims,

            @Schema(enumeration = {"none", "disk", "file-share", "cloud"}) @Nullable
            String witness,

            @Nullable ClaimDecision placements,
            @Nullable String host,
            @Nullable String runsOn,
            @Nullable String application,

            @Schema(maxItems = ApplicationEntry.NEEDS_MAX) @Nullable
            List<String> needs,

            @Schema(description = "With `skipReason`: whether later rings may open without the machines") @Nullable
            Boolean letRingsContinue)
            implements BodyRules {
        @Override
        public void check(Faults faults) {
            if (machines == null
                    || machines.isEmpty()
                    || machines.size() > MACHINES_MAX
                    || !machines.stream().allMatch(name -> name != null && HostName.isValid(name))) {
                faults.add("/machines", "must name 1 to %,d machines".formatted(MACHINES_MAX));
            }
            boolean records = claims == ClaimDecision.RECORD;
            if (Stream.of(
                                    ring,
                                    records ? null : window,
                                    skipReason,
                                    claims,
                                    placements,
                                    runsOn,
                                    application == null ? needs : application)
                            .filter(Objects::nonNull)
                            .count()
                    != 1) {
                faults.add(
                        "",
                        "must have exactly one of ring, window, skipReason, claims, placements, runsOn, and application or needs or both");
            }
            if (witness != null && !(records && witness.matches("none|disk|file-share|cloud"))) {
                faults.add(
                        "/witness",
                        "must be none, disk, file-share or cloud, and applies only when claims are recorded");
            }
            if (host != null && (placements == null || !HostName.isValid(host))) {
                faults.add("/host", "must name a machine, and applies only with placements");
            }
            if (runsOn != null && !HostName.isValid(runsOn)) {
                faults.add("/runsOn", "must be " + HostName.ACCEPTED);
            }
            if (application != null && !application.isEmpty() && !Names.isValid(application)) {
                faults.add("/application", "must be " + Names.ACCEPTED + ", or empty for none");
            }
            if (needs != null
                    && (needs.size() > ApplicationEntry.NEEDS_MAX
                            || !needs.stream().allMatch(name -> name != null && HostName.isValid(name)))) {
                faults.add(
                        "/needs",
                        "must name at most %d machines, clusters or groups".formatted(ApplicationEntry.NEEDS_MAX));
            }
            if (skipReason != null && !skipReason.matches("\\P{C}{1," + Holds.REASON_CHARACTERS_MAX + "}")) {
                faults.add(
                        "/skipReason", "must be one line of 1 to %d characters".formatted(Holds.REASON_CHARACTERS_MAX));
            }
            if (Boolean.TRUE.equals(letRingsContinue) && skipReason == null) {
                faults.add("/letRingsContinue", "applies only with skipReason");
            }
            WindowBody.check(faults, window, "/window");
        }
    }

    @JsonBody
    record WitnessEdit(
            @NotNull @Schema(enumeration = {"none", "disk", "file-share", "cloud"})
            String witness,

            @Nullable String witnessHost) {}

    @POST
    @Audited("fleet")
    @Path("machine-edits")
    @Operation(
            summary =
                    "Change the ring, the window, the host, the application or the needs of up to 1,000 machines, skip their next window, or decide about what they report",
            description =
                    "All machines change, or none. A node's ring or window changes for its whole cluster. `skipReason` holds each machine until the end of its open or next window, in real time.")
    @APIResponse(responseCode = "204", description = "The machines were changed")
    public void edit(@PathParam("fleet") FleetId fleet, @NotNull MachineEdit edit) {
        fleets.run(fleet, in -> new Chores(in).edit(edit, caller.get().subject()));
    }

    @PUT
    @Audited("cluster")
    @Path("witnesses/{cluster}")
    @Operation(summary = "Replace the witness of a live fleet's cluster, and its host")
    @Tag(name = "Clusters, groups and hosts")
    public void witness(
            @PathParam("fleet") FleetId fleet, @PathParam("cluster") String cluster, @NotNull WitnessEdit edit) {
        fleets.run(fleet, in -> new Chores(in).setWitness(cluster, edit));
    }
}
