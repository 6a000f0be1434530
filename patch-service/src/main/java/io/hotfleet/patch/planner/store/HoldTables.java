package io.hotfleet.patch.planner.store;

import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.RestartFence;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.state.HoldStore;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import jakarta.ws.rs.PUT;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Holds and approvals of one fleet. Who changes them has the fleet's lock.
public record HoldTables(Transaction transaction, int fleet) implements HoldStore {

    private static final String ALL =
            "select name, ring, cluster, role, reason, since, until, machine, message, let_rings_continue, except_machine, application from hold where fleet = $1 order by name";
    private static final String PUT = """
            insert into hold (fleet, name, ring, cluster, role, reason, since, until, machine, message, placed_by, let_rings_continue, except_machine, application)
            values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14)
            on conflict (fleet, name) do update set ring = $3, cluster = $4, role = $5, reason = $6, since = $7, until = $8,
              machine = $9, message = $10, placed_by = coalesce($11, hold.placed_by),
              let_rings_continue = $12, except_machine = $13, application = $14""";
    private static final String REMOVE = "delete from hold where fleet = $1 and name = $2";
    private static final String APPROVED = "select rollout from approval where fleet = $1";
    private static final String APPROVALS =
            "select rollout, reference, approved, approved_by from approval where fleet = $1";
    private static final String APPROVE = """
            insert into approval (fleet, rollout, reference, approved, approved_by) values ($1, $2, $3, $4, $5)
            on conflict (fleet, rollout) do update set reference = $3, approved_by = $5""";
    private static final String REVOKE = "delete from approval where fleet = $1 and rollout = $2";
    private static final String EXPIRE = """
            with holds as (delete from hold where fleet = $1 and until <= $6 returning 1),
              slots as (
                delete from slot s where fleet = $1 and until <= $2 and $3 and until < (
                  select to_timestamp(h.seen_ms / 1000.0) from machine m join heartbeat h using (fleet, machine)
                  where m.fleet = $1 and m.name = s.machine
                    and (s.holder <> $4 or h.seen_ms - h.contact_since_ms >= $5)) returning 1)
            select from holds union all select from slots""";
    private static final String WAKE_ALL = "update unit set due = $2 where fleet = $1 and (due is null or due > $2)";
    private static final String WAKE_UNITS = WAKE_ALL + " and unit = any ($3)";
    private static final String WAKE = WAKE_ALL + """
            \sand unit = any (array(
              select unit from unit_hold where fleet = $1 union all select unit from open_command where fleet = $1))""";
    private static final String HELD_WITH =
            "select unit from unit_hold where fleet = $1 and code = $2 order by unit limit $3::int";
    private static final String HELD =
            "select unit, code, reason, message from unit_hold where fleet = $1 and unit = any($2)";

    @Override
    public List<FleetHold> all() {
        return holds().get();
    }

    private Supplier<List<FleetHold>> holds() {
        return transaction.ask(
                ALL,
                row -> new FleetHold(
                        row.getString(0),
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        Sql.instant(row, 5),
                        Sql.instant(row, 6),
                        row.getString(7),
                        MessageColumn.read(row.getString(8)),
                        row.getBoolean(9),
                        row.getString(10),
                        row.getString(11)),
                fleet);
    }

    public void put(FleetHold hold) {
        put(hold, null);
    }

    @Override
    public void put(FleetHold hold, String by) {
        transaction.write(
                PUT,
                fleet,
                hold.hold(),
                hold.ring(),
                hold.cluster(),
                hold.role(),
                hold.reason(),
                Sql.time(hold.since()),
                Sql.time(hold.until()),
                hold.machine(),
                MessageColumn.write(hold.message()),
                by,
                hold.letRingsContinue(),
                hold.exceptMachine(),
                hold.application());
    }

    @Override
    public void remove(String name) {
        transaction.write(REMOVE, fleet, name);
    }

    @Override
    public Optional<FleetPause> pause() {
        return new PauseTables(transaction, fleet).find();
    }

    @Override
    public void savePause(FleetPause pause) {
        new PauseTables(transaction, fleet).save(pause);
    }

    /// @param approved real time
    /// @param approvedBy empty if an earlier version stored the approval
    public record Approval(String rollout, String reference, Instant approved, String approvedBy) {
        private static Approval of(Row row) {
            return new Approval(row.getString(0), row.getString(1), Sql.instant(row, 2), row.getString(3));
        }
    }

