package io.hotfleet.patch.rollout;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.planner.store.BlockTables;
import io.hotfleet.patch.planner.store.FleetRecords;
import io.hotfleet.patch.planner.store.MessageColumn;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.rollout.RolloutState.Name;
import io.hotfleet.planner.rollout.Waiting;
import io.hotfleet.planner.state.RolloutStore;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Rollouts of one fleet.
final class RolloutTables implements RolloutStore {
    private static final String COLUMNS = """
            rollout, product, month, appeared, state, reason, started, changed, version, accepted,
              kb, opened, soak_from, reopened, wait_code, wait_reason, wait_until, findings, batches, batch_soak_from,
            message, wait_message, expedited_soak, restarts_until, clearance, harm, ring_wait,
            freezes_before, spared_from,
            grants, hotpatch_batches, hotpatch_soak_from, passed_rings""";
    private static final String ALL = "select " + COLUMNS + " from rollout where fleet = $1 order by rollout";
    private static final String PAGE = "select " + COLUMNS + """
            \sfrom rollout where fleet = $1 and ($2::text is null or rollout > $2) and ($3::text is null or state = $3)
              and ($4::text is null or product = $4) and ($5::text is null or month = $5) order by rollout limit $6""";
    private static final String WRITE = "insert into rollout (fleet, " + COLUMNS + """
            ) values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24, $25, $26, $27, $28, $29, $30, $31, $32, $33, $34)
            on conflict (fleet, rollout) do update set state = excluded.state, reason = excluded.reason,
                message = excluded.message, wait_message = excluded.wait_message,
              changed = excluded.changed, version = excluded.version, accepted = excluded.accepted,
              opened = excluded.opened, soak_from = excluded.soak_from, reopened = excluded.reopened,
              wait_code = excluded.wait_code, wait_reason = excluded.wait_reason, wait_until = excluded.wait_until,
                findings = excluded.findings, batches = excluded.batches, batch_soak_from = excluded.batch_soak_from,
                expedited_soak = excluded.expedited_soak, restarts_until = excluded.restarts_until,
                clearance = excluded.clearance, harm = excluded.harm, ring_wait = excluded.ring_wait,
                freezes_before = excluded.freezes_before, spared_from = excluded.spared_from, grants = excluded.grants,
                hotpatch_batches = excluded.hotpatch_batches, hotpatch_soak_from = excluded.hotpatch_soak_from,
                passed_rings = excluded.passed_rings""";
    private static final String KEEP = """
            update rollout set rings = $3, health = $4, suspects = $5
            where fleet = $1 and rollout = $2 and (rings, health, suspects) is distinct from ($3, $4, $5)""";
    private static final String KEPT = "select rings, health, suspects from rollout where fleet = $1 and rollout = $2";
    /// A trigger logs each change of state. A decision about machines leaves the state as it is, and has no row yet.
    private static final String REMARK = """
            insert into rollout_decision (fleet, rollout, version, at, state, reason, message, actor, note)
            select fleet, rollout, $3::int, greatest(changed, (select clock - 1 from fleet where fleet = $1)), state, reason, message, $4::text, $5::text
            from rollout where fleet = $1 and rollout = $2
            on conflict (fleet, rollout, version) do update set actor = excluded.actor, note = excluded.note""";
    private static final String COPY_APPROVAL = """
            insert into approval (fleet, rollout, reference, approved, approved_by)
            select fleet, $3, reference, approved, approved_by from approval where fleet = $1 and rollout = $2 on conflict do nothing""";

    // The values of the column `reopened` that are not minutes.
    private static final int UNFINISHED = 0;
    private static final int FINISHED = 1;

    private final Transaction transaction;
    private final int fleet;

    RolloutTables(Transaction transaction, int fleet) {
        this.transaction = transaction;
        this.fleet = fleet;
    }

    /// What a page is asked for; null for any.
    record Filter(String after, String state, String product, String month) {}

    @Override
    public Supplier<List<Rollout>> all() {
        return transaction.ask(ALL, RolloutTables::rollout, fleet);
    }

    List<Rollout> page(Filter filter, int limit) {
        return transaction.list(
                PAGE,
                RolloutTables::rollout,
                fleet,
                filter.after(),
                filter.state(),
                filter.product(),
                filter.month(),
                limit);
    }

