package io.hotfleet.patch.fleet.query;

import io.hotfleet.api.ReportedUpdate;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.message.WindowsError;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.track.TrackColumns;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads a machine's attempts to install updates.
@NullMarked
final class ReportedUpdates {
    private static final String PAGE = """
            select seq, at, outcome, kb, reason, state, install_seconds, down_seconds, on_track, baseline, removed, code,
              coalesce(o.others, '{}') as others, coalesce(o.failed, '{}') as failed, o.errors
            from history h, lateral (
              select array_agg(r.kb order by r.kb) filter (where r.installed) as others,
                array_agg(r.kb order by r.kb) filter (where not r.installed) as failed,
                array_agg(r.detail order by r.kb) filter (where not r.installed) as errors
              from other_result r where r.fleet = $1 and r.machine = $2 and r.seq = h.seq and r.kb is distinct from h.kb) o
            where fleet = $1 and machine = $2 and seq < $3::bigint
              and (outcome = any($4::int[]) or (outcome = $6::int
                and coalesce(code = 'HEALTH_CHECK_FAILED', starts_with(state, $7::text))))
            order by seq desc limit $5""";
    private static final Integer[] ATTEMPTS = Stream.of(
                    Outcome.INSTALLED, Outcome.RESTARTED, Outcome.FAILED, Outcome.DEFERRED)
            .map(Outcome::ordinal)
            .toArray(Integer[]::new);

    private ReportedUpdates() {}

    private static List<ReportedUpdate.OtherError> otherErrors(Row row) {
        String[] kbs = row.getArrayOfStrings("failed");
        String[] errors = row.getArrayOfStrings("errors");
        return IntStream.range(0, kbs.length)
                .filter(i -> errors[i] != null)
                .mapToObj(i -> new ReportedUpdate.OtherError(kbs[i], errors[i], WindowsError.codeIn(errors[i])))
                .toList();
    }

    /// The newest first.
    @SuppressWarnings("EnumOrdinal") // the history stores outcomes by ordinal
    static Page<ReportedUpdate> page(
            Transaction transaction,
            int fleet,
            int machine,
            PageRequest page,
            Function<String, Optional<Release>> releases) {
        List<ReportedUpdate> updates = new ArrayList<>();
        for (Row row : transaction.rows(
                PAGE,
                fleet,
                machine,
                page.below(),
                ATTEMPTS,
                page.fetch(),
                Outcome.PROGRESS.ordinal(),
                ReportMeaning.UNHEALTHY)) {
            updates.add(new ReportedUpdate(
                    row.getInteger(0),
                    Minutes.instant(row.getInteger(1)),
                    Outcome.values()[row.getInteger(2)].name(),
                    row.getString(3),
                    Optional.ofNullable(row.getString(3))
                            .flatMap(releases)
                            .map(Release::kind)
                            .map(Release.Kind::name)
                            .orElse(null),
                    row.getString(4),
                    row.getString(5),
                    row.getInteger(6),
                    row.getInteger(7),
                    new TrackColumns(row.getBoolean(8), row.getString(9))
                            .track()
                            .answer()
                            .name()
                            .toLowerCase(Locale.ROOT),
                    row.getString(10),
                    row.getString("code"),
                    List.of(row.getArrayOfStrings("others")),
                    List.of(row.getArrayOfStrings("failed")),
                    WindowsError.codeIn(row.getString(5)),
                    otherErrors(row)));
        }
        return Page.of(updates, page.limit(), update -> Integer.toString(update.seq()));
    }
}
