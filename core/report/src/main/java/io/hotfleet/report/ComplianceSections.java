package io.hotfleet.report;

import io.hotfleet.report.ComplianceReport.Line;
import io.hotfleet.report.ComplianceReport.Needed;
import io.hotfleet.report.ComplianceReport.State;
import io.hotfleet.report.ComplianceReport.Suffices;
import io.hotfleet.report.Section.Block;
import io.hotfleet.report.Section.Column;
import io.hotfleet.report.Section.Paragraph;
import io.hotfleet.report.Section.Row;
import io.hotfleet.report.Section.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Compliance in words and tables: the unknown and the missing first.
final class ComplianceSections {
    private ComplianceSections() {}

    static List<String> verdict(ComplianceReport report) {
        int machines = report.machines().size();
        List<String> sentences = new ArrayList<>();
        sentences.add("%s of %s have the newest month's security updates on %s; missing: %s, unknown: %s."
                .formatted(
                        Words.count(count(report, State.SUFFICES)),
                        Words.counted(machines, "machine"),
                        report.at().substring(0, "2025-01-14".length()),
                        Words.count(count(report, State.MISSING)),
                        Words.count(count(report, State.UNKNOWN))));
        report.suffices().forEach((product, needed) -> {
            if (needed.overtaken()) {
                sentences.add(
                        ("The catalogue ends with %s for %s, and a later month has been released by then, so the required"
                                        + " updates are unknown. Update the catalogue with ./hotfleet import FILE.")
                                .formatted(needed.month(), product));
            }
        });
        return sentences;
    }

    static List<Section> outline(ComplianceReport report) {
        return List.of(
                suffices(report),
                machines(report),
                FleetSections.warnings(report.warnings()),
                FleetSections.inputs(report.inputs()));
    }

    private static long count(ComplianceReport report, State state) {
        return report.machines().stream()
                .filter(machine -> machine.state() == state)
                .count();
    }

    private static Section suffices(ComplianceReport report) {
        List<Row> rows = report.suffices().entrySet().stream()
                .map(entry -> row(entry.getKey(), entry.getValue()))
                .toList();
        List<Column> columns = List.of(
                Column.text("Product"), Column.text("Month"), Column.text("Hotpatch"), Column.text("Or cumulative"));
        return Section.of(
                "suffices",
                "What suffices",
                new Paragraph("Either of the two, or anything later: a hotpatched machine shows the lower build."),
                new Table("", columns, rows));
    }

    private static Row row(String product, Needed needed) {
        return Row.of(product, needed.month(), shown(needed.hotpatch()), shown(needed.cumulative()));
    }

    private static String shown(Suffices one) {
        return one == null ? "" : one.build() == null ? one.kb() : one.kb() + " (" + one.build() + ")";
    }

    private static Section machines(ComplianceReport report) {
        List<Line> others = report.machines().stream()
                .filter(machine -> machine.state() != State.SUFFICES)
                .toList();
        if (others.isEmpty()) {
            return Section.of("machines", "Machines", new Paragraph("All machines are compliant."));
        }
        List<Row> rows = others.stream()
                .limit(FleetSections.MACHINES_MAX)
                .map(machine -> Row.of(
                        machine.name(),
                        machine.state().name().toLowerCase(Locale.ROOT),
                        machine.kb() == null ? "" : machine.kb(),
                        machine.build() == null ? "" : machine.build(),
                        machine.why() == null ? "" : machine.why()))
                .toList();
        List<Column> columns = List.of(
                Column.wrapped("Machine"),
                Column.text("Answer"),
                Column.text("KB"),
                Column.text("Build"),
                Column.wrapped("Why"));
        List<Block> blocks = new ArrayList<>();
        if (others.size() > rows.size()) {
            blocks.add(new Paragraph("The first %s of %s; JSON and CSV have all."
                    .formatted(Words.count(rows.size()), Words.count(others.size()))));
        }
        blocks.add(new Table("", columns, rows));
        return new Section("machines", "Machines that lack updates or whose state is unknown", blocks);
    }
}
