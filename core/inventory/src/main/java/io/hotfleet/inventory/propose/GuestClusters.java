package io.hotfleet.inventory.propose;

import io.hotfleet.domain.Kb;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.StateCells;
import io.hotfleet.inventory.read.MachineRows;
import io.hotfleet.inventory.read.PartnerCells;
import io.hotfleet.inventory.read.PlacementColumn;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// In a list of virtual machines, "Cluster" may say where a guest runs. The cells tell that from a failover cluster:
/// its nodes have similar names, which a hypervisor's guests rarely have, and a host belongs to only one hypervisor
/// cluster. Where both are possible, the servers are kept apart, but form no cluster.
final class GuestClusters {
    private static final Pattern OF_GUESTS = HeadingWords.beginning(
            "v.?cpu vm$ vmid vmname virtual virtuell guest gast hypervisor datastore v.?center esx provisioned");
    private static final Pattern OF_HYPERVISORS =
            Pattern.compile("(?i)esx|vmw|vsphere|vsan|vxrail|ntnx|nutanix|ahv|pve|proxmox|xen|ovirt");
    private static final Pattern NUMBERING = Pattern.compile("\\..*|[0-9]+[a-z]?$|[0-9]|[-_][a-z]$");
    private static final String HEADING = Column.Other.CLUSTER.label();
    private static final int USUAL_NODES_MAX = 4;
    private static final int KINDS_OF_NODES_MAX = 2;

    private static final int NODES_MAX = 64;

    private static final int GUESSED_NODES_MAX = 16;
    private static final double CLUSTERED_SHARE_MAX = 0.8;
    private static final double NAMED_SHARE_MIN = 0.75;

    private GuestClusters() {}

    /// Whether "Cluster" stays unread until the user confirms it: the other headings are VMware's, and the hosts do
    /// not contradict that.
    static boolean isOfHosts(Sample sample, ColumnChoices choices) {
        List<String> keys = sample.writtenKeys();
        int hosts = Stream.of("vmhost", "esxhost", "esxihost", "host")
                .mapToInt(keys::indexOf)
                .filter(index -> index >= 0)
                .findFirst()
                .orElse(-1);
        boolean vSphere = keys.contains("powerstate")
                || (hosts >= 0
                        && (!keys.get(hosts).equals("host")
                                || Stream.of("vm", "vmname", "guestos", "gastbetriebssystem")
                                        .anyMatch(keys::contains)));
        return vSphere
                && !choices.use(HEADING).equals(Optional.of(ColumnUse.CONFIRM))
                && !hostsContradict(sample, keys.indexOf(HEADING), hosts);
    }

    /// Whether a host has guests of different clusters, or a cluster has only servers without a host.
    private static boolean hostsContradict(Sample sample, int clusters, int hosts) {
        Map<String, Set<String>> byHost = new HashMap<>();
        Set<String> withoutHost = new HashSet<>();
        for (Line line : sample.lines()) {
            String cluster = MachineRows.namesNoCluster(line.cell(clusters)) ? "" : Headings.key(line.cell(clusters));
            if (PlacementColumn.namesHost(line.cell(hosts))) {
                byHost.computeIfAbsent(Headings.key(line.cell(hosts)), unused -> new HashSet<>())
                        .add(cluster);
            } else if (!cluster.isEmpty() && !OF_HYPERVISORS.matcher(cluster).find()) {
                withoutHost.add(cluster);
            }
        }
        byHost.values().forEach(withoutHost::removeAll);
        return byHost.values().stream().anyMatch(ofHost -> ofHost.size() > 1)
                || (!byHost.isEmpty() && !withoutHost.isEmpty());
    }

    /// About a column that is read as failover clusters because of its heading.
    static Optional<ColumnQuestion> question(ColumnCells column, Layout layout, ColumnChoices choices) {
        String heading = Headings.key(column.heading());
        if (heading.equals("failovercluster") || heading.equals("wsfc")) {
            return Optional.empty();
        }
        int hosts = PlacementColumns.find(Placement.Kind.RUNS_ON, layout, choices);
        boolean ofGuests =
                (hosts >= 0 || layout.header().stream().map(HeadingWords::of).anyMatch(OF_GUESTS.asPredicate()))
                        && !hostsContradict(layout.sample(), column.index(), hosts);
        Predicate<String> named =
                cell -> !MachineRows.namesNoCluster(cell) && !layout.answers().keepsApart(column.index(), cell);
        Predicate<String> tooLarge = named.and(cell -> column.rows(cell) > NODES_MAX);
        Predicate<String> ofHypervisor = OF_HYPERVISORS.asPredicate().or(tooLarge);
        Predicate<String> mixed = cell -> isMixed(column, cell);
        Predicate<String> unusual = cell -> !isLikeNodes(column, cell);
        if (!column.any(named.and(ofHypervisor.or(ofGuests ? unusual : mixed)))) {
            return Optional.empty();
        }
        // A wrong yes would restart the nodes of a cluster together.
        boolean likely =
                column.any(tooLarge) || column.most(named.and(ofGuests ? ofHypervisor.or(mixed) : ofHypervisor));
        if (!likely && column.any(named.and(mixed))) {
            return Optional.of(keepingApart(column, named.and(mixed), List.of()));
        }
        return Optional.of(
                column.question(Topic.HYPERVISOR, column.examples(named), ColumnUse.HYPERVISOR.label(), likely));
    }

