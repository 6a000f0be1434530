package io.hotfleet.inventory.merge;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.diagnostic.DiagnosticGroups;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.InputText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.vendor.ImageList;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactSheet;
import io.hotfleet.windows.HostName;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Everything that one file tells of a fleet, in the order of the file.
public final class InventoryFile {
    /// Letters, digits, `-`, `.`, `_`: machines, clusters and fleets.
    public static final Pattern NAME = Pattern.compile(HostName.SPELLING);

    /// Addresses change hands and are never names.
    private static final Pattern ADDRESS = Pattern.compile("[0-9]{1,3}([.][0-9]{1,3}){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:.%]*");

    public static final String NAME_ACCEPTED = HostName.ACCEPTED;

    /// Who speaks: a fleet file describes machines by hand, a table too, all else was read from machines.
    public enum Kind {
        FLEET_FILE,
        TABLE,
        IMPORT
    }

    final String name;
    final Kind kind;
    final FleetSettings settings = new FleetSettings();
    final List<MachineRecord> machines = new ArrayList<>();
    final List<ChildRecord> joined = new ArrayList<>();
    final List<ClusterRecord> clusters = new ArrayList<>();
    final List<GroupRecord> groups = new ArrayList<>();
    final Set<String> clustersWithVotes = new HashSet<>();
    /// The domain of each domain controller; empty if the export does not contain it.
    final Map<String, String> domainControllers = new LinkedHashMap<>();

    final List<EventRecord> events = new ArrayList<>();
    final List<FailureDomainRecord> failureDomains = new ArrayList<>();
    final List<PlacementRecord> placements = new ArrayList<>();
    final List<ApplicationRecord> applications = new ArrayList<>();
    final Map<String, Diagnostic> leftOut = new LinkedHashMap<>();

    final Conflicts notes;
    final RowTally tally = new RowTally();
    final ColumnFindings columns = new ColumnFindings();
    private final Map<FactSheet, FactSheet> sheets = new HashMap<>();
    private final Map<Window, Window> windows = new HashMap<>();
    private final DiagnosticGroups rejectedCells = new DiagnosticGroups();
    private final SizeLimit limit;
    private final ReadOptions options;
    private final Namesakes namesakes;
    /// Most rows have the window of the row before, and comparing it is cheaper than hashing it.
    private Window lastWindow;

    public InventoryFile(String name, Kind kind, ReadOptions options) {
        this(name, kind, options, SizeLimit.ofThisHeap());
    }

    InventoryFile(String name, Kind kind, ReadOptions options, SizeLimit limit) {
        this.name = name;
        this.kind = kind;
        this.limit = limit;
        this.options = options;
        this.namesakes = new Namesakes(options.namesakes());
        this.notes = new Conflicts(options.explained());
    }

    public ImageList images() {
        return options.images();
    }

    public Catalogue catalogue() {
        return options.catalogue();
    }

    public boolean isStrict() {
        return options.strict();
    }

    public TableSelection selection() {
        return options.selection();
    }

    public boolean isFleetFile() {
        return kind == Kind.FLEET_FILE;
    }

    public boolean isTable() {
        return kind == Kind.TABLE;
    }

    /// An empty, lenient file of the same name, in which a reading can be tried out.
    public InventoryFile forTrial() {
        return new InventoryFile(name, kind, new ReadOptions(images(), catalogue(), false, List.of()));
    }

    public Namesakes namesakes() {
        return namesakes;
    }

    public ColumnFindings columns() {
        return columns;
    }

    public void ask(ColumnQuestion question) {
        columns.questions.add(selection().isOfLiveFleet() ? question.forLiveFleet() : question);
    }

    public Stream<String> machineNames() {
        return machines.stream().map(MachineRecord::name);
    }

    /// The machine of the row that was read last, unless that row was skipped or left out.
    public Optional<String> machineInLine(int line) {
        return machines.isEmpty() || machines.getLast().line() != line
                ? Optional.empty()
                : Optional.of(machines.getLast().name()).filter(machine -> !leftOut.containsKey(machine));
    }

    /// The machines that this file states to be domain controllers.
    public Set<String> statedControllers() {
        Set<String> names = new HashSet<>(domainControllers.keySet());
        names.addAll(columns.controllers);
        for (MachineRecord machine : machines) {
            if (machine.facts().get(Fact.ROLES) instanceof List<?> roles
                    && roles.contains(MachineRole.DOMAIN_CONTROLLER)) {
                names.add(machine.name());
            }
        }
        return names;
    }

