package io.hotfleet.planner.registry;

import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.Change.Subject;
import io.hotfleet.domain.apply.Changes;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.GroupNames;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.GroupAnswers;
import io.hotfleet.planner.cluster.ServiceMap;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.Roster;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares the groups of a declaration with those that are registered, and collects the changes in a [Membership].
///
/// @param notes receives the groups that stay although the declaration omits them
record DeclaredGroups(
        FleetDeclaration declared,
        ThreeWayMerge merge,
        Successions successions,
        FleetModel fleet,
        Roster live,
        Membership membership,
        Changes notes) {

    /// Returns the declared machines that stay in a group which the declaration omits.
    Set<String> apply() {
        Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        declared.machines().forEach(machine -> known.add(machine.spec().name()));
        Map<String, MachineGroup> omitted = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        omitted.putAll(live.groups);
        Map<String, Set<String>> ofRivals = membersOfRivals();
        for (MachineGroup group : declared.groups()) {
            MachineGroup before = omitted.remove(group.name());
            if (before != null) {
                change(before, before.withMachines(members(group, without(before, ofRivals), known)), group);
            } else if (isWanted(group)) {
                membership.change(group.replacing(null));
            }
        }
        Set<String> partnered = new TreeSet<>();
        omitted.forEach((name, group) -> {
            MachineGroup rest = without(group, ofRivals);
            if (isRemoved(name) || (!rest.equals(group) && !rest.hasEnoughMachines())) {
                membership.dropGroup(name);
                return;
            }
            if (!declared.isPartial()) {
                notes.add(Subject.GROUP, Change.Action.EXTRA, name);
            }
            change(group, rest, group);
            rest.machines().stream().filter(known::contains).forEach(partnered::add);
        });
        return partnered;
    }

    /// By the name of a group, the members of the declared groups whose cells would give the same name.
    private Map<String, Set<String>> membersOfRivals() {
        Map<String, Set<String>> members = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (MachineGroup group : declared.groups()) {
            GroupNames.withoutChecksum(group.name())
                    .filter(name -> live.groups.containsKey(group.name()) || isWanted(group))
                    .ifPresent(name -> members.computeIfAbsent(
                                    name, unused -> new TreeSet<>(String.CASE_INSENSITIVE_ORDER))
                            .addAll(group.machines()));
        }
        return members;
    }

    /// A stored group may have joined two with similar names. It must not go on counting the other's members as
    /// its own.
    private MachineGroup without(MachineGroup stored, Map<String, Set<String>> ofRivals) {
        Set<String> others = ofRivals.get(stored.name());
        return others == null || merge.keeps(ValueKey.MEMBERS, stored.name())
                ? stored
                : stored.withMachines(stored.machines().stream()
                        .filter(name -> !others.contains(name))
                        .toList());
    }

    /// A machine that the declaration omits still gets updates unless it is pruned, so it stays in its groups. A table
    /// or an export may show only a part of a group.
    private List<String> members(MachineGroup stated, MachineGroup before, Set<String> known) {
        boolean keepsEdit = merge.keeps(ValueKey.MEMBERS, stated.name());
        Set<String> machines = new LinkedHashSet<>(keepsEdit ? List.of() : stated.machines());
        before.machines().stream()
                .filter(name -> known.contains(name) ? keepsEdit || declared.isPartial() : !declared.prunes())
                .forEach(machines::add);
        return List.copyOf(machines);
    }

    /// @param members has those that the group gets
    /// @param stated has its kind and limits
    private void change(MachineGroup before, MachineGroup members, MachineGroup stated) {
        Set<String> machines = new LinkedHashSet<>(members.machines());
        if (declared.prunes()) {
            machines.removeIf(successions::hasSuccessor);
        }
        machines.addAll(successions.of(before.machines()));
        String name = stated.name();
        GroupLimits ofFiles = stated.stated();
        GroupLimits present = before.limits();
        GroupLimits limits = new GroupLimits(
                merge.winner(GroupLimits.MAX_UNAVAILABLE, name, ofFiles.maxUnavailable(), present.maxUnavailable()),
                merge.winner(GroupLimits.MIN_AVAILABLE, name, ofFiles.minAvailable(), present.minAvailable()),
                merge.winner(GroupLimits.PROPOSED, name, ofFiles.proposed(), present.proposed()));
        MachineGroup after = new MachineGroup(name, stated.kind(), List.copyOf(machines), limits).replacing(null);
        boolean isSame = after.kind() == before.kind()
                && machines.equals(Set.copyOf(before.machines()))
                && after.limits().equals(present.withoutDefaults());
        if (!isSame) {
            membership.change(after);
        }
    }

    private boolean isWanted(MachineGroup group) {
        boolean isCovered = declared.isPartial() && (isReplaced(group) || isNeedlessProposal(group));
        return !isCovered && !merge.keeps(ValueKey.MEMBERS, group.name());
    }

    private boolean isRemoved(String group) {
        boolean isKept = Stream.of(ValueKey.MEMBERS, GroupLimits.MAX_UNAVAILABLE)
                .anyMatch(field -> declared.choices().keeps(new ValueKey(field, group)));
        boolean isDeclined = GroupAnswers.of(membership.definition().policy().tables())
                        .declines(group)
                && !GroupAnswers.of(fleet.plan().definition().policy().tables()).declines(group);
        return !isKept && (isDeclined || (!declared.isPartial() && declared.prunes()));
    }

    /// A table alone does not show the groups and clusters that the fleet has, so it proposes their members again.
    private boolean isNeedlessProposal(MachineGroup group) {
        if (!group.limits().isProposed()
                || GroupAnswers.of(membership.definition().policy().tables()).accepts(group.name())) {
            return false;
        }
        ServiceMap services = fleet.topology().dependencies().serviceMap();
        return group.machines().stream().allMatch(name -> fleet.topology()
                .find(name)
                .filter(member -> !services.servicesOf(member.number()).isEmpty())
                .isPresent());
    }

    /// Whether a fleet file has replaced the exported group of a domain's controllers, for example by one per site.
    private boolean isReplaced(MachineGroup exported) {
        return exported.kind() == MachineGroup.Kind.DOMAIN_CONTROLLERS
                && live.groups.values().stream()
                        .filter(group -> group.kind() == exported.kind())
                        .flatMap(group -> group.machines().stream())
                        .collect(Collectors.toSet())
                        .containsAll(exported.machines());
    }
}