    @Override
    public void write(Rollout rollout) {
        RingState rings = rollout.rings();
        Waiting waiting = rollout.waiting();
        Expedite expedite = rings.expedites();
        transaction.write(
                WRITE,
                fleet,
                rollout.key().id().value(),
                rollout.key().product(),
                rollout.key().month().toString(),
                (int) rollout.appeared(),
                rollout.state().name().name(),
                rollout.state().reason(),
                (int) rollout.started(),
                (int) rollout.changed(),
                rollout.version(),
                Arrays.stream(rollout.accepted()).boxed().toArray(Integer[]::new),
                rollout.key().kb(),
                rings.opened().toArray(Integer[]::new),
                rings.soakFrom() == Minutes.NEVER ? null : (Integer) (int) rings.soakFrom(),
                switch (rollout.past()) {
                    case Rollout.Past.Unfinished _ -> UNFINISHED;
                    case Rollout.Past.Finished _ -> FINISHED;
                    case Rollout.Past.Reopened(long at) -> (int) at;
                },
                waiting == null ? null : waiting.code().name(),
                waiting == null ? null : waiting.reason(),
                waiting == null || waiting.until() == null ? null : (Integer) (int) Minutes.of(waiting.until()),
                FindingsColumn.write(rollout.findings()),
                rings.batches(),
                rings.batchSoakFrom() == Minutes.NEVER ? null : (Integer) (int) rings.batchSoakFrom(),
                MessageColumn.write(rollout.state().message()),
                waiting == null ? null : MessageColumn.write(waiting.message()),
                expedite == null ? null : expedite.soakMinutes(),
                expedite == null || expedite.restartsUntil() == 0 ? null : (Integer) (int) expedite.restartsUntil(),
                ClearanceColumn.write(rollout.clearance()),
                HarmColumn.write(rollout.harm()),
                ClearanceColumn.write(rollout.clearance().ringWait()),
                expedite == null || expedite.freezesBefore() == 0 ? null : (Integer) (int) expedite.freezesBefore(),
                expedite == null || expedite.sparedFrom() == Expedite.NO_RING ? null : (Integer) expedite.sparedFrom(),
                ExpediteColumns.write(expedite),
                rings.hotpatches().open(),
                rings.hotpatches().soakFrom() == Minutes.NEVER
                        ? null
                        : (Integer) (int) rings.hotpatches().soakFrom(),
                PassedRingsColumn.write(rings.passed()));
    }

    @Override
    public void keep(RolloutId id, RolloutProgress progress) {
        transaction.write(
                KEEP,
                fleet,
                id.value(),
                progress.figures(),
                progress.health(),
                progress.suspects().toArray(String[]::new));
    }

    @Override
    public Optional<RolloutProgress> kept(RolloutId id) {
        Row row = transaction.rows(KEPT, fleet, id.value()).iterator().next();
        String[] suspects = Objects.requireNonNullElse(row.getArrayOfStrings(2), new String[0]);
        return Optional.ofNullable(row.getArrayOfIntegers(0))
                .map(figures ->
                        RolloutProgress.of(figures, row.getArrayOfIntegers(1)).suspecting(List.of(suspects)));
    }

    @Override
    public void remark(Rollout rollout, Remark remark) {
        transaction.write(REMARK, fleet, rollout.key().id().value(), rollout.version(), remark.by(), remark.note());
        if (rollout.state() instanceof RolloutState.Running) {
            new FleetRecords(transaction, fleet).resumed(rollout, remark);
        }
    }

    @Override
    public void block(@Nullable RolloutId undone, String kb, Blocks.Block block, Instant real) {
        new BlockTables(transaction).put(fleet, kb, block, real, undone == null ? null : undone.value());
    }

    private static Rollout rollout(Row row) {
        Rollout.Key key = new Rollout.Key(
                new RolloutId(row.getString(0)),
                row.getString(1),
                YearMonth.parse(row.getString(2)),
                row.getString(10));
        return new Rollout(
                key,
                row.getInteger(3),
                RolloutState.of(Name.valueOf(row.getString(4)), MessageColumn.read(row, "reason", "message")),
                row.getInteger(6),
                row.getInteger(7),
                row.getInteger(8),
                Arrays.stream(row.getArrayOfIntegers(9))
                        .mapToInt(Integer::intValue)
                        .toArray(),
                RingState.stored(row.getArrayOfIntegers(11), row.getInteger(12))
                        .with(ExpediteColumns.read(row))
                        .withPassed(PassedRingsColumn.read(row.getArrayOfLongs("passed_rings")))
                        .withHotpatchBatches(
                                row.getInteger("hotpatch_batches"),
                                Objects.requireNonNullElse(row.getLong("hotpatch_soak_from"), Minutes.NEVER))
                        .withBatches(
                                row.getInteger("batches"),
                                Objects.requireNonNullElse(row.getLong("batch_soak_from"), Minutes.NEVER)),
                Waiting.stored(
                        row.getString(14), MessageColumn.read(row, "wait_reason", "wait_message"), row.getInteger(16)),
                switch (row.getInteger(13)) {
                    case UNFINISHED -> new Rollout.Past.Unfinished();
                    case FINISHED -> new Rollout.Past.Finished();
                    default -> new Rollout.Past.Reopened(row.getInteger(13));
                },
                FindingsColumn.read(row.getArrayOfStrings("findings")),
                ClearanceColumn.read(row.getArrayOfStrings("clearance"), row.getArrayOfStrings("ring_wait")),
                HarmColumn.read(row.getArrayOfStrings("harm")));
    }

    @Override
    public Blocks blocks() {
        return new BlockTables(transaction).inEffect(fleet).get();
    }
}
