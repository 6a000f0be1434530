package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.SetupProposal.PatchGroup;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableChoices;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.windows.HostName;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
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
    /// @param roles without their [RoleSides]
    private record Purpose(List<String> roles, boolean hasSide) {
        /// Empty unless it is an ordinary server.
        static Optional<Purpose> of(Machine machine) {
            List<String> roles = machine.facts().roles();
            boolean isOrdinary = !Product.isClient(machine.facts().product())
                    && !roles.contains(MachineRole.DOMAIN_CONTROLLER)
                    && !roles.contains(MachineRole.HYPER_V);
            return isOrdinary
                    ? Optional.of(new Purpose(
                            roles.stream()
                                    .map(RoleSides::without)
                                    .distinct()
                                    .sorted()
                                    .toList(),
                            RoleSides.hasOne(machine)))
                    : Optional.empty();
        }
    }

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
        IntPredicate isTestServer = testServers(policy, rings, patchGroups);
        Map<String, String> pools = labels(ColumnUse.POOL);
        Map<String, String> applications = labels(ColumnUse.APPLICATION);
        // A column may spell a domain otherwise than DNS does, so the two are not mixed.
        Map<String, String> domains = byMachine(columns -> columns.likelyDomains);
        domains.putAll(byMachine(columns -> columns.domains));
        boolean hasFleetFile = files.stream().anyMatch(InventoryFile::isFleetFile);
        IdentityHashMap<Facts, Optional<Purpose>> purposes = new IdentityHashMap<>();
        List<GroupCandidates.Server> servers = new ArrayList<>();
        for (int i = 0; i < machines.size(); i++) {
            Machine machine = machines.get(i);
            String name = machine.name();
            Optional<Purpose> purpose = purposes.computeIfAbsent(machine.facts(), unused -> Purpose.of(machine));
            boolean excluded = machine.cluster() != null
                    || grouped.contains(name)
                    || isTestServer.test(i)
                    || (!hosts.isEmpty() && hosts.contains(HostName.label(name)));
            if (!excluded && purpose.isPresent() && !(hasFleetFile && lookup.isOnlyInFleetFiles(name))) {
                servers.add(new GroupCandidates.Server(
                        i,
                        name,
                        domains.isEmpty() ? lookup.domain(name) : domains.getOrDefault(name, ""),
                        pools.getOrDefault(name, ""),
                        applications.getOrDefault(name, ""),
                        purpose.get().roles(),
                        purpose.get().hasSide()));
            }
        }
        WindowTurns turns = new WindowTurns(machines, policy, rings, assumed);
        List<GroupProposal> all = new GroupCandidates(servers, answers, names)
                .toList().stream()
                        .filter(found -> !guessed.containsAll(found.proposal().machines()))
                        .map(turns::judged)
                        .toList();
        long answered = all.stream().filter(one -> !one.lacksAnswer()).count();
        // Which ones are cut off must not depend on the order of the rows.
        return all.stream()
                .sorted(Comparator.comparing(GroupProposal::lacksAnswer)
                        .thenComparing(one -> !one.preselected())
                        .thenComparing(GroupProposal::evidence)
                        .thenComparing(GroupProposal::name))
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

    /// By the position of a machine.
    private IntPredicate testServers(Policy policy, IntUnaryOperator rings, Map<String, String> patchGroups) {
        Map<String, Boolean> judged = new HashMap<>();
        Map<String, String> environments = labels(ColumnUse.ENVIRONMENT);
        List<String> ringNames = policy.ringNames();
        return machine -> {
            String name = machines.get(machine).name();
            String group = patchGroups.getOrDefault(name, "");
            // A production server may be patched with the test servers, so its environment decides first.
            String word =
                    environments.getOrDefault(name, group.isEmpty() ? ringNames.get(rings.applyAsInt(machine)) : group);
            return judged.computeIfAbsent(word, PatchGroup::namesTests);
        };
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
