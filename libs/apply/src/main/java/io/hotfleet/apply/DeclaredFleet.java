package io.hotfleet.apply;

import io.hotfleet.assessment.Assessment;
import io.hotfleet.assessment.Assessor;
import io.hotfleet.assessment.InstalledBuilds;
import io.hotfleet.assessment.InstallerWarnings;
import io.hotfleet.assessment.PatchLevels;
import io.hotfleet.assessment.SimulatedStart;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.HealthCheck;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdateFault;
import io.hotfleet.domain.fleet.UpdateStep;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Scenario;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The fleet of the files, as of the moment in which it goes live, and its declaration.
///
/// @param at now for real machines; the first of its month for a simulation
/// @param simulatedFrom what the clock of a simulated fleet shows at first; null for real machines
/// @param assumed the machines whose installed update is a patch level, or in a simulation is unknown
public record DeclaredFleet(
        Fleet fleet,
        Assessment assessment,
        Catalogue catalogue,
        Instant at,
        @Nullable Instant simulatedFrom,
        Set<String> assumed) {

    /// An installed update that no file specifies stays unknown, and so does a patch level.
    static DeclaredFleet real(Fleet files, Catalogue catalogue, Instant now) {
        requireProducts(files);
        Fleet fleet = InstalledBuilds.recognised(PatchLevels.unknown(files), catalogue, now);
        return new DeclaredFleet(fleet, Assessor.assess(fleet, catalogue, now), catalogue, now, null, withLevel(files));
    }

    /// The machines begin as in a rehearsal from that month. The clock begins on its Patch Tuesday, so the month's
    /// rollout exists, and is held, while the new fleet is paused.
    public static DeclaredFleet simulated(Fleet files, Catalogue catalogue, YearMonth from) {
        SimulatedStart start = SimulatedStart.of(files, catalogue, from);
        Set<String> assumed = new HashSet<>(withLevel(files));
        assumed.addAll(start.guessed());
        return new DeclaredFleet(
                start.fleet(),
                start.assessment(),
                catalogue,
                start.at(),
                PatchTuesday.releaseInstant(PatchTuesday.of(from)),
                assumed);
    }

    /// The product decides which updates a machine is sent. Omitting the machine instead would let `prune` remove it,
    /// and would hide it from the quorum of its cluster.
    private static void requireProducts(Fleet files) {
        List<String> open = files.machines().stream()
                .filter(machine -> machine.facts().lacksProduct())
                .map(Machine::name)
                .toList();
        if (!open.isEmpty()) {
            throw new ProblemException(
                    ProblemType.FLEET_INVALID,
                    ("The files do not show the product or the edition of %s, so the wrong update could be installed."
                                    + " Add the files of Collect-HotfleetInventory.ps1, or state `product` and `edition` for each"
                                    + " of these machines in a fleet file or table.")
                            .formatted(ApplyText.names(open, open.size())));
        }
    }

    private static Set<String> withLevel(Fleet files) {
        return files.machines().stream()
                .filter(machine ->
                        PatchLevels.hasLevel(machine) && machine.facts().installed() == null)
                .map(Machine::name)
                .collect(Collectors.toSet());
    }

    /// The month after the newest installed update, so that the files are true when the simulation begins; but no later
    /// than the newest hotpatch, so that there is one to watch.
    static YearMonth firstMonth(Fleet files, Catalogue catalogue, Instant now) {
        List<Facts> distinct =
                InstalledBuilds.recognised(PatchLevels.unknown(files), catalogue, now).machines().stream()
                        .map(Machine::facts)
                        .distinct()
                        .toList();
        List<Release> releases = distinct.stream()
                .map(Facts::product)
                .distinct()
                .flatMap(product -> catalogue.releases(product).stream())
                .filter(release -> release.releaseDate() != null)
                .toList();
        YearMonth last = newest(releases.stream().filter(release -> release.kind() == Release.Kind.HOTPATCH))
                .or(() -> newest(releases.stream()))
                .orElseGet(() -> YearMonth.from(now.atZone(ZoneOffset.UTC)));
        return newest(distinct.stream()
                        .filter(facts -> facts.kb() != null)
                        .flatMap(facts -> catalogue.find(facts.product(), facts.kb()).stream()))
                .map(month -> month.plusMonths(1))
                .filter(last::isAfter)
                .orElse(last);
    }

    /// @param windowsKept the machines that keep a window which the files omit
    List<String> withoutWindow(List<String> windowsKept) {
        Set<String> kept = Set.copyOf(windowsKept);
        return names(machine -> machine.window() == null && !kept.contains(machine.name()));
    }

    /// The preview of the next updates assumes that Hotfleet installs them as soon as it may.
    List<String> policyWarnings(Policy policy) {
        List<String> warnings = new ArrayList<>();
        installerWarning(policy).ifPresent(warnings::add);

        for (HealthCheck check : Objects.requireNonNullElse(policy.healthChecks(), List.<HealthCheck>of())) {
            if (check.role() != null
                    && names(machine -> check.appliesTo(machine.facts().roles()))
                            .isEmpty()) {
                warnings.add("The health check %s runs on no machine of these files, because none has the role %s."
                        .formatted(check.name(), check.role()));
            }
        }
        for (UpdateStep step : policy.allSteps()) {
            if (!step.roles().isEmpty()
                    && names(machine -> step.appliesTo(machine.facts().roles())).isEmpty()) {
                warnings.add("The step %s applies to no machine of these files, because none has the role %s."
                        .formatted(step.name(), String.join(" or ", step.roles())));
            }
        }
        Assumptions.Span resync = fleet.assumptions().storageResync();
        if (resync != null && !resync.equals(Assumptions.STORAGE_RESYNC) && fleet.scenario() == null) {
            warnings.add(
                    "`assumptions.storageResync` applies only to rehearsals and scenarios, and is ignored. To make the next node of a cluster wait for a fixed time, set `clusterSoak` under `policy`.");
        }
        policy.soakWarning().ifPresent(warning -> warnings.add(warning.message()));
        if (policy.needsApproval()) {
            warnings.add(
                    "With `approvalRequired: true`, each rollout waits until an operator approves it with `hotfleet rollout approve`.");
        }
        return warnings;
    }

    /// None of them can harm a simulation.
    List<Diagnostic> installerWarnings(Policy policy) {
        return simulatedFrom == null ? InstallerWarnings.of(fleet, assessment, policy) : List.of();
    }

    public Optional<String> installerWarning(Policy policy) {
        if (policy.installer() != Policy.Installer.EXTERNAL) {
            return Optional.empty();
        }
        return Optional.of(
                simulatedFrom == null
                        ? "With `installer: external`, Hotfleet issues no commands. Your update tool decides when the updates are installed."
                        : SimulatedStart.NO_COMMANDS);
    }

    /// The real machines whose patch level only their agents can confirm.
    List<String> unconfirmed() {
        return names(machine -> simulatedFrom == null && assumed.contains(machine.name()));
    }

    boolean addsFromTables() {
        return isPartial() && simulatedFrom == null;
    }

    /// The machines that tables add to a fleet or upgrade, and for which nobody has said whether hotpatching is
    /// enabled.
    ///
    /// @param registered the fleet's machines before the changes, which name only the first of those that they add
    List<String> unanswered(List<String> registered, List<Change> changes) {
        if (!addsFromTables()) {
            return List.of();
        }
        Set<String> newcomers = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (Change change : changes) {
            if (change.addsMachines() && change.count() > change.names().size()) {
                Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
                known.addAll(registered);
                newcomers.addAll(names(machine -> !known.contains(machine.name())));
            } else if (change.addsMachines() || change.upgradesMachines()) {
                newcomers.addAll(change.names());
            }
        }
        return names(machine -> newcomers.contains(machine.name()) && HotpatchAnswer.isMissing(machine.facts()));
    }

    List<String> withoutUpdate() {
        return names(machine -> machine.facts().kb() == null);
    }

    /// A node crashes when it installs a faulty hotpatch, so one that begins with it, or past it, never does.
    public Optional<String> faultyWarning(String faulty) {
        UpdateFault fault = UpdateFault.parse("/faulty", faulty);
        if (names(machine -> fault.affects(machine.facts().roles())).isEmpty()) {
            return Optional.of(
                    "The faulty update %s has no effect: no machine has the role %s.".formatted(faulty, fault.role()));
        }
        String kb = fault.kb();
        List<String> spared = names(machine ->
                fault.affects(machine.facts().roles()) && SimulatedStart.has(machine.facts(), kb, catalogue));
        return spared.isEmpty()
                ? Optional.empty()
                : Optional.of(SimulatedStart.sparedWarning(kb, ApplyText.names(spared, spared.size())));
    }

    /// Tables and exports have no place for most settings, so the absence of one says nothing about it.
    public boolean isPartial() {
        return !fleet.provenance().stated().fleetFile();
    }

    Declaration declaration(long seed, List<Release> releases, boolean newFleet) {
        boolean partial = isPartial() && !newFleet;
        Map<Settings, List<String>> groups = new LinkedHashMap<>();
        for (Machine machine : fleet.machines()) {
            Settings settings = new Settings(
                    machine.facts(),
                    assumed.contains(machine.name()),
                    machine.cluster() == null ? machine.window() : null);
            groups.computeIfAbsent(settings, _ -> new ArrayList<>()).add(machine.name());
        }
        // Nobody is there to approve a scenario's rollouts.
        Scenario scenario = fleet.scenario();
        return new Declaration(
                seed,
                scenario == null
                        ? fleet.statedPolicy()
                        : fleet.statedPolicy().with(PolicySetting.APPROVAL_REQUIRED, false),
                partial ? null : fleet.assumptions(),
                simulatedFrom == null
                        ? null
                        : new Declaration.Simulation(
                                simulatedFrom, releases, scenario == null ? null : scenario.lastMinute(), false),
                new Declaration.Members(
                        fleet.clusters().stream()
                                .map(cluster -> Declaration.StatedCluster.of(
                                        cluster, fleet.provenance().stated()))
                                .map(cluster -> newFleet
                                        ? cluster
                                        : cluster.withoutDefaults(
                                                fleet.provenance().stated()))
                                .toList(),
                        groups.entrySet().stream()
                                .map(group -> group.getKey().of(group.getValue()))
                                .toList(),
                        fleet.groups().stream().map(Declaration.Group::of).toList()),
                partial,
                fleet.provenance().stated().lines(),
                Consent.NONE);
    }

    private record Settings(
            Facts facts, boolean kbAssumed, @Nullable Window window) {
        Declaration.Machines of(List<String> names) {
            return new Declaration.Machines(
                    names,
                    facts.product(),
                    facts.kb(),
                    kbAssumed,
                    facts.undecided(),
                    Eligibility.decide(facts).status(),
                    facts.roles(),
                    window,
                    facts.updateSource(),
                    facts.json());
        }
    }

    private static Optional<YearMonth> newest(Stream<Release> releases) {
        return releases.map(Release::month).max(Comparator.naturalOrder());
    }

    private List<String> names(Predicate<Machine> wanted) {
        return fleet.machines().stream().filter(wanted).map(Machine::name).toList();
    }
}
