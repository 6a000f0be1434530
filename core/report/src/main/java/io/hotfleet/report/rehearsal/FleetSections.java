package io.hotfleet.report.rehearsal;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.message.Message;
import io.hotfleet.report.rehearsal.Report.Eligibility;
import io.hotfleet.report.rehearsal.Report.MachineLine;
import io.hotfleet.report.section.RingColumn;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Block;
import io.hotfleet.report.section.Section.Bullets;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Paragraph;
import io.hotfleet.report.section.Section.Row;
import io.hotfleet.report.section.Section.Table;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Sentence;
import io.hotfleet.report.wording.UnknownGate;
import io.hotfleet.report.wording.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What is known of the fleet itself: gates, work list, machines, warnings, assumptions.
public final class FleetSections {
    public static final int MACHINES_MAX = 200;
    private static final int INPUTS_MAX = 50;

    private FleetSections() {}

    public static Section gates(Eligibility eligibility, int servers, List<Report.WorkItem> work) {
        int older = WorkListSection.cumulativeOnly(work);
        Paragraph counts = new Paragraph(tr(
                        "Eligible: %s of %s. Not eligible: %s. Unknown: %s.",
                        Words.count(eligibility.eligible()),
                        Words.counted(servers, "server"),
                        Words.count(eligibility.blocked() - older),
                        Words.count(eligibility.unknown()))
                + (older == 0 ? "" : " " + tr("Windows version without hotpatches: %s.", Words.count(older))));
        Section section = Section.of("gates", tr("Eligibility"), counts);
        if (eligibility.byGate().isEmpty()) {
            return section;
        }
        List<Row> rows = new ArrayList<>();
        eligibility.byGate().forEach((gate, count) -> {
            int unknown = eligibility.unknownByGate().getOrDefault(gate, 0);
            if (count > unknown) {
                rows.add(Row.of(gate, Words.gate(gate), Words.count(count - unknown)));
            }
            if (unknown > 0) {
                rows.add(Row.of(gate, UnknownGate.words(gate), Words.count(unknown)));
            }
        });
        List<Column> columns =
                List.of(Column.text(tr("Gate")), Column.wrapped(tr("Meaning")), Column.number(tr("Servers")));
        String caption = tr("Each server is counted once, under its first failing gate or else its first unknown one.");
        return section.with(List.of(new Table(caption, columns, rows)));
    }

    /// Machines that need attention first.
    static Section machines(List<MachineLine> machines) {
        boolean rings = machines.stream().anyMatch(machine -> machine.ring() != null);
        List<Column> columns = RingColumn.after(
                List.of(
                        Column.wrapped(tr("Server")),
                        Column.wrapped(tr("Cluster")),
                        Column.text(tr("Product")),
                        Column.text(tr("Status")),
                        Column.wrapped(tr("Gates not passed")),
                        Column.number(tr("Restarts"))),
                rings ? Column.text(tr("Ring")) : null);
        List<Row> rows = machines.stream()
                .sorted(Comparator.comparing(machine -> machine.status().equals("ELIGIBLE")))
                .limit(MACHINES_MAX)
                .map(machine -> new Row(
                        RingColumn.after(
                                List.of(
                                        machine.name(),
                                        machine.cluster() == null ? "" : machine.cluster(),
                                        machine.product(),
                                        status(machine.status(), machine.remedies()),
                                        gatesNotPassed(machine.gates(), machine.remedies()),
                                        StrategySections.triple(machine.restarts())),
                                TableFindings.label(machine.patchGroup(), machine.ring())),
                        false))
                .toList();
        Section section = Section.of("servers", tr("Servers"), new Paragraph(tr(StrategySections.TRIPLE)));
        List<Block> blocks = new ArrayList<>();
        if (machines.size() > MACHINES_MAX) {
            blocks.add(new Paragraph(tr(
                    "Showing %s of %s servers, starting with those that cannot be hotpatched. The JSON "
                            + "report lists all of them.",
                    MACHINES_MAX, Words.count(machines.size()))));
        }
        blocks.add(new Table("", columns, rows));
        return section.with(blocks);
    }

    public static String status(String status, List<String> remedies) {
        return WorkListSection.needsUpgrade(remedies) ? tr("cumulative only") : status(status);
    }

    /// The word "blocked" is reserved for updates.
    public static String status(String status) {
        return status.equals("BLOCKED") ? tr("not eligible") : tr(status.toLowerCase(Locale.ROOT));
    }

    /// The other gates do not matter while the Windows version cannot hotpatch.
    public static String gatesNotPassed(List<String> gates, List<String> remedies) {
        return WorkListSection.needsUpgrade(remedies) ? Gate.EDITION.name() : String.join(", ", gates);
    }

    public static Section warnings(List<String> english, List<Diagnostic> diagnostics) {
        List<Sentence> warnings = Language.warningSentences(english, diagnostics);
        return Section.of(
                "warnings", tr("Warnings"), warnings.isEmpty() ? new Paragraph(tr("None.")) : new Bullets(warnings));
    }

    /// A verdict, preceded by the warnings that outweigh it.
    public static List<String> alerted(List<Diagnostic> diagnostics, List<String> verdict) {
        return Stream.concat(diagnostics.stream().filter(Diagnostic::comesFirst).map(Language::text), verdict.stream())
                .toList();
    }

    /// Every file, so that none is passed over in silence.
    public static Section inputs(List<String> inputs, List<Message> messages) {
        List<String> shown = IntStream.range(0, Math.min(inputs.size(), INPUTS_MAX))
                .mapToObj(i -> Language.trStored(inputs.get(i), i < messages.size() ? messages.get(i) : null))
                .toList();
        Section section = Section.of("inputs", tr("Input files"), Bullets.of(shown));
        int more = inputs.size() - shown.size();
        return more == 0
                ? section
                : section.with(List.of(new Paragraph(
                        tr("Not listed: %s. The JSON report has a line for each file.", Words.counted(more, "file")))));
    }

    static Section assumptions(Map<String, Object> assumptions) {
        List<Row> rows = assumptions.entrySet().stream()
                .map(assumption -> Row.of(assumption.getKey(), value(assumption.getValue())))
                .toList();
        return Section.of(
                "assumptions",
                tr("Assumptions"),
                new Paragraph(tr("These values are assumed, not measured. A duration is the median of a random "
                        + "distribution unless it is marked as fixed. You can change them under assumptions in "
                        + "the fleet file.")),
                new Table("", List.of(Column.text(tr("Assumption")), Column.wrapped(tr("Value"))), rows));
    }

    private static String value(Object value) {
        if (value instanceof Map<?, ?> parts) {
            List<String> texts = new ArrayList<>();
            parts.forEach((key, part) -> texts.add(key + " " + value(part)));
            return String.join(", ", texts);
        }
        return String.valueOf(value);
    }
}
