package io.hotfleet.patch.fleet;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// The rows of live fleets.
public final class LiveFleetTables {
    private static final String ADD = """
            insert into live_fleet (fleet, real_ms, fleet_ms, factor, heartbeat_seconds, reboot_timeout_seconds)
            values ($1, $2, $3, $4, $5, $6)""";
    private static final String READ = """
            select fleet, real_ms, fleet_ms, factor, heartbeat_seconds, reboot_timeout_seconds from live_fleet
            where fleet = $1""";
    private static final String CURRENT = """
            select fleet, real_ms, fleet_ms, factor, heartbeat_seconds, reboot_timeout_seconds, f.version,
              (select version from catalogue_version)
            from fleet f join live_fleet using (fleet) where f.id = $1""";
    private static final String TIME = """
            select fleet, real_ms, fleet_ms, factor, heartbeat_seconds, reboot_timeout_seconds, f.clock
            from fleet f join live_fleet using (fleet) where f.id = $1""";
    private static final String PACE =
            "update live_fleet set real_ms = $2, fleet_ms = $3, factor = $4 where fleet = $1";
    private static final String IDS = """
            select f.id from live_fleet l join fleet f using (fleet) where f.id > $1 order by f.id limit $2""";

    private LiveFleetTables() {}

    public static void add(Transaction transaction, LiveFleet fleet) {
        FleetClock clock = fleet.clock();
        transaction.write(
                ADD,
                fleet.number(),
                clock.realMs(),
                clock.fleetMs(),
                clock.factor(),
                fleet.heartbeatSeconds(),
                fleet.rebootTimeoutSeconds());
    }

    public static LiveFleet read(Transaction transaction, int fleet) {
        return transaction.list(READ, LiveFleetTables::fleet, fleet).getFirst();
    }

    /// A live fleet, and the versions of what its plan is made of.
    record Versioned(LiveFleet fleet, int edits, long catalogue) {}

    /// None, or the one.
    static Supplier<List<Versioned>> current(Transaction transaction, FleetId id) {
        return transaction.ask(
                CURRENT, row -> new Versioned(fleet(row), row.getInteger(6), row.getLong(7)), id.value());
    }

    /// A live fleet's number, and the minute of its clock.
    public record Moment(int fleet, long minute) {}

    /// The result refuses a fleet that is not there.
    static Supplier<Moment> moment(Transaction transaction, FleetId id, Instant real) {
        Supplier<List<Moment>> found = transaction.ask(
                TIME, row -> new Moment(row.getInteger(0), fleet(row).minute(real, row.getInteger(6))), id.value());
        return () -> found.get().stream().findFirst().orElseThrow(() -> new FleetNotFound(id));
    }

    /// From the first six columns.
    public static LiveFleet fleet(Row row) {
        return new LiveFleet(row.getInteger(0), clock(row, 1), row.getInteger(4), row.getInteger(5));
    }

    /// @param from the first of three columns
    public static FleetClock clock(Row row, int from) {
        return new FleetClock(row.getLong(from), row.getLong(from + 1), row.getDouble(from + 2));
    }

    public static boolean isSimulated(Transaction transaction, int fleet) {
        return transaction
                        .rows("select from live_fleet where fleet = $1 and simulated", fleet)
                        .size()
                > 0;
    }

    /// In the order in which fleets are locked.
    public static List<FleetId> realFleets(Transaction transaction) {
        return transaction.list(
                "select f.id from fleet f join live_fleet l using (fleet) where not l.simulated order by f.fleet",
                row -> new FleetId(row.getString(0)));
    }

    public static void markSimulated(Transaction transaction, int fleet) {
        transaction.write("update live_fleet set simulated = true where fleet = $1", fleet);
    }

    public static void pace(Transaction transaction, int fleet, FleetClock clock) {
        transaction.write(PACE, fleet, clock.realMs(), clock.fleetMs(), clock.factor());
    }

    /// In order of id, those after one.
    public static List<FleetId> ids(Transaction transaction, String after, int limit) {
        List<FleetId> ids = new ArrayList<>();
        transaction.rows(IDS, after, limit).forEach(row -> ids.add(new FleetId(row.getString(0))));
        return ids;
    }
}
