package io.hotfleet.patch.fleet.declaration;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.vendor.AzureImage;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// licensing-service's part of `apply`. The calls carry the user's token, so that service authorises and audits
/// the user.
@NullMarked
@Path("api/v1")
@RegisterRestClient(configKey = "licensing-service")
@Repeated(service = "licensing-service", wholeFleet = true)
interface LicensingDeclarations {
    @GET
    @Path("images")
    @Repeated(service = "licensing-service")
    Images images(@HeaderParam(HttpHeaders.AUTHORIZATION) @Nullable String user);

    @POST
    @Path("fleets/{fleet}/declaration/preview")
    Result preview(
            @PathParam("fleet") String fleet,
            @QueryParam("prune") boolean prune,
            @HeaderParam(HttpHeaders.AUTHORIZATION) @Nullable String user,
            DeclaredFacts facts);

    @PUT
    @Path("fleets/{fleet}/declaration")
    Result apply(
            @PathParam("fleet") String fleet,
            @QueryParam("prune") boolean prune,
            @HeaderParam(HttpHeaders.AUTHORIZATION) @Nullable String user,
            DeclaredFacts facts);

    @JsonIgnoreProperties(ignoreUnknown = true)
    @RegisterForReflection(registerFullHierarchy = true)
    record Images(List<AzureImage> items) {}

    /// @param simulatedFrom absent for real machines
    /// @param restart whether to delete a simulated fleet of this name first
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @RegisterForReflection(registerFullHierarchy = true)
    record DeclaredFacts(
            @Nullable Instant simulatedFrom,
            boolean restart,
            Members members,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean partial) {
        static DeclaredFacts of(DeclarationBody body, boolean restart) {
            DeclarationBody.Simulation simulation = body.simulation();
            Map<Map<String, Object>, List<String>> alike = new LinkedHashMap<>();
            body.members().machines().forEach(group -> alike.computeIfAbsent(
                            Objects.requireNonNull(group.facts()), _ -> new ArrayList<>())
                    .addAll(group.names()));
            return new DeclaredFacts(
                    simulation == null ? null : simulation.at(),
                    restart,
                    new Members(
                            alike.entrySet().stream()
                                    .map(group -> new Group(group.getValue(), group.getKey()))
                                    .toList(),
                            body.members().clusters().stream()
                                    .map(cluster -> new Nodes(cluster.cluster(), cluster.nodes()))
                                    .toList()),
                    body.partial());
        }
    }

    record Members(List<Group> machines, List<Nodes> clusters) {}

    record Group(List<String> names, Map<String, Object> facts) {}

    record Nodes(String cluster, List<String> nodes) {}

    /// @param statuses of the machines whose live facts give another result than the declared ones, and of those that
    ///     stay although they are not declared
    /// @param domains of the machines that keep another domain than the declared one
    @JsonIgnoreProperties(ignoreUnknown = true)
    @RegisterForReflection(registerFullHierarchy = true)
    record Result(boolean changed, List<Change> changes, Map<String, Status> statuses, Map<String, String> domains) {
        /// The declaration as this service must take it, with what licensing-service keeps.
        DeclarationBody corrected(DeclarationBody body) {
            return body.with(statuses, domains);
        }
    }
}
