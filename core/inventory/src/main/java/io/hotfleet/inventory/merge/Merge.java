package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.TableSubject;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.InputText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.AzureFleet;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.Evidence;
import io.hotfleet.inventory.Evidence.Telling;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.LeftOut;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.fact.Passing;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.Comparator;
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
import java.util.function.Function;

/// One fleet out of what all files tell; later files win, and what differs is said in a line.
public final class Merge {
    static final String FLEET_NAME = "inventory";

    private final List<InventoryFile> files;
    private final Unheard unheard;
    private final Conflicts conflicts;
    private final Unjudged unjudged = new Unjudged();
    private final ProvenanceTally provenance = new ProvenanceTally();
    private final List<Message> inputs = new ArrayList<>();
    private final NameIndex names = new NameIndex();
    private final Hearsay hearsay;
    /// Their entries state all their roles, so that applying an export changes nothing.
    private final Set<String> inFleetFiles = new HashSet<>();
    private final Set<String> leftOut = new HashSet<>();
    private final Map<String, Mentions> machines = new LinkedHashMap<>();
    private final Map<String, List<Telling>> tellings = new LinkedHashMap<>();
    private final List<String> asked;
    private final boolean strict;
    private final OmittedFacts omitted;
    private final TableSelection selection;
    private final TableChoices tables;
    /// Only a live fleet needs them, and a rehearsal may have a million machines.
    private boolean findsLines;

    /// @param unread every file that could not be read
    /// @param tables how the tables were read
    public Merge(List<InventoryFile> files, List<Unread> unread, ReadOptions options, TableChoices tables) {
        this.files = files;
        this.unheard = new Unheard(unread, files);
        this.asked = options.explained();
        this.selection = options.selection();
        this.tables = tables;
        this.strict = options.strict();
        this.omitted = options.omitted();
        this.conflicts = new Conflicts(asked);
        this.hearsay = new Hearsay(names, conflicts);
        unread.forEach(file -> inputs.add(file.why()));
        unread.forEach(unjudged::unread);
        unread.forEach(file -> conflicts.add(file.diagnostic()));
    }

    public List<ColumnQuestion> questions() {
        return ColumnFindings.questions(files);
    }

    public Merge noting(Diagnostic diagnostic) {
        conflicts.add(diagnostic);
        return this;
    }

    public Evidence evidence() {
        return new Evidence(fleet(), tellings);
    }

    public AzureFleet azureFleet() {
        // Update waves must not treat the nodes of a cluster as standalone servers.
        Fleet fleet = fleet(true, statedPolicy(), Policy.DEFAULT, false);
        if (fleet.scenario() != null) {
            throw fleet.scenario().refusal();
        }
        Map<String, List<String>> ids = new HashMap<>();
        machines.values().forEach(mentions -> ids.put(mentions.displayName(names), Resource.ids(mentions.all())));
        return new AzureFleet(fleet, ids);
    }

    public Fleet fleet() {
        return fleet(strict, statedPolicy(), Policy.DEFAULT, false);
    }

    /// @param live returns the policy of the live fleet, given the name in the files
    public Fleet fleet(Function<String, Policy> live, boolean prunes) {
        findsLines = true;
        boolean remembers = !tables.equals(TableChoices.NONE) && !selection.isIsolated();
        DeclaredPolicy stated = remembers ? statedPolicy().with(PolicySetting.TABLES, tables) : statedPolicy();
        return fleet(strict, stated, live.apply(name(files)), prunes);
    }

    private Fleet fleet(boolean nodesRequired, DeclaredPolicy stated, Policy live, boolean prunes) {
        List<ColumnQuestion> questions = questions();
        for (InventoryFile file : files) {
            file.columns.joinClusters(file);
            file.columns.questions.forEach(
                    question -> conflicts.add(question.warning().in(file.name)));
        }
        try {
            return merged(nodesRequired, stated, live, prunes);
        } catch (FleetInvalid e) {
            throw e.asking(questions);
        }
    }

