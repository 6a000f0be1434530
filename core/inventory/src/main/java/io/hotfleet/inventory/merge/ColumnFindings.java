package io.hotfleet.inventory.merge;

import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.TableAnswers;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.VSphereGuest;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What the review of one table's columns has found, besides its machines.
@NullMarked
public final class ColumnFindings {
    /// As [Headings#key] returns them.
    final Set<String> headings = new HashSet<>();

    final List<ColumnQuestion> questions = new ArrayList<>();
    final Map<String, Integer> positions = new HashMap<>();

    /// For each row of a table with a column such as "Wait for", the other rows that it waits for.
    final Map<String, Set<String>> waits = new HashMap<>();

    /// The rows whose cell in such a column also names something that is no row of this table.
    final Set<String> waitsBeyond = new HashSet<>();

    /// The machines that must not restart together, by the name of their group.
    final Map<DerivedName, Set<String>> groups = new TreeMap<>();

    /// The names of the groups that are failover clusters, each with that of its cluster.
    final Map<DerivedName, String> clusters = new HashMap<>();

    /// The questions about hosts, sites and racks, each with what a yes would read.
    final Map<ColumnQuestion, List<PlacementRecord>> possiblePlacements = new LinkedHashMap<>();

    /// The machines that a remark calls domain controllers, and those to which the same column gives another purpose.
    final Set<String> controllers = new TreeSet<>();

    final Set<String> describedOtherwise = new HashSet<>();

    /// By machine, the cells of a column that the user has declared to be domains.
    final Map<String, String> domains = new HashMap<>();

    /// The same for a column that only has the heading.
    final Map<String, String> likelyDomains = new HashMap<>();

    final Map<String, VSphereGuest> vSphereGuests = new LinkedHashMap<>();

    final IdentityCells identities = new IdentityCells();
    private final Map<ColumnUse, Map<String, String>> labels = new EnumMap<>(ColumnUse.class);

    /// By heading, the machines with each cell. It is filled only for a live fleet.
    private final Map<String, Map<String, List<String>>> rows = new HashMap<>();

    private @Nullable FleetInvalid unreadSchedule;
    private boolean onlyWithoutWindow;

    public IdentityCells identities() {
        return identities;
    }

    public void seen(String heading) {
        headings.add(Headings.key(heading));
    }

    /// By machine; -1 takes it out of the order.
    public Map<String, Integer> positions() {
        return positions;
    }

    public void waitsFor(String machine, List<String> firsts) {
        waits.computeIfAbsent(machine, unused -> new HashSet<>()).addAll(firsts);
    }

    public void waitsBeyondTable(String machine) {
        waitsBeyond.add(machine);
    }

    /// @param label empty if the machines only name each other
    public void partners(String label, boolean cluster, Set<String> machines) {
        DerivedName name =
                label.isEmpty() ? DerivedName.ofPartners(machines) : DerivedName.of(GroupNames.PARTNERS, label);
        groups.computeIfAbsent(name, unused -> new TreeSet<>()).addAll(machines);
        if (cluster && HostName.isValid(label)) {
            clusters.put(name, label);
        }
    }

    /// @param use such as the application
    public void label(ColumnUse use, String machine, String label) {
        labels.computeIfAbsent(use, unused -> new HashMap<>()).put(machine, label);
    }

    /// By machine.
    Map<String, String> labels(ColumnUse use) {
        return labels.getOrDefault(use, Map.of());
    }

    public void doubtfulCluster(String cluster, String machine) {
        groups.computeIfAbsent(DerivedName.of(GroupNames.DOUBTFUL_CLUSTER, cluster), unused -> new TreeSet<>())
                .add(machine);
    }

    public void controllers(List<String> machines) {
        controllers.addAll(machines);
    }

    public void domain(String machine, String domain, boolean answered) {
        (answered ? domains : likelyDomains).put(machine, domain);
    }