    public List<Approval> approvals(String after, int limit) {
        return transaction.list(
                APPROVALS + " and rollout > $2 order by rollout limit $3", Approval::of, fleet, after, limit);
    }

    public Approval approval(String rollout) {
        return transaction
                .list(APPROVALS + " and rollout = $2", Approval::of, fleet, rollout)
                .getFirst();
    }

    @Override
    public void addApproval(String rollout, Remark remark, Instant real) {
        transaction.write(APPROVE, fleet, rollout, remark.note(), Sql.time(real), remark.by());
    }

    @Override
    public boolean removeApproval(String rollout) {
        return transaction.rows(REVOKE, fleet, rollout).rowCount() > 0;
    }

    @Override
    public RestoreTables restore() {
        return new RestoreTables(transaction, fleet);
    }

    @Override
    public Supplier<Restraints> restraints(Collection<Integer> units) {
        if (units.isEmpty()) {
            return () -> Restraints.NONE;
        }
        Supplier<List<FleetPause>> pause = new PauseTables(transaction, fleet).ask();
        Supplier<List<FleetHold>> holds = holds();
        Supplier<List<FleetHold>> restored = restore().holds(units);
        Supplier<List<Map.Entry<Integer, RestartSlot>>> slots = new SlotTables(transaction, fleet).of(units);
        Supplier<List<String>> approved = transaction.ask(APPROVED, row -> row.getString(0), fleet);
        Supplier<Map<Integer, List<RestartFence>>> fences = new WithdrawnCommands(transaction, fleet).fences(units);
        return () -> new Restraints(
                Stream.of(pause.get().stream().map(FleetHold::of).toList(), holds.get(), restored.get())
                        .flatMap(List::stream)
                        .toList(),
                slots.get().stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                Set.copyOf(approved.get()),
                fences.get());
    }

    @Override
    public Supplier<Map<Integer, Obstacle>> held(Collection<Integer> units) {
        Supplier<List<Map.Entry<Integer, Obstacle>>> rows = transaction.ask(
                HELD,
                row -> Map.entry(
                        row.getInteger(0),
                        new Obstacle(
                                row.getString(1) == null ? WaitCode.SCHEDULER : WaitCode.valueOf(row.getString(1)),
                                Message.beside(row.getString(2), MessageColumn.read(row.getString(3))))),
                fleet,
                units.toArray(Integer[]::new));
        return () -> rows.get().stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Also holds the fleet if Alertmanager's heartbeat is overdue.
    @Override
    public void expire(Instant real, Instant fleetTime, boolean heartbeats, long minute) {
        BooleanSupplier missed = new AlertHeartbeatTables(transaction, fleet).takeMissed(real);
        long contactMs = RestartSlot.CONTACT_BEFORE_EXPIRY.toMillis();
        if (transaction
                        .rows(
                                EXPIRE,
                                fleet,
                                Sql.time(real),
                                heartbeats,
                                RestartSlot.AGENT,
                                contactMs,
                                Sql.time(fleetTime))
                        .size()
                > 0) {
            wake(minute);
        }
        if (missed.getAsBoolean()) {
            put(AlertHeartbeatTables.missing(real));
            wakeAll(minute);
        }
    }

    @Override
    public void wake(long minute) {
        transaction.write(WAKE, fleet, (int) minute);
    }

    @Override
    public boolean wakeHeld(WaitCode code, int count, long minute) {
        List<Integer> held = transaction.list(HELD_WITH, row -> row.getInteger(0), fleet, code.name(), count);
        if (!held.isEmpty()) {
            transaction.write(WAKE_UNITS, fleet, (int) minute, held.toArray(Integer[]::new));
        }
        return !held.isEmpty();
    }

    @Override
    public List<Integer> commanded() {
        return new OpenCommands(transaction, fleet).units();
    }

    @Override
    public void wakeAll(long minute) {
        transaction.write(WAKE_ALL, fleet, (int) minute);
    }

    @Override
    public void wakeUnits(int[] units, long minute) {
        transaction.write(
                WAKE_UNITS, fleet, (int) minute, Arrays.stream(units).boxed().toArray(Integer[]::new));
    }
}