    private Fleet merged(boolean nodesRequired, DeclaredPolicy stated, Policy live, boolean prunes) {
        WindowMerge windows = new WindowMerge(files, stated, live);
        windows.check(conflicts);
        ClusterMerge clusterMerge = new ClusterMerge(files, conflicts);
        for (InventoryFile file : files) {
            file.machines.forEach(machine -> names.learn(machine.name(), machine.whole()));
        }
        keepApartWhatPersonsName();
        Map<String, Message> repeated = new LinkedHashMap<>();
        files.forEach(file -> collect(file, clusterMerge, repeated));
        if (!repeated.isEmpty()) {
            throw FleetInvalid.ofRows(repeated, List.of());
        }
        new DuplicateResources(conflicts).settle(machines.values(), names);
        join();
        leaveOut();
        files.forEach(this::account);
        requireMachines();
        List<Machine> described = describe(clusterMerge, windows);
        windows.warning().ifPresent(conflicts::add);
        requireMachines();
        MachineLookup lookup = new MachineLookup(names, machines, leftOut, unheard);
        DomainControllers controllers = new DomainControllers(files, lookup);
        controllers.addRoles(described, machine -> selection.isOfSetup() && !inFleetFiles.contains(machine.name()));
        files.forEach(file -> provenance.addVSphereGuests(file, lookup));
        DerivedNames groupNames =
                new DerivedNames(TableFindings.of(live.tables()).owners());
        GroupMerge groupMerge = new GroupMerge(files, lookup, groupNames, conflicts);
        List<Cluster> clusters = clusterMerge.clusters(described, assumptions(), lookup, groupMerge, nodesRequired);
        files.forEach(file -> groupMerge.read(file, clusterMerge::cluster));
        controllers.addDomains(described, groupMerge);
        // Tables alone do not show the groups that a live fleet has.
        boolean showsGroups = !selection.isOfLiveFleet() || files.stream().anyMatch(InventoryFile::isFleetFile);
        controllers.group(described, groupMerge, conflicts, selection.isOfSetup() && showsGroups);

        groupMerge.requireLimits();
        groupMerge.decline(GroupAnswers.of(tables));
        List<MachineGroup> groups = groupMerge.toList();
        ClusterRisks.ofAvailabilityGroups(clusters, groups).ifPresent(conflicts::add);
        Doubts.of(described).forEach(conflicts::add);
        Hosts hosts = new Hosts(lookup, clusters);
        List<Placement> placed = new PlacementMerge(files, lookup, hosts, conflicts).toList(live.allPlacements());
        FailureDomains domains = new FailureDomains(files, lookup, clusterMerge, hosts, conflicts);
        domains.add(placed, hosts);
        hosts.misspelt(described).forEach(conflicts::add);
        EventMerge events = new EventMerge(files, this::machineOfEvent, clusterMerge, domains, conflicts);
        Scenario scenario = events.scenario().orElse(null);
        files.forEach(file -> conflicts.addAll(file.notes));
        ProposedRings proposed = new ProposedRings(files, described, lookup, live);
        RingMerge rings = new RingMerge(files, described, tables, proposed.policy(), prunes, conflicts::add);
        Map<String, String> patchGroups = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        DeclaredPolicy policy =
                proposed.withWindows(rings.policy(windows.stated(), lookup, clusterMerge::name, patchGroups));
        if (!domains.placements().isEmpty()) {
            policy = policy.with(PolicySetting.PLACEMENTS, domains.placements());
        }
        GroupProposals candidates =
                new GroupProposals(files, described, lookup, GroupAnswers.of(tables), groupNames, assumptions());
        boolean proposes = !selection.isIsolated();
        List<GroupProposal> proposals =
                files.stream().anyMatch(file -> !file.isFleetFile()) && (proposes || candidates.mayAddGroups())
                        ? candidates.among(groups, policy.appliedTo(live, DeclaredPolicy.NONE), patchGroups)
                        : List.of();
        proposals.stream()
                .filter(GroupProposal::applies)
                .map(GroupProposal::group)
                .forEach(groupMerge::add);
        groups = groupMerge.toList();
        ApplicationMerge applications = new ApplicationMerge(lookup, clusters, groups, live, conflicts);
        policy =
                policy.with(PolicySetting.APPLICATIONS, applications.read(files).stored());
        StatedServices services = new StatedServices(described, clusters, groups);
        services.unknown(Objects.requireNonNullElse(stated.allowOutages(), List.of()))
                .forEach(conflicts::add);
        files.forEach(file -> askAboutPlacements(file, services));
        if (!selection.isIsolated()) {
            policy = new FindingsMerge(files, described, skipped(), lookup, tables, live, prunes, conflicts::add)
                    .added(policy, patchGroups, groupNames);
        }
        if (strict) {
            windows.requireBesideUnreadHours(described, lookup, policy.appliedTo(live, DeclaredPolicy.NONE));
        }
        if (findsLines) {
            clusterMerge.stated.lines().putAll(FleetFileLines.of(files, lookup, clusterMerge::name));
            clusterMerge.stated.lines().putAll(applications.lines());
        }
        return rings.checked(new Fleet(
                name(files),
                described,
                clusters,
                groups,
                domains.toList(),
                assumptionsFor(clusters),
                policy,
                events.rehearsed(),
                conflicts.toList(),
                List.copyOf(inputs),
                unjudged.beside(machines.keySet()),
                provenance.provenance(files, clusterMerge.stated, proposals),
                scenario));
    }

