package io.hotfleet.inventory.read;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.mapping.Column.Other;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.Meaning.Use;
import io.hotfleet.inventory.mapping.Notation;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.read.PartnerCells.Partners;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the columns that relate a server to others, or leave it out: partners, orders, needs, witnesses, hosts,
/// domains, services and states. Most of them can name any row, so they are followed after the last one.
public final class Relations {
    private static final List<ColumnUse> OF_PARTNERS =
            List.of(ColumnUse.NEVER_TOGETHER, ColumnUse.CLUSTER_NOTES, ColumnUse.PARTNER_NOTES);

    private final Mapping mapping;
    private final InventoryFile inventory;
    private final Map<List<?>, GroupWindow> slots = new HashMap<>();
    private final Map<Integer, DistinctCells> columns = new TreeMap<>();
    private final Set<Integer> used = new HashSet<>();
    private final RowOmissions omissions;
    private final PartnerCells partners;
    private final ServiceCells services;
    private final RestartOrder order;
    private final List<PlacementColumn> placements;
    private final Optional<DomainColumn> domains;
    private final boolean hasOrder;
    private final int groups;
    /// By the cell of a patch group, the slot of its last row, whose window the next row usually has too.
    private final Map<String, GroupWindow> lastSlots = new HashMap<>();

    public Relations(Mapping mapping, InventoryFile inventory) {
        this.mapping = mapping;
        this.inventory = inventory;
        this.omissions = new RowOmissions(mapping, inventory);
        this.partners = new PartnerCells(inventory::machineNames);
        this.services = new ServiceCells(mapping, inventory.columns());
        this.order = new RestartOrder(mapping, inventory, partners);
        this.placements = PlacementColumn.in(mapping);
        this.domains = DomainColumn.in(mapping);
        this.groups = mapping.index(Other.RING);
        this.hasOrder = mapping.index(ColumnUse.ORDER) >= 0;
        Stream.concat(OF_PARTNERS.stream(), Stream.of(ColumnUse.ORDER, ColumnUse.NEEDS, ColumnUse.WITNESS))
                .flatMap(use -> mapping.indexes(new Use(use)).stream())
                .forEach(index -> columns.put(index, new DistinctCells(index, mapping.heading(index), true)));
    }

    /// Leaves the row out if one of its cells, or the user's answer about it, says so.
    public Optional<Diagnostic> omission(String machine, Line line) {
        return omissions.omission(machine, line);
    }

    /// The name of the row's server, with its domain if another domain has a server of that name.
    String identified(String name, Line line) {
        return domains.isEmpty()
                ? name
                : inventory.namesakes().identified(name, domains.get().of(line));
    }

    /// Returns the row's patch group and window.
    public GroupWindow row(String machine, Line line, @Nullable Window window) {
        GroupWindow slot = slot(line.cell(groups), window);
        for (DistinctCells column : columns.values()) {
            column.add(line, machine, slot);
        }
        services.row(machine, line);
        for (PlacementColumn placement : placements) {
            placement.row(machine, line);
        }
        domains.ifPresent(column -> column.row(machine, line, inventory.columns()));
        if (hasOrder) {
            order.row(machine, slot, line.cell(mapping.index(Other.CLUSTER)));
        }
        return slot;
    }

    private GroupWindow slot(String cell, @Nullable Window window) {
        GroupWindow slot = lastSlots.get(cell);
        if (slot == null || !Objects.equals(slot.window, window)) {
            String group = cell.toLowerCase(Locale.ROOT);
            slot = slots.computeIfAbsent(Arrays.asList(group, window), unused -> new GroupWindow(group, window));
            lastSlots.put(cell, slot);
        }
        return slot;
    }

    public void finish() {
        omissions.finish();
        used.addAll(omissions.usedColumns());
        for (PlacementColumn placement : placements) {
            placement.read(inventory);
            used.addAll(placement.usedColumns());
        }
        domains.ifPresent(column -> used.addAll(column.usedColumns()));
        columns(OF_PARTNERS).forEach(this::keepApart);
        order.follow(columns(List.of(ColumnUse.ORDER)));
        columns(List.of(ColumnUse.NEEDS)).forEach(column -> new NeedCells(inventory, partners)
                .read(column, mapping.is(column.index(), Notation.REVERSED)));
        columns(List.of(ColumnUse.WITNESS)).forEach(column -> WitnessCells.read(column, inventory));
    }

    private List<DistinctCells> columns(List<ColumnUse> uses) {
        return columns.values().stream()
                .filter(column -> uses.stream().anyMatch(use -> mapping.has(column.index(), use)))
                .toList();
    }

    private void keepApart(DistinctCells column) {
        boolean isNotes = !mapping.has(column.index(), ColumnUse.NEVER_TOGETHER);
        boolean formsClusters = mapping.has(column.index(), ColumnUse.CLUSTER_NOTES);
        List<Partners> found = isNotes ? partners.ofText(column) : partners.ofLabels(column, false);
        found.forEach(
                one -> inventory.columns().partners(one.label(), one.failover() && formsClusters, one.machines()));
        boolean namesControllers = isNotes
                && !mapping.is(column.index(), Notation.OF_OTHER_SERVER)
                && ControllerCells.read(column, inventory);
        if (found.isEmpty() && !namesControllers) {
            inventory.note(Diagnostic.of(
                    DiagnosticCode.COLUMN_NOT_FOLLOWED, ColumnText.NO_PARTNERS_FOUND.of(column.heading())));
        }
    }

    /// The columns that have placed, left out or exempted a row, once all rows are read.
    public Set<Integer> usedColumns() {
        return Collections.unmodifiableSet(used);
    }

    /// Whether the cell exempts its row without a question.
    public boolean exempts(int index, String cell) {
        return mapping.values().exempts(index, cell);
    }

    /// The distinct windows of the rows.
    public Stream<Window> windows() {
        return slots.values().stream().flatMap(GroupWindow::window);
    }

    public PartnerCells partners() {
        return partners;
    }

    public RestartOrder order() {
        return order;
    }
}
