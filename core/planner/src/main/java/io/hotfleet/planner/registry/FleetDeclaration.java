package io.hotfleet.planner.registry;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.cluster.PlacementLists;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.StatedCluster;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A live fleet as its files describe it.
///
/// @param assumptions null to keep the live ones
/// @param clusters each with the fingerprint of its request
/// @param statuses by machine, for the preview; a machine without one is unknown
/// @param prunes whether the members that it omits are removed
/// @param isPartial whether it comes from tables and exports alone, so that omitted settings and groups stay
/// @param keptEdits the ids of the conflicts in which the live value stays
public record FleetDeclaration(
        DeclaredPolicy policy,
        @Nullable Assumptions assumptions,
        Map<StatedCluster, String> clusters,
        List<Machine> machines,
        List<MachineGroup> groups,
        Map<String, Status> statuses,
        boolean simulated,
        boolean prunes,
        boolean isPartial,
        Set<String> keptEdits) {

    /// @param kbAssumed whether the files name no update, or only a patch level
    /// @param productGuessed whether the product counts only for a machine that is not registered yet
    public record Machine(MachineSpec spec, boolean kbAssumed, boolean productGuessed, Supplier<String> fingerprint) {
        public Machine(MachineSpec spec, boolean kbAssumed, Supplier<String> fingerprint) {
            this(spec, kbAssumed, false, fingerprint);
        }
    }

    /// @param previous see [MemberStore#declared]
    public Policy appliedTo(Policy live, Optional<DeclaredPolicy> previous) {
        Policy applied =
                policy.appliedTo(live, isPartial() ? DeclaredPolicy.NONE : previous.orElse(DeclaredPolicy.NONE));
        Policy stated = prunes && live.placements() != null
                ? applied.with(PolicySetting.PLACEMENTS, pruned(live.allPlacements()))
                : applied;
        if (keptEdits.isEmpty()) {
            return stated;
        }
        Policy merged = Policy.of(setting -> setting.setIn(keeps(AppliedValues.POLICY, setting.key()) ? live : stated));
        for (int ring = 0; ring < live.rings().size(); ring++) {
            List<String> kept = Stream.ofNullable(live.rings().get(ring).assigned())
                    .flatMap(List::stream)
                    .filter(name -> keeps(AppliedValues.RING, name))
                    .toList();
            merged = kept.isEmpty() ? merged : RingMove.of(merged, kept, List.of(), live.ringName(ring));
        }
        List<Placement> keptHosts = live.allPlacements().stream()
                .filter(placement -> placement.kind() == Placement.Kind.RUNS_ON)
                .map(placement -> placement.retaining(guest -> keeps(AppliedValues.HOST, guest)))
                .filter(Placement::hasMembers)
                .toList();
        return keptHosts.isEmpty()
                ? merged
                : merged.with(
                        PolicySetting.PLACEMENTS,
                        PlacementLists.unlessSame(
                                live.allPlacements(), PlacementLists.merged(merged.allPlacements(), keptHosts)));
    }

    /// A table without a column of hosts, sites or racks says nothing about those of its machines.
    private List<Placement> pruned(List<Placement> live) {
        List<Placement> stated = Objects.requireNonNullElse(policy.placements(), List.of());
        Set<Placement.Kind> kinds = stated.stream().map(Placement::kind).collect(Collectors.toSet());
        Set<String> staying = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        machines.forEach(machine -> staying.add(machine.spec().name()));
        List<Placement> kept = live.stream()
                .filter(placement -> isPartial && !kinds.contains(placement.kind()))
                .map(placement -> placement.retaining(staying::contains))
                .filter(Placement::hasMembers)
                .toList();
        return PlacementLists.unlessSame(live, PlacementLists.merged(kept, stated));
    }

    boolean keeps(String field, String owner) {
        return !keptEdits.isEmpty() && keptEdits.contains(AppliedValues.id(field, owner));
    }

    /// A table repeats the window of a machine's group, so that is no news if the machine stays in another ring.
    boolean keepsWindow(String owner) {
        return keeps(AppliedValues.WINDOW, owner) || keeps(AppliedValues.RING, owner);
    }

    Status status(String machine) {
        return Objects.requireNonNullElse(statuses.get(machine), Status.UNKNOWN);
    }
}
