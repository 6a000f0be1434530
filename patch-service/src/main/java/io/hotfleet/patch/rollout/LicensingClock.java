package io.hotfleet.patch.rollout;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.patch.entitlement.LicensingApi;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.logging.Log;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;

/// Keeps licensing-service's clock of each simulated fleet equal to this service's.
@NullMarked
@Singleton
final class LicensingClock {

    private static final int REMEMBERED_MAX = 1_000;

    private final LicensingApi licensing;
    private final Map<FleetId, FleetClock> sent = new ConcurrentHashMap<>();

    LicensingClock(@RestClient LicensingApi licensing) {
        this.licensing = licensing;
    }

    /// Returns false if licensing-service is unavailable, in which case the fleet's clock must not jump.
    boolean follow(FleetId id, FleetClock clock) {
        if (clock.equals(sent.get(id))) {
            return true;
        }
        try {
            licensing.follow(
                    id.value(),
                    new LicensingApi.ClockLine(
                            Instant.ofEpochMilli(clock.realMs()),
                            Instant.ofEpochMilli(clock.fleetMs()),
                            clock.factor()));
        } catch (ServiceUnavailable e) {
            return false;
        } catch (CallRefused e) {
            // It has no simulated fleet of this name.
            Log.debugf("licensing-service does not follow the clock of fleet %s: %s", id, e.getMessage());
        }
        if (sent.size() >= REMEMBERED_MAX) {
            sent.clear();
        }
        sent.put(id, clock);
        return true;
    }
}
