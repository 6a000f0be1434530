package io.hotfleet.planner.registry;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.Spelling;
import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.application.NeedChains;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.Roster;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Checks and edits the applications and needs of a live fleet.
///
/// Only new values are checked. A machine's retirement leaves its name in the needs of others, so that they hold again
/// for a replacement of the same name, and it must not block a later change.
public final class ApplicationChange {

    private ApplicationChange() {}

    /// @param machines as the fleet spells them
    /// @param application empty for none; null to keep that of each machine
    /// @param needs in any case; null to keep those of each machine
    public static void apply(
            FleetTransaction in,
            Collection<String> machines,
            @Nullable String application,
            @Nullable List<String> needs) {
        FleetDefinition before = in.model().plan().definition();
        Applications present = Applications.of(before.policy().allApplications());
        Roster roster = in.members().roster();
        Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        roster.neededNames().forEach(name -> spellings.putIfAbsent(name, name));
        List<String> spelled = needs == null
                ? null
                : needs.stream().map(need -> spellings.getOrDefault(need, need)).toList();
        String stated = "".equals(application) ? null : application;
        Applications edited = present.with(machines.stream()
                .map(machine -> new ApplicationEntry(
                        application == null ? present.applicationOf(machine) : stated,
                        List.of(machine),
                        spelled == null ? present.needsOf(machine) : spelled))
                .toList());
        Policy policy = before.policy().with(PolicySetting.APPLICATIONS, edited.stored());
        requireValid(before.policy(), policy, roster, Set.of(), "/needs");
        PolicyChange.apply(in, before, policy);
    }

    /// @param roster the members after the change
    /// @param retired further machines that may be named
    /// @throws InvalidInput if a new value has an unknown name, a new need is part of a cycle, or a chain is
    ///     too long
    static void requireValid(Policy before, Policy after, Roster roster, Set<String> retired, String where) {
        if (before.allApplications().equals(after.allApplications())) {
            return;
        }
        Applications earlier = Applications.of(before.allApplications());
        Applications later = Applications.of(after.allApplications());
        Set<String> known = roster.neededNames();
        known.addAll(retired);
        for (String machine : later.machines()) {
            if (!earlier.machines().contains(machine) && !known.contains(machine)) {
                throw new InvalidInput(where, unknown(machine, "machine", roster.machines.keySet()));
            }
            for (String need : later.needsOf(machine)) {
                if (!known.contains(need) && !earlier.needsOf(machine).contains(need)) {
                    throw new InvalidInput(where, unknown(need, "machine, cluster or group", known));
                }
            }
        }
        Map<String, List<String>> nodes = new HashMap<>();
        roster.clusters.forEach((name, cluster) -> nodes.put(name, cluster.nodes()));
        Map<String, List<String>> members = new HashMap<>();
        roster.groups.forEach((name, group) -> members.put(name, group.machines()));
        nodes.keySet().removeIf(roster.machines::containsKey);
        members.keySet().removeIf(name -> roster.machines.containsKey(name) || nodes.containsKey(name));
        new NeedChains(later, nodes, members)
                .firstError((machine, need) -> !earlier.needsOf(machine).contains(need))
                .ifPresent(error -> {
                    throw new InvalidInput(where, error);
                });
    }

    private static String unknown(String name, String kinds, Set<String> known) {
        return "\"%s\" is no %s of the fleet%s"
                .formatted(
                        name,
                        kinds,
                        Spelling.nearest(name, known)
                                .map("; did you mean %s?"::formatted)
                                .orElse(""));
    }
}
