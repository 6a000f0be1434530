package io.hotfleet.planner.cluster;

import org.jspecify.annotations.NullMarked;

/// What another machine is to one that goes down.
@NullMarked
public enum Relation {
    /// Another node of its declared cluster.
    PEER,
    /// The host of its cluster's witness, or a node of the cluster whose witness it hosts.
    WITNESS,
    GROUP,
    /// Another member of a group with limits. It counts against those, and need not be available itself.
    LIMITED_GROUP,
    /// Both are stand-alone machines that report the same cluster.
    FELLOW_CLAIMANT,
    /// A node of the declared cluster that it claims.
    CLAIMED_NODE,
    /// A stand-alone machine that claims its declared cluster.
    CLAIMANT,
    /// Both have the role of a domain controller, and no group ties them.
    CONTROLLER,
    /// The same where the policy does not keep their own restarts apart.
    CONTROLLER_BESIDE_HOSTS,
    /// The other machine comes first in an order.
    FIRST,
    THEN;

    /// False if the other machine only must not restart at the same time, and may be down or unhealthy.
    public boolean isNeeded() {
        return switch (this) {
            case PEER, WITNESS, GROUP, LIMITED_GROUP, FELLOW_CLAIMANT, CLAIMED_NODE, FIRST -> true;
            case CLAIMANT, CONTROLLER, CONTROLLER_BESIDE_HOSTS, THEN -> false;
        };
    }

    /// Whether the other machine would take over the clustered roles.
    public boolean takesRoles() {
        return this == PEER || this == FELLOW_CLAIMANT || this == CLAIMED_NODE;
    }

    public boolean isOrder() {
        return this == FIRST || this == THEN;
    }
}