    public void inVSphere(String machine, VSphereGuest guest) {
        vSphereGuests.put(machine, guest);
    }

    public void describedOtherwise(String machine) {
        describedOtherwise.add(machine);
    }

    /// The question is asked only if the placements could affect a service, which other files may declare.
    public void mayPlace(ColumnQuestion question, List<PlacementRecord> placements) {
        possiblePlacements.put(question, placements);
    }

    public void refuse(FleetInvalid schedule) {
        unreadSchedule = schedule;
    }

    /// The unread hours in a list of objects that states no windows are only a question if other files state them.
    public void refuseOnlyWithoutWindow() {
        onlyWithoutWindow = true;
    }

    /// Why a strict reading fails, whatever the other files say.
    public Optional<FleetInvalid> refusal() {
        return onlyWithoutWindow ? Optional.empty() : refusalWithoutWindow();
    }

    /// Why it fails if a machine of this file has no window.
    Optional<FleetInvalid> refusalWithoutWindow() {
        return Optional.ofNullable(unreadSchedule);
    }

    public List<ColumnQuestion> questions() {
        return questions;
    }

    /// @param byCell the machines that have a cell in the column
    public void rows(String heading, Map<String, List<String>> byCell) {
        rows.put(heading, byCell);
    }

    boolean asks(String key) {
        return questions.stream().anyMatch(question -> question.key().equals(key));
    }

    /// Those with a cell in the question's columns. If its answer names cells, only those count.
    Stream<String> machinesConcernedBy(ColumnQuestion question) {
        List<String> withCell = new ArrayList<>();
        List<String> withNamedCell = new ArrayList<>();
        for (String heading : question.headings()) {
            rows.getOrDefault(heading, Map.of()).forEach((cell, machines) -> {
                withCell.addAll(machines);
                if (question.yes().stream()
                        .anyMatch(choice -> choice.endsWith(
                                TableChoices.CELL + TableAnswers.cell(PlainText.of(heading), PlainText.of(cell))))) {
                    withNamedCell.addAll(machines);
                }
            });
        }
        return (withNamedCell.isEmpty() ? withCell : withNamedCell).stream();
    }

    /// Sheets with the same columns share their questions.
    public static List<ColumnQuestion> questions(List<InventoryFile> files) {
        Map<List<?>, ColumnQuestion> all = new LinkedHashMap<>();
        files.forEach(file -> file.columns.questions.forEach(
                question -> all.putIfAbsent(List.of(question.topic(), question.headings()), question)));
        return List.copyOf(all.values());
    }

    /// Makes nodes of the machines whose remarks name a cluster. They stay a group if they cannot be one unit, for
    /// example because their windows differ.
    void joinClusters(InventoryFile file) {
        if (clusters.isEmpty()) {
            return;
        }
        Map<String, List<MachineRecord>> rows =
                file.machines.stream().collect(Collectors.groupingBy(MachineRecord::name));
        Map<String, String> clusterOf = new HashMap<>();
        clusters.forEach((group, cluster) -> {
            Set<String> names = groups.getOrDefault(group, Set.of());
            List<MachineRecord> nodes = names.stream()
                    .flatMap(name -> rows.getOrDefault(name, List.of()).stream())
                    .toList();
            boolean alike = nodes.stream()
                    .allMatch(node -> node.cluster() == null
                            && !clusterOf.containsKey(node.name())
                            && Objects.equals(node.window(), nodes.getFirst().window())
                            && !file.settings.ringsDiffer(
                                    node.name(), nodes.getFirst().name()));
            if (alike
                    && rows.keySet().containsAll(names)
                    && names.size() >= ClusterMerge.NODES_MIN
                    && names.size() <= ClusterMerge.NODES_MAX) {
                names.forEach(name -> clusterOf.put(name, cluster));
                groups.remove(group);
            }
        });
        file.machines.replaceAll(row -> clusterOf.containsKey(row.name()) ? row.in(clusterOf.get(row.name())) : row);
    }
}
