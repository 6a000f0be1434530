package io.hotfleet.inventory.merge;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MachineGroup.Kind;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.windows.HostName;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Gives the domain controllers their role and their domain, groups them, and reports those that nothing keeps apart.
///
/// The controllers whose domain an export or the column `domain` states form one group per domain. A fleet file
/// replaces that group, for example with one per site, by putting all of them into groups of the kind
/// `domain-controllers`. A domain that only a DNS name shows forms no group, so its controllers take turns with all
/// others.
@NullMarked
final class DomainControllers {
    private final List<InventoryFile> files;
    private final MachineLookup lookup;
    /// The names in the exports, by domain in lower case; the domain is empty if the export lacks it.
    private final Map<String, Set<String>> exported = new TreeMap<>();
    /// Those of the exports and remarks, by the fleet's name of the machine.
    private final Set<String> listed = new HashSet<>();
    /// The domains that exports and columns state, by the same names.
    private final Map<String, String> stated = new HashMap<>();

    private final Set<String> statedByColumn = new LinkedHashSet<>();

    /// An export lists all controllers. A hand-written column may not.
    private final boolean allListed;

    private final Set<String> describedOtherwise = new HashSet<>();
    private final Set<String> ofRemarks = new TreeSet<>();
    private ControllerNames guessed = ControllerNames.NONE;

    DomainControllers(List<InventoryFile> files, MachineLookup lookup) {
        this.files = files;
        this.lookup = lookup;
        files.forEach(file -> file.domainControllers.forEach(this::add));
        this.allListed = !listed.isEmpty();
        for (InventoryFile file : files) {
            file.columns.controllers.stream()
                    .filter(name -> lookup.find(name).stream().noneMatch(listed::contains))
                    .forEach(ofRemarks::add);
            file.columns.describedOtherwise.forEach(name -> describedOtherwise.addAll(lookup.find(name)));
        }
        ofRemarks.forEach(name -> listed.addAll(lookup.find(name)));
    }

    private void add(String name, String writtenDomain) {
        String domain = writtenDomain.isEmpty() ? lookup.domain(name) : NameIndex.lower(writtenDomain);
        exported.computeIfAbsent(domain, unused -> new TreeSet<>()).add(name);
        listed.addAll(lookup.find(name));
        if (HostName.isValid(writtenDomain)) {
            lookup.find(name).forEach(machine -> stated.put(machine, domain));
        }
    }

    /// Adds the role to those that other files list, because known issues are matched to it.
    ///
    /// @param mayGuess whether the machine's name may decide
    void addRoles(List<Machine> machines, Predicate<Machine> mayGuess) {
        machines.replaceAll(machine -> listed.contains(machine.name()) ? withRole(machine) : machine);
        if (!allListed) {
            guessed = ControllerNames.of(machines, mayGuess, describedOtherwise);
            machines.replaceAll(machine -> guessed.likely().contains(machine.name()) ? withRole(machine) : machine);
        }
    }

    /// Call it when the groups of the files are known, because the members of a group of controllers need no role.
    void addDomains(List<Machine> machines, GroupMerge groups) {
        Set<String> controllers = new HashSet<>(groups.members(Kind.DOMAIN_CONTROLLERS));
        controllers.addAll(withRole(machines));
        if (controllers.isEmpty()) {
            return;
        }
        Map<String, String> answered = ofColumns(controllers, true);
        answered.keySet().removeAll(stated.keySet());
        stated.putAll(answered);
        statedByColumn.addAll(answered.keySet());
        Map<String, String> known = ofColumns(controllers, false);
        known.putAll(stated);
        machines.replaceAll(machine -> controllers.contains(machine.name()) ? withDomain(machine, known) : machine);
    }

    /// Rows that contradict each other state nothing.
    private Map<String, String> ofColumns(Set<String> controllers, boolean answered) {
        Map<String, String> found = new HashMap<>();
        for (InventoryFile file : files) {
            (answered ? file.columns.domains : file.columns.likelyDomains).forEach((name, domain) -> {
                for (String machine : lookup.find(name)) {
                    if (controllers.contains(machine)) {
                        found.merge(machine, domain, (one, other) -> one.equals(other) ? one : "");
                    }
                }
            });
        }
        found.values().removeIf(String::isEmpty);
        return found;
    }

    /// The fleet's name of a machine may be short, although a file has its DNS name.
    private Machine withDomain(Machine machine, Map<String, String> known) {
        String name = machine.name();
        Optional<String> domain = Optional.ofNullable(known.get(name));
        if (domain.isEmpty() && !name.contains(".")) {
            domain = ControllerDomains.suffix(name + "." + lookup.domain(name));
        }
        return domain.filter(unused -> machine.facts().domain() == null)
                .map(found -> machine.with(machine.facts().with(Fact.DOMAIN, found)))
                .orElse(machine);
    }

    static boolean hasRole(Machine machine) {
        return machine.facts().roles().contains(MachineRole.DOMAIN_CONTROLLER);
    }

    private static List<String> withRole(List<Machine> machines) {
        return machines.stream()
                .filter(DomainControllers::hasRole)
                .map(Machine::name)
                .toList();
    }

