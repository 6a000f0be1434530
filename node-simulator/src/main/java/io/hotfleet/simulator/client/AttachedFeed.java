package io.hotfleet.simulator.client;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.health.Observation;
import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The calls to patch-service that only attached fleets make.
@NullMarked
@RegisterRestClient(configKey = "patch-service")
@Repeated(service = "patch-service")
public interface AttachedFeed {

    /// Refused with 404 or 409 unless the fleet exists and is simulated.
    ///
    /// @param nextAt when a node has something to do next; null if none has
    @POST
    @Path("fleets/{fleet}/clock/skip")
    Skipped skip(@PathParam("fleet") FleetId fleet, @QueryParam("nextAt") @Nullable Instant nextAt, Reported reported);

    @GET
    @Path("fleets/{fleet}")
    Managed fleet(@PathParam("fleet") FleetId fleet);

    @GET
    @Path("fleets/{fleet}/simulated-hosts")
    Hosts hosts(@PathParam("fleet") FleetId fleet);

    @PUT
    @Path("fleets/{fleet}/machines/{machine}/offered-updates")
    void offered(@PathParam("fleet") FleetId fleet, @PathParam("machine") String machine, Search search);

    @PUT
    @Path("fleets/{fleet}/machines/{machine}/agent")
    void status(@PathParam("fleet") FleetId fleet, @PathParam("machine") String machine, Status status);

    @POST
    @Path("fleets/{fleet}/heartbeats")
    void heartbeats(@PathParam("fleet") FleetId fleet, List<Patch.MachineRef> machines);

    @POST
    @Path("fleets/{fleet}/signals")
    void signals(@PathParam("fleet") FleetId fleet, List<Signal> signals);

    record Signal(
            String machine,
            Instant hour,
            @Nullable Map<String, Double> metrics,
            @Nullable List<String> services,
            @Nullable List<String> ports,
            @Nullable List<String> volumes,
            @Nullable Map<String, Integer> crashes,
            @Nullable Map<String, Integer> events) {
        public static Signal of(String machine, Observation seen) {
            return new Signal(
                    machine,
                    seen.hour(),
                    seen.metrics(),
                    seen.services(),
                    seen.ports(),
                    seen.volumes(),
                    seen.crashes(),
                    seen.events());
        }
    }

    record Status(String version, String mode, boolean reconnectScript) {}

    record Managed(boolean simulated, ManagedDefinition definition) {}

    record ManagedDefinition(ManagedPolicy policy) {}

    record ManagedPolicy(
            @Nullable String otherUpdates, @Nullable List<Placement> placements) {}

    record Hosts(List<Hosting> hosts) {}

    record Search(boolean restartPending, List<Found> updates) {}

    record Found(String kb, String title, String classification, String product, boolean mayRestart) {}

    record Reported(Instant reportedUntil) {}

    /// @param at the fleet's time
    /// @param idle whether nothing will happen until a person acts or real time passes
    /// @param ended whether a scenario has finished its last step
    record Skipped(Instant at, boolean idle, boolean ended) {}
}
