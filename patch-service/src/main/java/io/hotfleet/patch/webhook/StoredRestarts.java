package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.postgres.StoredJson;
import io.hotfleet.rest.FleetId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Completes the events of restarts. The triggers that write them know only the machine, so the first attempt to
/// deliver one adds whom it affects, and stores that for the retries.
///
/// The end of a restart names everything that its beginning named. A guest may have moved meanwhile, and a receiver
/// would otherwise never end that guest's downtime.
@NullMarked
record StoredRestarts(LiveFleets fleets, ObjectMapper json) {
    private static final String STORE = "update delivery set data = $3 where fleet = $1 and delivery = $2";
    private static final String ANNOUNCED = """
            select p.data from delivery d join delivery p using (fleet, webhook, subject)
            where d.fleet = $1 and d.delivery = $2 and p.type = 'restart.planned' and p.delivery < d.delivery
              and p.delivery > coalesce((
                select max(e.delivery) from delivery e
                where (e.fleet, e.webhook, e.subject) = (d.fleet, d.webhook, d.subject)
                  and e.type = 'restart.ended' and e.delivery < d.delivery), 0)""";

    Restart of(int fleet, long delivery, Notice notice) {
        Restart stored = json.convertValue(notice.data(), Restart.class);
        if (isComplete(stored)) {
            return stored;
        }
        Restart restart = fleets.read(
                new FleetId(notice.fleet()), in -> affected(in.model().topology(), notice.subject(), stored.until()));
        if (notice.ends()) {
            restart = announced(fleet, delivery).stream().reduce(restart, Restart::including);
        }
        String data = StoredJson.write(json, restart);
        fleets.database().byKeys(sql -> sql.rows(STORE, fleet, delivery, data));
        return restart;
    }

    @SuppressWarnings("ConstantValue") // A trigger writes no lists.
    private static boolean isComplete(Restart stored) {
        return stored.guests() != null;
    }

    private List<Restart> announced(int fleet, long delivery) {
        return fleets
                .database()
                .byKeys(sql -> sql.list(
                        ANNOUNCED, row -> StoredJson.read(json, row.getString(0), Restart.class), fleet, delivery))
                .stream()
                .filter(StoredRestarts::isComplete)
                .toList();
    }

    /// A slot can belong to a machine that is not registered, and a machine can have been removed since.
    private static Restart affected(Topology topology, String machine, @Nullable Instant until) {
        return topology.find(machine)
                .map(member -> new Restart(
                        until,
                        topology.dependencies().hosts().guestsOf(member.number()).stream()
                                .map(carried -> topology.machine(carried.guest().machine())
                                        .name())
                                .sorted()
                                .toList(),
                        topology.interruptedBy(member.number())))
                .orElseGet(() -> new Restart(until, List.of(), List.of()));
    }
}
