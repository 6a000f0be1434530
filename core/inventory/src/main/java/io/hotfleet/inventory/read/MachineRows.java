package io.hotfleet.inventory.read;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.domain.message.InputText;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.message.WindowText;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.Notation;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads a table with one machine per row. In a tool's export, [ToolRows] supplies the names and the facts.
///
/// A cell that cannot be read makes its fact unknown. The row is rejected if that cell is the name or the
/// cluster, because the machine might otherwise be restarted at the wrong time.
public final class MachineRows {
    private static final Set<String> NO_CLUSTER = Set.of("none", "kein", "keiner", "keins", "standalone");

    private record RejectedCells(FactCells.Rejected first, List<String> machines) {}

    private final Mapping mapping;
    private final InventoryFile inventory;
    private final FactCells facts;
    private final ToolRows tools;
    private final Optional<Function<Line, ToolRows.Reading>> export;
    private final OtherRows otherRows;
    private final Relations relations;
    private final NameColumn names;
    private final IdentityColumns identities;
    private final int nameIndex;
    private final int clusterIndex;

    private final int coresIndex;
    private final int ringIndex;
    /// The column of patch groups, even if it names no rings.
    private final int groupIndex;

    private final int widthMax;
    private final WindowColumns windows;
    private final Optional<VSphereColumns> vSphere;
    private final Map<String, RejectedCells> rejected = new LinkedHashMap<>();
    private final DiagnosticGroups grouped = new DiagnosticGroups();
    private final Map<String, Integer> lostNodes = new HashMap<>();
    private final Set<List<Object>> seen = new HashSet<>();
    private long cores;
    private int machinesWithCores;

    public MachineRows(Mapping mapping, InventoryFile inventory) {
        this.mapping = mapping;
        this.inventory = inventory;
        this.otherRows = otherRows(mapping);
        this.windows = new WindowColumns(mapping, inventory);
        this.facts = new FactCells(mapping, inventory);
        this.relations = new Relations(mapping, inventory);
        this.names = new NameColumn(mapping);
        this.identities = new IdentityColumns(mapping, inventory.columns().identities());
        this.nameIndex = mapping.index(Column.Other.NAME);
        this.clusterIndex = mapping.index(Column.Other.CLUSTER);
        this.ringIndex = mapping.index(Column.Other.RING);
        this.groupIndex = mapping.index(Notation.PATCH_GROUPS);
        this.coresIndex = mapping.index(new Column.OfFact(Fact.CORES));
        this.widthMax = mapping.shape().contains(Mapping.Shape.CAN_SHIFT) ? mapping.width() : Integer.MAX_VALUE;
        this.vSphere = VSphereColumns.of(mapping);
        this.tools = new ToolRows(inventory);
        this.export = mapping.tool().map(tool -> tools.of(tool, mapping));
    }

    public Relations relations() {
        return relations;
    }

    /// The machine that each row names, which is empty for a template or the like. A total or a note has
    /// none.
    public static Function<Line, Optional<String>> names(Mapping mapping, InventoryFile trial) {
        if (mapping.index(Column.Other.NAME) < 0) {
            return line -> Optional.of("");
        }
        OtherRows otherRows = otherRows(mapping);
        Function<Line, String> name = mapping.tool()
                .map(tool -> new ToolRows(trial).of(tool, mapping).andThen(row -> row.isNoMachine() ? "" : row.name()))
                .orElseGet(() -> new NameColumn(mapping)::machine);
        return line -> otherRows.kind(line).isPresent() ? Optional.empty() : Optional.of(name.apply(line));
    }

    private static OtherRows otherRows(Mapping mapping) {
        Set<Integer> read = new HashSet<>(mapping.singleColumns().values());
        mapping.exportFields().values().forEach(read::addAll);
        return new OtherRows(mapping.index(Column.Other.NAME), read);
    }

