package io.hotfleet.simulator.upload;

import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.report.ActualsReport;
import io.hotfleet.report.Chart;
import io.hotfleet.report.CheckReport;
import io.hotfleet.report.ComplianceReport;
import io.hotfleet.report.CveReport;
import io.hotfleet.report.HtmlReport;
import io.hotfleet.report.MonthlyReport;
import io.hotfleet.report.Report;
import io.hotfleet.report.Section;
import io.hotfleet.report.Sentence;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.quarkus.runtime.annotations.RegisterResources;
import org.jspecify.annotations.NullMarked;

/// The report types that Jackson and the templates read by reflection, and the templates themselves, for a native
/// image.
@NullMarked
@RegisterResources(globs = {"report/*", "report/de/*"})
@RegisterForReflection(
        targets = {
            ActualsReport.class,
            Chart.class,
            CheckReport.class,
            ComplianceReport.class,
            HtmlReport.Tile.class,
            Report.class,
            Section.class,
            Sentence.class,
            MonthlyReport.class,
            CveReport.class,
            UpdatePlan.class
        },
        registerFullHierarchy = true)
final class ReportRegistrations {
    private ReportRegistrations() {}
}
