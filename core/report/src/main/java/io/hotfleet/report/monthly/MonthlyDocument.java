package io.hotfleet.report.monthly;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.report.Document;
import io.hotfleet.report.Format;
import io.hotfleet.report.HtmlReport;
import io.hotfleet.report.JsonReport;
import io.hotfleet.report.TextReport;
import io.hotfleet.report.XlsxReport;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyMachine;
import io.hotfleet.report.rehearsal.FirstPage.Tile;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A [MonthlyReport] as text, HTML, a workbook, CSV and JSON, and as the content of the console's page.
@NullMarked
public final class MonthlyDocument {
    private static final int SCREEN_ROWS_MAX = 200;

    private final MonthlyReport report;
    private final MonthlySummary summary;

    private MonthlyDocument(MonthlyReport report, ZoneId zone) {
        this.report = report;
        this.summary = new MonthlySummary(report, zone);
    }

    public record View(List<String> verdict, List<Tile> tiles, Part unprotected, List<Part> parts) {}

    public record Part(String title, String caption, List<Cell> titles, List<List<Cell>> rows) {}

    /// @param time set if the text is one, so that a browser can show it in its own zone
    /// @param servers set if the text names some, so that a page can link to them
    public record Cell(
            String text,
            boolean figure,
            @Nullable Instant time,
            @Nullable Names servers) {}

    /// @param more whether further servers are left out
    public record Names(List<String> names, boolean more) {
        String text() {
            return String.join(", ", names) + (more ? ", …" : "");
        }
    }

    /// @param pageRowsMax of each table in HTML
    public static Document of(MonthlyReport report, Language language, ZoneId zone, int pageRowsMax) {
        MonthlyDocument document = new MonthlyDocument(report, zone);
        return new Document(
                Map.of(
                        Format.JSON, () -> JsonReport.bytes(report),
                        Format.CSV, () -> MonthlyCsv.render(report).getBytes(StandardCharsets.UTF_8),
                        Format.TEXT, () -> language.render(document::text).getBytes(StandardCharsets.UTF_8),
                        Format.HTML,
                                () -> language.render(() -> document.page(pageRowsMax))
                                        .getBytes(StandardCharsets.UTF_8),
                        Format.XLSX, () -> language.render(document::workbook)),
                List.of());
    }

    /// @param machines those to list
    public static View view(MonthlyReport report, List<MonthlyMachine> machines, Language language, ZoneId zone) {
        MonthlyDocument document = new MonthlyDocument(report, zone);
        return language.render(() -> new View(
                document.summary.verdict(),
                document.summary.tiles(),
                document.part(MonthlyTable.unprotectedByState(machines, zone)),
                document.tables(machines, MonthlyTable.Reader.CONSOLE)
                        .map(document::part)
                        .toList()));
    }

    private Stream<MonthlyTable> tables(List<MonthlyMachine> machines) {
        return tables(machines, MonthlyTable.Reader.AUDITOR);
    }

    private Stream<MonthlyTable> tables(List<MonthlyMachine> machines, MonthlyTable.Reader reader) {
        return Stream.concat(
                Stream.of(
                        MonthlyTable.approvals(report),
                        MonthlyTable.exceptions(report),
                        MonthlyTable.servers(report, machines, reader)),
                Stream.of(
                                MonthlyTable.outages(report),
                                MonthlyTable.events(machines, false),
                                MonthlySteps.of(report, machines),
                                MonthlyTable.groupedCves(report.cves()))
                        .filter(table -> !table.rows().isEmpty()));
    }

    private Part part(MonthlyTable table) {
        Function<List<?>, List<Cell>> cells = row -> IntStream.range(0, row.size())
                .mapToObj(index -> new Cell(
                        summary.text(row.get(index)),
                        table.columns().get(index).align() == Section.Align.RIGHT,
                        row.get(index) instanceof Instant time ? time : null,
                        row.get(index) instanceof Names names ? names : null))
                .toList();
        return new Part(
                table.title(),
                caption(table, SCREEN_ROWS_MAX),
                cells.apply(table.columns().stream().map(Column::title).toList()),
                table.rows().stream().limit(SCREEN_ROWS_MAX).map(cells).toList());
    }

    private String text() {
        return TextReport.page(
                summary.title(),
                Stream.concat(summary.verdict().stream(), figures()).toList(),
                sections(Stream.concat(unprotected(), tables(report.machines())), SCREEN_ROWS_MAX));
    }

    private Stream<String> figures() {
        return summary.tiles().stream()
                .map(tile -> tile.name() + ": " + tile.figure()
                        + (tile.about().isEmpty() ? "." : " (" + tile.about() + ")."));
    }

