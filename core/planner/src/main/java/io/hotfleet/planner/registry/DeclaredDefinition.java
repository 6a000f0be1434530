package io.hotfleet.planner.registry;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.cluster.PlacementChange;
import io.hotfleet.domain.cluster.PlacementLists;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicyEntry;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.policy.FleetDefinition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes the policy and the assumptions that a declaration leaves.
///
/// @param leaves whether the declaration removes a machine from the fleet
record DeclaredDefinition(
        FleetDeclaration declared,
        FleetDefinition live,
        ThreeWayMerge merge,
        Successions successions,
        Predicate<String> leaves) {

    /// @param previous see [MemberStore#declared]
    FleetDefinition merged(DeclaredPolicy previous) {
        Policy policy = withRings(settings(previous))
                .with(PolicySetting.PLACEMENTS, placements())
                .with(PolicySetting.APPLICATIONS, applications());
        if (policy.coordinated() != live.policy().coordinated()) {
            throw new InvalidInput("/policy/coordination", "cannot change after the fleet was created");
        }
        PlacementLists.fault(policy.allPlacements()).ifPresent(fault -> {
            throw new InvalidInput("/policy/placements", "together with those of the live fleet: " + fault);
        });
        PolicySetting.checkAll(policy, (pointer, detail) -> {
            throw new InvalidInput("/policy" + pointer, detail + hintAboutEdits());
        });
        return live.with(policy, assumptions());
    }

    private String hintAboutEdits() {
        List<String> kept = merge.conflicts().stream()
                .filter(ThreeWayMerge.Conflict::stays)
                .map(conflict -> conflict.value().key())
                .filter(key -> key.field().equals(ValueKey.POLICY))
                .map(ValueKey::id)
                .toList();
        return kept.isEmpty()
                ? ""
                : ". These edits stay unless you name them with --overwrite-edit (`overwriteEdits`): "
                        + String.join(", ", kept);
    }

    private Assumptions assumptions() {
        Assumptions stated = declared.assumptions();
        boolean isOmitted = stated == null || stated.equals(Assumptions.DEFAULTS.ofLiveFleet());
        boolean isReset = merge.resets(ValueKey.POLICY, ValueKey.ASSUMPTIONS.owner());
        return stated == null || (isOmitted && !isReset) ? live.assumptions() : stated;
    }

    private Policy settings(DeclaredPolicy previous) {
        DeclaredPolicy stated = declared.policy();
        DeclaredPolicy owned = declared.isPartial() ? DeclaredPolicy.NONE : previous;
        if (merge.keeps(ValueKey.POLICY, PolicySetting.RINGS.key())) {
            // Other rings would end the extra windows of the live ones.
            stated = stated.with(PolicySetting.RINGS, null);
            owned = owned.with(PolicySetting.RINGS, null);
        }
        Policy policy = stated.appliedTo(live.policy(), owned);
        for (PolicySetting<?> setting : PolicySetting.ALL) {
            Set<PolicyEntry> entries = new LinkedHashSet<>();
            Stream.of(policy, live.policy())
                    .forEach(one -> entries.addAll(
                            PolicyEntry.of(setting, setting.inEffect(one)).keySet()));
            for (PolicyEntry entry : entries) {
                policy = merge.keeps(ValueKey.of(entry)) ? entry.copy(live.policy(), policy) : policy;
            }
        }
        return policy;
    }

    /// Each machine is assigned on its own, whichever side has decided the rings themselves.
    private Policy withRings(Policy policy) {
        Map<String, Integer> ringOf = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        successions.inherited(live.policy().assignedRings()).forEach((name, ring) -> {
            if (!merge.resets(ValueKey.RING, name) && !leaves.test(name)) {
                ringOf.put(name, policy.successorOf(ring, live.policy()));
            }
        });
        ringOf.values().removeIf(ring -> ring < 0);
        if (declared.policy().rings() != null) {
            Policy files = declared.policy().ofNewFleet();
            files.assignedRings().forEach((name, ring) -> {
                if (!merge.keeps(ValueKey.RING, name)) {
                    ringOf.put(name, requireRing(policy.successorOf(ring, files), ring, name));
                }
            });
        }
        List<Policy.Ring> rings = IntStream.range(0, policy.rings().size())
                .mapToObj(number -> assigned(policy, number, ringOf))
                .toList();
        return rings.equals(policy.rings()) ? policy : policy.with(PolicySetting.RINGS, rings);
    }

    private int requireRing(int number, String ring, String machine) {
        if (number < 0) {
            throw new InvalidInput(
                    "/policy/rings",
                    "the files put %s into the ring '%s', which the fleet no longer has%s"
                            .formatted(machine, ring, hintAboutEdits()));
        }
        return number;
    }

    /// A list of the same members stays as it is, so that the same files change nothing.
    private Policy.Ring assigned(Policy policy, int number, Map<String, Integer> ringOf) {
        Policy.Ring ring = policy.rings().get(number);
        List<String> members = ringOf.entrySet().stream()
                .filter(entry -> entry.getValue() == number)
                .map(Map.Entry::getKey)
                .toList();
        int liveNumber = live.policy().ringNames().indexOf(policy.ringName(number));
        List<String> earlier =
                liveNumber < 0 ? null : live.policy().rings().get(liveNumber).assigned();
        if (earlier != null && !members.isEmpty() && Set.copyOf(earlier).equals(Set.copyOf(members))) {
            return ring.assigning(earlier);
        }
        return members.isEmpty() && ring.assigned() == null ? ring : ring.assigning(members);
    }

    private @Nullable List<ApplicationEntry> applications() {
        Applications present = Applications.of(live.policy().allApplications());
        Applications stated = declared.applications();
        if (present.isEmpty() && stated.isEmpty()) {
            return live.policy().applications();
        }
        Map<String, String> spellings = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        List<ApplicationEntry> decided = new ArrayList<>();
        for (FleetDeclaration.Machine machine : declared.machines()) {
            String name = machine.spec().name();
            String liveName = successions.liveName(name);
            spellings.put(name, name);
            String application = merge.winner(
                    ValueKey.APPLICATION, name, stated.applicationOf(name), present.applicationOf(liveName));
            List<String> needs =
                    merge.winner(ValueKey.NEEDS, name, declared.needsOf(name, stated), present.needsOf(liveName));
            decided.add(new ApplicationEntry(application, List.of(name), Objects.requireNonNullElse(needs, List.of())));
        }
        Applications merged = present.with(decided)
                .needing(need -> spellings.getOrDefault(successions.present(need), need))
                .retaining(leaves.negate(), leaves.negate());
        return merged.entries().equals(present.entries()) ? live.policy().applications() : merged.stored();
    }

    private @Nullable List<Placement> placements() {
        List<Placement> present = live.policy().allPlacements();
        List<Placement> staying = present.stream()
                .map(successions::inherited)
                .flatMap(placement -> without(placement, merge::resets))
                .map(placement -> placement.retaining(leaves.negate()))
                .toList();
        List<Placement> stated = declared.placements().stream()
                .flatMap(placement -> without(placement, merge::keeps))
                .filter(Placement::hasMembers)
                .toList();
        List<Placement> merged = PlacementLists.merged(staying, stated).stream()
                .filter(Placement::hasMembers)
                .map(this::withoutResetStaying)
                .toList();
        return PlacementChange.between(present, merged).isEmpty()
                ? live.policy().placements()
                : merged;
    }

    /// @param excluded takes a field and its owner
    private static Stream<Placement> without(Placement placement, BiPredicate<String, String> excluded) {
        String field = placement.kind().field();
        if (placement.kind() == Placement.Kind.FAILS_TOGETHER) {
            return excluded.test(field, placement.name()) ? Stream.empty() : Stream.of(placement);
        }
        return Stream.of(placement.retaining(machine -> !excluded.test(field, machine)));
    }

    private Placement withoutResetStaying(Placement placement) {
        List<String> staying = placement.staying().stream()
                .filter(machine -> !merge.resets(ValueKey.MIGRATES, machine))
                .toList();
        return new Placement(
                placement.kind(),
                placement.name(),
                placement.host(),
                placement.machines(),
                placement.witnesses(),
                staying);
    }
}
