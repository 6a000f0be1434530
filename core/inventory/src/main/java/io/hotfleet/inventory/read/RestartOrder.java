package io.hotfleet.inventory.read;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.Notation;
import io.hotfleet.inventory.merge.InventoryFile;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Turns a table's columns of restart orders into positions and pairs, and reports what these cannot express.
///
/// A column such as "Wait for" names servers in place of numbers. Each server then waits only for those.
public final class RestartOrder {

    static final Pattern LIST = Pattern.compile("[,;+&/\\n]| [au]nd ");

    public record Wait(String first, String then) {}

    private final Mapping mapping;
    private final InventoryFile inventory;
    private final PartnerCells names;
    private final Map<String, GroupWindow> slotOf = new LinkedHashMap<>();
    private final Map<String, List<String>> nodesOf = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, Integer> positions;

    RestartOrder(Mapping mapping, InventoryFile inventory, PartnerCells names) {
        this.mapping = mapping;
        this.inventory = inventory;
        this.names = names;
        this.positions = inventory.columns().positions();
    }

    /// @param cluster empty for a stand-alone server
    void row(String machine, GroupWindow slot, String cluster) {
        slotOf.put(machine, slot);
        if (!cluster.isEmpty() && PartnerCells.isLabel(cluster)) {
            nodesOf.computeIfAbsent(cluster, absent -> new ArrayList<>()).add(machine);
        }
    }

    void follow(List<DistinctCells> columns) {
        columns.stream().filter(column -> !namesServers(column)).forEach(this::readNumbers);
        List<DistinctCells> naming = columns.stream().filter(this::namesServers).toList();
        if (!naming.isEmpty()) {
            slotOf.keySet().forEach(machine -> inventory.columns().waitsFor(machine, List.of()));
        }
        for (DistinctCells column : naming) {
            waits(column, mapping.is(column.index(), Notation.REVERSED))
                    .forEach(wait -> inventory.columns().waitsFor(wait.then(), List.of(wait.first())));
            column.values().stream()
                    .filter(cell -> PartnerCells.isLabel(cell) && !namesOnlyServers(cell))
                    .flatMap(cell -> column.machines(cell).stream())
                    .forEach(inventory.columns()::waitsBeyondTable);
        }
        if (naming.size() < columns.size()) {
            warnOfOtherWindows();
        }
    }

    /// The cells that name an unknown server, or one in another ring or window.
    public Stream<String> notFollowed(DistinctCells column) {
        return namesServers(column)
                ? column.values().stream().filter(PartnerCells::isLabel).filter(cell -> !notFollowed(column, cell)
                        .isEmpty())
                : Stream.empty();
    }

    /// The rows of such a cell. Others with the same cell may be in the right ring and window.
    public List<String> notFollowed(DistinctCells column, String cell) {
        if (!namesOnlyServers(cell)) {
            return column.machines(cell);
        }
        List<String> named = serversIn(cell);
        return column.machines(cell).stream()
                .filter(own -> named.stream().anyMatch(other -> !Objects.equals(slotOf.get(other), slotOf.get(own))))
                .toList();
    }

    private boolean namesOnlyServers(String cell) {
        return LIST.splitAsStream(cell).noneMatch(item -> serversIn(item).isEmpty());
    }

    /// A cluster's name stands for its nodes.
    private List<String> serversIn(String cell) {
        Stream<String> nodes =
                LIST.splitAsStream(cell).flatMap(item -> nodesOf.getOrDefault(item.strip(), List.of()).stream());
        return Stream.concat(names.serversIn(cell).stream(), nodes).distinct().toList();
    }

    /// @param reversed whether the named servers wait for those of the rows
    public Stream<Wait> waits(DistinctCells column, boolean reversed) {
        return column.values().stream().flatMap(cell -> waits(column, cell, reversed));
    }

    private Stream<Wait> waits(DistinctCells column, String cell, boolean columnReversed) {
        boolean reversed = columnReversed || cell.matches("(?is)(before|vor) .*");
        return serversIn(cell).stream().flatMap(named -> column.machines(cell).stream()
                .map(own -> reversed ? new Wait(own, named) : new Wait(named, own)));
    }

    private void readNumbers(DistinctCells column) {
        for (String cell : column.values()) {
            // The digits of "after sql01" are no position.
            int position = OrderCells.isStep(cell) || !names.namesServer(cell)
                    ? OrderCells.position(PlainText.unwrapped(cell))
                    : -1;
            if (position >= 0 || cell.matches("(?i)any|none|egal|beliebig")) {
                column.machines(cell).forEach(machine -> positions.merge(machine, position, Math::min));
            } else {
                Location place = new Location(inventory.name(), column.firstLine(cell), column.heading());
                Message error = new Value.Scalar(place, cell)
                        .notAccepted(OrderCells.ACCEPTED)
                        .reason();
                column.machines(cell)
                        .forEach(machine ->
                                inventory.tally().refusedCell(machine, CommonText.EXPLAINED.of(machine, error)));
                inventory.note(Diagnostic.of(DiagnosticCode.CELLS_REJECTED, ColumnUse.ORDER.label(), error)
                        .about(column.machines(cell)));
            }
        }
    }

    /// A window is no surprise if it has its own order and its own night.
    private void warnOfOtherWindows() {
        List<String> ordered = slotOf.keySet().stream()
                .filter(machine -> positions.getOrDefault(machine, -1) >= 0)
                .toList();
        Map<GroupWindow, Set<Integer>> turns = ordered.stream()
                .collect(Collectors.groupingBy(slotOf::get, Collectors.mapping(positions::get, Collectors.toSet())));
        Set<GroupWindow> outside = new HashSet<>();
        turns.forEach((slot, own) -> turns.forEach((other, theirs) -> {
            boolean smaller = slot.differsOnlyInWindow(other) && own.size() <= theirs.size() && !outside.contains(slot);
            if (smaller && (own.size() == 1 ? !own.equals(theirs) : slot.meets(other))) {
                outside.add(slot);
            }
        }));
        if (!outside.isEmpty()) {
            inventory.note(Diagnostic.of(DiagnosticCode.COLUMN_NOT_FOLLOWED, ColumnText.ORDER_NEEDS_ONE_WINDOW.of())
                    .about(ordered.stream()
                            .filter(machine -> outside.contains(slotOf.get(machine)))
                            .toList()));
        }
    }

    private boolean namesServers(DistinctCells column) {
        return mapping.is(column.index(), Notation.SERVER_NAMES);
    }
}
