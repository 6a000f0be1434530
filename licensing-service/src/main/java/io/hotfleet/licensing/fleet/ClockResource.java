package io.hotfleet.licensing.fleet;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.Versioned;
import io.smallrye.mutiny.Uni;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestResponse;

@Path("/api/v1/fleets/{fleet}/clock")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "fleets")
class ClockResource {
    private final FleetRepository fleets;
    private final FleetStore store;
    private final Clock wall;

    ClockResource(FleetRepository fleets, FleetStore store, Clock wall) {
        this.store = store;
        this.fleets = fleets;
        this.wall = wall;
    }

    /// `at` is the fleet's time now, `factor` the fleet seconds that pass in a real one.
    record View(Instant at, double factor) {
        static View of(FleetClock clock, Instant real) {
            return new View(clock.at(real), clock.factor());
        }

        RestResponse<View> tagged(int version) {
            return new Versioned<>(this, version).answer();
        }
    }

    @JsonBody
    record PaceBody(
            @NotNull(message = "is missing.") @Factor Double factor) {}

    /// A clock that showed `at` at the real time `real`.
    @JsonBody
    record FollowBody(
            @NotNull(message = "is missing.") Instant real,
            @NotNull(message = "is missing.") Instant at,
            @NotNull(message = "is missing.") @Factor Double factor) {}

    @POST
    @Path("follow")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Set the clock of a simulated fleet to that of patch-service",
            description = "patch-service calls this whenever the clock jumps or changes its speed.")
    @APIResponse(responseCode = "204", description = "The clock was set")
    @APIResponse(responseCode = "409", description = "The fleet is not simulated")
    public Uni<Void> follow(@PathParam("fleet") FleetId fleet, FollowBody body) {
        return store.follow(fleet, FleetClock.of(body.real(), body.at(), body.factor()))
                .chain(followed -> followed
                        ? Uni.createFrom().voidItem()
                        : store.require(fleet)
                                .onItem()
                                .failWith(() -> new ProblemException(
                                        ProblemType.FLEET_DIFFERS, "Fleet '%s' is not simulated.".formatted(fleet)))
                                .replaceWithVoid());
    }

    @GET
    @Operation(summary = "Get the clock of a live fleet")
    @APIResponse(responseCode = "200", description = "The fleet's current time")
    public Uni<RestResponse<View>> get(@PathParam("fleet") FleetId fleet) {
        Instant real = wall.instant();
        return fleets.fleet(fleet)
                .map(found -> View.of(found.value().clock(), real).tagged(found.version()));
    }

    @PUT
    @Audited("fleet")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Change the speed of a live fleet's clock",
            description = "The clock continues from its current time at the new speed. A factor of 1 is real time, and"
                    + " 0 stops the clock.")
    @APIResponse(responseCode = "200", description = "The fleet's current time and the new speed")
    @APIResponse(responseCode = "412", description = "The fleet has changed since the version in If-Match")
    public Uni<RestResponse<View>> put(
            @PathParam("fleet") FleetId fleet, @HeaderParam(HttpHeaders.IF_MATCH) String ifMatch, PaceBody body) {
        Instant real = wall.instant();
        return fleets.pace(fleet, ifMatch, clock -> clock.paced(real, body.factor()))
                .map(paced -> View.of(paced.value(), real).tagged(paced.version()));
    }
}
