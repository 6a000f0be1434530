package io.hotfleet.simulator.client;

import io.hotfleet.inventory.FactChanges;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// The machine facts of licensing-service.
@RegisterRestClient(configKey = "licensing-service")
@Repeated(service = "licensing-service")
public interface Licensing {
    @PATCH
    @Path("fleets/{fleet}/machines")
    void patchMachines(@PathParam("fleet") FleetId fleet, List<FactChange> changes);

    record FactChange(String machine, Instant at, FactChanges facts) {}
}
