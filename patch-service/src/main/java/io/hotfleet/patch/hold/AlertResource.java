package io.hotfleet.patch.hold;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.FleetHold;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.StrictJson;
import io.quarkus.logging.Log;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/alerts")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Holds", description = "What keeps rollouts from going on: people, alerts and change boards")
@RunOnVirtualThread
class AlertResource {

    /// Alerts were left out, by Alertmanager or for lack of room: nobody knows what they would hold.
    private static final String OVERFLOW = "alert-overflow";

    private static final String TOO_MANY = "more alerts fire than were told or kept; lift this by hand";

    private static final int LOGGED_MAX = 5;

    private final LiveFleets fleets;

    AlertResource(LiveFleets fleets) {
        this.fleets = fleets;
    }

    /// @param passedOver firing alerts whose labels name another fleet, or nothing in this one
    record AlertsTaken(int firing, int resolved, int passedOver) {}

    @POST
    @Audited("hold")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Takes Alertmanager's webhook",
            description =
                    "A firing alert holds what its labels ring, cluster and role name, without them the whole fleet. A resolved one lets go.")
    public AlertsTaken take(
            @PathParam("fleet") FleetId fleet,
            @RequestBody(required = true, content = @Content(schema = @Schema(type = SchemaType.OBJECT)))
                    InputStream body) {
        JsonNode payload = StrictJson.read(body, JsonNode.class);
        List<Alert> alerts = Alert.all(payload);
        return fleets.change(
                fleet, in -> apply(in, alerts, payload.path("truncatedAlerts").asInt() > 0));
    }

    private static AlertsTaken apply(LiveTransaction in, List<Alert> alerts, boolean truncated) {
        Holds holds = new Holds(in);
        boolean overflows = truncated;
        int firing = 0;
        int resolved = 0;
        List<Alert> passedOver = new ArrayList<>();
        for (Alert alert : alerts) {
            FleetHold hold = alert.hold();
            // news of an earlier firing, which a second Alertmanager may bring late, leaves the later one standing
            boolean isLate = holds.find(hold.hold())
                    .filter(standing -> standing.since().isAfter(hold.since()))
                    .isPresent();
            if (!alert.firing()) {
                resolved++;
                if (!isLate) {
                    holds.lift(hold.hold());
                }
            } else if ((alert.fleet() == null
                            || alert.fleet().equalsIgnoreCase(in.row().id().value()))
                    && holds.coversSomething(hold)) {
                firing++;
                overflows |= !holds.hasRoomFor(hold.hold());
                if (!isLate && holds.hasRoomFor(hold.hold())) {
                    holds.place(hold);
                }
            } else {
                passedOver.add(alert);
            }
        }
        if (overflows) {
            holds.place(new FleetHold(OVERFLOW, null, null, null, TOO_MANY, in.real(), null));
        }
        warn(in, passedOver);
        return new AlertsTaken(firing, resolved, passedOver.size());
    }

    private static void warn(LiveTransaction in, List<Alert> passedOver) {
        if (!passedOver.isEmpty()) {
            Log.warnf(
                    "%d firing alerts name nothing in fleet %s, and hold nothing: %s",
                    passedOver.size(),
                    in.row().id(),
                    passedOver.stream().limit(LOGGED_MAX).map(Alert::inWords).toList());
        }
    }
}
