package io.hotfleet.inventory.read;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.Notation;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.PlacementRecord;
import io.hotfleet.inventory.merge.RingCells;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A table's column of hosts, sites or racks.
public final class PlacementColumn {

    private static final Pattern WITH_DOMAIN = Pattern.compile("[\\w.-]+\\\\[^\\\\]+");

    /// A kind of platform, which does not fail as a whole.
    private static final Pattern NO_HOST = Pattern.compile(
            "physical|physisch|baremetal|hardware|virtu[ae]ll?|vm|localhost|cloud|onprem.*|aws|gcp|kvm|xen|proxmox|nutanix|ahv|esxi?|(microsoft)?(azure|hyperv)|(vmware)?(vsphere|esxi)?|yes|ja|true");

    private final Placement.Kind kind;
    private final Mapping mapping;
    private final int index;
    private final boolean ofActiveNodes;

    private final int[] further;

    private final Map<List<String>, Rows> rows = new LinkedHashMap<>();

    private record Rows(int firstLine, List<String> machines) {}

    /// @param further the columns that qualify a cell: a rack's site, or a guest's `IsClustered`, `State` and
    ///     `ReplicationMode`; -1 for one that the table lacks
    public PlacementColumn(Placement.Kind kind, Mapping mapping, int index, int[] further, boolean ofActiveNodes) {
        this.kind = kind;
        this.mapping = mapping;
        this.index = index;
        this.further = further.clone();
        this.ofActiveNodes = ofActiveNodes;
    }

    /// Those that are read.
    static List<PlacementColumn> in(Mapping mapping) {
        List<PlacementColumn> columns = new ArrayList<>();
        int hosts = mapping.index(ColumnUse.RUNS_ON);
        if (hosts >= 0) {
            int[] further = Stream.of(Detail.GUEST_CLUSTERED, Detail.GUEST_POWER, Detail.REPLICATION_MODE)
                    .mapToInt(mapping::index)
                    .toArray();
            columns.add(new PlacementColumn(
                    Placement.Kind.RUNS_ON, mapping, hosts, further, mapping.is(hosts, Notation.ACTIVE_NODE)));
        }
        int sites = mapping.index(ColumnUse.SITE);
        if (sites >= 0) {
            columns.add(new PlacementColumn(Placement.Kind.SITE, mapping, sites, new int[0], false));
        }
        int racks = mapping.index(ColumnUse.RACK);
        if (racks >= 0) {
            int[] site = {sites >= 0 ? sites : mapping.index(Detail.SITE_OF_RACK)};
            columns.add(new PlacementColumn(Placement.Kind.RACK, mapping, racks, site, false));
        }
        return columns;
    }

    public Placement.Kind kind() {
        return kind;
    }

    public int index() {
        return index;
    }

    /// This column and, for hosts, `IsClustered`.
    List<Integer> usedColumns() {
        return kind == Placement.Kind.RUNS_ON && further[0] >= 0 ? List.of(index, further[0]) : List.of(index);
    }

    public void row(String machine, Line line) {
        String cell = kind == Placement.Kind.RUNS_ON ? host(line.cell(index)) : line.cell(index);
        if (cell.isEmpty() || (kind == Placement.Kind.RUNS_ON && HostName.mayBeOne(cell, machine))) {
            return;
        }
        String[] cells = new String[further.length + 1];
        Arrays.setAll(cells, i -> i == 0 ? cell : line.cell(further[i - 1]));
        rows.computeIfAbsent(Arrays.asList(cells), absent -> new Rows(line.number(), new ArrayList<>()))
                .machines()
                .add(machine);
    }

    /// Without its domain, unless the cell lists several hosts.
    public static String host(String cell) {
        return WITH_DOMAIN.matcher(cell).matches() ? NameCell.of(cell) : cell;
    }

    void read(InventoryFile inventory) {
        placements(inventory).forEach(inventory::placement);
        List<String> unclear = rows.entrySet().stream()
                .filter(row -> namesPlace(row.getKey().getFirst()) && !isValid(name(row.getKey())))
                .flatMap(row -> row.getValue().machines().stream())
                .toList();
        if (!unclear.isEmpty()) {
            inventory.note(Diagnostic.of(DiagnosticCode.COLUMN_NOT_FOLLOWED, ColumnText.PLACE_UNCLEAR.of(heading()))
                    .about(unclear));
        }
    }

    public List<PlacementRecord> placements(InventoryFile inventory) {
        List<PlacementRecord> placements = new ArrayList<>();
        Map<String, Set<String>> fellowNodes = fellowNodes(inventory);
        rows.forEach((cells, same) -> {
            Location place = new Location(inventory.name(), same.firstLine(), heading());
            if (!namesPlace(cells.getFirst()) || !isValid(name(cells))) {
                return;
            }
            if (kind == Placement.Kind.RUNS_ON) {
                List<String> guests = new ArrayList<>(same.machines());
                guests.removeAll(fellowNodes.getOrDefault(HostName.stem(name(cells)), Set.of()));
                GuestRows.placement(name(cells), guests, cells.get(1), cells.get(2), cells.get(3), place)
                        .ifPresent(placements::add);
            } else {
                placements.add(new PlacementRecord(kind, name(cells), same.machines(), null, true, place));
            }
        });
        return placements;
    }

    /// Beside the nodes of a cluster, "Owner node" is the active one, and the others do not run on it. Returns each
    /// cluster's nodes by the stems of their names; empty for any other column.
    private Map<String, Set<String>> fellowNodes(InventoryFile inventory) {
        Map<String, Set<String>> byNode = new HashMap<>();
        if (ofActiveNodes) {
            for (Set<String> nodes : inventory.nodesByCluster().values()) {
                nodes.forEach(node -> byNode.put(HostName.stem(node), nodes));
            }
        }
        return byNode;
    }

    /// Each site numbers its own racks.
    private String name(List<String> cells) {
        return PlainText.unwrapped(
                kind == Placement.Kind.RACK && namesPlace(cells.get(1))
                        ? cells.get(1) + " " + cells.getFirst()
                        : cells.getFirst());
    }

    private boolean namesPlace(String cell) {
        return kind == Placement.Kind.RUNS_ON ? namesHost(cell) : namesAnything(cell);
    }

    public static boolean namesHost(String cell) {
        return namesAnything(cell) && !NO_HOST.matcher(Headings.key(cell)).matches();
    }

    private static boolean namesAnything(String cell) {
        return !MachineRows.namesNoCluster(cell) && !RingCells.isUnknown(cell);
    }

    private boolean isValid(String name) {
        return kind == Placement.Kind.RUNS_ON ? HostName.isValid(name) && !PlainText.isCut(name) : Names.isValid(name);
    }

    public String heading() {
        return DistinctCells.shortened(mapping.heading(index));
    }
}
