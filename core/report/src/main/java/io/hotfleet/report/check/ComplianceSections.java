package io.hotfleet.report.check;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.message.CheckText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.report.check.ComplianceReport.Line;
import io.hotfleet.report.check.ComplianceReport.Needed;
import io.hotfleet.report.check.ComplianceReport.State;
import io.hotfleet.report.check.ComplianceReport.Suffices;
import io.hotfleet.report.rehearsal.FleetSections;
import io.hotfleet.report.section.RingColumn;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Paragraph;
import io.hotfleet.report.section.Section.Row;
import io.hotfleet.report.section.Section.Table;
import io.hotfleet.report.section.WarningDigest;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// Compliance in words and tables: the unknown and the missing first.
public final class ComplianceSections {
    private static final int SCREEN_ROWS_MAX = 10;
    private static final int NAMES_MAX = 3;

    private ComplianceSections() {}

    public static String title(ComplianceReport report) {
        return tr("Compliance of %s, %s", report.fleet(), Words.asOf(report.at()));
    }

    public static List<String> verdict(ComplianceReport report) {
        List<String> sentences = new ArrayList<>();
        report.suffices().forEach((product, needed) -> {
            if (needed.overtaken()) {
                sentences.add(tr(
                        "The catalogue ends with %s for %s, and a later month has been released by then, so the required"
                                + " updates are unknown. Update the catalogue with hotfleet import --online.",
                        needed.month(), product));
            }
        });
        long compliant = count(report, State.SUFFICES);
        sentences.add(tr(
                compliant == 1 || report.machines().size() == 1
                        ? "%s of %s has the newest month's security updates on %s; missing: %s, unknown: %s."
                        : "%s of %s have the newest month's security updates on %s; missing: %s, unknown: %s.",
                Words.count(compliant),
                Words.counted(report.machines().size(), "machine"),
                report.at().substring(0, "2025-01-14".length()),
                Words.count(count(report, State.MISSING)),
                Words.count(count(report, State.UNKNOWN))));
        return sentences;
    }

    /// What follows the verdict on a terminal: everything, unless the list of machines is long.
    public static List<Section> firstScreen(ComplianceReport report) {
        return isShort(report)
                ? outline(report, notCompliant(report))
                : List.of(
                        suffices(report),
                        reasons(report),
                        WarningDigest.of(report.warnings(), report.diagnostics())
                                .section());
    }

    public static List<Section> details(ComplianceReport report) {
        return isShort(report)
                ? List.of()
                : WarningDigest.of(report.warnings(), report.diagnostics())
                        .inDetails(List.of(
                                notCompliant(report),
                                FleetSections.warnings(report.warnings(), report.diagnostics()),
                                FleetSections.inputs(report.inputs(), report.inputMessages())));
    }

    private static boolean isShort(ComplianceReport report) {
        return report.machines().size() - count(report, State.SUFFICES) <= SCREEN_ROWS_MAX;
    }