    private void askAboutPlacements(InventoryFile file, StatedServices services) {
        file.columns.possiblePlacements.forEach((question, placements) -> {
            if (services.areAffectedBy(placements)) {
                file.ask(question);
                conflicts.add(question.warning().in(file.name));
            }
        });
    }

    /// Names that persons wrote: in their files, and into the command that asked the machines.
    private void keepApartWhatPersonsName() {
        names.keepApart(files.stream()
                .filter(file -> file.kind != InventoryFile.Kind.IMPORT)
                .flatMap(file -> file.machines.stream())
                .map(MachineRecord::name));
        files.forEach(file -> names.keepApart(file.tally.called.stream()));
    }

    private void collect(InventoryFile file, ClusterMerge clusterMerge, Map<String, Message> repeated) {
        for (MachineRecord machine : file.machines) {
            if (machine.numbered() && clusterMerge.nodesAreNamed(machine.cluster())) {
                continue;
            }
            boolean measured = file.kind == InventoryFile.Kind.IMPORT;
            if (!measured || !hearsay.takes(machine.name(), machine.facts(), file.name, machine.line())) {
                String key = names.key(machine.name(), file.name, machine.line());
                machines.computeIfAbsent(key, Mentions::new).add(machine, file, repeated);
            }
        }
    }

    /// Rows below a machine's resource, wherever the machine's own row stands.
    private void join() {
        if (files.stream().allMatch(file -> file.joined.isEmpty())) {
            return;
        }
        Map<Long, Mentions> byResource = new HashMap<>();
        for (Mentions mentions : machines.values()) {
            mentions.all().stream()
                    .filter(one -> one.resource() != null)
                    .forEach(one -> byResource.put(one.resource().key(), mentions));
        }
        TreeSet<String> orphans = new TreeSet<>();
        for (InventoryFile file : files) {
            for (ChildRecord row : file.joined) {
                Mentions mentions = byResource.get(row.key());
                if (mentions == null && hearsay.takes(row.resource(), row.facts(), file.name, row.line())) {
                    continue;
                }
                if (mentions == null) {
                    mentions = machines.get(names.key(row.resource(), file.name, row.line()));
                }
                if (mentions == null) {
                    orphans.add(row.resource());
                } else {
                    mentions.join(row, file.name);
                }
            }
        }
        if (!orphans.isEmpty()) {
            Diagnostic reason = Diagnostic.of(DiagnosticCode.MACHINE_ROW_MISSING);
            orphans.forEach(name -> unjudged.machine(name, reason));
            conflicts.add(reason.about(orphans));
        }
    }

