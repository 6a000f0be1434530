package io.hotfleet.report;

import static io.hotfleet.report.wording.Language.tr;

import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.check.CheckSections;
import io.hotfleet.report.check.ComplianceReport;
import io.hotfleet.report.check.ComplianceSections;
import io.hotfleet.report.check.Explained;
import io.hotfleet.report.check.Explanation;
import io.hotfleet.report.rehearsal.ActualsReport;
import io.hotfleet.report.rehearsal.ActualsSections;
import io.hotfleet.report.rehearsal.FleetSections;
import io.hotfleet.report.rehearsal.Headline;
import io.hotfleet.report.rehearsal.Outline;
import io.hotfleet.report.rehearsal.Report;
import io.hotfleet.report.section.Fold;
import io.hotfleet.report.section.Section;
import io.hotfleet.report.section.Section.Align;
import io.hotfleet.report.section.Section.Block;
import io.hotfleet.report.section.Section.Bullets;
import io.hotfleet.report.section.Section.Column;
import io.hotfleet.report.section.Section.Command;
import io.hotfleet.report.section.Section.Heading;
import io.hotfleet.report.section.Section.Paragraph;
import io.hotfleet.report.section.Section.Table;
import io.hotfleet.report.wording.Language;
import io.hotfleet.report.wording.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Reports as plain text for a terminal: the verdict, then tables of at most 100 columns.
///
/// Names of the fleet are shown as they are, but for control and format characters, which could steer a
/// terminal.
public final class TextReport {
    private static final int WIDTH = 100;
    /// A column is never narrower than its longest word, up to this length.
    private static final int WORD_MAX = 48;

    private static final String GAP = "  ";

    private final StringBuilder text = new StringBuilder();

    private TextReport() {}

    public static String render(Report report) {

        return page(
                tr("Rehearsal of %s, %s", report.fleet(), Words.period(report.from(), report.to())),
                FleetSections.alerted(report.diagnostics(), Headline.of(report)),
                Outline.firstScreen(report),
                Outline.details(report));
    }

    public static String renderCheck(CheckReport report) {
        return page(
                CheckSections.title(report),
                CheckSections.headline(report),
                CheckSections.firstScreen(report),
                CheckSections.details(report));
    }

    public static String render(List<Explanation> explanations) {
        return explanations.stream()
                .map(one -> page(
                        tr("%s at %s", one.machine(), one.at()),
                        List.of(Language.text(one.conclusion())),
                        Explained.outline(one)))
                .collect(Collectors.joining("\n"));
    }

    public static String render(ComplianceReport report) {
        return page(
                ComplianceSections.title(report),
                ComplianceSections.verdict(report),
                ComplianceSections.firstScreen(report),
                ComplianceSections.details(report));
    }

    public static String render(ActualsReport report) {
        ActualsSections sections = new ActualsSections(report);
        return page(
                "Predicted and actual updates of " + report.fleet() + ", " + Words.period(report.from(), report.to()),
                sections.verdict(),
                sections.outline());
    }

    public static String page(String title, List<String> verdict, List<Section> sections) {
        return page(title, verdict, sections, List.of());
    }

    /// @param details what follows the [Fold]
    public static String page(String title, List<String> verdict, List<Section> firstScreen, List<Section> details) {
        TextReport page = new TextReport();
        page.heading(title, '=');
        verdict.forEach(sentence -> page.paragraph("", sentence));
        firstScreen.forEach(page::section);
        if (!details.isEmpty()) {
            page.line("");
            page.line(Fold.line());
            details.forEach(page::section);
        }
        return page.text.toString();
    }

    /// The number of lines that a table takes, with its heading.
    public static long height(Table table) {
        TextReport page = new TextReport();
        page.block(table);
        return page.text.toString().strip().lines().count();
    }

    private void section(Section section) {
        line("");
        heading(section.title(), '-');
        section.blocks().forEach(this::block);
    }

    private void block(Block block) {
        switch (block) {
            case Paragraph paragraph -> paragraph("", paragraph.text());
            case Bullets bullets -> bullets.items().forEach(item -> paragraph("- ", item.text()));
            case Command command -> {
                paragraph("", command.label());
                command.text().lines().forEach(one -> line("    " + one));
            }
            case Heading heading -> {
                line("");
                paragraph("", heading.text() + ":");
            }
            case Section.Picture unused -> {}
            case Section.Folded unused -> {}
            case Section.Bars unused -> {}
            case Table table -> table(table.narrow());
        }
    }

    private void heading(String title, char underline) {
        line(title);
        line(String.valueOf(underline).repeat(Math.min(WIDTH, title.length())));
    }

