package io.hotfleet.inventory.table;

import io.hotfleet.domain.Names;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.PlainText;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A table's column of hosts, sites or racks. Hosts are read without a question in a hypervisor's export, or if they
/// are machines or clusters of the table.
public final class PlacementColumn {

    private static final Pattern OF_HOSTS = Pattern.compile(
            "(runs|running|hosted)on|laeuftauf|host(server|system)?|esxi?(server)?|hypervisor(name)?|ownernode"
                    + "|(vm|vmware|esxi?|hyperv|hv|hypervisor|physical|parent|virtuali[sz]ation|current)host(name)?");
    private static final Pattern OF_SITES =
            Pattern.compile("(site|location|datacent(er|re))(name|code)?|standort|rechenzentrum|availabilityzone");
    private static final Pattern OF_RACKS = Pattern.compile("rack(name|id|no|nr|number)?|cabinet|(server)?schrank");
    private static final Pattern OF_HYPER_V =
            Pattern.compile("isclustered|memoryassigned.*|cpuusage|automaticstartaction");
    private static final Pattern OF_VSPHERE = Pattern.compile("osaccordingtothe.*|powerstate|vmhost");

    /// Under any other heading, the cells must show that they name hosts.
    private static final Pattern HYPERVISOR_NAME = Pattern.compile(
            "(?i)([\\w-]*[-_])?(pve|proxmox|esxi?|hv|hyper-?v|xen|xcp|kvm|ahv|ntnx|vmhost)[-_]?[0-9]+(\\.[\\w.-]+)?");

    private static final Pattern OF_NODES = Pattern.compile("node|knoten|nœud|noeud|nodo|hôte");

    /// Not `node1` or `2`, which only number the nodes of each cluster.
    private static final Pattern NODE_NAME = Pattern.compile("(?i)(?!node|knoten)[a-z]{2}[\\w.-]*[0-9][\\w.-]*");

    private static final Pattern OF_OTHER_HOSTS = HeadingWords.beginning(
            "cluster .*cluster group grupp pool store .*store backup replica target ziel prev former old prefer failover");

    private static final Pattern WITH_DOMAIN = Pattern.compile("[\\w.-]+\\\\[^\\\\]+");

    /// A kind of platform, which does not fail as a whole.
    private static final Pattern NO_HOST = Pattern.compile(
            "physical|physisch|baremetal|hardware|virtu[ae]ll?|vm|localhost|cloud|onprem.*|aws|gcp|kvm|xen|proxmox|nutanix|ahv|esxi?|(microsoft)?(azure|hyperv)|(vmware)?(vsphere|esxi)?|yes|ja|true");

    private final Placement.Kind kind;
    private final Layout layout;
    private final int index;
    private final boolean answered;

    /// The columns that qualify a cell: a rack's site, or a guest's `IsClustered`, `State` and `ReplicationMode`.
    private final int[] further;

    private final Map<List<String>, Rows> rows = new LinkedHashMap<>();

    private record Rows(int firstLine, List<String> machines) {}

    private PlacementColumn(Placement.Kind kind, Layout layout, ColumnChoices choices, int index) {
        this.kind = kind;
        this.layout = layout;
        this.index = index;
        this.answered = choices.use(layout.header().get(index)).isPresent();
        List<String> keys = layout.sample().writtenKeys();
        this.further = switch (kind) {
            case RUNS_ON ->
                new int[] {
                    keys.indexOf("isclustered"),
                    Math.max(keys.indexOf("state"), keys.indexOf("powerstate")),
                    keys.indexOf("replicationmode")
                };
            case RACK -> new int[] {find(Placement.Kind.SITE, layout, choices)};
            default -> new int[0];
        };
    }

    static List<PlacementColumn> in(Layout layout, ColumnChoices choices) {
        return Stream.of(Placement.Kind.RUNS_ON, Placement.Kind.SITE, Placement.Kind.RACK)
                .flatMap(kind -> of(kind, layout, choices).stream())
                .toList();
    }

    public static Optional<PlacementColumn> of(Placement.Kind kind, Layout layout, ColumnChoices choices) {
        int index = find(kind, layout, choices);
        return index < 0 ? Optional.empty() : Optional.of(new PlacementColumn(kind, layout, choices, index));
    }

    private static int find(Placement.Kind kind, Layout layout, ColumnChoices choices) {
        List<String> header = layout.header();
        for (int index = 0; index < header.size(); index++) {
            if (choices.use(header.get(index))
                    .filter(use -> use.label().equals(kind.field()))
                    .isPresent()) {
                return index;
            }
        }
        List<String> keys = layout.sample().keys();
        IntPredicate fits =
                switch (kind) {
                    case SITE -> index -> OF_SITES.matcher(keys.get(index)).matches();
                    case RACK -> index -> OF_RACKS.matcher(keys.get(index)).matches();
                    default -> index -> isHeadedAsHosts(layout, index);
                };
        boolean isOff = choices.mappings().stream().anyMatch((kind.field() + "=")::equalsIgnoreCase);
        List<Integer> open = layout.unread()
                .filter(index -> !isOff && choices.use(header.get(index)).isEmpty())
                .boxed()
                .toList();
        return open.stream()
                .filter(fits::test)
                .findFirst()
                .or(() -> open.stream()
                        .filter(index -> kind == Placement.Kind.RUNS_ON && hasSharedHosts(layout, index))
                        .findFirst())
                .or(() -> open.stream()
                        .filter(index -> kind == Placement.Kind.RUNS_ON && hasSharedAddresses(layout, index))
                        .findFirst())
                .orElse(-1);
    }

