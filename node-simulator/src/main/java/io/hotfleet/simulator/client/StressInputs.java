package io.hotfleet.simulator.client;

import io.hotfleet.rehearsal.stress.LiveStressInput;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;

@NullMarked
@RegisterRestClient(configKey = "patch-service")
public interface StressInputs {
    @GET
    @Path("fleets/{fleet}/stress-input")
    @Repeated(service = "patch-service", wholeFleet = true)
    LiveStressInput of(@PathParam("fleet") FleetId fleet);
}