    private void paragraph(String mark, String words) {
        List<String> lines = wrap(words, WIDTH - mark.length());
        for (int number = 0; number < lines.size(); number++) {
            line((number == 0 ? mark : " ".repeat(mark.length())) + lines.get(number));
        }
    }

    private void table(Table table) {
        line("");
        if (!table.caption().isEmpty()) {
            paragraph("", table.caption());
        }
        int[] widths = widths(table);
        List<String> titles = table.columns().stream().map(Column::title).toList();
        row(table.columns(), titles, widths, true);
        line(String.join(
                gap(widths), Arrays.stream(widths).mapToObj("-"::repeat).toList()));
        table.rows().forEach(row -> row(table.columns(), row.cells(), widths, false));
    }

    /// Titles are broken only where the whole does not fit otherwise; then the widest wrapped column gives way.
    /// A table gets wider than a line rather than split a word.
    private static int[] widths(Table table) {
        int room = WIDTH - GAP.length() * (table.columns().size() - 1);
        int[] roomy = table.columns().stream()
                .mapToInt(column -> column.title().length())
                .toArray();
        int[] tight = table.columns().stream()
                .mapToInt(column -> longestWord(column.title()))
                .toArray();
        for (int index = 0; index < tight.length; index++) {
            int cells = longestCell(table, index);
            roomy[index] = Math.max(roomy[index], cells);
            tight[index] = Math.max(tight[index], cells);
        }
        if (IntStream.of(roomy).sum() <= room) {
            return roomy;
        }
        int[] least = IntStream.range(0, tight.length)
                .map(index ->
                        table.columns().get(index).align() == Align.WRAPPED ? longestWord(table, index) : tight[index])
                .toArray();
        for (int excess = IntStream.of(tight).sum() - room; excess > 0; excess--) {
            int widest = -1;
            for (int index = 0; index < tight.length; index++) {
                if (tight[index] > least[index] && (widest < 0 || tight[index] > tight[widest])) {
                    widest = index;
                }
            }
            if (widest < 0) {
                break;
            }
            tight[widest]--;
        }
        return tight;
    }

    private static String gap(int[] widths) {
        return IntStream.of(widths).sum() + GAP.length() * (widths.length - 1) <= WIDTH ? GAP : " ";
    }

    private static int longestWord(Table table, int column) {
        int inCells = table.rows().stream()
                .mapToInt(row -> longestWord(row.cells().get(column)))
                .max()
                .orElse(0);
        return Math.max(longestWord(table.columns().get(column).title()), Math.min(inCells, WORD_MAX));
    }

    private static int longestCell(Table table, int column) {
        return table.rows().stream()
                .mapToInt(row -> row.cells().get(column).length())
                .max()
                .orElse(0);
    }

    private void row(List<Column> columns, List<String> cells, int[] widths, boolean bottom) {
        List<List<String>> wrapped = IntStream.range(0, cells.size())
                .mapToObj(index -> wrap(cells.get(index), widths[index]))
                .toList();
        int height = wrapped.stream().mapToInt(List::size).max().orElse(1);
        for (int line = 0; line < height; line++) {
            List<String> parts = new ArrayList<>();
            for (int index = 0; index < widths.length; index++) {
                List<String> lines = wrapped.get(index);
                int number = bottom ? line - height + lines.size() : line;
                String part = number >= 0 && number < lines.size() ? lines.get(number) : "";
                String padding = " ".repeat(Math.max(0, widths[index] - part.length()));
                parts.add(columns.get(index).align() == Align.RIGHT ? padding + part : part + padding);
            }
            line(String.join(gap(widths), parts));
        }
    }

    /// Breaks at spaces, and a word that is longer than a line anywhere; leading spaces stay.
    static List<String> wrap(String words, int width) {
        String rest = words.stripTrailing();
        List<String> lines = new ArrayList<>();
        while (rest.length() > width) {
            int space = rest.lastIndexOf(' ', width);
            int cut = space > 0 ? space : width;
            lines.add(rest.substring(0, cut).stripTrailing());
            rest = rest.substring(cut).stripLeading();
        }
        lines.add(rest);
        return lines;
    }

    private static int longestWord(String title) {
        return Arrays.stream(title.split(" ")).mapToInt(String::length).max().orElse(0);
    }

    /// A no-break space has done its work when lines are broken.
    private void line(String line) {
        String printable = line.replace('\u00a0', ' ').replaceAll("[\\p{Cc}\\p{Cf}]", "?");
        text.append(printable.stripTrailing()).append('\n');
    }
}
