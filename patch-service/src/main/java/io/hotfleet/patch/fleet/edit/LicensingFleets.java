package io.hotfleet.patch.fleet.edit;

import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// licensing-service's part of deleting a fleet. The calls carry the user's token, so that service
/// authorises and audits the user.
@NullMarked
@RegisterRestClient(configKey = "licensing-service")
@Repeated(service = "licensing-service", wholeFleet = true)
interface LicensingFleets {
    @DELETE
    @Path("api/v1/fleets/{fleet}")
    void delete(@PathParam("fleet") String fleet, @HeaderParam(HttpHeaders.AUTHORIZATION) @Nullable String user);

    /// Keeps a real fleet of that name.
    @DELETE
    @Path("api/v1/fleets/{fleet}/simulation")
    void deleteIfSimulated(
            @PathParam("fleet") String fleet, @HeaderParam(HttpHeaders.AUTHORIZATION) @Nullable String user);
}
