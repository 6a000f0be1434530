package io.hotfleet.report.rehearsal;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.report.section.LateWords;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Paragraph;
import io.hotfleet.report.section.Section.Row;
import io.hotfleet.report.section.Section.Table;
import io.hotfleet.report.section.WarningDigest;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/// Everything below the verdict, in the order in which it is read: one outline for text and page.
public final class Outline {
    private Outline() {}

    public static List<Section> of(Report report) {
        List<Section> sections = new ArrayList<>();
        if (report.servers() > 0) {
            sections.addAll(figures(report));
        }
        sections.add(FleetSections.warnings(report.warnings(), report.diagnostics()));
        sections.add(FleetSections.inputs(report.inputs(), report.inputMessages()));
        sections.add(FleetSections.assumptions(report.assumptions()));
        sections.add(origin(report));
        return sections;
    }

    /// What follows the headline on a terminal.
    public static List<Section> firstScreen(Report report) {
        List<Section> sections = new ArrayList<>();
        if (report.servers() > 0) {
            new FirstPage(report).text().ifPresent(sections::add);
        }
        sections.add(warnings(report).section());
        if (report.servers() > 0) {
            sections.add(Section.of("next", tr("Next step"), new Paragraph(new FirstPage(report).recommendation())));
        }
        return sections;
    }

    /// The sections of [#of] that add something to the first screen.
    public static List<Section> details(Report report) {
        return warnings(report).inDetails(of(report));
    }

    private static WarningDigest warnings(Report report) {
        return WarningDigest.afterAlerts(report.warnings(), report.diagnostics());
    }

    private static List<Section> figures(Report report) {
        List<Section> sections = new ArrayList<>(List.of(
                StrategySections.strategies(report.strategies()),
                StrategySections.savings(report),
                FleetSections.gates(report.eligibility(), report.servers(), report.workList()),
                WorkListSection.of(report.workList()),
                StrategySections.clusters(report.clustersInDetail())));
        if (!report.groupsInDetail().isEmpty()) {
            sections.add(StrategySections.groups(report.groupsInDetail()));
        }
        LateWords.section(report.late(), ZoneOffset.UTC).ifPresent(sections::add);
        sections.add(MonthSections.knowledge(report));
        sections.add(MonthSections.months(report));
        if (!MonthSections.forecastMonths(report).isEmpty()) {
            sections.add(MonthSections.forecast(report));
        }
        sections.add(MonthSections.costs(report));
        if (DotNetSection.isCounted(report)) {
            sections.add(DotNetSection.of(report.dotNet()));
        }
        sections.add(StrategySections.otherRestarts(report.otherRestarts(), DotNetSection.isCounted(report)));
        if (report.machinesInDetail() != null) {
            sections.add(FleetSections.machines(report.machinesInDetail()));
        }
        return sections;
    }

    private static Section origin(Report report) {
        return Section.of(
                "origin",
                tr("Reproducing this report"),
                new Paragraph(tr("The same fleet, period, seed and catalogue give the same report, byte for byte.")),
                new Table(
                        "",
                        List.of(Column.text(tr("Input")), Column.wrapped(tr("Value"))),
                        List.of(
                                Row.of(tr("Fleet"), report.fleet()),
                                Row.of(tr("Period"), tr("%s to %s inclusive, UTC", report.from(), report.to())),
                                Row.of(tr("Seed"), String.valueOf(report.seed())),
                                Row.of(tr("Price plan"), report.pricePlan()),
                                Row.of(tr("Catalogue"), report.catalogue()),
                                Row.of(tr("History digest"), report.digest()))));
    }
}
