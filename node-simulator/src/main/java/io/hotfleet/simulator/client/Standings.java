package io.hotfleet.simulator.client;

import io.hotfleet.domain.track.Track;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.time.Instant;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// Where machines of live fleets stand, as patch-service keeps it.
@RegisterRestClient(configKey = "patch-service")
@Repeated(service = "patch-service")
public interface Standings {
    @GET
    @Path("fleets/{fleet}/machines/{machine}")
    Standing machine(@PathParam("fleet") FleetId fleet, @PathParam("machine") String machine);

    @GET
    @Path("fleets/{fleet}/clock")
    FleetTime clock(@PathParam("fleet") FleetId fleet);

    record FleetTime(Instant at) {}

    /// @param online whether it is heard of
    record Standing(String machine, String product, String kb, Track.Answer track, boolean online) {}
}
