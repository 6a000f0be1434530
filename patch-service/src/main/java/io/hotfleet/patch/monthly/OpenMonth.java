package io.hotfleet.patch.monthly;

import io.hotfleet.assessment.monthly.MonthAssessor;
import io.hotfleet.assessment.monthly.PatchMonth;
import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.fleet.Exposure;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.inventory.ServerStatuses;
import io.hotfleet.patch.planner.store.FleetRecords;
import io.hotfleet.patch.planner.store.MonthExposures;
import io.hotfleet.patch.planner.store.SavedRestarts;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.progress.Exposures;
import io.hotfleet.report.monthly.MonthlyReport;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecord;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecordKind;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A month whose report is not stored yet.
///
/// @param recordedSince when the fleet was upgraded to a version that keeps records; null if it began with one
record OpenMonth(
        LiveTransaction in, PatchMonth period, @Nullable Instant recordedSince) {
    private static final int EXCEPTIONS_MAX = 5_000;
    /// Lets the reports of the month's last hours arrive.
    private static final Duration GRACE = Duration.ofDays(1);
    /// Leaves time to import the CVEs of the months before an upgrade.
    private static final Duration UPGRADE_GRACE = Duration.ofDays(14);

    static OpenMonth of(LiveTransaction in, YearMonth month) {
        Integer since = in.sql()
                .rows("select recorded_since from live_fleet where fleet = $1", in.fleet())
                .iterator()
                .next()
                .getInteger(0);
        return new OpenMonth(in, new PatchMonth(month), since == null ? null : Minutes.instant(since));
    }

    private Instant closesAt() {
        Instant usual = period.end().plus(GRACE);
        return recordedSince == null ? usual : Collections.max(List.of(usual, recordedSince.plus(UPGRADE_GRACE)));
    }

    /// An outdated catalogue would make every result unknown for good.
    boolean isDue() {
        return !Minutes.instant(in.minute()).isBefore(closesAt())
                && in.fleets().plan(in.sql(), in.row()).catalogue().rows().stream()
                        .anyMatch(row -> !row.month().isBefore(period.month()));
    }

    MonthlyReport report() {
        int from = (int) Minutes.of(period.start());
        int end = (int) Minutes.of(period.end());
        Instant to = Minutes.instant(Math.min(end, in.minute()));
        KnownFleet known = in.known();
        FleetPlan plan = known.plan();
        List<MonthlyRecord> records = new FleetRecords(in.sql(), in.fleet()).of(period.month(), from, end);
        List<MonthlyRecord> approvals =
                records.stream().filter(OpenMonth::isApprovalOrTicket).toList();
        // Neither a flapping alert nor a request for many machines may push other decisions out of the list.
        List<MonthlyRecord> exceptions = records.stream()
                .filter(one -> !isApprovalOrTicket(one))
                .sorted(Comparator.comparing(OpenMonth::isAutomaticHold).thenComparing(OpenMonth::isRequest))
                .limit(EXCEPTIONS_MAX)
                .toList();
        MonthAssessor assessor = new MonthAssessor(
                period,
                to,
                plan.catalogue(),
                plan.definition().policy(),
                release -> plan.offerOf(release.product(), release.kb()).isPresent(),
                exceptions);
        List<MonthlyMachine> machines = new ArrayList<>();
        Map<Integer, Exposure> exposures = in.minute() < end
                ? Exposures.of(in.context())
                        .byMachine(
                                known.topology().machines().map(Member::number).toList())
                : new MonthExposures(in.sql(), in.fleet()).of(period.month());
        Map<Integer, ServerStatus> states = in.minute() < end ? ServerStatuses.ofAll(in) : Map.of();
        new MachineLogs(in, known, from, end)
                .forEach(
                        (log, machine) -> machines.add(assessor.add(log, exposures.get(machine), states.get(machine))));
        machines.sort(Comparator.comparing(MonthlyMachine::name, NaturalOrder::compare));
        return new MonthlyReport(
                in.row().id().value(),
                period.month(),
                period.start(),
                to,
                isDue(),
                closesAt(),
                LiveFleetTables.isSimulated(in.sql(), in.fleet()),
                recordedSince != null && recordedSince.isAfter(period.start()) ? recordedSince : null,
                machines,
                approvals,
                exceptions,
                records.size() - approvals.size() - exceptions.size(),
                assessor.cves(),
                new SavedRestarts(in.sql(), in.fleet())
                        .of(plan.catalogue(), period.month(), period.month())
                        .size(),
                TableFindings.of(plan.definition().policy().tables()).leftOut().stream()
                        .filter(name -> in.known().topology().find(name).isEmpty())
                        .toList(),
                new MonthSteps(in).between(from, end),
                MonthOutages.of(in, known.topology(), from, Minutes.of(to)));
    }

    private static boolean isAutomaticHold(MonthlyRecord one) {
        return one.by() == null && one.kind() == MonthlyRecordKind.HOLD;
    }

    private static boolean isRequest(MonthlyRecord one) {
        return switch (one.kind()) {
            case UPDATE_REQUESTED, RESTART_REQUESTED, UNDO_REQUESTED -> true;
            default -> false;
        };
    }

    private static boolean isApprovalOrTicket(MonthlyRecord one) {
        return one.kind() == MonthlyRecordKind.APPROVAL || one.kind() == MonthlyRecordKind.TICKET;
    }
}