    /// Several addresses that repeat may be those of hosts, but also of gateways or name servers.
    private static boolean hasSharedAddresses(Layout layout, int index) {
        Sample sample = layout.sample();
        long distinct = sample.values(index).distinct().count();
        return sample.most(index, InventoryFile::isAddress)
                && distinct > 1
                && distinct * 2 <= sample.values(index).count()
                && !PartnerCells.isHeaded(layout.header().get(index));
    }

    /// Whether a column that is read as names could also have hosts, by its heading or its cells.
    static boolean mayHaveHosts(Layout layout, int index) {
        return isHeadedAsHosts(layout, index) || hasSharedHosts(layout, index);
    }

    private static boolean isHeadedAsHosts(Layout layout, int index) {
        List<String> keys = layout.sample().writtenKeys();
        return OF_HOSTS.matcher(keys.get(index)).matches()
                || (keys.get(index).equals("computername") && (has(layout, OF_HYPER_V) || keys.contains("state")));
    }

    /// Whether most cells look like the names of hosts, and several rows have the same one.
    private static boolean hasSharedHosts(Layout layout, int index) {
        Sample sample = layout.sample();
        boolean ofNodes = OF_NODES.matcher(sample.keys().get(index)).matches();
        return sample.most(index, (ofNodes ? NODE_NAME : HYPERVISOR_NAME).asMatchPredicate())
                && sample.values(index).distinct().count()
                        < sample.values(index).count()
                && !OF_OTHER_HOSTS
                        .matcher(HeadingWords.of(layout.header().get(index)))
                        .find();
    }

    private static boolean has(Layout layout, Pattern heading) {
        return layout.sample().writtenKeys().stream().anyMatch(heading.asMatchPredicate());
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
    private static String host(String cell) {
        return WITH_DOMAIN.matcher(cell).matches() ? NameCell.of(cell) : cell;
    }

    /// @param knownHosts the table's machines and clusters, and the hosts that the fleet already has
    public boolean isRead(Supplier<Stream<String>> knownHosts) {
        if (answered || kind != Placement.Kind.RUNS_ON) {
            return answered;
        }
        if (!isHeadedAsHosts(layout, index)) {
            return false;
        }
        Set<String> named = rows.keySet().stream()
                .map(cells -> HostName.stem(cells.getFirst()))
                .collect(Collectors.toSet());
        return has(layout, OF_HYPER_V)
                || has(layout, OF_VSPHERE)
                || knownHosts.get().map(HostName::stem).anyMatch(named::contains);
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

    void ask(InventoryFile inventory) {
        List<PlacementRecord> placements = placements(inventory);
        Topic topic =
                switch (kind) {
                    case SITE -> Topic.SITE;
                    case RACK -> Topic.RACK;
                    default -> Topic.HOST;
                };
        // A column "Host" may also have each server's own address.
        boolean likely = topic != Topic.HOST
                || (mayHaveHosts(layout, index)
                        && placements.stream()
                                .anyMatch(one -> one.machines().size() > 1 || !InventoryFile.isAddress(one.name())));
        if (!placements.isEmpty()) {
            String example = ColumnCells.listed(
                    placements.stream().map(PlacementRecord::name).distinct(), ", ");
            inventory
                    .columns()
                    .mayPlace(
                            new ColumnQuestion(
                                    topic,
                                    List.of(heading()),
                                    example,
                                    List.of(kind.field() + "=" + heading()),
                                    List.of(ColumnUse.IGNORE.of(heading())),
                                    ColumnQuestion.Proposal.of(likely)),
                            placements);
        }
    }

    private List<PlacementRecord> placements(InventoryFile inventory) {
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
        if (!answered && Headings.key(heading()).equals("ownernode")) {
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

    static boolean namesHost(String cell) {
        return namesAnything(cell) && !NO_HOST.matcher(Headings.key(cell)).matches();
    }

    private static boolean namesAnything(String cell) {
        return !MachineRows.namesNoCluster(cell) && !RingCells.isUnknown(cell);
    }

    private boolean isValid(String name) {
        return kind == Placement.Kind.RUNS_ON ? HostName.isValid(name) && !PlainText.isCut(name) : Names.isValid(name);
    }

    private String heading() {
        return ColumnCells.shortened(layout.header().get(index));
    }
}
