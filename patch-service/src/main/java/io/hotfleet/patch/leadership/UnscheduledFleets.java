package io.hotfleet.patch.leadership;

import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Periodic;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Notices real fleets that get no rounds, whatever the cause: a round that fails or hangs, or a missing leader.
///
/// Every instance looks, and reads only each fleet's clock, which a successful round moves once a minute. So this
/// depends neither on the leader nor on the engine.
@NullMarked
@Singleton
public final class UnscheduledFleets {
    public static final Duration AFTER = Duration.ofMinutes(5);

    /// After a start or an outage of the database, a leader has this many looks to catch up.
    static final int LOOKS_OF_GRACE = 8;

    private static final Duration EVERY = Duration.ofSeconds(15);

    /// A fleet is not late for the time before its clock was set.
    private static final String MARK = """
            insert into unscheduled_fleet as u (fleet, clock)
            select fleet, f.clock from fleet f join live_fleet l using (fleet)
            where not l.simulated and l.steps_until is null and l.factor = 1
              and greatest(f.clock * 60000::bigint, l.fleet_ms) + $2::bigint <= l.fleet_ms + $1::bigint - l.real_ms
            on conflict (fleet) do update set clock = excluded.clock where u.clock <> excluded.clock""";

    private static final String MARKED = " from unscheduled_fleet join fleet using (fleet, clock)";

    private final Database database;
    private final Clock clock;
    private final Periodic looks = new Periodic("unscheduled-fleets", EVERY);
    private volatile List<FleetId> latest = List.of();
    private int looksInARow;

    UnscheduledFleets(Database database, Clock clock, MeterRegistry metrics) {
        this.database = database;
        this.clock = clock;
        Gauge.builder("hotfleet_patch_unscheduled_fleets", this, self -> self.latest.size())
                .description("Real fleets that have had no successful round for five minutes")
                .register(metrics);
    }

    /// An instance that stands for no election does none of the background work.
    void start(@Observes StartupEvent event, LeaderConfig config) {
        if (config.by() != LeaderConfig.By.NOBODY) {
            looks.start(() -> {
                look();
                return false;
            });
        }
    }

    void stop(@Observes ShutdownEvent event) {
        looks.stop();
    }

    public synchronized void look() {
        int before = looksInARow;
        looksInARow = 0;
        List<FleetId> found = database.byKeys(sql -> {
            if (before >= LOOKS_OF_GRACE) {
                sql.write(MARK, clock.millis(), AFTER.toMillis());
            }
            return all(sql);
        });
        looksInARow = Math.min(before + 1, LOOKS_OF_GRACE);
        found.stream()
                .filter(fleet -> !latest.contains(fleet))
                .forEach(fleet -> Log.errorf("Fleet %s is no longer scheduled: it has no successful rounds", fleet));
        latest = found;
    }

    /// As of this instance's latest look.
    public List<FleetId> latest() {
        return latest;
    }

    public static List<FleetId> all(Transaction sql) {
        return sql.list("select id" + MARKED + " order by id", row -> new FleetId(row.getString(0)));
    }

    /// The first minute of the fleet's clock that had no round; empty while the fleet is scheduled.
    public static Optional<Integer> since(Transaction sql, int fleet) {
        return sql.first("select clock" + MARKED + " where fleet = $1", row -> row.getInteger(0), fleet);
    }
}
