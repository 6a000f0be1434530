package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.windows.HostName;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Proposes groups among the production servers of the tables that no other rule keeps apart: those that are no hosts,
/// controllers, or members of a cluster or group.
///
/// A pilot that serves production counts as production, so only the name of a server's patch group, ring or environment
/// makes it a test server.
@NullMarked
record GroupProposals(
        List<InventoryFile> files,
        List<Machine> machines,
        MachineLookup lookup,
        GroupAnswers answers,
        DerivedNames names,
        Assumptions assumed) {
    private static final int SECONDS_A_MINUTE = 60;

    /// Whether the fleet has groups that only the proposals can supply.
    boolean mayAddGroups() {
        return !answers.accepted().isEmpty()
                || files.stream()
                        .anyMatch(file -> !file.columns.labels(ColumnUse.POOL).isEmpty());
    }

    /// Those with an answer come first, because a fleet can remember only so many.
    ///
    /// @param policy with the rings and the placements that the machines will have
    /// @param patchGroups by machine; empty or absent if its ring has the group's name
    List<GroupProposal> among(List<MachineGroup> groups, Policy policy, Map<String, String> patchGroups) {
        // An exported fleet file lists the proposed groups too, and the table beside it may add members to them.
        Set<String> grouped =
                members(groups, name -> !GroupNames.isOfProposal(name) && !GroupNames.isOfDoubtfulCluster(name));
        // A cluster that is only guessed must not take its partners from a server outside it.
        Set<String> guessed = members(groups, GroupNames::isOfDoubtfulCluster);
        Set<String> hosts = policy.allPlacements().stream()
                .map(Placement::host)
                .filter(Objects::nonNull)
                .map(HostName::label)
                .collect(Collectors.toSet());
        IntUnaryOperator rings = statedRings(policy);
        Set<String> testServers = testServers(policy, rings, patchGroups);
        Map<String, String> pools = labels(ColumnUse.POOL);
        Map<String, String> applications = labels(ColumnUse.APPLICATION);
        // A column may spell a domain otherwise than DNS does, so the two are not mixed.
        Map<String, String> domains = byMachine(columns -> columns.likelyDomains);
        domains.putAll(byMachine(columns -> columns.domains));
        boolean hasFleetFile = files.stream().anyMatch(InventoryFile::isFleetFile);
        List<GroupCandidates.Server> servers = new ArrayList<>();
        for (Machine machine : machines) {
            String name = machine.name();
            boolean excluded =
                    grouped.contains(name) || testServers.contains(name) || hosts.contains(HostName.label(name));
            if (!excluded && isOrdinaryServer(machine) && !(hasFleetFile && lookup.isOnlyInFleetFiles(name))) {
                servers.add(new GroupCandidates.Server(
                        name,
                        domains.isEmpty() ? lookup.domain(name) : domains.getOrDefault(name, ""),
                        pools.getOrDefault(name, ""),
                        applications.getOrDefault(name, ""),
                        machine.facts().roles().stream()
                                .map(RoleSides::without)
                                .distinct()
                                .sorted()
                                .toList(),
                        RoleSides.hasOne(machine)));
            }
        }
        Map<String, MaintenanceWindow> windows = windows(policy, rings);
        List<GroupProposal> all = new GroupCandidates(servers, answers, names)
                .toList().stream()
                        .filter(proposal -> !guessed.containsAll(proposal.machines()))
                        .map(proposal -> judged(proposal, windows, policy))
                        .toList();
        long answered = all.stream().filter(one -> !one.lacksAnswer()).count();
        return all.stream()
                .sorted(Comparator.comparing(GroupProposal::lacksAnswer).thenComparing(one -> !one.preselected()))
                .limit(Math.max(answered, TableChoices.ENTRIES_MAX))
                .sorted(Comparator.comparing(GroupProposal::evidence)
                        .thenComparing(GroupProposal::name, String.CASE_INSENSITIVE_ORDER))
                .toList();
    }

    private static Set<String> members(List<MachineGroup> groups, Predicate<String> byName) {
        return groups.stream()
                .filter(group -> byName.test(group.name()))
                .flatMap(group -> group.machines().stream())
                .collect(Collectors.toSet());
    }

    /// By the position of a machine, the ring that names it, or else the one that takes the rest.
    private IntUnaryOperator statedRings(Policy policy) {
        if (policy.rings().stream().noneMatch(Policy.Ring::namesMembers)) {
            return machine -> policy.broadRing();
        }
        return new FleetRings(
                machines,
                policy.with(PolicySetting.ORDER, List.of()),
                FleetRings.DEFAULT_SEED,
                machine -> RingUnit.Takes.UNKNOWN)::stated;
    }

    /// Similar names are weak evidence, so they apply by default only if all turns fit into one opening of their
    /// window.
    private GroupProposal judged(GroupProposal proposal, Map<String, MaintenanceWindow> windows, Policy policy) {
        if (proposal.evidence() != GroupProposal.Evidence.NAMES || !proposal.lacksAnswer()) {
            return proposal;
        }
        Map<MaintenanceWindow, Integer> turns = new HashMap<>();
        proposal.machines().stream()
                .filter(windows::containsKey)
                .forEach(name -> turns.merge(windows.get(name), 1, Integer::sum));
        boolean fits = turns.entrySet().stream()
                .allMatch(shared -> shared.getValue() == 1
                        || seconds(shared.getValue(), policy) <= shared.getKey().seconds());
        return fits ? proposal.preselecting() : proposal.costingAWindow();
    }

    /// The last turn begins only if it would still fit at its longest.
    private long seconds(int turns, Policy policy) {
        long usual =
                (long) assumed.cumulativeInstall().seconds() + assumed.restart().seconds();
        long longest = assumed.longestSeconds(assumed.cumulativeInstall(), true, 0);
        if (policy.installsOtherUpdates()) {
            usual += assumed.furtherInstall().seconds();
            longest += assumed.furtherInstall().longestSeconds();
        }
        return (turns - 1) * usual + (long) policy.clusterSoak() * SECONDS_A_MINUTE + longest;
    }

    /// By machine, its own window or else that of its ring.
    private Map<String, MaintenanceWindow> windows(Policy policy, IntUnaryOperator rings) {
        List<MaintenanceWindow> ofRings = policy.windowsOfRings();
        Map<Window, MaintenanceWindow> resolved = new HashMap<>();
        Map<String, MaintenanceWindow> windows = new HashMap<>();
        for (int i = 0; i < machines.size(); i++) {
            Window own = machines.get(i).window();
            MaintenanceWindow window =
                    own == null ? ofRings.get(rings.applyAsInt(i)) : resolved.computeIfAbsent(own, Window::resolve);
            if (window != null) {
                windows.put(machines.get(i).name(), window);
            }
        }
        return windows;
    }

    private static boolean isOrdinaryServer(Machine machine) {
        return machine.cluster() == null
                && !Product.isClient(machine.facts().product())
                && !machine.facts().roles().contains(MachineRole.DOMAIN_CONTROLLER)
                && !machine.facts().roles().contains(MachineRole.HYPER_V);
    }

    private Set<String> testServers(Policy policy, IntUnaryOperator rings, Map<String, String> patchGroups) {
        Map<String, Boolean> judged = new HashMap<>();
        Predicate<String> isTest = word -> judged.computeIfAbsent(word, PatchGroup::namesTests);
        Map<String, String> environments = labels(ColumnUse.ENVIRONMENT);
        Set<String> found = new HashSet<>();
        for (int i = 0; i < machines.size(); i++) {
            String name = machines.get(i).name();
            String group = patchGroups.getOrDefault(name, "");
            // A production server may be patched with the test servers, so its environment decides first.
            String word =
                    environments.getOrDefault(name, group.isEmpty() ? policy.ringName(rings.applyAsInt(i)) : group);
            if (isTest.test(word)) {
                found.add(name);
            }
        }
        return found;
    }

    private Map<String, String> labels(ColumnUse use) {
        return byMachine(columns -> columns.labels(use));
    }

    /// By the fleet's name of the machine. A later file wins.
    private Map<String, String> byMachine(Function<ColumnFindings, Map<String, String>> cells) {
        Map<String, String> found = new HashMap<>();
        files.forEach(file -> cells.apply(file.columns)
                .forEach((name, cell) -> lookup.find(name).forEach(machine -> found.put(machine, cell))));
        return found;
    }
}
