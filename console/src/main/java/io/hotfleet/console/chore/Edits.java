package io.hotfleet.console.chore;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.api.ImportPreview;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.util.List;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/// The operations of patch-service that only the chores use.
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service", wholeFleet = true)
interface Edits {
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record MachineEdit(
            List<String> machines,
            @Nullable String ring,
            @Nullable Window window,
            @Nullable String skipReason,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean letRingsContinue) {
        MachineEdit(List<String> machines, @Nullable String ring, @Nullable Window window) {
            this(machines, ring, window, null, false);
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ClaimEdit(
            List<String> machines,
            String claims,
            @Nullable String witness,
            @Nullable Window window) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record PlacementEdit(
            List<String> machines,
            String placements,
            @Nullable String host) {}

    record Witness(String witness, String witnessHost) {}

    record Move(List<String> machines, String runsOn) {}

    /// An empty value removes the present one.
    record ApplicationEdit(List<String> machines, String application, List<String> needs) {}

    /// A limit that is null keeps its stored value.
    @RegisterForReflection
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Group(
            String group,
            String kind,
            List<String> machines,
            @Nullable String maxUnavailable,
            @Nullable String minAvailable,
            @Nullable Boolean proposed) {
        Group(String group, String kind, List<String> machines) {
            this(group, kind, machines, null, null, null);
        }
    }

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Confirmation(@Nullable String digest) {}

    @GET
    @Path("fleets/{fleet}/policy")
    Policy policy(@PathParam("fleet") String fleet);

    @GET
    @Path("fleets/{fleet}/fleet.yaml")
    @Produces("application/yaml")
    byte[] export(@PathParam("fleet") String fleet);

    @POST
    @Path("fleets/{fleet}/machine-edits")
    void edit(@PathParam("fleet") String fleet, MachineEdit edit);

    @POST
    @Path("fleets/{fleet}/machine-edits")
    void decide(@PathParam("fleet") String fleet, ClaimEdit edit);

    @POST
    @Path("fleets/{fleet}/machine-edits")
    void place(@PathParam("fleet") String fleet, PlacementEdit edit);

    @POST
    @Path("fleets/{fleet}/machine-edits")
    void move(@PathParam("fleet") String fleet, Move move);

    @POST
    @Path("fleets/{fleet}/machine-edits")
    void setApplication(@PathParam("fleet") String fleet, ApplicationEdit edit);

    @PUT
    @Path("fleets/{fleet}/witnesses/{cluster}")
    void witness(@PathParam("fleet") String fleet, @PathParam("cluster") String cluster, Witness witness);

    @PUT
    @Path("fleets/{fleet}/groups")
    void putGroups(@PathParam("fleet") String fleet, List<Group> groups);

    @DELETE
    @Path("fleets/{fleet}/groups/{group}")
    void removeGroup(@PathParam("fleet") String fleet, @PathParam("group") String group);

    @POST
    @Path("online-imports")
    ImportPreview importOnline(Confirmation confirmation);
}
