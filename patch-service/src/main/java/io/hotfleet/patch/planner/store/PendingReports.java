package io.hotfleet.patch.planner.store;

import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Reports of live nodes that their units have yet to learn of. Whoever takes them holds the fleet's lock, and makes
/// the units learn of them in the same transaction.
public final class PendingReports {
    private static final String ADD =
            "insert into pending_report (fleet, machine, seq) select * from unnest($1::int[], $2::int[], $3::int[])";
    /// By the rows' places: a join may compare each with each, as this table's statistics are never up to date.
    private static final String FIRST = """
            delete from pending_report where ctid = any (array(
              select ctid from pending_report where fleet = $1 order by machine, seq limit $2)) returning machine, seq""";
    private static final String OF_MACHINE =
            "delete from pending_report where fleet = $1 and machine = $2 returning machine, seq";
    private static final String HISTORY = """
            )
            select h.machine, h.seq, h.at, h.command, h.kb, h.outcome, h.down_seconds, h.state, h.code, h.cause
            from taken t cross join lateral (
              select * from history h where h.fleet = $1 and h.machine = t.machine and h.seq = t.seq offset 0) h""";
    private static final String ALL =
            "with taken as (select machine, seq from pending_report where fleet = $1" + HISTORY;
    private static final String TAKE = "with taken as (" + FIRST + HISTORY;
    private static final String TAKE_OF_MACHINE = "with taken as (" + OF_MACHINE + HISTORY;

    private static final String WITH_OUTCOME = """
            select from pending_report p cross join lateral (
              select outcome, command from history h where h.fleet = $1 and h.machine = p.machine and h.seq = p.seq offset 0) h
            where p.fleet = $1 and (h.outcome = $2 or h.command is null and exists (
              select from node n where n.fleet = $1 and n.machine = p.machine and n.marks is not null offset 0))
            limit 1""";
    private static final Outcome[] OUTCOMES = Outcome.values();

    private PendingReports() {}

    /// Marks the units of several fleets: a column for each part of the reports' keys.
    public static void add(Transaction transaction, Integer[] fleets, Integer[] machines, Integer[] seqs) {
        transaction.write(ADD, fleets, machines, seqs);
    }

    /// The first ones, and as many as a limit at most.
    public static List<NodeReport> take(Transaction transaction, int fleet, int limit) {
        return reports(transaction.rows(TAKE, fleet, limit));
    }

    public static List<NodeReport> all(Transaction transaction, int fleet) {
        return reports(transaction.rows(ALL, fleet));
    }

    public static List<NodeReport> takeOf(Transaction transaction, int fleet, int machine) {
        return reports(transaction.rows(TAKE_OF_MACHINE, fleet, machine));
    }

    /// Asks whether one of them tells of a failure.
    public static BooleanSupplier hasFailure(Transaction transaction, int fleet) {
        Supplier<List<Row>> found = transaction.ask(WITH_OUTCOME, row -> row, fleet, (short) Outcome.FAILED.ordinal());
        return () -> !found.get().isEmpty();
    }

    /// @param rows of the history, with the columns that the queries above select
    public static List<NodeReport> reports(Iterable<Row> rows) {
        List<NodeReport> reports = new ArrayList<>();
        for (Row row : rows) {
            Long command = row.getLong(3);
            reports.add(new NodeReport(
                    row.getInteger(0),
                    row.getInteger(1),
                    row.getInteger(2),
                    command == null ? 0 : command,
                    row.getString(4),
                    OUTCOMES[row.getInteger(5)],
                    row.getString(7),
                    0,
                    0,
                    row.getInteger(6),
                    null,
                    row.getString("cause") == null ? null : RestartCause.valueOf(row.getString("cause")),
                    null,
                    List.of(),
                    ReportMeaning.ofCode(row.getString("code"))));
        }
        return reports;
    }
}