    /// About a column that [#isOfHosts]. Only the export of a known tool proves that.
    static Optional<ColumnQuestion> aboutUnread(ColumnCells column, Layout layout) {
        Predicate<String> shared = cell -> !MachineRows.namesNoCluster(cell) && column.rows(cell) > 1;
        if (!column.any(shared) || ToolColumns.in(layout.header()).size() > 1) {
            return Optional.empty();
        }
        Predicate<String> ofHypervisor =
                OF_HYPERVISORS.asPredicate().or(cell -> isMixed(column, cell) || column.rows(cell) > NODES_MAX);
        boolean mayBeNodes = !column.any(shared.and(ofHypervisor));
        boolean likeNodes = !layout.sample().writtenKeys().contains("powerstate")
                && !column.any(shared.and(cell -> !isLikeNodes(column, cell)));
        if (mayBeNodes && !likeNodes) {
            return Optional.of(
                    keepingApart(column, PartnerCells::isLabel, List.of(ColumnUse.CONFIRM.of(column.heading()))));
        }
        return Optional.of(new ColumnQuestion(
                Topic.CLUSTER,
                List.of(column.heading()),
                column.examples(shared),
                List.of(ColumnUse.CONFIRM.of(column.heading())),
                List.of(ColumnUse.HYPERVISOR.of(column.heading())),
                ColumnQuestion.Proposal.of(mayBeNodes)));
    }

    /// About a column whose heading only contains "cluster", if that may be the hypervisor's.
    static Optional<ColumnQuestion> aboutUnmapped(ColumnCells column) {
        Predicate<String> named = PartnerCells::isLabel;
        boolean doubtful = HeadingWords.of(column.heading()).contains(HEADING)
                && column.any(named.and(cell -> isMixed(column, cell)));
        return doubtful
                ? Optional.of(keepingApart(column, named, List.of(TableAnswers.column(column.heading(), HEADING))))
                : Optional.empty();
    }

    /// About a column whose heading says nothing. A few rows must share each name, and two of three signs must hold:
    /// many servers have no such name, it is numbered like a host's, and its servers have similar names.
    static Optional<ColumnQuestion> aboutUnknown(ColumnCells column) {
        Predicate<String> named = PartnerCells::isLabel;
        if (column.isHeaded(HeadingWords.OF_PLACES)
                || column.isHeaded(HeadingWords.OF_OTHER_WORK)
                || ColumnChoices.namesPatchGroups(column.heading())
                || !column.any(cell -> column.rows(cell) > 1)
                || column.share(named.and(GuestClusters::mayNameCluster)) < column.share(named) * NAMED_SHARE_MIN) {
            return Optional.empty();
        }
        boolean sparse = column.share(named) <= CLUSTERED_SHARE_MAX;
        boolean several = column.values().stream().filter(named).count() > 1;
        Predicate<String> likeCluster = cell -> {
            boolean numbered = cell.chars().anyMatch(Character::isDigit);
            boolean alike = kinds(column.machines(cell)) == 1;
            boolean fewRows = column.rows(cell) > 1 && column.rows(cell) <= GUESSED_NODES_MAX;
            return fewRows && mayNameCluster(cell) && (sparse ? numbered || alike : numbered && alike && several);
        };
        return column.share(named.and(likeCluster)) * 2 > column.share(named)
                ? Optional.of(keepingApart(column, named, List.of(TableAnswers.column(column.heading(), HEADING))))
                : Optional.empty();
    }

    private static boolean mayNameCluster(String cell) {
        return HostName.isValid(cell)
                && Character.isLetter(cell.charAt(0))
                && !Kb.PATTERN.matcher(cell).matches()
                && !OF_HYPERVISORS.matcher(cell).find()
                && !StateCells.passes(cell)
                && !StateCells.isOutOfService(cell)
                && !ColumnChoices.namesPatchGroups(NUMBERING.matcher(cell).replaceAll(""));
    }

    private static ColumnQuestion keepingApart(ColumnCells column, Predicate<String> doubtful, List<String> mapping) {
        List<String> yes = new ArrayList<>(mapping);
        column.values().stream()
                .filter(doubtful)
                .map(cell -> TableAnswers.value(column.heading(), cell, TableAnswers.KEEP_APART))
                .forEach(yes::add);
        return new ColumnQuestion(
                Topic.DOUBTFUL_CLUSTER,
                List.of(column.heading()),
                column.examples(doubtful),
                yes,
                List.of(column.declined()),
                ColumnQuestion.Proposal.YES);
    }

    private static boolean isMixed(ColumnCells column, String cell) {
        return kinds(column.machines(cell)) > KINDS_OF_NODES_MAX;
    }

    private static boolean isLikeNodes(ColumnCells column, String cell) {
        boolean single = column.rows(cell) == 1
                && column.values().stream().filter(cell::equalsIgnoreCase).count() == 1;
        return kinds(column.machines(cell)) == 1 && !single && column.rows(cell) <= USUAL_NODES_MAX;
    }

    private static int kinds(List<String> machines) {
        return machines.stream()
                .map(name -> NUMBERING.matcher(name.toLowerCase(Locale.ROOT)).replaceAll(""))
                .collect(Collectors.toSet())
                .size();
    }
}
