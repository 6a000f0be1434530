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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Keeps the domain controllers of each domain apart, and reports those that nothing keeps apart.
///
/// The controllers that exports identify form one group per domain. A fleet file replaces that group, for example
/// with one per site, by putting all of them into groups of the kind `domain-controllers`.
@NullMarked
final class DomainControllers {
    private static final String ROLE = "domain-controller";
    private static final Pattern NAME = Pattern.compile("(?i)[^.]*dc[-_]?[0-9]+(\\..*)?");
    private static final int NAMED_PLAUSIBLE = 4;

    private final MachineLookup lookup;
    /// The names in the exports, by domain in lower case; the domain is empty if the export lacks it.
    private final Map<String, Set<String>> exported = new TreeMap<>();
    /// By the fleet's name of the machine.
    private final Map<String, String> domains = new HashMap<>();

    DomainControllers(List<InventoryFile> files, MachineLookup lookup) {
        this.lookup = lookup;
        for (InventoryFile file : files) {
            file.domainControllers.forEach((name, written) -> {
                String domain = written.isEmpty() ? lookup.domain(name) : NameIndex.lower(written);
                exported.computeIfAbsent(domain, unused -> new TreeSet<>()).add(name);
                lookup.find(name).forEach(machine -> domains.put(machine, domain));
            });
        }
    }

    /// Adds the role to those that other files list, because known issues are matched to it.
    ///
    /// @param mayGuess whether the machine's name may decide
    void addRoles(List<Machine> machines, Predicate<Machine> mayGuess) {
        machines.replaceAll(machine -> domains.containsKey(machine.name()) ? withRole(machine) : machine);
        List<Machine> known = machines.stream()
                .filter(machine -> machine.facts().roles().contains(ROLE))
                .toList();
        // An export lists them all. A hand-written column may not, if those that it marks have such names too.
        if (!domains.isEmpty()
                || !known.stream()
                        .allMatch(machine -> NAME.matcher(machine.name()).matches())) {
            return;
        }
        Predicate<Machine> named =
                mayGuess.and(machine -> NAME.matcher(machine.name()).matches());
        // If most names have it, DC means a data centre.
        if (machines.stream().filter(named).count() <= Math.max(NAMED_PLAUSIBLE, machines.size() / 2)) {
            machines.replaceAll(machine -> named.test(machine) ? withRole(machine) : machine);
        }
    }

    private static Machine withRole(Machine machine) {
        if (machine.facts().roles().contains(ROLE)) {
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
        List<String> ungrouped = ungrouped(machines, groups.toList());
        if (!ungrouped.isEmpty() && !autoGate) {
            conflicts.add(
                    Diagnostic.of(DiagnosticCode.DOMAIN_CONTROLLERS_NOT_GROUPED).about(ungrouped));
        }
    }

    /// The controllers that share no group with another one, although another may serve the same domain.
    private List<String> ungrouped(List<Machine> machines, List<MachineGroup> groups) {
        Set<String> controllers = machines.stream()
                .filter(machine -> machine.facts().roles().contains(ROLE))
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
