package io.hotfleet.inventory.merge;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MachineGroup.Kind;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.document.Location;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Merges the groups of all files. Groups of the same name are united, because a larger group is the safer reading.
@NullMarked
final class GroupMerge {
    private final Map<String, Map<String, String>> writtenAs = new HashMap<>();

    private final Map<String, MachineGroup> groups = new LinkedHashMap<>();
    /// By name, the last entry of a file. Its limits are checked when all files have added their members.
    private final Map<String, GroupRecord> limited = new LinkedHashMap<>();

    private final MachineLookup lookup;
    private final Conflicts conflicts;

    private final Function<DerivedName, String> naming;

    GroupMerge(List<InventoryFile> files, MachineLookup lookup, DerivedNames names, Conflicts conflicts) {
        this.naming = names.name(labelled(files, lookup));
        this.lookup = lookup;
        this.conflicts = conflicts;
    }

    /// A label that only one server has is another spelling, such as "SQL-AG" beside "SQL AG", and no second group.
    private static Map<DerivedName, Set<String>> labelled(List<InventoryFile> files, MachineLookup lookup) {
        Map<DerivedName, Set<String>> members = new TreeMap<>();
        files.forEach(file -> file.columns.groups.forEach((name, machines) -> machines.forEach(machine ->
                members.computeIfAbsent(name, absent -> new HashSet<>()).addAll(lookup.find(machine)))));
        members.values().removeIf(machines -> machines.size() < MachineGroup.MACHINES_MIN);
        return members;
    }

    /// @param clusters the fleet's cluster that a file's name means; null if it is ignored
    /// @throws FleetInvalid if a fleet file names an unknown machine, or a group has too few or too many
    void read(InventoryFile file, Function<String, @Nullable Cluster> clusters) {
        file.columns.groups.forEach((derived, machines) -> {
            String name = naming.apply(derived);
            List<String> members = machines.stream()
                    .flatMap(machine -> lookup.find(machine).stream())
                    .distinct()
                    .toList();
            MachineGroup ofTable = new MachineGroup(name, Kind.GENERAL, members, GroupLimits.NONE, GroupLimits.NONE);
            if (add(ofTable).machines().size() > MachineGroup.MACHINES_MAX) {
                throw new FleetInvalid("%s: the group %s has more than %d machines; give each pair or farm its own name"
                        .formatted(file.name, name, MachineGroup.MACHINES_MAX));
            }
        });
        Set<String> seen = new HashSet<>();
        for (GroupRecord group : file.groups) {
            boolean declared = file.kind != InventoryFile.Kind.IMPORT;
            if (declared && !seen.add(NameIndex.lower(group.cluster() + "/" + group.name()))) {
                throw group.place().invalid("repeats the name \"" + group.name() + "\"; each group needs its own");
            }
            if (group.cluster() == null) {
                Set<String> members = members(group, declared);
                MachineGroup merged =
                        add(new MachineGroup(group.name(), group.kind(), List.copyOf(members), group.limits()));
                requireSize(group, merged, members);
                limited.put(NameIndex.lower(group.name()), group);
            } else {
                Cluster cluster = clusters.apply(group.cluster());
                if (cluster != null) {
                    availabilityGroup(group, cluster, declared);
                }
            }
        }
    }

    /// Adds the machines to the group of this name.
    MachineGroup add(String name, Kind kind, Collection<String> machines) {
        return add(new MachineGroup(name, kind, List.copyOf(machines)));
    }

    /// Of two files that state the same limit, the later one counts.
    MachineGroup add(MachineGroup group) {
        return groups.merge(NameIndex.lower(group.name()), group, (first, second) -> {
            Set<String> all = new LinkedHashSet<>(first.machines());
            all.addAll(second.machines());
            return new MachineGroup(
                    first.name(),
                    first.kind() == Kind.GENERAL ? second.kind() : first.kind(),
                    List.copyOf(all),
                    second.stated().over(first.stated()),
                    first.initial() == null ? second.initial() : first.initial());
        });
    }

    /// Call it after the last file. Members that were left out of the fleet still count, as they do in the file.
    ///
    /// @throws FleetInvalid if a group's limits leave no member that can restart, or do not suit its kind
    void requireLimits() {
        limited.forEach((name, entry) -> {
            MachineGroup group = Objects.requireNonNull(groups.get(name));
            int members = Math.max(group.machines().size(), entry.members().size());
            entry.limits().fault(group.kind(), members).ifPresent(fault -> {
                throw entry.place().invalid("has a limit that cannot apply: " + fault.field() + " " + fault.reason());
            });
        });
    }

