package io.hotfleet.inventory.propose;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.imported.Dialect;
import io.hotfleet.inventory.imported.RowKind;
import io.hotfleet.inventory.imported.WindowsUpdateRow;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.ToolExport;
import io.hotfleet.inventory.read.NameCell;
import io.hotfleet.inventory.read.UpdateResults;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The row of a table that has its headings, and the kind of table that they identify.
@NullMarked
record Header(Line line, Layout layout, Kind kind) {
    /// Fields that identify the output of a command, but that people also add to their own tables.
    private static final Set<String> COMMON_FIELDS = Set.of(
            "agentversion",
            "lastheartbeat",
            "resourcename",
            "nodename",
            "ubr",
            "properties",
            "installationtype",
            "osedition");

    static final Column KB = new Column.OfFact(Fact.KB);

    sealed interface Kind {}

    /// One machine per row, kept by a person.
    record Machines() implements Kind {}

    record OfTool(ToolExport tool) implements Kind {}

    /// The objects of Azure or PowerShell, which could also have been written as JSON.
    ///
    /// @param respelled whether the headings are the fields' names as words, such as "Hot Fix ID" or "hot_fix_id"
    record Objects(boolean respelled) implements Kind {}

    /// A row for each machine and update, under headings that do not say so.
    record Results(UpdateResults columns) implements Kind {}

    /// The first row with known headings. A title such as "Server", or a line such as "Name: Jo", gives way to a wider
    /// row below it.
    static Optional<Header> find(List<Line> lines, ColumnChoices choices) {
        Header best = null;
        boolean namesSeen = false;
        for (int i = 0; i < lines.size(); i++) {
            Line line = lines.get(i);
            Header header =
                    of(line, lines.subList(i + 1, lines.size()), choices).orElse(null);
            boolean memberOfList = namesSeen && line.filledCells() == 1;
            // Below an unrecognised header, a value such as "Server" must not pass for a heading.
            boolean value = header != null
                    && header.weight() == 1
                    && line.filledCells() > 2
                    && i > 0
                    && (HeaderRow.isData(lines, i - 1)
                            || lines.get(i - 1).filledCells() >= line.filledCells()
                            || header.repeats(lines.get(i - 1)))
                    && lines.get(i - 1).cells().size() == line.cells().size();
            if (header != null
                    && !memberOfList
                    && !value
                    && !HeaderRow.isData(lines, i)
                    && (best == null || header.replaces(best))) {
                best = header;
            }
            namesSeen |= looksLikeData(line);
        }
        return Optional.ofNullable(best)
                .filter(found -> !found.isTitleOf(lines))
                .map(Header::prepared);
    }

    /// The header in a row that is known to be one; empty if its headings give no names.
    static Optional<Header> in(Line line, List<Line> below, ColumnChoices choices) {
        return of(line, below, choices).map(Header::prepared);
    }

    private Header prepared() {
        if (kind instanceof OfTool(ToolExport tool)) {
            layout.readAs(tool);
        }
        return this;
    }

    /// Whether it is only a word such as "Servers" above a much wider header that has no known heading.
    private boolean isTitleOf(List<Line> lines) {
        Line wide = HeaderRow.byShape(lines);
        return weight() == 1
                && wide.number() > line.number()
                && wide.filledCells() >= 2 * line.filledCells()
                && !looksLikeData(wide)
                && new Layout(
                                wide.cells(),
                                lines.subList(lines.indexOf(wide), lines.size()),
                                ColumnChoices.of(List.of()))
                        .showsSystems();
    }

    /// Whether its headings leave no doubt, so that a row which the user named for another table does not replace it.
    boolean isOfKnownExport() {
        return !(kind instanceof Machines);
    }

    private boolean replaces(Header earlier) {
        int earlierCells = earlier.line.filledCells();
        if (line.filledCells() == 1) {
            return earlierCells == 1 && line.number() <= earlier.line.number() + 2;
        }
        return line.filledCells() > earlierCells
                && (earlierCells == 1 || weight() > earlier.weight() || earlier.isLabel());
    }

    boolean listsMachines() {
        return kind instanceof Machines || kind instanceof OfTool;
    }

    /// Whether the row above has the same word where this one seems to have the heading of the names.
    private boolean repeats(Line above) {
        int names = layout.index(Column.Other.NAME);
        return above.filledCells() > 2 && names >= 0 && above.cell(names).equals(line.cell(names));
    }

    private boolean isLabel() {
        return line.cells().stream().anyMatch(cell -> cell.endsWith(":"));
    }

    private int weight() {
        return layout.size() + (kind instanceof Machines ? 0 : 2);
    }

    private static boolean looksLikeData(Line line) {
        return NameCell.isValid(line.cell(0)) && line.cell(0).matches("[A-Za-z].*[0-9].*");
    }