    private String page(int rowsMax) {
        List<Section> sections = new ArrayList<>(sections(unprotected(), rowsMax));
        sections.add(new ProtectionChart(report, summary.zone()).section());
        sections.addAll(sections(tables(report.machines()), rowsMax));
        sections.add(
                Section.of(
                        "terms",
                        tr("How to read this report"),
                        Section.Bullets.of(
                                List.of(
                                        tr(
                                                "A server is patched if it has the month's hotpatch or cumulative update, or a later one. A hotpatch has a lower build number than the cumulative update, which can mislead a vulnerability scanner."),
                                        tr(
                                                "Days exposed is the time without that update, from its release to the end of the report. It includes the time after an uninstallation."),
                                        tr(
                                                "A server is partly patched if it lacks another security update, such as one of .NET. Its days in this month without such updates have their own column, and the summary uses the higher figure. Deadlines apply to both."),
                                        tr(
                                                "A CVE counts as closed if Microsoft lists it for an update that the server received during the month, or for one that this update contains.")))));
        return HtmlReport.template(summary.title(), summary.verdict(), summary.tiles(), List.of(), sections)
                .data("landscape", true)
                .render();
    }

    /// Empty if all servers are protected.
    private Stream<MonthlyTable> unprotected() {
        return Stream.of(MonthlyTable.unprotected(report.machines(), summary.zone()))
                .filter(table -> !table.rows().isEmpty());
    }

    private List<Section> sections(Stream<MonthlyTable> tables, int rowsMax) {
        return tables.map(table -> Section.of(
                        table.id(),
                        table.title(),
                        table.rows().isEmpty()
                                ? new Section.Paragraph(caption(table, rowsMax))
                                : new Section.Table(
                                        caption(table, rowsMax),
                                        table.columns(),
                                        table.rows().stream()
                                                .limit(rowsMax)
                                                .map(row -> new Section.Row(
                                                        row.stream()
                                                                .map(summary::text)
                                                                .toList(),
                                                        false))
                                                .toList())))
                .toList();
    }

    private static String caption(MonthlyTable table, int rowsMax) {
        if (table.rows().isEmpty()) {
            return tr("None on record.");
        }
        return table.rows().size() <= rowsMax
                ? ""
                : tr(
                        "The first %s of %s rows. The Excel workbook has all of them.",
                        Words.count(rowsMax), Words.count(table.rows().size()));
    }

    private byte[] workbook() {
        Stream<List<Object>> figures =
                summary.tiles().stream().map(tile -> List.of(tile.name(), tile.figure(), tile.about()));
        List<XlsxReport.Sheet> sheets = new ArrayList<>(List.of(
                new XlsxReport.Sheet(
                        tr("Summary"),
                        List.of(summary.title(), tr("Value"), tr("Notes")),
                        List.of(50, 20, 40),
                        Stream.of(
                                        figures,
                                        Stream.of(List.<Object>of(
                                                tr("Time zone"),
                                                summary.zone().normalized().equals(ZoneOffset.UTC)
                                                        ? "UTC"
                                                        : summary.zone().getId())),
                                        summary.verdict().stream().map(List::<Object>of))
                                .flatMap(Function.identity())),
                sheet(MonthlyTable.servers(report, report.machines(), MonthlyTable.Reader.AUDITOR)),
                sheet(MonthlyTable.events(report.machines(), true)),
                sheet(MonthlyTable.approvals(report)),
                sheet(MonthlyTable.exceptions(report)),
                sheet(MonthlyTable.cves(report.cves())),
                sheet(MonthlyTable.unprotected(report.machines(), summary.zone()))));
        if (!report.steps().isEmpty()) {
            sheets.add(sheet(MonthlySteps.of(report, report.machines())));
        }
        if (!report.outages().isEmpty()) {
            sheets.add(sheet(MonthlyTable.outages(report)));
        }
        return XlsxReport.write(XlsxReport.SHEET_ROWS_MAX, sheets.toArray(XlsxReport.Sheet[]::new));
    }

    private XlsxReport.Sheet sheet(MonthlyTable table) {
        return new XlsxReport.Sheet(
                table.title(),
                table.columns().stream().map(Column::title).toList(),
                table.columns().stream()
                        .map(column -> column.align() == Section.Align.WRAPPED ? 34 : 20)
                        .toList(),
                table.rows().stream().map(row -> row.stream()
                        .map(cell -> switch (cell) {
                            case Instant time -> LocalDateTime.ofInstant(time, summary.zone());
                            case Names names -> names.text();
                            default -> cell;
                        })
                        .toList()));
    }
}
