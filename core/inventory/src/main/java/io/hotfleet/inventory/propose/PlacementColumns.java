package io.hotfleet.inventory.propose;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.PlacementRecord;
import io.hotfleet.inventory.read.PlacementColumn;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds a table's columns of hosts, sites and racks. Hosts are read without a question in a hypervisor's export, or if
/// they are machines or clusters of the table.
final class PlacementColumns {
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
            "(?i)([\\w-]*[-_])?(pve|proxmox|esxi?|hv|hyper-?v|xen|xcp|kvm|ahv|ntnx|vmhost)(?:[-_][a-z]{1,3})?[-_]?[0-9]+(\\.[\\w.-]+)?");

    private static final Pattern OF_NODES = Pattern.compile("node|knoten|nœud|noeud|nodo|hôte");

    /// Not `node1` or `2`, which only number the nodes of each cluster.
    private static final Pattern NODE_NAME = Pattern.compile("(?i)(?!node|knoten)[a-z]{2}[\\w.-]*[0-9][\\w.-]*");

    private static final Pattern OF_OTHER_HOSTS = HeadingWords.beginning(
            "cluster .*cluster group grupp pool store .*store backup replica target ziel prev former old prefer failover");

    private PlacementColumns() {}

    static int find(Placement.Kind kind, Layout layout, ColumnChoices choices) {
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
        boolean isOff = choices.isOff(use(kind));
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
                && !PartnerColumns.isHeaded(layout.header().get(index));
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

    static void ask(PlacementColumn column, Layout layout, InventoryFile inventory) {
        List<PlacementRecord> placements = column.placements(inventory);
        Placement.Kind kind = column.kind();
        Topic topic =
                switch (kind) {
                    case SITE -> Topic.SITE;
                    case RACK -> Topic.RACK;
                    default -> Topic.HOST;
                };
        // A column "Host" may also have each server's own address.
        boolean likely = topic != Topic.HOST
                || (mayHaveHosts(layout, column.index())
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
                                    List.of(column.heading()),
                                    example,
                                    List.of(kind.field() + "=" + column.heading()),
                                    List.of(ColumnUse.IGNORE.of(column.heading())),
                                    ColumnQuestion.Proposal.of(likely)),
                            placements);
        }
    }

    /// The columns that may be placements, but that the mapping does not read.
    static List<PlacementColumn> unread(Layout layout, Mapping mapping, ColumnChoices choices) {
        List<PlacementColumn> columns = new ArrayList<>();
        for (Placement.Kind kind : List.of(Placement.Kind.RUNS_ON, Placement.Kind.SITE, Placement.Kind.RACK)) {
            int index = find(kind, layout, choices);
            if (index < 0 || mapping.has(index, use(kind))) {
                continue;
            }
            int[] further =
                    switch (kind) {
                        case RUNS_ON -> new int[] {clustered(layout), power(layout), replicationMode(layout)};
                        case RACK -> new int[] {find(Placement.Kind.SITE, layout, choices)};
                        default -> new int[0];
                    };
            columns.add(new PlacementColumn(kind, mapping, index, further, namesActiveNodes(layout, index)));
        }
        return columns;
    }

    static ColumnUse use(Placement.Kind kind) {
        return switch (kind) {
            case SITE -> ColumnUse.SITE;
            case RACK -> ColumnUse.RACK;
            default -> ColumnUse.RUNS_ON;
        };
    }

    static int clustered(Layout layout) {
        return layout.sample().writtenKeys().indexOf("isclustered");
    }

    static int power(Layout layout) {
        List<String> keys = layout.sample().writtenKeys();
        return Math.max(keys.indexOf("state"), keys.indexOf("powerstate"));
    }

    static int replicationMode(Layout layout) {
        return layout.sample().writtenKeys().indexOf("replicationmode");
    }

    static boolean namesActiveNodes(Layout layout, int index) {
        return layout.sample().writtenKeys().get(index).equals("ownernode");
    }

    /// Whether a column about which the user has said nothing certainly has hosts.
    ///
    /// @param knownHosts those that the fleet already has
    static boolean provesHosts(Layout layout, int index, NamedRows rows, Stream<String> knownHosts) {
        if (!isHeadedAsHosts(layout, index)) {
            return false;
        }
        if (has(layout, OF_HYPER_V) || has(layout, OF_VSPHERE)) {
            return true;
        }
        Set<String> known = knownHosts.map(HostName::stem).collect(Collectors.toCollection(HashSet::new));
        Set<String> named = new HashSet<>();
        int clusters = layout.index(Column.Other.CLUSTER);
        rows.forEach((machine, line) -> {
            known.add(HostName.stem(machine));
            known.add(HostName.stem(line.cell(clusters)));
            String host = PlacementColumn.host(line.cell(index));
            if (!host.isEmpty() && !PlainText.isDash(host) && !HostName.mayBeOne(host, machine)) {
                named.add(HostName.stem(host));
            }
        });
        return !Collections.disjoint(known, named);
    }
}
