package io.hotfleet.assessment;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.LimitsBody;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.AzureFleet;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.LeftOut;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The merged inventory on which the `azure` commands plan waves and detect drift.
///
/// @param leftOut names of machines that cannot be evaluated, and of files that cannot be read
@NullMarked
public record InventoryView(
        List<InventoryMachine> machines,
        List<String> leftOut,
        List<String> warnings,
        List<InventoryCluster> clusters,
        List<MachineGroup> groups,
        List<Placement> placements,
        List<String> allowOutages) {
    /// @param witness none | disk | file-share | cloud
    /// @param witnessHost the machine that hosts a file-share witness; absent if it is unknown or not in the fleet
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record InventoryCluster(
            String name,
            String witness,
            @Nullable String witnessHost,
            boolean storageSpacesDirect,
            boolean dynamicQuorum,
            List<String> nodes,
            List<String> withoutVote) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record InventoryMachine(
            String name,
            @Nullable String cluster,
            @Nullable Window window,
            @Nullable List<String> resourceIds,
            Facts facts) {}

    /// A limit is a number, or a share such as `25%`. Generated clients know the schema by this record's name.
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MachineGroup(
            String name,
            io.hotfleet.domain.cluster.MachineGroup.Kind kind,
            List<String> machines,
            @Nullable Object maxUnavailable,
            @Nullable Object minAvailable,
            @Nullable Boolean proposed) {
        static MachineGroup of(io.hotfleet.domain.cluster.MachineGroup group) {
            GroupLimits limits = group.limits().withoutDefaults();
            return new MachineGroup(
                    group.name(),
                    group.kind(),
                    group.machines(),
                    MemberCount.written(limits.maxUnavailable()),
                    MemberCount.written(limits.minAvailable()),
                    limits.proposed());
        }

        public io.hotfleet.domain.cluster.MachineGroup group() {
            return new io.hotfleet.domain.cluster.MachineGroup(
                    name, kind, machines, new LimitsBody(maxUnavailable, minAvailable, proposed).limits());
        }
    }

    static InventoryView of(AzureFleet read) {
        Fleet fleet = PatchLevels.unknown(read.fleet());
        List<InventoryMachine> machines = fleet.machines().stream()
                .map(one -> new InventoryMachine(
                        one.name(),
                        one.cluster(),
                        one.window(),
                        read.resourceIds().get(one.name()),
                        one.facts()))
                .toList();
        List<InventoryCluster> clusters = fleet.clusters().stream()
                .map(one -> new InventoryCluster(
                        one.name(),
                        one.witness(),
                        one.witnessHost(),
                        one.storageSpacesDirect(),
                        one.dynamicQuorum(),
                        one.nodes(),
                        one.withoutVote()))
                .toList();
        return new InventoryView(
                machines,
                fleet.leftOut().stream().map(LeftOut::machine).toList(),
                fleet.conflicts(),
                clusters,
                fleet.groups().stream().map(MachineGroup::of).toList(),
                fleet.policy().allPlacements(),
                Objects.requireNonNullElse(fleet.policy().allowOutages(), List.of()));
    }
}
