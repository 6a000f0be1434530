package io.hotfleet.report.check;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Remedy;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.report.check.CheckReport.MachineLine;
import io.hotfleet.report.rehearsal.Caveats;
import io.hotfleet.report.rehearsal.FleetSections;
import io.hotfleet.report.rehearsal.Report.Eligibility;
import io.hotfleet.report.rehearsal.Report.WorkItem;
import io.hotfleet.report.rehearsal.WorkListSection;
import io.hotfleet.report.section.RingColumn;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Paragraph;
import io.hotfleet.report.section.Section.Row;
import io.hotfleet.report.section.Section.Table;
import io.hotfleet.report.section.WarningDigest;
import io.hotfleet.report.wording.CatalogueEnd;
import io.hotfleet.report.wording.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The result of `check` in words and tables.
@NullMarked
public final class CheckSections {
    /// The most machines in a table of a page.
    public static final int PAGE_ROWS_MAX = 5_000;

    private static final int SCREEN_GATES_MAX = 6;

    private CheckSections() {}

    public static String title(CheckReport report) {
        return tr("Check of %s, %s", report.fleet(), Words.asOf(report.at()));
    }

    public static List<String> headline(CheckReport report) {
        if (report.servers() == 0) {
            return List.of(tr("The fleet has no servers: there is nothing to check."));
        }
        Eligibility eligibility = report.eligibility();
        List<String> sentences = new ArrayList<>();
        CatalogueEnd.behind(report.catalogueEnds(), Instant.parse(report.at())).ifPresent(sentences::add);
        sentences.addFirst(eligible(report) + afterFixes(report));
        Caveats.unknown(eligibility, report.servers()).ifPresent(sentences::add);
        Caveats.assumed(eligibility, report.servers()).ifPresent(sentences::add);
        int excluded = report.leftOut().size() + withOtherSystems(report);
        if (excluded > 0) {
            sentences.add(tr("Excluded from these counts: %s. The warnings give the reasons.", Words.count(excluded)));
        }
        Caveats.nodesDown(eligibility).ifPresent(sentences::add);
        return sentences;
    }

    /// The warnings list these machines as excluded too, but `leftOut` has only those that may need Windows updates.
    private static int withOtherSystems(CheckReport report) {
        return report.diagnostics().stream()
                .filter(diagnostic -> diagnostic.code() == DiagnosticCode.NOT_WINDOWS)
                .mapToInt(diagnostic -> diagnostic.machines().size())
                .sum();
    }

    /// What follows the headline on a terminal.
    public static List<Section> firstScreen(CheckReport report) {
        Section gates = gates(report);
        List<Section> sections = new ArrayList<>(List.of(
                hasManyGates(report)
                        ? new Section(gates.id(), gates.title(), gates.blocks().subList(0, 1))
                        : gates,
                WorkListSection.summary(report.workList()),
                WarningDigest.of(report.warnings(), report.diagnostics()).section()));
        if (report.servers() > 0) {
            sections.add(Section.of("next", tr("Next step"), new Paragraph(next(report))));
        }
        return sections;
    }

    public static List<Section> details(CheckReport report) {
        List<Section> sections = new ArrayList<>();
        if (hasManyGates(report)) {
            sections.add(Section.of(
                    "gates", tr("Failing gates"), gates(report).blocks().getLast()));
        }
        WorkListSection.details(report.workList()).ifPresent(sections::add);
        sections.add(FleetSections.warnings(report.warnings(), report.diagnostics()));
        sections.add(FleetSections.inputs(report.inputs(), report.inputMessages()));
        return WarningDigest.of(report.warnings(), report.diagnostics()).inDetails(sections);
    }

    private static boolean hasManyGates(CheckReport report) {
        return report.eligibility().byGate().size() > SCREEN_GATES_MAX;
    }

    private static String next(CheckReport report) {
        return WorkListSection.needed(report.workList()).stream()
                .filter(item -> !WorkListSection.isUpgrade(item))
                .findFirst()
                .map(item ->
                        tr("%s, then check again. The details have the steps.", WorkListSection.remedy(item.remedy())))
                .orElseGet(() ->
                        tr("See what the next twelve months bring with hotfleet rehearse --next and the same files."));
    }

    private static Section gates(CheckReport report) {
        return FleetSections.gates(report.eligibility(), report.servers(), report.workList());
    }

    private static List<Section> outline(CheckReport report) {
        return List.of(
                gates(report),
                WorkListSection.of(report.workList()),
                FleetSections.warnings(report.warnings(), report.diagnostics()),
                FleetSections.inputs(report.inputs(), report.inputMessages()));
    }

