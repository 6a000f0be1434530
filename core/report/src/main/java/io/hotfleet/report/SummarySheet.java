package io.hotfleet.report;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.report.XlsxReport.Sheet;
import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.check.CheckSections;
import io.hotfleet.report.check.ComplianceReport;
import io.hotfleet.report.check.ComplianceReport.State;
import io.hotfleet.report.check.ComplianceSections;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.rehearsal.WorkListSection;
import io.hotfleet.report.wording.Words;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The first sheet of a workbook: the result in sentences, and then in figures.
@NullMarked
final class SummarySheet {
    private final List<List<String>> rows = new ArrayList<>();
    private final int machines;

    private SummarySheet(List<String> sentences, int machines) {
        this.machines = machines;
        sentences.forEach(sentence -> rows.add(List.of(sentence)));
    }

    static Sheet of(CheckReport report) {
        Report.Eligibility counts = report.eligibility();
        SummarySheet summary = new SummarySheet(CheckSections.headline(report), report.servers());
        summary.table(tr("Status"), tr("Servers"));
        summary.add(tr("eligible"), counts.eligible());
        summary.add(tr("not eligible"), counts.blocked());
        summary.add(tr("unknown"), counts.unknown());
        summary.add(tr("eligible after the work list"), counts.afterFixes());
        if (!report.workList().isEmpty()) {
            summary.table(tr("Remedy"), tr("Servers"));
            report.workList().forEach(item -> summary.add(WorkListSection.remedy(item.remedy()), item.machines()));
        }
        return summary.sheet(CheckSections.title(report));
    }

    static Sheet of(ComplianceReport report) {
        SummarySheet summary = new SummarySheet(
                ComplianceSections.verdict(report), report.machines().size());
        summary.table(tr("Status"), tr("Machines"));
        summary.add(tr("compliant"), ComplianceSections.count(report, State.SUFFICES));
        summary.add(tr("missing"), ComplianceSections.count(report, State.MISSING));
        summary.add(tr("unknown"), ComplianceSections.count(report, State.UNKNOWN));
        return summary.sheet(ComplianceSections.title(report));
    }

    private void table(String subject, String counted) {
        rows.add(List.of());
        rows.add(List.of(subject, counted));
    }

    private void add(String label, long count) {
        rows.add(List.of(label, Long.toString(count), machines == 0 ? "" : Words.percent(count, machines)));
    }

    private Sheet sheet(String title) {
        return new Sheet(tr("Summary"), List.of(title), List.of(48), rows.stream());
    }
}