    private void leaveOut() {
        Map<Diagnostic, Set<String>> namesByReason = new TreeMap<>(Comparator.comparing(Diagnostic::text));
        for (InventoryFile file : files) {
            file.leftOut.forEach((name, reason) -> {
                String key = names.mayBe(name).isEmpty() ? names.key(name, file.name, 1) : "";
                Mentions mentions = machines.get(key);
                boolean chosen = reason.code() == DiagnosticCode.ROWS_LEFT_OUT;
                if (mentions == null || (chosen ? mentions.fleetFiles().isEmpty() : !mentions.measuresProduct())) {
                    Optional.ofNullable(machines.remove(key)).ifPresent(rows -> rows.leaveOut(reason));
                    leftOut.add(key);
                    if (reason.code() != DiagnosticCode.NOT_WINDOWS) {
                        unjudged.machine(name, reason);
                    }
                    namesByReason
                            .computeIfAbsent(reason, unused -> new TreeSet<>())
                            .add(name);
                }
            });
        }
        namesByReason.forEach((reason, left) -> conflicts.add(reason.about(left)));
    }

    private void account(InventoryFile file) {
        unjudged.refused(file);
        Message summary =
                switch (file.kind) {
                    case IMPORT -> file.tally.line(file.machineCount());
                    case TABLE -> file.tally.line(InputText.TABLE_READ, file.machines.size());
                    case FLEET_FILE -> file.tally.line(InputText.FLEET_FILE_READ, file.machines.size());
                };
        inputs.add(CommonText.EXPLAINED.of(file.name, summary));
        if (file.tally.passesSomethingOver()) {
            Set<String> rejected = file.tally.refusedOf.keySet();
            DiagnosticCode code = rejected.isEmpty() ? DiagnosticCode.ROWS_SKIPPED : DiagnosticCode.ROWS_REJECTED;
            List<String> named =
                    rejected.stream().filter(name -> !name.isEmpty()).toList();
            conflicts.add(Diagnostic.of(code, summary).about(named).in(file.name));
        }
    }

    private void requireMachines() {
        SizeLimit.ofThisHeap().require(machines.size());
        if (machines.isEmpty()) {
            List<String> reasons = new ArrayList<>(Diagnostic.messages(conflicts.toList()));
            files.forEach(file -> reasons.addAll(Diagnostic.messages(file.notes.toList())));
            inputs.stream()
                    .map(Message::toString)
                    .filter(line -> !reasons.contains(line))
                    .forEach(reasons::add);
            String whose = files.size() == 1 ? files.getFirst().name : "the input files";
            throw new FleetInvalid("%s: no machine can be assessed; %s".formatted(whose, String.join("; ", reasons)));
        }
    }

    private List<Machine> describe(ClusterMerge clusterMerge, WindowMerge windows) {
        FactMerge factMerge = new FactMerge(
                conflicts, hearsay, files.getFirst().catalogue(), selection.keeps(TableSubject.PLAIN_2022));
        Defaults defaults = new Defaults(files, selection, omitted);
        List<Machine> result = new ArrayList<>(machines.size());
        List<String> productAssumed = new ArrayList<>();
        Map<String, Message> otherWindows = new LinkedHashMap<>();
        List<String> productOpen = new ArrayList<>();
        OtherBuilds otherBuilds = new OtherBuilds(unjudged);
        for (Mentions mentions : machines.values()) {
            String name = mentions.displayName(names);
            hearsay.dispute(name, mentions.resources());
            Defaults.Block block = defaults.of(name, mentions);
            if (selection.isOfSetup() && !mentions.fleetFiles().isEmpty()) {
                inFleetFiles.add(name);
            }
            boolean described = mentions.described() && !hearsay.isOf(name) && !unheard.has(name);
            List<FactMerge.Statement> statements = mentions.statements();
            Facts facts = factMerge.facts(
                    name, statements, block, described, !mentions.fleetFiles().isEmpty());
            boolean guessed = !described
                    && !mentions.fleetFiles().isEmpty()
                    && Doubts.isProductAssumed(facts)
                    && !namesProduct(statements, block);
            if (guessed) {
                productAssumed.add(name);
            } else if (facts.shownProduct().equals(Facts.UNKNOWN)) {
                productOpen.add(name);
            }
            Optional<Diagnostic> otherBuild =
                    otherBuilds.exclusion(name, facts, () -> described || namesProduct(statements, block));
            if (otherBuild.isPresent()) {
                mentions.leaveOut(otherBuild.get());
                leftOut.add(mentions.key);
                continue;
            }
            if (!asked.isEmpty() && asked.stream().anyMatch(one -> HostName.mayBeOne(one, name))) {
                tellings.put(name, mentions.tellings(block.facts(), facts, described));
            }
            provenance.addFacts(
                    name,
                    statements,
                    block,
                    facts,
                    described,
                    guessed || (described && !namesProduct(statements, block)));
            provenance.addResource(name, mentions);

            String cluster = clusterMerge.name(mentions.cluster(conflicts, clusterMerge::name));
            Window window = windows.of(
                    name,
                    cluster == null ? mentions.window() : clusterMerge.statedWindow(cluster, mentions.window()),
                    block.window());
            Window shared = cluster == null ? window : clusterMerge.window(cluster, window);
            if (strict && window != null && mentions.window() != null && !window.equals(shared)) {
                otherWindows.put(
                        TableChoices.MACHINE + name,
                        SetupText.NODE_WINDOW_DIFFERS.of(name, window.words(), cluster, shared.words()));
            }
            result.add(new Machine(name, cluster, facts, shared));
        }
        if (!otherWindows.isEmpty()) {
            throw FleetInvalid.ofRows(otherWindows, List.of());
        }
        result.replaceAll(node -> node.cluster() == null || node.window() != null
                ? node
                : new Machine(node.name(), node.cluster(), node.facts(), clusterMerge.window(node.cluster(), null)));
        factMerge.unproven().forEach(conflicts::add);
        otherBuilds.remarks().forEach(conflicts::add);
        machines.keySet().removeAll(leftOut);
        unheard.remark().ifPresent(conflicts::add);
        if (!productOpen.isEmpty()) {
            conflicts.add(Diagnostic.of(DiagnosticCode.PRODUCT_UNKNOWN).about(productOpen));
        }
        if (!productAssumed.isEmpty()) {
            conflicts.add(Diagnostic.of(DiagnosticCode.PRODUCT_ASSUMED, Passing.PRODUCT)
                    .about(productAssumed));
        }
        return result;
    }

