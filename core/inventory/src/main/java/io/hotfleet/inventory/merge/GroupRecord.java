package io.hotfleet.inventory.merge;

import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.inventory.document.Location;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One file's description of machines that must not be unavailable together.
///
/// @param cluster the cluster of an availability group; null for a group of the fleet
/// @param members empty for an availability group whose replicas are not specified
@NullMarked
public record GroupRecord(
        String name,
        MachineGroup.Kind kind,
        @Nullable String cluster,
        List<Member> members,
        GroupLimits limits,
        Location place) {
    public GroupRecord(
            String name, MachineGroup.Kind kind, @Nullable String cluster, List<Member> members, Location place) {
        this(name, kind, cluster, members, GroupLimits.NONE, place);
    }

    public record Member(String name, Location place) {}
}