    private static Optional<Header> of(Line line, List<Line> below, ColumnChoices choices) {
        Layout layout = new Layout(line.cells(), below, choices);
        return kind(line, below, layout)
                .map(kind -> kind instanceof Machines
                        ? UpdateColumns.ofList(layout).<Kind>map(Results::new).orElse(kind)
                        : kind)
                .map(kind -> new Header(line, layout, kind));
    }

    private static Optional<Kind> kind(Line line, List<Line> below, Layout layout) {
        // An export to which somebody has added columns, such as a cluster, is that person's table.
        if (Dialect.of(line.cells())
                .filter(dialect -> layout.factHeadings().allMatch(dialect::reads))
                .isPresent()) {
            return Optional.of(new Objects(false));
        }
        if (listsStates(line, below, layout)) {
            return Optional.of(new Objects(true));
        }
        Optional<ToolExport> tool =
                KnownHeadings.tool(line.cells().stream().map(Headings::key).toList());
        if (tool.isPresent() && layout.remainsExport() && !layout.hasFactsBeyond(tool.get())) {
            return Optional.of(new OfTool(tool.get()));
        }
        if (layout.isWrittenForHotfleet()) {
            return Optional.of(new Machines());
        }
        Set<String> fields =
                line.cells().stream().map(cell -> cell.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
        Set<String> specific = new HashSet<>(fields);
        specific.removeAll(COMMON_FIELDS);
        if (RowKind.ofKeys(specific) != null
                || (WindowsUpdateRow.isOfTool(fields) && !(WindowsUpdateRow.hasStates(fields) && layout.index(KB) >= 0))
                || fields.contains("updatetitle")
                || fields.contains("machineproperties")) {
            return Optional.of(new Objects(false));
        }

        if (tool.isPresent() && !layout.hasFactsBeyond(tool.get())) {
            return Optional.of(new OfTool(tool.get()));
        }
        boolean hasFacts = layout.hasNames() && layout.size() > 1 && !onlyRegistry(layout);
        if (!hasFacts && (RowKind.ofKeys(fields) != null || hasResources(line, below))) {
            return Optional.of(new Objects(false));
        }
        RowKind respelled = RowKind.ofKeys(line.cells().stream()
                .map(Headings::key)
                .filter(key -> !COMMON_FIELDS.contains(key))
                .collect(Collectors.toSet()));
        if (respelled != null && !hasFacts && RowKind.OF_ONE_MACHINE.contains(respelled)) {
            return Optional.of(new Objects(true));
        }
        if (hasFacts && fields.contains("properties") && hasResources(line, below)) {
            return Optional.of(new Objects(false));
        }
        return layout.hasNames()
                        && (hasFacts
                                || layout.isNameChosen()
                                || line.cell(0).matches("(?i)(netbios_)?name0")
                                || !looksLikeData(line))
                ? Optional.of(new Machines())
                : Optional.empty();
    }

    /// A row for each machine and update. With other facts it is rather a table of machines, provided that such a table
    /// can read its KBs, or it says how to schedule them.
    private static boolean listsStates(Line line, List<Line> below, Layout layout) {
        List<String> keys = line.cells().stream().map(Headings::key).toList();
        if (!WindowsUpdateRow.hasStates(Set.copyOf(keys))) {
            return false;
        }
        boolean schedules = Stream.of(
                        Column.Other.CLUSTER, Column.Other.RING, Column.Other.WINDOW, Column.Other.WINDOW_START)
                .anyMatch(column -> layout.index(column) >= 0);
        boolean unreadKbs = layout.index(KB) < 0
                && !WindowsUpdateRow.isOfTool(Set.copyOf(keys))
                && WindowsUpdateRow.ARTICLES.stream().mapToInt(keys::indexOf).anyMatch(i -> below.stream()
                        .anyMatch(row -> !WindowsUpdateRow.kb(row.cell(i)).isEmpty()));
        return layout.factHeadings().count() <= (layout.index(KB) < 0 ? 0 : 1) || (unreadKbs && !schedules);
    }

    private static boolean onlyRegistry(Layout layout) {
        return layout.size() == 2 && layout.index(Column.Other.REVISION) >= 0;
    }

    /// Many tables have a column "ID" or "Type"; only their values show that they are Azure's.
    static boolean hasResources(Line header, List<Line> below) {
        for (int i = 0; i < header.cells().size() && !below.isEmpty(); i++) {
            String value = below.getFirst().cell(i).toLowerCase(Locale.ROOT);
            if ((header.cell(i).equalsIgnoreCase("id") && value.contains("/microsoft."))
                    || (header.cell(i).equalsIgnoreCase("type") && value.matches("microsoft\\.\\w+/.*"))) {
                return true;
            }
        }
        return false;
    }
}
