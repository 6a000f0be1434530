package io.hotfleet.planner.registry;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.Names;
import io.hotfleet.domain.fleet.NamePatterns;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.unit.Unit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Assigns units to a ring by name, which takes precedence over patterns, roles and shares.
public final class RingMove {
    private RingMove() {}

    /// @throws InvalidInput if the policy has no such ring
    public static Policy of(Policy policy, Collection<Unit> units, String ring) {
        return of(
                policy,
                units.stream()
                        .flatMap(unit -> unit.members().stream())
                        .map(Member::name)
                        .toList(),
                units.stream().map(Unit::name).toList(),
                ring);
    }

    /// @param units the names under which other rings may have the machines
    static Policy of(Policy policy, List<String> machines, List<String> units, String ring) {
        List<String> names = policy.ringNames();
        String known = Names.find(names, ring)
                .orElseThrow(() ->
                        new InvalidInput("/ring", "'%s' is not one of %s".formatted(ring, String.join(", ", names))));
        NamePatterns moved =
                NamePatterns.of(Stream.concat(machines.stream(), units.stream()).toList());
        List<Policy.Ring> rings = new ArrayList<>();
        for (Policy.Ring one : policy.rings()) {
            boolean target = rings.size() == names.indexOf(known);
            Stream<String> staying =
                    Stream.ofNullable(one.assigned()).flatMap(List::stream).filter(name -> !moved.matches(name));
            rings.add(
                    target || one.assigned() != null
                            ? one.assigning(Stream.concat(staying, target ? machines.stream() : Stream.empty())
                                    .distinct()
                                    .sorted(String.CASE_INSENSITIVE_ORDER)
                                    .toList())
                            : one);
        }
        return policy.with(PolicySetting.RINGS, rings);
    }
}
