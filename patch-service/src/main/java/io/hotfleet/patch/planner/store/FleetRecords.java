package io.hotfleet.patch.planner.store;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecord;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecordKind;
import java.time.YearMonth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The approvals, tickets and exceptions that monthly reports list. Triggers write those that have a table of their
/// own.
@NullMarked
public record FleetRecords(Transaction transaction, int fleet) {
    /// Decisions that never end belong to the month of their rollout, and to the month in which they were made.
    private static final String OF_MONTH = """
            select kind, subject, scope[1], scope[2], scope[3], scope[4], actor,
              case kind when 'TICKET' then coalesce(note, part) else note end, began, until,
              case when ended < $4 and (kind not in ('HOLD', 'UPDATE_REQUESTED', 'RESTART_REQUESTED', 'UNDO_REQUESTED')
                or part = '' or ended <= fleet_minute($1)) then ended end,
              scope[5], scope[6], message
            from fleet_record where fleet = $1 and began < $4 and (kind <> 'HOLD' or part = '' or began <= fleet_minute($1)) and case
              when kind in ('APPROVAL', 'TICKET', 'SKIP', 'ACCEPTED', 'ROLLOUT_ABORTED', 'ROLLOUT_UNDONE')
              then left(subject, 7) = $2 or left(subject, 7) < $2 and began >= $3
              else ended is null or ended >= $3 end
            order by began, number""";
    /// A skip in the separate rollout of a cumulative update is marked under the month's rollout.
    private static final String SKIPS = """
            select keep_record($1, 'SKIP', s.id, k.skipped, $4, $5, m.name, array[null, null, null, m.name])
            from machine m join node n using (fleet, machine),
              lateral (select $2::text union select left($2::text, 8) || m.product) s (id),
              lateral (select %s) k (skipped)
            where m.fleet = $1 and m.machine = any($3) and k.skipped <> exists (
              select from fleet_record r
              where r.fleet = $1 and r.kind = 'SKIP' and r.subject = s.id and r.part = m.name and r.ended is null)""".formatted(NodeSql.isSkipped("s.id"));

    /// A held rollout runs by an operator's decision only if that overrides the evidence which held it.
    private static final String OVERRIDE = """
            insert into fleet_record (fleet, kind, subject, actor, note, began, ended)
            select $1, 'ACCEPTED', $2, $4, concat_ws('; ', $5::text, reason), present, present
            from fleet_minute($1) present, (
              select state, reason from rollout_decision
              where fleet = $1 and rollout = $2 and version < $3 order by version desc limit 1) earlier
            where state = 'HELD' and present is not null""";

    /// A freeze is recorded in advance, as a hold that has a part and an end. Only its future ever changes.
    private static final String END_FREEZES = """
            update fleet_record set ended = fleet_minute($1)
            where fleet = $1 and kind = 'HOLD' and part <> '' and part <> all($2) and ended > fleet_minute($1)""";

    private static final String ADD_FREEZE = """
            insert into fleet_record (fleet, kind, subject, part, scope, note, until, began, ended)
            select $1, 'HOLD', $2, $3, array[$4::text, null, null, null], $5, to_timestamp($7::integer * 60.0),
              greatest($6::integer, fleet_minute($1)), $7
            where $7 > fleet_minute($1) and not exists (
              select from fleet_record where fleet = $1 and kind = 'HOLD' and part = $3::text and ended = $7)""";

    /// Each machine of a request has a record, which ends when the request expires unless it is ended earlier.
    private static final String ADD_REQUEST = """
            insert into fleet_record (fleet, kind, subject, part, scope, actor, note, until, began, ended)
            select $1, $2, $3, $4::text || ' ' || name, array[null, null, null, name], $6, $7,
              to_timestamp($9::integer * 60.0), $8, $9
            from unnest($5::text[]) name""";

