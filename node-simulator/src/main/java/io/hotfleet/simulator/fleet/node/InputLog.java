package io.hotfleet.simulator.fleet.node;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.postgres.Statements;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.simulator.fleet.FleetConfig;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/// What happened to the nodes of live fleets, in the database.
///
/// A turn of a scenario looks at each node many times, so it reads from a [LogCopy]. The turn sees everything that was
/// appended before it began, and its own inputs. What others append meanwhile is read when it matters:
///
/// - An append that meets another writer's input reads that node's log again.
/// - [#unreported] reads the logs of the inputs that it returns.
/// - A caller that reads a consequence of inputs from elsewhere calls `catchUp` afterwards.
@ApplicationScoped
public class InputLog {
    /// Others who write to the same node at the same moment, before the writer gives up.
    private static final int ATTEMPTS_MAX = 20;

    private static final String ENTRIES_AFTER = """
            select seq, at_seconds, input, idempotency_key from live_input
            where fleet = $1 and node = $2 and seq > $3 order by seq""";

    /// The known lengths are an object and not a join, so that the plan does not depend on the table's statistics.
    private static final String ALL_ENTRIES_AFTER = """
            select node, seq, at_seconds, input, idempotency_key from live_input
            where fleet = $1 and seq > coalesce(($2::jsonb ->> node)::int, 0) order by node, seq limit $3""";

    private static final ScopedValue<LogCopy> COPY = ScopedValue.newInstance();

    private final Statements sql;
    private final int inputsMax;

    InputLog(Statements sql, FleetConfig config) {
        this.sql = sql;
        this.inputsMax = config.inputsMax();
    }

    /// @param seq counts the inputs of one node from 1; their times never go back
    public record Logged(int seq, long atSeconds, InputForm input) {
        /// When the work of this input has drained the node.
        public long drainedSeconds() {
            return input.cycle() == null ? atSeconds : input.cycle().drainedSeconds(Minutes.notBefore(atSeconds));
        }
    }

    /// Whose log it is.
    public record Key(long fleet, String node) {}

    /// Brings the copy up to date, and has this thread read its fleet's logs from it during the turn.
    public <T> T withCopy(LogCopy copy, Supplier<T> turn) {
        return ScopedValue.where(COPY, copy).call(() -> {
            catchUp(copy.fleet());
            return turn.get();
        });
    }

    /// Lets the current turn see what others have appended to the fleet's logs. Without a copy, it does so anyway.
    public void catchUp(long fleet) {
        copyOf(fleet)
                .ifPresent(copy -> sql.query(ALL_ENTRIES_AFTER, fleet, new JsonObject(copy.lengths()), copy.room() + 1L)
                        .forEach(row -> copy.add(row.getString("node"), entry(row))));
    }

    /// The same for one node.
    public void catchUp(Key key) {
        copyOf(key.fleet())
                .ifPresent(copy ->
                        stored(key, copy.entries(key.node()).size()).forEach(entry -> copy.add(key.node(), entry)));
    }

    private static Optional<LogCopy> copyOf(long fleet) {
        return COPY.isBound()
                ? Optional.of(COPY.get()).filter(copy -> copy.fleet() == fleet && copy.isUsable())
                : Optional.empty();
    }

    /// Appends an input at `nowSeconds`, or at the time of the one before if that is later. A key that the node knows
    /// appends nothing.
    ///
    /// @param idempotencyKey null where the caller gave none
    /// @param unreported whether its effect has to be reported without a command
    public Logged append(Key key, long nowSeconds, InputForm input, String idempotencyKey, boolean unreported) {
        String text = """
                with last as (
                  select coalesce(max(seq), 0) as seq, coalesce(max(at_seconds), 0) as at_seconds
                  from live_input where fleet = $1 and node = $2)
                insert into live_input (fleet, node, seq, at_seconds, idempotency_key, input, unreported)
                select $1, $2, last.seq + 1, greatest(last.at_seconds, $3), $4, $5, $7 from last where last.seq < $6
                on conflict do nothing returning seq, at_seconds, input""";
        for (int i = 0; i < ATTEMPTS_MAX; i++) {
            List<Logged> done = list(sql.query(
                    text, key.fleet(), key.node(), nowSeconds, idempotencyKey, input.json(), inputsMax, unreported));
            if (!done.isEmpty()) {
                noteAppended(key, new Entry(done.getFirst(), idempotencyKey));
                return done.getFirst();
            }
            catchUp(key);
            Optional<Logged> before = find(key, idempotencyKey);
            if (before.isPresent()) {
                return same(before.get(), input, idempotencyKey);
            }
            if (length(key) >= inputsMax) {
                throw new ProblemException(
                        ProblemType.LOG_FULL,
                        "Node '" + key.node() + "' has reached the limit of " + inputsMax
                                + " inputs. Delete the fleet and create it again.");
            }
        }
        throw new ProblemException(
                ProblemType.NODE_BUSY,
                "Too many requests are writing to node '" + key.node() + "' at the same time. Retry the request.",
                Duration.ofSeconds(1));
    }

    private void noteAppended(Key key, Entry entry) {
        Optional<LogCopy> copy = copyOf(key.fleet());
        if (copy.isPresent() && !copy.get().add(key.node(), entry)) {
            catchUp(key);
        }
    }

    List<Logged> after(Key key, int seq) {
        return entriesAfter(key, seq).stream().map(Entry::logged).toList();
    }

    /// @param key its idempotency key; null if it has none
    public record Entry(Logged logged, String key) {}

