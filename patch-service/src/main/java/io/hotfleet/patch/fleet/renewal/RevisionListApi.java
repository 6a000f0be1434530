package io.hotfleet.patch.fleet.renewal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.hotfleet.patch.entitlement.LicensingApi.Revision;
import io.quarkus.runtime.annotations.RegisterForReflection;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The revisions of all fleets' entitlements, which licensing-service offers since 0.5. A call is not retried, because
/// each fleet is checked by itself if it fails.
@NullMarked
@RegisterRestClient(configKey = "licensing-service")
public interface RevisionListApi {
    @JsonIgnoreProperties(ignoreUnknown = true)
    @RegisterForReflection(registerFullHierarchy = true)
    record Revisions(List<Item> items, @Nullable String next) {
        @JsonIgnoreProperties(ignoreUnknown = true)
        public record Item(String fleet, Revision entitlements) {}
    }

    @GET
    @Path("api/v1/entitlement-revisions")
    @Produces(MediaType.APPLICATION_JSON)
    Revisions page(@QueryParam("after") @Nullable String after);
}