    /// The members of each cluster and group of a table.
    public List<Set<String>> keptApart() {
        return Stream.concat(nodesByCluster().values().stream(), columns.groups.values().stream())
                .toList();
    }

    public Map<String, Set<String>> nodesByCluster() {
        return machines.stream()
                .filter(machine -> machine.cluster() != null)
                .collect(Collectors.groupingBy(
                        MachineRecord::cluster,
                        () -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER),
                        Collectors.mapping(MachineRecord::name, Collectors.toSet())));
    }

    public String name() {
        return name;
    }

    /// What the file says of the fleet as a whole.
    public FleetSettings settings() {
        return settings;
    }

    /// What became of the file's rows.
    public RowTally tally() {
        return tally;
    }

    public void machine(String name, FactSheet facts, String cluster, Window window, int line) {
        machine(new MachineRecord(name, facts, cluster, shared(window), line, false, null, false));
    }

    /// A row of a list of machines. A tool that knows the domain has not cut the name off.
    public void listed(String name, FactSheet facts, String cluster, Window window, int line) {
        machine(new MachineRecord(
                name, facts, cluster, shared(window), line, false, null, !isTable() && name.contains(".")));
    }

    private Window shared(Window window) {
        if (window != null && !window.equals(lastWindow)) {
            lastWindow = windows.computeIfAbsent(window, same -> same);
        }
        return window == null ? null : lastWindow;
    }

    /// What a command on a machine tells of it.
    ///
    /// @param name null where the source tells none
    /// @param whole whether the source would tell a name of more than 15 characters
    public void imported(String name, boolean whole, FactSheet facts, Location place) {
        machine(new MachineRecord(named(name, place), facts, null, null, place.line(), false, null, whole));
    }

    /// What an Azure resource tells of the machine that it stands for.
    public void resource(String host, Resource resource, FactSheet facts, Location place) {
        machine(new MachineRecord(named(host, place), facts, null, null, place.line(), false, resource, true));
    }

    /// What a row below the resource of a machine tells; whose row that is may stand in another file.
    ///
    /// @param machineId of the machine's resource
    public void joined(String machineId, FactSheet facts, Location place) {
        String name = machineId.substring(machineId.lastIndexOf('/') + 1);
        joined.add(new ChildRecord(named(name, place), Resource.key(machineId), facts, place.line()));
        tally.joined();
    }

    /// The number of machines that the rows describe. A row's list of updates is a second record of the same machine.
    int machineCount() {
        long named = machines.stream()
                .filter(one -> one.resource() == null)
                .map(MachineRecord::name)
                .distinct()
                .count();
        return (int)
                (named + machines.stream().filter(one -> one.resource() != null).count());
    }

    public static boolean isAddress(String name) {
        boolean possible = name.indexOf(':') >= 0 || !name.isEmpty() && Character.isDigit(name.charAt(0));
        return possible && ADDRESS.matcher(name).matches();
    }

    private static String named(String name, Location place) {
        if (name != null && PlainText.isCut(name)) {
            throw new Value.Scalar(place, name).notAccepted(Row.WHOLE_NAME);
        }
        if (name == null || !HostName.isValid(name)) {
            throw place.invalid((name == null ? "has no machine name" : "names the machine \"" + name + "\"")
                    + "; expected " + NAME_ACCEPTED);
        }
        return name;
    }

    /// A node that has no name of its own in the file: the cluster's number makes one up.
    public void numberedNode(String cluster, int number, FactSheet facts, int line) {
        machine(new MachineRecord(cluster + "-" + number, facts, cluster, null, line, true, null, true));
    }

    private void machine(MachineRecord machine) {
        if (!isFleetFile() && isLeftOut(machine.name())) {
            return;
        }
        if (isAddress(machine.name())) {
            throw new FleetInvalid(name + ":" + machine.line() + ": \"" + machine.name()
                    + "\" is an IP address; specify the name of the machine");
        }
        if (machines.size() == limit.machines()) {
            throw new FleetInvalid(name + ":" + machine.line() + ": exceeds the limit of " + limit.accepted());
        }
        FactSheet same = sheets.putIfAbsent(machine.facts(), machine.facts());
        machines.add(same == null ? machine : machine.with(same));
    }

    /// Rejects each node that is the only one left of its cluster, because it must not pass for a stand-alone machine.
    ///
    /// @param lostRows by a cluster's name in lower case, the line of a node that was rejected or excluded
    public void rejectLoneNodes(Map<String, Integer> lostRows) {
        Map<String, List<MachineRecord>> nodes = machines.stream()
                .filter(machine ->
                        machine.cluster() != null && lostRows.containsKey(NameIndex.lower(machine.cluster())))
                .collect(Collectors.groupingBy(
                        machine -> NameIndex.lower(machine.cluster()), LinkedHashMap::new, Collectors.toList()));
        nodes.values().removeIf(left -> left.size() > 1);
        nodes.forEach((cluster, left) -> tally.refused(
                left.getFirst().name(),
                InputText.LONE_NODE.of(
                        name, left.getFirst().line(), left.getFirst().cluster(), lostRows.get(cluster))));
        machines.removeIf(
                machine -> machine.cluster() != null && nodes.containsKey(NameIndex.lower(machine.cluster())));
    }

    public void cluster(ClusterRecord cluster) {
        clusters.add(cluster);
    }

    /// The file has the NodeWeight of a node of this cluster.
    public void statesVotes(String cluster) {
        clustersWithVotes.add(cluster);
    }

    public void group(GroupRecord group) {
        groups.add(group);
    }

    /// @param domain empty if the export does not contain it
    public void domainController(String machine, String domain) {
        domainControllers.put(machine, domain);
    }

    public void event(EventRecord event) {
        events.add(event);
    }

    public void placement(PlacementRecord placement) {
        placements.add(placement);
    }

    public void application(ApplicationRecord stated) {
        applications.add(stated);
    }

    public void failureDomain(FailureDomainRecord entry) {
        failureDomains.add(entry);
    }

    /// A machine that cannot be part of a fleet, unless another file describes it as one that can.
    public void leaveOut(String name, Diagnostic reason) {
        leftOut.put(name, reason);
    }

    /// The first error of each row that cannot be used, by its machine. A word such as "TBC" in place of a window is
    /// one, unless the policy has a schedule of that name.
    public Map<String, Message> rowErrors(Policy policy) {
        Map<String, Message> errors = tally.errors();
        for (MachineRecord row :
                isFleetFile() || settings.scheduleNames.isEmpty() ? List.<MachineRecord>of() : machines) {
            String word = row.window() == null ? null : row.window().name();
            if (settings.scheduleNames.get(word) instanceof Value.Scalar first
                    && policy.scheduleName(word).isEmpty()) {
                Value cell = new Value.Scalar(
                        new Location(name, row.line(), first.place().path()), first.content());
                errors.putIfAbsent(
                        row.name(),
                        WindowMerge.unknownSchedule(word, cell, policy).reason());
            }
        }
        return errors;
    }

    /// Whether the user leaves this machine out, which is then recorded.
    public boolean isLeftOut(String machine) {
        return omission(machine).isPresent();
    }

    /// The same, with the reason.
    public Optional<Diagnostic> omission(String machine) {
        Optional<Diagnostic> reason = selection().machine(machine);
        reason.ifPresent(why -> leaveOutRow(machine, why));
        return reason;
    }

    /// @param machine need not be a valid name
    public void leaveOutRow(String machine, Diagnostic reason) {
        if (HostName.isValid(machine)) {
            leaveOut(machine, reason);
        } else {
            note(machine.isEmpty() ? reason : reason.about(machine));
        }
    }

    /// Records that a fact of an accepted row cannot be read. Rows with the same reason share one diagnostic.
    public void rejectCell(String machine, String fact, Message reason, int line) {
        tally.refusedCell(machine, CommonText.EXPLAINED.of(name + ":" + line, reason));
        rejectedCells.add(
                Diagnostic.of(DiagnosticCode.CELLS_REJECTED, fact, reason).in(name), machine);
    }

    public void noteRejectedCells() {
        rejectedCells.toList().forEach(this::note);
    }

    /// Records a diagnostic about this file, or about the line that it names.
    public void note(Diagnostic diagnostic) {
        notes.add(diagnostic.location() == null ? diagnostic.in(name) : diagnostic);
    }

    /// Records a diagnostic about the machine of a row.
    ///
    /// @throws FleetInvalid if the row has no valid machine name
    public void note(Diagnostic diagnostic, String machine, Location row) {
        note(diagnostic.about(named(machine, row)).at(name, row.line()));
    }
}