    public void row(Line written, RowObserver observer) {
        Line line = mapping.values().applyTo(written);
        Optional<InputText> other = isSumOfCores(line) ? Optional.of(InputText.TOTAL_LINE) : otherRows.kind(line);
        if (other.isPresent()) {
            inventory.tally().skippedLine(other.get(), line.number());
            inventory.tally().noServer(line.number());
            return;
        }
        inventory.tally().read();
        ToolRows.Reading exported = export.map(tool -> tool.apply(line)).orElse(null);
        if (exported != null && exported.skip(line.number())) {
            inventory.tally().noServer(line.number());
            return;
        }
        String name = exported == null ? relations.identified(names.machine(line), line) : exported.name();
        Optional<Diagnostic> omission = omission(name, line.cell(groupIndex)).or(() -> relations.omission(name, line));
        if (omission.isPresent()) {
            inventory.tally().leftOut(line.number(), omission.get());
            if (name.isEmpty()) {
                inventory.tally().skippedLine(InputText.NAMELESS_LINE, line.number());
            }
            lose(line);
            return;
        }
        if (exported == null && !NameCell.isValid(name) && isOtherSystem(line)) {
            inventory.tally().skippedLine(InputText.OTHER_SYSTEM_LINE, line.number());
            inventory.tally().noServer(line.number());
            lose(line);
            return;
        }
        FactCells.Result result;
        String cluster;
        WindowColumns.Reading reading;
        try {
            result = exported == null
                    ? facts(name, line)
                    : exported.read(new Location(inventory.name(), line.number(), ""));
            cluster = result.exclusion() == null ? cluster(line) : null;
            reading = result.exclusion() == null ? windows.read(name, line) : WindowColumns.NONE;
        } catch (FleetInvalid e) {
            // An unread column may be what the row lacks.
            observer.row(name, line, relations.row(name, line, null));
            inventory.tally().refused(name, e.reason());
            lose(line);
            return;
        }
        Window window = reading.window();
        if (result.exclusion() == null) {
            observer.row(name, line, relations.row(name, line, window));
            observer.window(line, reading);
        }
        if ((mapping.shape().contains(Mapping.Shape.MACHINES_REPEAT) || names.listsInstances())
                && !seen.add(List.of(
                        name,
                        result,
                        line.cell(clusterIndex),
                        names.listsInstances() ? line.cell(ringIndex) : "",
                        Optional.ofNullable(window)))) {
            inventory.tally().repeated();
            return;
        }
        inventory.listed(name, result.facts(), cluster, window, line.number());
        if (result.exclusion() == null) {
            identities.row(line);
        }
        noteIfLabel(name, line);
        vSphere.ifPresent(columns -> inventory.columns().inVSphere(name, columns.read(line)));
        if (mapping.values().keepsApart(clusterIndex, line.cell(clusterIndex))) {
            inventory.columns().doubtfulCluster(line.cell(clusterIndex), name);
        }
        if (result.exclusion() == null && NameCell.looksLikeRange(name)) {
            grouped.add(
                    Diagnostic.of(DiagnosticCode.COLUMN_NOT_FOLLOWED, ColumnText.NAME_IS_RANGE.of())
                            .in(inventory.name()),
                    name);
        }

        if (!line.cell(ringIndex).isEmpty() && !PlainText.isDash(line.cell(ringIndex)) && result.exclusion() == null) {
            inventory.settings().ring(name, cell(line, ringIndex));
        }
        if (result.facts().get(Fact.CORES) instanceof Integer count) {
            cores += count;
            machinesWithCores++;
        }
        if (result.exclusion() != null) {
            inventory.leaveOut(name, result.exclusion());
            lose(line);
        }
        for (Diagnostic remark : result.remarks()) {
            if (remark.code() == DiagnosticCode.BUILD_RESTORED) {
                grouped.add(remark.in(inventory.name()), name);
            } else {
                inventory.note(remark.about(name).at(inventory.name(), line.number()));
            }
        }
        for (FactCells.Rejected cell : result.rejected()) {
            inventory.tally().refusedCell(name, cell.error());
            rejected.computeIfAbsent(cell.heading(), unused -> new RejectedCells(cell, new ArrayList<>()))
                    .machines()
                    .add(name);
        }
    }

    private FactCells.Result facts(String name, Line line) {
        requireWidth(line);
        requireName(name, line);
        return facts.read(line);
    }

    /// Such a row needs no valid name.
    private boolean isOtherSystem(Line line) {
        return line.cells().size() <= widthMax && facts.read(line).exclusion() != null;
    }

    /// Why the user leaves out the row's machine or its patch group.
    private Optional<Diagnostic> omission(String name, String group) {
        Optional<Diagnostic> ofGroup = mapping.values().omissionOfGroup(group);
        Optional<Diagnostic> ofMachine = inventory.omission(name);
        if (ofMachine.isPresent()) {
            return ofMachine;
        }
        ofGroup.ifPresent(reason -> inventory.leaveOutRow(name, reason));
        if (!group.isEmpty()
                && ofGroup.isEmpty()
                && inventory.isStrict()
                && inventory.selection().seemsExempt(group)) {
            grouped.add(
                    Diagnostic.of(DiagnosticCode.EXEMPT_MACHINES_UPDATED, SetupText.EXEMPT_GROUP_UPDATED.of(group)),
                    name);
        }
        return ofGroup;
    }

