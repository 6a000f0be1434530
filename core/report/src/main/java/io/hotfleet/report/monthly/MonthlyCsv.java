package io.hotfleet.report.monthly;

import io.hotfleet.report.monthly.MonthlyReport.MonthlyEvent;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyEventKind;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyExposure;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMissing;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecord;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyRecordKind;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyStep;
import io.hotfleet.report.section.CsvField;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One row for each machine, which lists its steps and repeats the approvals and exceptions that concern it.
@NullMarked
final class MonthlyCsv {
    private static final String HEADER =
            "month,final,name,cluster,ring,product,state,kb,confirmed,patchedAt,daysExposed,atMost,due,late,restarts,installed,"
                    + "missing,missingSince,missingOutOfBand,missingOthers,searched,cvesClosed,approvers,references,tickets,exceptions,joined,left,otherDaysExposed,overdue,lapseMinutes,patchGroup,cause,reason,steps\r\n";

    private MonthlyCsv() {}

    static String render(MonthlyReport report) {
        List<String> exceptions =
                report.exceptions().stream().map(MonthlyCsv::exception).toList();
        Map<String, List<MonthlyStep>> steps =
                report.steps().stream().collect(Collectors.groupingBy(MonthlyStep::machine));
        StringBuilder csv = new StringBuilder(HEADER);
        for (MonthlyMachine one : report.machines()) {
            MonthlyExposure exposure = one.exposure();
            MonthlyMissing missing = one.missing();
            csv.append(Stream.<@Nullable Object>of(
                            report.month(),
                            report.closed(),
                            one.name(),
                            one.cluster(),
                            one.ring(),
                            one.product(),
                            one.state(),
                            one.kb(),
                            one.confirmed(),
                            exposure.patchedAt(),
                            exposure.days(),
                            exposure.atMost(),
                            exposure.due(),
                            exposure.late(),
                            one.restarts(),
                            joined(one.events().stream()
                                    .filter(event -> event.kind() == MonthlyEventKind.INSTALLED)
                                    .map(MonthlyEvent::kb)),
                            joined(missing.windows().stream()),
                            missing.since(),
                            joined(missing.outOfBand().stream()),
                            joined(missing.others().stream()),
                            missing.searched(),
                            one.cvesClosed(),
                            joined(records(report, one, MonthlyRecordKind.APPROVAL)
                                    .map(MonthlyTable::by)),
                            joined(records(report, one, MonthlyRecordKind.APPROVAL)
                                    .map(approval -> approval.text()
                                            + (approval.ended() == null ? "" : " (until " + approval.ended() + ")"))),
                            joined(records(report, one, MonthlyRecordKind.TICKET)
                                    .map(MonthlyRecord::text)),
                            joined(one.exceptions().stream().map(number -> exceptions.get(number - 1))),
                            one.joined(),
                            one.left(),
                            exposure.otherDays(),
                            joined(exposure.overdue().stream()),
                            exposure.lapseMinutes(),
                            one.patchGroup(),
                            one.cause() == null ? null : one.cause().cause(),
                            one.cause() == null ? null : one.cause().reason().text(),
                            joined(steps.getOrDefault(one.name(), List.of()).stream()
                                    .map(MonthlyCsv::step)))
                    .map(value -> CsvField.of(Objects.toString(value, "")))
                    .collect(Collectors.joining(",", "", "\r\n")));
        }
        return csv.toString();
    }

    private static String step(MonthlyStep step) {
        String undone = step.undone() == null ? "" : ", cleaned up at " + step.undone();
        return "%s%s %s at %s%s%s"
                .formatted(
                        step.step(),
                        step.kb() == null ? "" : " for " + step.kb(),
                        step.result(),
                        step.at(),
                        step.owed() ? ", clean-up owed" : undone,
                        step.note().isEmpty() ? "" : ": " + step.note());
    }

    private static String exception(MonthlyRecord one) {
        return "%s by %s from %s until %s%s"
                .formatted(
                        MonthlyTable.name(one),
                        MonthlyTable.by(one),
                        one.since(),
                        Objects.toString(one.ended() == null ? one.until() : one.ended(), "further notice"),
                        one.text() == null ? "" : ": " + one.text());
    }

    private static Stream<MonthlyRecord> records(MonthlyReport report, MonthlyMachine machine, MonthlyRecordKind kind) {
        return report.approvals().stream().filter(one -> one.kind() == kind && one.concerns(machine.product()));
    }

    private static String joined(Stream<?> values) {
        return values.map(String::valueOf).collect(Collectors.joining("; "));
    }
}