    private static boolean namesProduct(List<FactMerge.Statement> statements, Defaults.Block defaults) {
        return defaults.facts().get(Fact.PRODUCT) != null
                || statements.stream().anyMatch(one -> one.facts().get(Fact.PRODUCT) != null);
    }

    /// The fleet's name of the machine that an event names; empty if the machine was left out.
    private Optional<String> machineOfEvent(String name, Location place) {
        String key = names.key(name, place.file(), place.line());
        Mentions mentions = machines.get(key);
        if (mentions == null && !leftOut.contains(key)) {
            throw place.invalid("\"" + name + "\" is not a machine of the fleet");
        }
        return Optional.ofNullable(mentions).map(found -> found.displayName(names));
    }

    public static String name(List<InventoryFile> files) {
        String name = FLEET_NAME;
        for (InventoryFile file : files) {
            name = file.settings.name == null ? name : file.settings.name;
        }
        return name;
    }

    /// The Windows machines whose rows the user has left out, and those of tables whose system is not supported.
    private List<String> skipped() {
        return unjudged.beside(machines.keySet()).stream()
                .filter(row -> row.cause().code() == DiagnosticCode.ROWS_LEFT_OUT || isUnsupportedInTable(row))
                .map(LeftOut::machine)
                .toList();
    }

    private boolean isUnsupportedInTable(LeftOut row) {
        return row.cause().code() == DiagnosticCode.PRODUCT_UNSUPPORTED
                && files.stream()
                        .anyMatch(file ->
                                file.kind == InventoryFile.Kind.TABLE && file.leftOut.containsKey(row.machine()));
    }

    private Assumptions assumptionsFor(List<Cluster> clusters) {
        Assumptions stated = assumptions();
        return stated.storageResync() == null && clusters.stream().anyMatch(Cluster::storageSpacesDirect)
                ? stated.with(Map.of("storageResync", Assumptions.STORAGE_RESYNC))
                : stated;
    }

    private Assumptions assumptions() {
        Map<String, Object> stated = new HashMap<>();
        files.forEach(file -> stated.putAll(file.settings.assumptions));
        return Assumptions.DEFAULTS.with(stated);
    }

    private DeclaredPolicy statedPolicy() {
        return files.stream().map(file -> file.settings.policy).reduce(DeclaredPolicy.NONE, DeclaredPolicy::and);
    }
}