    /// @throws FleetInvalid if a lenient reading has rejected every row
    public void finish(RowObserver observer) {
        if (!lostNodes.isEmpty()) {
            inventory.rejectLoneNodes(lostNodes);
        }

        windows.finish();
        relations.finish();
        observer.finish();
        tools.finish();
        if (inventory.tally().refusedAll() && !inventory.isStrict()) {
            throw new FleetInvalid(inventory.tally().firstRefused().orElseThrow(), "")
                    .asking(inventory.columns().questions());
        }

        grouped.toList().forEach(inventory::note);
        for (RejectedCells cells : rejected.values()) {
            inventory.note(Diagnostic.of(
                            DiagnosticCode.CELLS_REJECTED,
                            cells.first().label(),
                            cells.first().reason(inventory.name()))
                    .about(cells.machines())
                    .at(inventory.name(), cells.first().line()));
        }
    }

    /// A total under a label in any language: the row has nothing but a word and the sum of the cores above it.
    private boolean isSumOfCores(Line line) {
        return machinesWithCores > 1
                && mapping.singleColumns().size() > 2
                && line.cell(coresIndex).equals(Long.toString(cores))
                && line.filledCells() == 2
                && line.cell(nameIndex).chars().noneMatch(Character::isDigit);
    }

    /// Such as the name of a site above its machines.
    private void noteIfLabel(String name, Line line) {
        if (mapping.singleColumns().size() > 2
                && Character.isLetter(name.charAt(name.length() - 1))
                && name.chars().allMatch(Character::isLetter)
                && line.filledCells() == 1) {
            inventory.note(Diagnostic.of(DiagnosticCode.HEADING_UNRECOGNISED)
                    .about(name)
                    .at(inventory.name(), line.number()));
        }
    }

    private void lose(Line line) {
        if (!line.cell(clusterIndex).isEmpty()) {
            lostNodes.putIfAbsent(line.cell(clusterIndex).toLowerCase(Locale.ROOT), line.number());
        }
    }

    private void requireWidth(Line line) {
        for (int i = widthMax; i < line.cells().size(); i++) {
            if (!line.cell(i).isEmpty()) {
                throw new Location(inventory.name(), line.number(), "")
                        .invalid(
                                "has %d cells, but the header has %d: put values that contain the separator in quotes; if all rows have further columns, name the header with --header-row ROW"
                                        .formatted(line.cells().size(), widthMax));
            }
        }
    }

    private void requireName(String name, Line line) {
        if (name.isEmpty()) {
            throw cell(line, nameIndex).place().invalid("is missing: " + HostName.ACCEPTED);
        }
        if (!NameCell.isValid(name) || name.equalsIgnoreCase("unknown") || name.equalsIgnoreCase("unbekannt")) {
            throw cell(line, nameIndex).notAccepted(NameCell.accepted(name));
        }
    }

    private @Nullable String cluster(Line line) {
        String text = line.cell(clusterIndex);
        if (namesNoCluster(text) || mapping.values().keepsApart(clusterIndex, text)) {
            return null;
        }
        if (!HostName.isValid(text)
                || (isWord(text) && (ValueSpellings.flag(text) != null || ValueSpellings.isUnknown(text)))) {
            throw cell(line, clusterIndex)
                    .notAccepted(
                            WindowText.IGNORABLE.of(ColumnText.CLUSTER_EXPECTED.of(), Column.Other.CLUSTER.label()));
        }
        return text;
    }

    public static boolean namesNoCluster(String text) {
        return text.isEmpty()
                || PlainText.isDash(text)
                || (isWord(text)
                        && (Boolean.FALSE.equals(ValueSpellings.flag(text))
                                || NO_CLUSTER.contains(Headings.key(text))));
    }

    /// Short names and numbers such as "x" or "1" are possible names, so only whole words count as yes and no.
    private static boolean isWord(String text) {
        return text.length() > 1 && !text.contains("-");
    }

    private Value.Scalar cell(Line line, int index) {
        return new Value.Scalar(
                new Location(inventory.name(), line.number(), mapping.heading(index)), line.cell(index));
    }
}