    /// One row for the machines that have the same reason: missing before unknown, and then the most frequent first.
    private static Section reasons(ComplianceReport report) {
        List<Row> rows = report.machines().stream()
                .filter(machine -> machine.state() != State.SUFFICES)
                .collect(Collectors.groupingBy(
                        machine -> List.of(machine.state(), reason(report, machine)),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparing(
                                (List<Line> alike) -> alike.getFirst().state() != State.MISSING)
                        .thenComparing(alike -> -alike.size()))
                .map(alike -> Row.of(
                        state(alike.getFirst()),
                        Words.count(alike.size()),
                        Words.names(alike.stream().map(Line::name).toList(), NAMES_MAX),
                        reason(report, alike.getFirst())))
                .toList();
        Table table = new Table(
                "",
                List.of(
                        Column.text(tr("Status")),
                        Column.number(tr("Machines")),
                        Column.wrapped(tr("Names")),
                        Column.wrapped(tr("Reason"))),
                rows.stream().limit(SCREEN_ROWS_MAX).toList());
        return machines(tr("Why machines are not compliant"), table, rows.size());
    }

    /// A page has room for the compliant machines, too.
    public static List<Section> pageOutline(ComplianceReport report) {
        List<Row> rows = report.machines().stream()
                .sorted(Comparator.comparing(machine -> machine.state() == State.SUFFICES))
                .limit(CheckSections.PAGE_ROWS_MAX)
                .map(machine -> new Row(cells(report, machine), false))
                .toList();
        Table table = new Table("", titles(report).stream().map(Column::wrapped).toList(), rows);
        return outline(report, machines(tr("Machines"), table, report.machines().size()));
    }

    private static List<Section> outline(ComplianceReport report, Section machines) {
        return List.of(
                suffices(report),
                machines,
                FleetSections.warnings(report.warnings(), report.diagnostics()),
                FleetSections.inputs(report.inputs(), report.inputMessages()));
    }

    public static List<String> titles(ComplianceReport report) {
        return RingColumn.after(
                List.of(tr("Machine"), tr("Cluster"), tr("Product"), tr("Status"), tr("KB"), tr("Build"), tr("Reason")),
                report.hasRings() ? tr("Ring") : null);
    }

    public static List<String> cells(ComplianceReport report, Line machine) {
        return RingColumn.after(
                List.of(
                        machine.name(),
                        Objects.toString(machine.cluster(), ""),
                        Objects.toString(machine.product(), ""),
                        state(machine),
                        Objects.toString(machine.kb(), ""),
                        build(machine),
                        reason(report, machine)),
                report.hasRings()
                        ? Objects.toString(TableFindings.label(machine.patchGroup(), machine.ring()), "")
                        : null);
    }

    public static List<String> requiredTitles() {
        return List.of(tr("Product"), tr("Month"), tr("Hotpatch"), tr("Cumulative update"));
    }

    public static List<List<String>> required(ComplianceReport report) {
        return report.suffices().entrySet().stream()
                .map(entry -> required(entry.getKey(), entry.getValue()))
                .toList();
    }

    public static long count(ComplianceReport report, State state) {
        return report.machines().stream()
                .filter(machine -> machine.state() == state)
                .count();
    }

    private static Section suffices(ComplianceReport report) {
        return Section.of(
                "suffices",
                tr("Required updates"),
                new Paragraph(tr("A machine is compliant with either update, or with a later one. A hotpatched machine"
                        + " has the lower build number.")),
                new Table(
                        "",
                        requiredTitles().stream().map(Column::text).toList(),
                        required(report).stream()
                                .map(cells -> new Row(cells, false))
                                .toList()));
    }

    private static List<String> required(String product, Needed needed) {
        return List.of(product, needed.month(), shown(needed.hotpatch()), shown(needed.cumulative()));
    }

    private static String shown(Suffices one) {
        return one == null ? "" : one.build() == null ? one.kb() : one.kb() + " (" + one.build() + ")";
    }

    private static String state(Line machine) {
        return switch (machine.state()) {
            case SUFFICES -> tr("compliant");
            case MISSING -> tr("missing");
            case UNKNOWN -> tr("unknown");
        };
    }

    private static String reason(ComplianceReport report, Line machine) {
        if (machine.exclusion() != null) {
            return Language.text(machine.exclusion());
        }
        if (machine.why() != null) {
            return Language.text(Message.beside(machine.why(), machine.message()));
        }
        Needed needed =
                machine.state() == State.UNKNOWN ? null : report.suffices().get(machine.product());
        return needed == null
                ? ""
                : Language.text((machine.state() == State.SUFFICES ? CheckText.HAS_MONTH : CheckText.LACKS_MONTH)
                        .of(needed.month()));
    }

    private static Section notCompliant(ComplianceReport report) {
        List<Line> others = report.machines().stream()
                .filter(machine -> machine.state() != State.SUFFICES)
                .toList();
        if (others.isEmpty()) {
            return Section.of("machines", tr("Machines"), new Paragraph(tr("All machines are compliant.")));
        }
        List<Row> rows = others.stream()
                .limit(FleetSections.MACHINES_MAX)
                .map(machine -> Row.of(
                        machine.name(),
                        state(machine),
                        Objects.toString(machine.kb(), ""),
                        build(machine),
                        reason(report, machine)))
                .toList();
        List<Column> columns = List.of(
                Column.wrapped(tr("Machine")),
                Column.text(tr("Status")),
                Column.text(tr("KB")),
                Column.text(tr("Build")),
                Column.wrapped(tr("Reason")));
        return machines(
                tr("Machines that lack updates or whose state is unknown"),
                new Table("", columns, rows),
                others.size());
    }

    private static Section machines(String title, Table table, int all) {
        int shown = table.rows().size();
        return shown == all
                ? Section.of("machines", title, table)
                : Section.of("machines", title, CheckSections.firstOf(shown, all), table);
    }

    /// The build of a listed KB is not shown in its place, because a restart may still be pending.
    private static String build(Line machine) {
        return machine.build() == null ? tr("not listed") : machine.build();
    }
}