    /// A page has room to name the machines, too.
    public static List<Section> pageOutline(CheckReport report) {
        List<Row> rows = report.machines().stream()
                .sorted(Comparator.comparing(machine -> machine.status().equals("ELIGIBLE")))
                .limit(PAGE_ROWS_MAX)
                .map(machine -> new Row(pageCells(machine), false))
                .toList();
        Table table = new Table("", titles(report).stream().map(Column::wrapped).toList(), rows);
        Section machines = rows.size() == report.machines().size()
                ? Section.of("servers", tr("Servers"), table)
                : Section.of("servers", tr("Servers"), firstOf(rows.size(), report.servers()), table);
        List<Section> sections = new ArrayList<>(outline(report));
        sections.add(2, machines);
        return sections;
    }

    public static Paragraph firstOf(int shown, int all) {
        return new Paragraph(tr(
                "The first %s of %s; --csv, --xlsx and --json list all of them.",
                Words.count(shown), Words.count(all)));
    }

    public static List<String> titles(CheckReport report) {
        return RingColumn.after(
                List.of(
                        tr("Server"),
                        tr("Cluster"),
                        tr("Product"),
                        tr("Build"),
                        tr("Status"),
                        tr("Gates not passed"),
                        tr("Remedies")),
                report.hasRings() ? tr("Ring") : null);
    }

    /// With every gate and remedy, for the workbook.
    public static List<String> cells(MachineLine machine) {
        return cells(
                machine,
                FleetSections.status(machine.status()),
                String.join(", ", machine.gates()),
                machine.remedies());
    }

    private static List<String> pageCells(MachineLine machine) {
        return cells(
                machine,
                FleetSections.status(machine.status(), machine.remedies()),
                FleetSections.gatesNotPassed(machine.gates(), machine.remedies()),
                WorkListSection.needsUpgrade(machine.remedies())
                        ? List.of(Remedy.UPGRADE_TO_SERVER_2025.name())
                        : machine.remedies());
    }

    private static List<String> cells(MachineLine machine, String status, String gates, List<String> remedies) {
        return RingColumn.after(
                List.of(
                        machine.name(),
                        Objects.toString(machine.cluster(), ""),
                        machine.product(),
                        Objects.toString(machine.build(), ""),
                        status,
                        gates,
                        remedies.stream().map(WorkListSection::remedy).collect(Collectors.joining("; "))),
                TableFindings.label(machine.patchGroup(), machine.ring()));
    }

    private static String eligible(CheckReport report) {
        int eligible = report.eligibility().eligible();
        String day = report.at().substring(0, "2025-01-14".length());
        String servers = Words.count(report.servers());
        if (report.servers() == 1) {
            return eligible == 1
                    ? tr("The server can be hotpatched on %s.", day)
                    : report.eligibility().unknown() == 1
                            ? tr("It is unknown whether the server can be hotpatched on %s.", day)
                            : tr("The server cannot be hotpatched on %s.", day);
        }
        if (eligible == report.servers()) {
            return tr("All %s servers can be hotpatched on %s.", servers, day);
        }
        if (eligible == 0 && report.eligibility().unknown() > 0) {
            return tr("None of the %s servers is known to be ready for hotpatching on %s.", servers, day);
        }
        return eligible == 0
                ? tr("None of the %s servers can be hotpatched on %s.", servers, day)
                : tr("%s of %s servers can be hotpatched on %s.", Words.count(eligible), servers, day);
    }

    /// The work list shows which remedies need a restart, but not which machines need several of them.
    private static String afterFixes(CheckReport report) {
        int gained = report.eligibility().afterFixes() - report.eligibility().eligible();
        if (gained == 0) {
            return "";
        }
        List<WorkItem> work = WorkListSection.needed(report.workList());
        String who = report.servers() == 1
                ? tr("It can be after the work listed below")
                : report.eligibility().eligible() == 0
                        ? tr("%s of them can be after the work listed below", Words.count(gained))
                        : tr("Another %s can be after the work listed below", Words.count(gained));
        String how;
        if (work.stream().allMatch(WorkItem::restart)) {
            how = tr("which needs a restart");
        } else if (work.stream().anyMatch(WorkItem::restart)) {
            how = tr("some of which needs a restart");
        } else if (work.stream().anyMatch(item -> item.remedy().equals(Remedy.WAIT_FOR_BASELINE.name()))) {
            how = tr("which includes waiting for the next baseline and its restart");
        } else {
            how = tr("which needs no restart");
        }
        return " " + who + ", " + how + ".";
    }
}