    /// A node's whole log, with what shows where each input came from.
    public List<Entry> entries(Key key) {
        return entriesAfter(key, 0);
    }

    private List<Entry> entriesAfter(Key key, int seq) {
        return copyOf(key.fleet())
                .map(copy -> copy.entries(key.node()).stream().skip(seq).toList())
                .orElseGet(() -> stored(key, seq));
    }

    private List<Entry> stored(Key key, int afterSeq) {
        return sql.query(ENTRIES_AFTER, key.fleet(), key.node(), afterSeq).stream()
                .map(InputLog::entry)
                .toList();
    }

    /// Those of the nodes to which anything happened.
    Set<String> touched(long fleet, Collection<String> nodes) {
        Set<String> touched = new HashSet<>();
        sql.query(
                        "select distinct node from live_input where fleet = $1 and node = any($2)",
                        fleet,
                        nodes.toArray(String[]::new))
                .forEach(row -> touched.add(row.getString("node")));
        return touched;
    }

    private static Logged same(Logged before, InputForm input, String idempotencyKey) {
        if (!before.input().equals(input)) {
            throw new ProblemException(
                    ProblemType.IDEMPOTENCY_KEY_REUSED,
                    "Idempotency-Key '" + idempotencyKey + "' was already used for a different request to this node");
        }
        return before;
    }

    /// What was appended with a key of the caller's.
    public Optional<Logged> find(Key key, String idempotencyKey) {
        if (copyOf(key.fleet()).isPresent()) {
            return entries(key).stream()
                    .filter(entry -> entry.key() != null && entry.key().equals(idempotencyKey))
                    .map(Entry::logged)
                    .findFirst();
        }
        return list(sql.query(
                        "select seq, at_seconds, input from live_input"
                                + " where fleet = $1 and node = $2 and idempotency_key = $3",
                        key.fleet(),
                        key.node(),
                        idempotencyKey))
                .stream()
                .findFirst();
    }

    /// The number of a node's next report; none where it would only repeat where the node stands.
    public OptionalInt nextReport(Key key, String told, boolean always) {
        Iterator<Row> rows =
                sql.query("""
                insert into live_link (fleet, node, seq, told) values ($1, $2, 1, $3)
                on conflict (fleet, node) do update set seq = live_link.seq + 1, told = $3
                where $4 or live_link.told <> $3 returning seq""", key.fleet(), key.node(), told, always).iterator();
        return rows.hasNext() ? OptionalInt.of(rows.next().getInteger("seq")) : OptionalInt.empty();
    }

    /// An input whose effect has yet to be reported.
    ///
    /// @param reportSeq the number that its report was given; null before that
    /// @param installs whether it is an offer without a command, whose installation comes first
    public record Unreported(Key key, Logged logged, Integer reportSeq, boolean installs) {}

    /// In order of node and input.
    public List<Unreported> unreported(long fleet, int limit) {
        List<Unreported> found = new ArrayList<>();
        String text = """
                select node, seq, at_seconds, input, report_seq,
                  not install_reported and coalesce(idempotency_key, '') not like 'patch-service command %' as first
                from live_input
                where fleet = $1 and unreported order by node, seq limit $2""";
        for (Row row : sql.query(text, fleet, limit)) {
            Logged logged = logged(row);
            boolean installs = row.getBoolean("first") && logged.input().type() == InputForm.Type.OFFER;
            found.add(new Unreported(
                    new Key(fleet, row.getString("node")), logged, row.getInteger("report_seq"), installs));
        }
        if (copyOf(fleet).filter(copy -> lacksAny(copy, found)).isPresent()) {
            catchUp(fleet);
        }
        return found;
    }

    private static boolean lacksAny(LogCopy copy, List<Unreported> inputs) {
        return inputs.stream()
                .anyMatch(input ->
                        input.logged().seq() > copy.entries(input.key().node()).size());
    }

    /// The number of the report about an input: the same one however often it is asked for.
    public int reportNumber(Unreported input) {
        if (input.reportSeq() != null) {
            return input.reportSeq();
        }
        int next =
                nextReport(input.key(), "input " + input.logged().seq(), true).orElseThrow();
        String text = """
                update live_input set report_seq = coalesce(report_seq, $4)
                where fleet = $1 and node = $2 and seq = $3 returning report_seq""";
        return sql.query(
                        text,
                        input.key().fleet(),
                        input.key().node(),
                        input.logged().seq(),
                        next)
                .iterator()
                .next()
                .getInteger("report_seq");
    }

    public void reported(Unreported input) {
        sql.query(
                input.installs()
                        ? "update live_input set install_reported = true, report_seq = null where fleet = $1 and node = $2 and seq = $3"
                        : "update live_input set unreported = false where fleet = $1 and node = $2 and seq = $3",
                input.key().fleet(),
                input.key().node(),
                input.logged().seq());
    }

    private static Entry entry(Row row) {
        return new Entry(logged(row), row.getString("idempotency_key"));
    }

    private static Logged logged(Row row) {
        return new Logged(row.getInteger("seq"), row.getLong("at_seconds"), InputForm.read(row.getString("input")));
    }

    private int length(Key key) {
        return sql.query(
                        "select coalesce(max(seq), 0) as seq from live_input where fleet = $1 and node = $2",
                        key.fleet(),
                        key.node())
                .iterator()
                .next()
                .getInteger("seq");
    }

    private static List<Logged> list(RowSet<Row> rows) {
        List<Logged> found = new ArrayList<>(rows.size());
        for (Row row : rows) {
            found.add(logged(row));
        }
        return found;
    }
}
