package io.hotfleet.patch.monthly;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.assessment.monthly.PatchMonth;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.DepartedMachines;
import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.planner.store.FleetRecords;
import io.hotfleet.patch.planner.store.MonthExposures;
import io.hotfleet.report.check.CveReport;
import io.hotfleet.report.monthly.MonthlyReport;
import io.hotfleet.report.monthly.MonthlyReport.ReportedMonth;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.Turns;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.vertx.core.buffer.Buffer;
import jakarta.inject.Singleton;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/// Computes reports, and stores each once it is final. The first instance that stores a month wins, and all serve
/// its bytes. All methods block.
@Singleton
@RegisterForReflection(
        targets = {MonthlyReport.class, CveReport.class},
        registerFullHierarchy = true)
final class MonthlyReports {
    private static final Duration WAIT_MAX = Duration.ofMinutes(1);
    private static final String STORE =
            "insert into monthly_report (fleet, month, machines, content) values ($1, $2, $3, $4) on conflict do nothing";

    private static final String STORED_MONTHS = """
            select l.fleet, l.real_ms, l.fleet_ms, l.factor, l.heartbeat_seconds, l.reboot_timeout_seconds,
              f.id, f.started, f.clock, (select count(*) from monthly_report where fleet = f.fleet)
            from live_fleet l join fleet f using (fleet) order by f.id""";

    /// One report is computed at a time, which bounds the heap.
    private final Turns turns = new Turns(1, "Other reports are being computed. Try again later.");

    private final LiveFleets fleets;
    private final ObjectMapper json;

    MonthlyReports(LiveFleets fleets, ObjectMapper json) {
        this.fleets = fleets;
        this.json = json;
    }

    private record Computed(int fleet, MonthlyReport report) {}

    /// From the fleet's first month to its current one.
    List<ReportedMonth> months(FleetId id) {
        return fleets.read(id, in -> {
            Map<String, Integer> closed = new HashMap<>();
            in.sql()
                    .rows("select month, machines from monthly_report where fleet = $1", in.fleet())
                    .forEach(row -> closed.put(row.getString(0), row.getInteger(1)));
            return months(in.row().started(), in.minute())
                    .map(month -> new ReportedMonth(
                            month,
                            closed.containsKey(month.toString()),
                            closed.getOrDefault(month.toString(), in.row().machines())))
                    .toList();
        });
    }

    /// The fleets with a month that has ended and is not stored, found with one statement.
    List<FleetId> fleetsWithEndedMonths() {
        Instant real = fleets.clock().instant();
        return fleets.database().snapshotByKeys(sql -> sql.rows(STORED_MONTHS)).stream()
                .filter(row -> {
                    long minute = LiveFleetTables.fleet(row).minute(real, row.getInteger(8));
                    return months(row.getInteger(7), minute).count() - 1 > row.getLong(9);
                })
                .map(row -> new FleetId(row.getString(6)))
                .toList();
    }

    private static Stream<YearMonth> months(long started, long minute) {
        YearMonth current =
                PatchMonth.at(Minutes.instant(Math.max(started, minute))).month();
        return Stream.iterate(
                PatchMonth.at(Minutes.instant(started)).month(),
                month -> !month.isAfter(current),
                month -> month.plusMonths(1));
    }

    /// The report as gzipped JSON.
    byte[] content(FleetId id, YearMonth month) {
        List<YearMonth> months = months(id).stream().map(ReportedMonth::month).toList();
        if (!months.contains(month)) {
            throw new ProblemException(
                    ProblemType.NOT_FOUND,
                    "Fleet '%s' has no report for %s. Its reports cover %s to %s; each month begins on its Patch Tuesday."
                            .formatted(id, month, months.getFirst(), months.getLast()));
        }
        return fleets.read(id, in -> stored(in, month)).orElseGet(() -> turns.take(WAIT_MAX, () -> compute(id, month)));
    }

    /// Closes the oldest open month if it is due, and returns whether it was.
    boolean closeNext(FleetId id) {
        YearMonth month = months(id).stream()
                .filter(one -> !one.closed())
                .map(ReportedMonth::month)
                .findFirst()
                .orElse(null);
        if (month == null || !fleets.read(id, in -> OpenMonth.of(in, month).isDue())) {
            return false;
        }
        content(id, month);
        return fleets.beside(id, in -> {
            new FleetRecords(in.sql(), in.fleet()).deleteEndedBefore((int) Minutes.of(new PatchMonth(month).start()));
            DepartedMachines.forgetOffers(in.sql(), in.fleet(), (int) Minutes.of(new PatchMonth(month).end()));
            return true;
        });
    }

    private byte[] compute(FleetId id, YearMonth month) {
        Computed computed = fleets.scan(
                id, in -> new Computed(in.fleet(), OpenMonth.of(in, month).report()));
        byte[] content = compressed(computed.report());
        return !computed.report().closed()
                ? content
                : fleets.beside(id, in -> {
                    if (in.fleet() != computed.fleet()) {
                        // Another fleet has taken its name meanwhile.
                        throw new FleetNotFound(id);
                    }
                    in.sql()
                            .write(
                                    STORE,
                                    in.fleet(),
                                    month.toString(),
                                    computed.report().machines().size(),
                                    Buffer.buffer(content));
                    new MonthExposures(in.sql(), in.fleet()).delete(month);
                    return stored(in, month).orElseThrow();
                });
    }

    private static Optional<byte[]> stored(LiveTransaction in, YearMonth month) {
        return in.sql()
                .first(
                        "select content from monthly_report where fleet = $1 and month = $2",
                        row -> row.getBuffer(0).getBytes(),
                        in.fleet(),
                        month.toString());
    }

    private byte[] compressed(MonthlyReport report) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            json.writeValue(out, report);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
