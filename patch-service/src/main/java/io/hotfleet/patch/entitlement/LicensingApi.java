package io.hotfleet.patch.entitlement;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.hotfleet.access.Onboarding;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// What this service asks licensing-service for.
@RegisterRestClient(configKey = "licensing-service")
@Repeated(service = "licensing-service")
public interface LicensingApi {
    /// @param revision changes whenever the entitlement of any machine may have changed
    /// @param issuedAt of a list that is signed now, as is `validUntil`
    @JsonIgnoreProperties(ignoreUnknown = true)
    @RegisterForReflection
    record Revision(String revision, Instant issuedAt, Instant validUntil) {}

    @RegisterForReflection(registerFullHierarchy = true)
    record ListRequest(Page page) {
        record Page(String after, int limit) {}

        /// @param after null for the first page
        public static ListRequest page(String after, int limit) {
            return new ListRequest(new Page(after, limit));
        }
    }

    /// @param next null on the last page
    @JsonIgnoreProperties(ignoreUnknown = true)
    @RegisterForReflection
    record SignedList(String jws, String next) {}

    /// @param next null on the last page
    @JsonIgnoreProperties(ignoreUnknown = true)
    @RegisterForReflection(registerFullHierarchy = true)
    record FactGroups(List<Group> items, String next) {

        @JsonIgnoreProperties(ignoreUnknown = true)
        public record Group(
                Map<String, Object> facts,
                Instant since,
                List<String> machines,
                Map<String, String> clusters,
                Map<String, String> hardwareIds) {
            public Group {
                hardwareIds = hardwareIds == null ? Map.of() : hardwareIds;
                clusters = clusters == null ? Map.of() : clusters;
            }
        }
    }

    /// @param after null for the first page
    @GET
    @Path("api/v1/fleets/{fleet}/fact-groups")
    @Produces(MediaType.APPLICATION_JSON)
    FactGroups facts(@PathParam("fleet") String fleet, @QueryParam("after") String after);

    /// A clock that showed `at` at the real time `real`.
    @RegisterForReflection
    record ClockLine(Instant real, Instant at, double factor) {}

    @POST
    @Path("api/v1/fleets/{fleet}/clock/follow")
    @Consumes(MediaType.APPLICATION_JSON)
    void follow(@PathParam("fleet") String fleet, ClockLine clock);

    @GET
    @Path("api/v1/revoked-keys")
    @Produces(MediaType.APPLICATION_JSON)
    Onboarding.RevokedKeys revokedKeys();

    @GET
    @Path(".well-known/jwks.json")
    @Produces(MediaType.APPLICATION_JSON)
    String keys();

    @GET
    @Path("api/v1/fleets/{fleet}/entitlements/revision")
    @Produces(MediaType.APPLICATION_JSON)
    Revision revision(@PathParam("fleet") String fleet);

    @POST
    @Path("api/v1/fleets/{fleet}/entitlements")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.APPLICATION_JSON)
    SignedList sign(@PathParam("fleet") String fleet, ListRequest request);
}
