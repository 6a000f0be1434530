package io.hotfleet.planner.cluster;

import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.planner.cluster.Dependencies.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Machines that back each other up. A cluster serves by its votes and its pool, and any other service while as many
/// members are up as it needs, which is one unless its group has a minimum.
///
/// @param members the registered ones
/// @param votes null unless it is a declared or claimed cluster
@NullMarked
public record Service(
        String name,
        Kind kind,
        List<Place> members,
        @Nullable Votes votes,
        GroupLimits limits) {
    /// The name of the controllers that are known by their role.
    public static final String CONTROLLERS = ControllerDomains.NAME;

    public Service(String name, Kind kind, List<Place> members, @Nullable Votes votes) {
        this(name, kind, members, votes, GroupLimits.NONE);
    }

    @Schema(name = "ServiceKind")
    public enum Kind {
        CLUSTER,
        /// Stand-alone machines that report the same undeclared cluster. Its witness is unknown, and assumed to exist.
        CLAIMED_CLUSTER,
        AVAILABILITY_GROUP,
        /// A group that is meant for domain controllers, or has no other members.
        CONTROLLER_GROUP,
        CONTROLLERS_BY_ROLE,
        /// The controllers of one of several domains. They take turns in their groups or by their role, not here.
        DOMAIN,
        GENERAL_GROUP;

        public boolean isOfControllers() {
            return this == CONTROLLER_GROUP || this == CONTROLLERS_BY_ROLE || this == DOMAIN;
        }
    }

    /// @param cluster the number of its unit; 0 if it is only claimed
    /// @param quorum with all nodes up
    /// @param positions of the members, in their order, among the votes
    /// @param witnessHosts the machines whose restart takes the witness down
    /// @param witnessCluster the unit of the other cluster that serves the witness; 0 if none does
    /// @param claimants stand-alone machines that report to be further nodes. They have no vote here
    public record Votes(
            int cluster,
            Quorum quorum,
            List<Integer> positions,
            List<Place> witnessHosts,
            int witnessCluster,
            List<Place> claimants) {}

    /// Its members and the hosts of its witness.
    public List<Place> participants() {
        if (votes == null || votes.witnessHosts().isEmpty()) {
            return members;
        }
        List<Place> all = new ArrayList<>(members);
        all.addAll(votes.witnessHosts());
        return all;
    }

    public List<Place> claimants() {
        return votes == null ? List.of() : votes.claimants();
    }

    /// How many members a service without votes needs.
    public int needed() {
        return limits.needed(members.size());
    }

    /// Whether its members are counted against limits, instead of all waiting for each other.
    public boolean isLimited() {
        return !limits.isDefault();
    }

    /// How many members may be unavailable at once.
    public int spare() {
        return limits.spare(members.size());
    }

    /// Whether it still serves after some machines have gone down in the same moment.
    ///
    /// @param orderly those of them that hand their votes over first
    boolean survives(Set<Integer> down, Set<Integer> orderly, boolean losesWitness) {
        if (votes == null) {
            return members.stream()
                            .filter(member -> !down.contains(member.machine()))
                            .count()
                    >= needed();
        }
        long gone = 0;
        long handedOver = 0;
        for (int i = 0; i < members.size(); i++) {
            long bit = 1L << votes.positions().get(i);
            gone |= down.contains(members.get(i).machine()) ? bit : 0;
            handedOver |= orderly.contains(members.get(i).machine()) ? bit : 0;
        }
        boolean witnessUp =
                !losesWitness && votes.witnessHosts().stream().noneMatch(host -> down.contains(host.machine()));
        return votes.quorum()
                .departed(votes.quorum().up() & ~gone, witnessUp, handedOver)
                .serves();
    }
}
