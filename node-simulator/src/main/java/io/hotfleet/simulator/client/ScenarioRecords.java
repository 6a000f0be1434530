package io.hotfleet.simulator.client;

import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.ahead.MissingUpdate;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the notes of a scenario's verdict take from the other services. No figure depends on it.
@NullMarked
public final class ScenarioRecords {
    private ScenarioRecords() {}

    @RegisterRestClient(configKey = "patch-service")
    @Repeated(service = "patch-service")
    public interface OfPatch {
        @GET
        @Path("audit/count")
        long changesByHand(@QueryParam("fleet") FleetId fleet);

        @GET
        @Path("fleets/{fleet}/rollouts")
        @ClientQueryParam(name = "limit", value = "1000")
        Rollouts rollouts(@PathParam("fleet") FleetId fleet);

        @GET
        @Path("fleets/{fleet}/missing-updates")
        MissingUpdates missingUpdates(@PathParam("fleet") FleetId fleet);
    }

    @RegisterRestClient(configKey = "licensing-service")
    @Repeated(service = "licensing-service")
    public interface OfLicensing {
        @GET
        @Path("audit/count")
        long changesByHand(@QueryParam("fleet") FleetId fleet);
    }

    public record MissingUpdates(List<MissingUpdate> items) {}

    public record Rollouts(List<Rollout> items) {}

    /// @param reason why it is held or stopped, or finished without some machines
    public record Rollout(
            String id,
            String state,
            Instant changed,
            @Nullable String reason,
            @Nullable Message message) {}
}
