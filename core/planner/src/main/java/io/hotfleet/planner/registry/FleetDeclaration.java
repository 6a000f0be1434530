package io.hotfleet.planner.registry;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Status;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.planner.topology.MachineSpec;
import io.hotfleet.planner.topology.StatedCluster;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A live fleet as its files describe it.
///
/// @param assumptions null to keep the live ones
/// @param clusters each with the fingerprint of its request
/// @param statuses by machine, for the preview; a machine without one is unknown
/// @param prunes whether the members that it omits are removed
/// @param isPartial whether it comes from tables and exports alone, which reset nothing and remove no group
/// @param lines by field, the owners of the values that fleet files state, where [#EVERY_OWNER] stands for a default.
///     Null if all values count as such
/// @param retired the machines that the files list, but that stay retired and are not among `machines`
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
        EditChoices choices,
        @Nullable Map<String, Set<String>> lines,
        Set<String> retired) {

    private static final String EVERY_OWNER = "*";

    /// @param kbAssumed whether the files name no update, or only a patch level
    /// @param productGuessed whether the product counts only for a machine that is not registered yet
    public record Machine(MachineSpec spec, boolean kbAssumed, boolean productGuessed, Supplier<String> fingerprint) {

        public Machine(MachineSpec spec, boolean kbAssumed, Supplier<String> fingerprint) {
            this(spec, kbAssumed, false, fingerprint);
        }
    }

    /// Whether a fleet file states the value, so that deleting its line resets it.
    boolean isLine(ValueKey key) {
        return lines == null
                || namesAsLine(key)
                || lines.getOrDefault(key.field(), Set.of()).contains(EVERY_OWNER);
    }

    /// An empty list of roles counts only where a fleet file has written it.
    boolean statesRoles(MachineSpec machine) {
        return !machine.roles().isEmpty() || namesAsLine(new ValueKey(ValueKey.ROLES, machine.name()));
    }

    /// Null if the files omit them. An empty list counts only where a fleet file has written it.
    @Nullable
    List<String> needsOf(String machine, Applications stated) {
        List<String> needs = stated.needsOf(machine);
        return needs.isEmpty() && !namesAsLine(new ValueKey(ValueKey.NEEDS, machine)) ? null : needs;
    }

    /// It is built on each call.
    Applications applications() {
        return Applications.of(Objects.requireNonNullElse(policy.applications(), List.of()));
    }

    private boolean namesAsLine(ValueKey key) {
        return lines != null && lines.getOrDefault(key.field(), Set.of()).contains(key.owner());
    }

    List<Placement> placements() {
        return Objects.requireNonNullElse(policy.placements(), List.of());
    }

    Status status(String machine) {
        return Objects.requireNonNullElse(statuses.get(machine), Status.UNKNOWN);
    }
}