    private static final String END_REQUEST = """
            update fleet_record set ended = greatest(began, least(ended, fleet_minute($1)))
            where fleet = $1 and kind in ('UPDATE_REQUESTED', 'RESTART_REQUESTED', 'UNDO_REQUESTED')
              and part in (select $2::text || ' ' || name from unnest($3::text[]) name)""";

    /// @param from the month's first minute, and `to` the first after it
    public List<MonthlyRecord> of(YearMonth month, int from, int to) {
        return transaction.list(
                OF_MONTH,
                row -> new MonthlyRecord(
                        MonthlyRecordKind.valueOf(row.getString(0)),
                        row.getString(1),
                        row.getString(2),
                        row.getString(3),
                        row.getString(4),
                        row.getString(5),
                        row.getString(6),
                        row.getString(7),
                        Minutes.instant(row.getInteger(8)),
                        Sql.instant(row, 9),
                        row.getInteger(10) == null ? null : Minutes.instant(row.getInteger(10)),
                        row.getString(11),
                        row.getString(12),
                        MessageColumn.read(row.getString(13))),
                fleet,
                month.toString(),
                from,
                to);
    }

    /// Call it whenever a live fleet gets a policy.
    public void freezes(Policy policy) {
        Map<String, FreezeCalendar.Period> byPart = new LinkedHashMap<>();
        FreezeCalendar.of(policy)
                .periods()
                .forEach(one -> byPart.put(
                        one.freeze().name() + " " + one.start() + " " + one.end() + " "
                                + one.freeze().ring() + " " + one.freeze().reason(),
                        one));
        transaction.write(END_FREEZES, fleet, byPart.keySet().toArray(String[]::new));
        transaction.write(
                "delete from fleet_record where fleet = $1 and kind = 'HOLD' and part <> '' and ended <= began", fleet);
        byPart.forEach((part, one) -> transaction.write(
                ADD_FREEZE,
                fleet,
                one.freeze().name(),
                part,
                one.freeze().ring(),
                one.freeze().reason(),
                (int) one.start(),
                (int) one.end()));
    }

    /// Records which of these machines the rollout now skips.
    public void skips(RolloutId rollout, List<Integer> machines, Remark remark) {
        transaction.write(SKIPS, fleet, rollout.value(), machines.toArray(Integer[]::new), remark.by(), remark.note());
    }

    /// Records the machines that have something to do for a new request.
    void requested(MachineRequest request) {
        MonthlyRecordKind kind =
                switch (request.scope().action()) {
                    case UPDATE -> MonthlyRecordKind.UPDATE_REQUESTED;
                    case RESTART -> MonthlyRecordKind.RESTART_REQUESTED;
                    case UNDO -> MonthlyRecordKind.UNDO_REQUESTED;
                };
        transaction.write(
                ADD_REQUEST,
                fleet,
                kind.name(),
                Objects.requireNonNullElse(request.scope().rollout(), ""),
                request.id(),
                request.parts().stream()
                        .filter(part -> part.state().isOpen())
                        .map(MachineRequest.Part::machine)
                        .toArray(String[]::new),
                Objects.requireNonNullElse(request.remark().by(), ""),
                request.remark().note(),
                (int) request.created(),
                (int) request.expires());
    }

    void requestEnded(String request, String[] machines) {
        transaction.write(END_REQUEST, fleet, request, machines);
    }

    /// @param number what people call the ticket, if that is not its id
    public void ticket(String rollout, String id, @Nullable String number) {
        transaction.write("select keep_record($1, 'TICKET', $2, true, null, $4, $3)", fleet, rollout, id, number);
    }

    /// For an operator's decision after which the rollout runs.
    public void resumed(Rollout rollout, Remark remark) {
        transaction.write(OVERRIDE, fleet, rollout.key().id().value(), rollout.version(), remark.by(), remark.note());
    }

    public void deleteEndedBefore(int minute) {
        transaction.write("delete from fleet_record where fleet = $1 and ended < $2", fleet, minute);
    }
}
