package io.hotfleet.licensing.fleet;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.rest.FleetId;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.time.Instant;

/// A fleet as the table holds it, for people who set it up and steer its clock.
@Entity
@Table(name = "fleet")
class StoredFleet {
    @Id
    String id;

    @Column(name = "clock_at", updatable = false)
    Instant clockAt;

    @Column(name = "clock_factor", updatable = false)
    Double clockFactor;

    @Column(name = "real_ms")
    Long realMs;

    @Column(name = "fleet_ms")
    Long fleetMs;

    Double factor;

    @Column(insertable = false, updatable = false)
    boolean simulated;

    @Version
    int version;

    static StoredFleet of(FleetDefinition definition, Instant real) {
        StoredFleet fleet = new StoredFleet();
        fleet.id = definition.id().value();
        if (definition.clock() != null) {
            Minute shown = definition.clock().at();
            fleet.clockAt = shown == null ? null : shown.instant();
            fleet.clockFactor = definition.clock().factor();
        }
        fleet.run(definition.begun(real).clock());
        return fleet;
    }

    FleetDefinition definition() {
        Pace clock = clockAt == null && clockFactor == null ? null : new Pace(minute(clockAt), clockFactor);
        return new FleetDefinition(new FleetId(id), clock);
    }

    Fleet fleet() {
        return new Fleet(new FleetId(id), clock());
    }

    FleetClock clock() {
        return new FleetClock(realMs, fleetMs, factor);
    }

    void run(FleetClock clock) {
        realMs = clock.realMs();
        fleetMs = clock.fleetMs();
        factor = clock.factor();
    }

    private static Minute minute(Instant time) {
        return time == null ? null : new Minute(time);
    }
}
