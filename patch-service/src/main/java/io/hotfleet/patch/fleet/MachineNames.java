package io.hotfleet.patch.fleet;

import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.vertx.sqlclient.Row;
import jakarta.enterprise.event.Event;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/// Remembers the numbers behind the names of live fleets' machines. Whoever has to ask the database reads some thousand
/// names ahead, so that a million nodes do not each ask once after a start. A machine that has left may be remembered
/// for a while: who writes finds out, and forgets it.
@Singleton
public final class MachineNames {
    private static final int AHEAD_MAX = 10_000;
    private static final String NAMED = """
            select m.machine, m.name, m.product from unnest($2::text[]) n (name)
              cross join lateral (select * from machine where fleet = $1 and name = n.name offset 0) m""";
    private static final String AHEAD =
            "select machine, name, product from machine where fleet = $1 and machine > $2 order by machine limit $3";

    private final Database database;
    private final Fleets fleets;
    private final Event<FleetRemoved> removed;
    private final Clock clock;
    private final int namesMax;
    private final Map<FleetId, MachineDirectory> known = new ConcurrentHashMap<>();
    private final Semaphore readingAhead = new Semaphore(1);

    MachineNames(Database database, Fleets fleets, Event<FleetRemoved> removed, Clock clock, HeartbeatConfig config) {
        this.database = database;
        this.fleets = fleets;
        this.removed = removed;
        this.clock = clock;
        this.namesMax = config.namesMax();
    }

    /// The machines, if all of them are remembered. Who names none wants to know whether the fleet is there.
    public Optional<List<NamedMachine>> remembered(FleetId id, Collection<String> names) {
        MachineDirectory of = known.get(id);
        return of == null || names.isEmpty() ? Optional.empty() : of.find(names, clock.millis());
    }

    /// Refuses a machine that the fleet does not have. Blocks where it is not remembered.
    public void require(FleetId id, String name) {
        if (remembered(id, List.of(name)).isEmpty() && read(id, List.of(name)).isEmpty()) {
            throw new UnknownMachine("machine", name);
        }
    }

    /// Those of the names that the fleet has. Blocks.
    List<NamedMachine> read(FleetId id, Collection<String> names) {
        return database.snapshotByKeys(transaction -> {
            int fleet = fleets.read(transaction, id).number();
            return read(transaction, id, fleet, names);
        });
    }

    /// The same for a caller that knows the fleet's number.
    public List<NamedMachine> read(Transaction transaction, FleetId id, int fleet, Collection<String> names) {
        if (readingAhead.tryAcquire()) {
            try {
                readAhead(transaction, id, fleet);
            } finally {
                readingAhead.release();
            }
        }
        return machines(fleet, transaction.rows(NAMED, fleet, names.toArray(String[]::new)));
    }

    /// Machines are entered under their fleet's lock: none gets a number below one that is there.
    private void readAhead(Transaction transaction, FleetId id, int fleet) {
        long now = clock.millis();
        known.computeIfPresent(id, (_, before) -> before.fleet() == fleet ? before : null);
        if (room() <= 0) {
            known.values().removeIf(one -> one.usedMs() + KnownFleets.IN_USE_MS <= now);
        }
        int ahead = Math.min(AHEAD_MAX, room());
        if (ahead > 0) {
            MachineDirectory directory = known.computeIfAbsent(id, _ -> new MachineDirectory(fleet, now));
            machines(fleet, transaction.rows(AHEAD, fleet, directory.last(), ahead))
                    .forEach(directory::add);
        }
    }

    private int room() {
        return namesMax
                - known.values().stream()
                        .mapToInt(one -> Math.max(1, one.last()))
                        .sum();
    }

    private static List<NamedMachine> machines(int fleet, Iterable<Row> rows) {
        List<NamedMachine> machines = new ArrayList<>();
        rows.forEach(
                row -> machines.add(new NamedMachine(fleet, row.getInteger(0), row.getString(1), row.getString(2))));
        return machines;
    }

    /// The machine has left its fleet.
    public void forget(FleetId id, String name) {
        MachineDirectory of = known.get(id);
        if (of != null) {
            of.remove(name);
        }
    }

    /// There is no such machine in the fleet of that number, or no such fleet.
    public void forget(int fleet, int machine) {
        known.values().stream().filter(of -> of.fleet() == fleet).forEach(of -> of.remove(machine));
    }

    /// The fleet was removed.
    public void forget(FleetId id) {
        known.remove(id);
        removed.fire(new FleetRemoved(id));
    }
}