    private static Machine withRole(Machine machine) {
        if (hasRole(machine)) {
            return machine;
        }
        Set<String> roles = new TreeSet<>(machine.facts().roles());
        roles.add(MachineRole.DOMAIN_CONTROLLER);
        return machine.with(machine.facts().with(Fact.ROLES, String.join(",", roles)));
    }

    /// @param ofSetup whether the controllers form a group although only their role or name identifies them
    void group(List<Machine> machines, GroupMerge groups, Conflicts conflicts, boolean ofSetup) {
        Set<String> declared = groups.members(Kind.DOMAIN_CONTROLLERS);
        List<String> controllers = withRole(machines);
        ControllerDomains domains = Fleet.controllerDomains(machines, groups.toList());
        Map<String, Set<String>> byDomain = byDomain(domains);
        boolean haveNoGroup = byDomain.keySet().stream().allMatch(String::isEmpty)
                && ungrouped(controllers, groups.toList()).equals(controllers);
        if (ofSetup && haveNoGroup) {
            byDomain.computeIfAbsent("", unused -> new TreeSet<>()).addAll(controllers);
        } else if (byDomain.size() > 1) {
            // A group of their own would let them restart together with the controllers of their domain.
            byDomain.remove("");
        }
        byDomain.forEach((domain, names) -> {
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
            String name = domain.isEmpty() ? ControllerDomains.NAME : GroupNames.of(ControllerDomains.NAME, domain);
            if (members.size() > 1 || domain.isEmpty() || standsAlone(members, domains)) {
                groups.add(name, Kind.DOMAIN_CONTROLLERS, members);
            }
            if (!excluded.isEmpty()) {
                conflicts.add(Diagnostic.of(DiagnosticCode.GROUP_MEMBERS_EXCLUDED, name)
                        .about(excluded));
            }
        });
        if (!declared.containsAll(guessed.doubtful())) {
            keepDoubtfulApart(controllers, groups);
        }
        warnOfUnreadDomains(Set.copyOf(domains.unknown()), conflicts);
    }

    /// Controllers of unknown domains count as partners, so a column that contradicts that must not go unnoticed.
    private void warnOfUnreadDomains(Set<String> controllers, Conflicts conflicts) {
        for (InventoryFile file : files) {
            if (controllers.size() < 2 || file.columns.identities.isEmpty()) {
                continue;
            }
            List<MachineRecord> rows = file.machines.stream()
                    .filter(row -> lookup.find(row.name()).stream().anyMatch(controllers::contains))
                    .toList();
            file.columns.identities.possibleDomains(rows.stream()).forEach((heading, domains) -> {
                if (domains.size() > 1) {
                    conflicts.add(Diagnostic.of(
                                    DiagnosticCode.DOMAIN_COLUMN_UNREAD,
                                    heading,
                                    ChangeWords.names(List.copyOf(domains)))
                            .about(rows.stream()
                                    .flatMap(row -> lookup.find(row.name()).stream())
                                    .distinct()
                                    .toList())
                            .in(file.name));
                }
            });
        }
    }

    /// The members of each group to be, by the domain after which it is named; that is empty for `domain-controllers`.
    /// Unlike an export, a column names groups only if there are several domains.
    private Map<String, Set<String>> byDomain(ControllerDomains domains) {
        Map<String, Set<String>> byDomain = new TreeMap<>();
        exported.forEach((domain, names) -> byDomain.put(domain, new TreeSet<>(names)));
        Set<String> others = new TreeSet<>(ofRemarks);
        others.addAll(statedByColumn);
        for (String name : others) {
            String domain = lookup.find(name).stream()
                    .filter(statedByColumn::contains)
                    .flatMap(machine -> domains.domainOf(machine).stream())
                    .filter(own -> domains.all().size() > 1 || exported.containsKey(own))
                    .findFirst()
                    .orElse("");
            byDomain.computeIfAbsent(domain, unused -> new TreeSet<>()).add(name);
        }
        return byDomain;
    }

    /// A group of one frees its member from taking turns with the other domains, so its domain must be stated.
    private boolean standsAlone(Collection<String> member, ControllerDomains domains) {
        return domains.all().size() > 1 && stated.keySet().containsAll(member);
    }

    private void keepDoubtfulApart(List<String> controllers, GroupMerge groups) {
        Set<String> members = new LinkedHashSet<>(guessed.doubtful());
        members.addAll(controllers);
        if (members.size() >= MachineGroup.MACHINES_MIN && members.size() <= MachineGroup.MACHINES_MAX) {
            groups.add(ControllerNames.GROUP, Kind.GENERAL, members);
        }
    }

    /// The controllers that share no group with another one.
    private static List<String> ungrouped(List<String> controllers, List<MachineGroup> groups) {
        Set<String> all = Set.copyOf(controllers);
        Set<String> grouped = groups.stream()
                .filter(group -> group.machines().size() > 1)
                .filter(group -> group.kind() == Kind.DOMAIN_CONTROLLERS
                        || group.machines().stream().filter(all::contains).count() > 1)
                .flatMap(group -> group.machines().stream())
                .collect(Collectors.toSet());
        return controllers.stream().filter(name -> !grouped.contains(name)).toList();
    }
}