    Set<String> members(Kind kind) {
        return toList().stream()
                .filter(group -> group.kind() == kind)
                .flatMap(group -> group.machines().stream())
                .collect(Collectors.toSet());
    }

    /// Without the groups that have lost all but one machine to exclusions.
    List<MachineGroup> toList() {
        return groups.values().stream().filter(MachineGroup::hasEnoughMachines).toList();
    }

    /// Drops the groups that the user has declined, unless a file lists them.
    void decline(GroupAnswers answers) {
        groups.entrySet()
                .removeIf(entry -> entry.getValue().kind() == Kind.GENERAL
                        && answers.declines(entry.getKey())
                        && !limited.containsKey(entry.getKey()));
    }

    /// Names that differ only in punctuation, such as "A+B" and "A&B", are numbered.
    private String distinctName(Cluster cluster, String written) {
        String name = GroupNames.of(cluster.name(), written);
        Map<String, String> variants = writtenAs.computeIfAbsent(NameIndex.lower(name), absent -> new HashMap<>());
        String own = variants.isEmpty() ? name : GroupNames.of(cluster.name(), written + "." + (variants.size() + 1));
        return variants.computeIfAbsent(NameIndex.lower(written), absent -> own);
    }

    private void availabilityGroup(GroupRecord group, Cluster cluster, boolean declared) {
        Set<String> replicas = members(group, declared);
        for (GroupRecord.Member member : declared ? group.members() : List.<GroupRecord.Member>of()) {
            if (!cluster.nodes().containsAll(lookup.find(member.name()))) {
                throw member.place()
                        .invalid("\"" + member.name() + "\" is not a node of the cluster " + cluster.name()
                                + "; declare a group that spans clusters under neverTogether, with kind:"
                                + " availability-group");
            }
        }
        // The cluster lists only the replicas that it may fail over to, so a short list proves nothing.
        boolean unknown = declared ? group.members().isEmpty() : replicas.size() < MachineGroup.MACHINES_MIN;
        MachineGroup merged =
                add(distinctName(cluster, group.name()), group.kind(), unknown ? cluster.nodes() : replicas);
        if (!unknown) {
            requireSize(group, merged, replicas);
        }
    }

    private Set<String> members(GroupRecord group, boolean declared) {
        Set<String> members = new LinkedHashSet<>();
        List<String> missing = new ArrayList<>();
        for (GroupRecord.Member member : group.members()) {
            List<String> found = declared ? requireKnown(member, lookup) : lookup.find(member.name());
            members.addAll(found);
            if (found.isEmpty()) {
                missing.add(member.name());
            }
        }
        if (!missing.isEmpty()) {
            Location place = group.place();
            conflicts.add(Diagnostic.of(DiagnosticCode.GROUP_MEMBERS_EXCLUDED, group.name())
                    .about(missing)
                    .at(place.file(), place.line()));
        }
        return members;
    }

    private void requireSize(GroupRecord group, MachineGroup merged, Set<String> own) {
        boolean complete = group.members().stream()
                .noneMatch(one -> lookup.find(one.name()).isEmpty());
        if (complete && own.size() < MachineGroup.machinesMin(group.name(), group.kind())) {
            throw group.place()
                    .invalid("names only one machine, " + String.join("", own) + "; a group needs at least "
                            + MachineGroup.MACHINES_MIN);
        }
        if (merged.machines().size() > MachineGroup.MACHINES_MAX) {
            throw group.place()
                    .invalid("brings the group " + merged.name() + " to "
                            + merged.machines().size() + " machines, but the limit is " + MachineGroup.MACHINES_MAX);
        }
    }

    /// The machine that a fleet file names; empty if it was excluded from the fleet.
    static List<String> requireKnown(GroupRecord.Member member, MachineLookup lookup) {
        List<String> found = lookup.find(member.name());
        if (found.size() > 1) {
            throw member.place()
                    .invalid("\"" + member.name() + "\" matches " + String.join(" and ", found)
                            + "; use the fully qualified name");
        }
        if (found.isEmpty() && !lookup.isExcluded(member.name())) {
            String suggestion = lookup.suggestion(member.name());
            throw member.place()
                    .invalid("\"" + member.name() + "\" is not a machine of the fleet"
                            + (suggestion.isEmpty() ? "; add it under servers, or pass its export" : suggestion));
        }
        return found;
    }
}
