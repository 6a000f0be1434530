package io.hotfleet.planner.registry;

import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.fleet.PolicyEntry;
import java.util.Set;

/// Names one value that files can state, such as the window of a machine.
///
/// @param field as a fleet file spells it
/// @param owner a machine, a cluster, a group, or a [PolicyEntry#key]
public record ValueKey(String field, String owner) {

    static final String POLICY = "policy";
    /// Whether the machine is in the fleet.
    public static final String PRESENCE = "machine";
    static final String RING = "ring";
    static final String WINDOW = "window";
    static final String ROLES = "roles";
    static final String UPDATE_SOURCE = "updateSource";
    static final String CLUSTER = "cluster";
    static final String APPLICATION = ApplicationEntry.APPLICATION;
    static final String NEEDS = ApplicationEntry.NEEDS;
    static final String MIGRATES = "migrates";
    static final String WITNESS = "witness";
    static final String WITNESS_HOST = "witnessHost";
    static final String STORAGE_POOL = "storageSpacesDirect";
    static final String DYNAMIC_QUORUM = "dynamicQuorum";
    static final String CLUSTERED_ROLES = "clusteredRoles";
    static final String WITHOUT_VOTE = "withoutVote";
    static final String MEMBERS = "machines";

    static final ValueKey ASSUMPTIONS = new ValueKey(POLICY, "assumptions");

    /// In place of an id, it means every conflict.
    public static final String ALL = "all";

    public static final String ID_SYNTAX = ALL
            + "|(policy|machine|ring|window|roles|cluster|runsOn|site|rack|failsTogether|witness|witnessHost"
            + "|application|needs|storageSpacesDirect|dynamicQuorum|machines|limits|maxUnavailable|minAvailable|proposed):\\P{C}{1,255}";

    static ValueKey of(PolicyEntry entry) {
        return new ValueKey(POLICY, entry.key());
    }

    /// Such as `ring:APP01`, by which a user names a conflict.
    public String id() {
        return field + ":" + owner;
    }

    /// As [AppliedValues] stores it.
    String stored() {
        return field + " " + owner;
    }

    static ValueKey parse(String stored) {
        int space = stored.indexOf(' ');
        return new ValueKey(stored.substring(0, space), stored.substring(space + 1));
    }

    boolean isAmong(Set<String> ids) {
        return !ids.isEmpty() && (ids.contains(ALL) || ids.contains(id()) || ids.contains(whole().id()));
    }

    /// What it is a part of, so that `limits:web` names all limits of that group.
    private ValueKey whole() {
        return switch (field) {
            case POLICY -> new ValueKey(POLICY, owner.split("/", 2)[0]);
            case WITNESS_HOST -> new ValueKey(WITNESS, owner);
            case GroupLimits.MAX_UNAVAILABLE, GroupLimits.MIN_AVAILABLE, GroupLimits.PROPOSED ->
                new ValueKey("limits", owner);
            default -> this;
        };
    }
}
