package io.hotfleet.inventory.merge;

import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MachineGroup.Kind;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.Machine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Keeps the domain controllers of each domain apart, and reports those that nothing keeps apart.
///
/// The controllers that exports identify form one group per domain. A fleet file replaces that group, for example
/// with one per site, by putting all of them into groups of the kind `domain-controllers`.
@NullMarked
final class DomainControllers {
    private static final String ROLE = "domain-controller";

    private final MachineLookup lookup;
    /// The names in the exports, by domain in lower case; the domain is empty if the export lacks it.
    private final Map<String, Set<String>> exported = new TreeMap<>();
    /// By the fleet's name of the machine.
    private final Map<String, String> domains = new HashMap<>();

    /// An export lists all controllers. A hand-written column may not.
    private final boolean allListed;

    private final Set<String> describedOtherwise = new HashSet<>();
    private ControllerNames guessed = ControllerNames.NONE;

    DomainControllers(List<InventoryFile> files, MachineLookup lookup) {
        this.lookup = lookup;
        files.forEach(file -> file.domainControllers.forEach(this::add));
        this.allListed = !domains.isEmpty();
        for (InventoryFile file : files) {
            file.columns.controllers.stream()
                    .filter(name -> lookup.find(name).stream().noneMatch(domains::containsKey))
                    .forEach(name -> add(name, ""));
            file.columns.describedOtherwise.forEach(name -> describedOtherwise.addAll(lookup.find(name)));
        }
    }

    private void add(String name, String writtenDomain) {
        String domain = writtenDomain.isEmpty() ? lookup.domain(name) : NameIndex.lower(writtenDomain);
        exported.computeIfAbsent(domain, unused -> new TreeSet<>()).add(name);
        lookup.find(name).forEach(machine -> domains.put(machine, domain));
    }

    /// Adds the role to those that other files list, because known issues are matched to it.
    ///
    /// @param mayGuess whether the machine's name may decide
    void addRoles(List<Machine> machines, Predicate<Machine> mayGuess) {
        machines.replaceAll(machine -> domains.containsKey(machine.name()) ? withRole(machine) : machine);
        if (!allListed) {
            guessed = ControllerNames.of(machines, mayGuess, describedOtherwise);
            machines.replaceAll(machine -> guessed.likely().contains(machine.name()) ? withRole(machine) : machine);
        }
    }

    static boolean hasRole(Machine machine) {
        return machine.facts().roles().contains(ROLE);
    }

    private static Machine withRole(Machine machine) {
        if (hasRole(machine)) {
            return machine;
        }
        Set<String> roles = new TreeSet<>(machine.facts().roles());
        roles.add(ROLE);
        return machine.with(machine.facts().with(Fact.ROLES, String.join(",", roles)));
    }

    /// @param autoGate whether the policy has the automatic gate, which keeps the remaining controllers apart
    void group(List<Machine> machines, GroupMerge groups, Conflicts conflicts, boolean autoGate) {
        Set<String> declared = groups.members(Kind.DOMAIN_CONTROLLERS);
        exported.forEach((domain, names) -> {
            Set<String> members = new LinkedHashSet<>();
            List<String> excluded = new ArrayList<>();
            for (String name : names) {
                List<String> found = lookup.find(name);
                members.addAll(found);
                if (found.isEmpty()) {
                    excluded.add(name);
                }
            }
            if (declared.containsAll(members) || members.size() > MachineGroup.MACHINES_MAX) {
                return;
            }
            String kind = Kind.DOMAIN_CONTROLLERS.word();
            String name = domain.isEmpty() ? kind : GroupNames.of(kind, domain);
            groups.add(name, Kind.DOMAIN_CONTROLLERS, members);
            if (!excluded.isEmpty()) {
                conflicts.add(Diagnostic.of(DiagnosticCode.GROUP_MEMBERS_EXCLUDED, name)
                        .about(excluded));
            }
        });
        if (!declared.containsAll(guessed.doubtful())) {
            keepDoubtfulApart(machines, groups);
        }
        List<String> ungrouped = ungrouped(machines, groups.toList());
        if (!ungrouped.isEmpty() && !autoGate) {
            conflicts.add(
                    Diagnostic.of(DiagnosticCode.DOMAIN_CONTROLLERS_NOT_GROUPED).about(ungrouped));
        }
    }

    private void keepDoubtfulApart(List<Machine> machines, GroupMerge groups) {
        Set<String> members = new LinkedHashSet<>(guessed.doubtful());
        machines.stream().filter(DomainControllers::hasRole).map(Machine::name).forEach(members::add);
        if (members.size() >= MachineGroup.MACHINES_MIN && members.size() <= MachineGroup.MACHINES_MAX) {
            groups.add(ControllerNames.GROUP, Kind.GENERAL, members);
        }
    }

    /// The controllers that share no group with another one, although another may serve the same domain.
    private List<String> ungrouped(List<Machine> machines, List<MachineGroup> groups) {
        Set<String> controllers = machines.stream()
                .filter(DomainControllers::hasRole)
                .map(Machine::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Set<String> grouped = groups.stream()
                .filter(group -> group.kind() == Kind.DOMAIN_CONTROLLERS
                        || group.machines().stream()
                                        .filter(controllers::contains)
                                        .count()
                                > 1)
                .flatMap(group -> group.machines().stream())
                .collect(Collectors.toSet());
        Map<String, Long> counts =
                controllers.stream().collect(Collectors.groupingBy(this::domain, Collectors.counting()));
        return controllers.stream()
                .filter(name -> !grouped.contains(name))
                .filter(name -> domain(name).isEmpty()
                        ? controllers.size() > 1
                        : counts.getOrDefault(domain(name), 0L) + counts.getOrDefault("", 0L) > 1)
                .toList();
    }

    private String domain(String machine) {
        String domain = domains.get(machine);
        return domain == null ? lookup.domain(machine) : domain;
    }
}
