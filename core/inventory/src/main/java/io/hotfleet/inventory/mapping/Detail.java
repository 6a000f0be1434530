package io.hotfleet.inventory.mapping;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnUse;

/// The meanings that complete or qualify another column. They are proposed, but no answer gives them.
public enum Detail implements Meaning {
    /// The versions of Windows, for the rows whose own system is only one of vSphere's open labels.
    FURTHER_SYSTEM(Column.PRODUCT.label()),

    /// KBs that count only if no [#UPDATE_RESULT] denies that they are installed.
    ATTEMPTED_UPDATE(Fact.KB.json()),
    UPDATE_RESULT,

    /// Beside a column of KBs: a status, a flag or date for "installed", and a flag for "missing".
    UPDATE_STATUS,
    UPDATE_INSTALLED,
    UPDATE_LACKING,

    /// Hyper-V's `IsClustered`, which says whether a guest can leave its host.
    GUEST_CLUSTERED,

    /// Whether a guest is running on its host.
    GUEST_POWER,

    /// Hyper-V's `ReplicationMode`, and the state that shows whether the replica has taken over.
    REPLICATION_MODE,
    REPLICA_STATE,

    /// The site that numbers a rack.
    SITE_OF_RACK,

    /// DNS names that give controllers their domain, but form no groups.
    LIKELY_DOMAIN,

    /// RVTools' cluster, which only the stress test uses.
    VSPHERE_CLUSTER(ColumnUse.HYPERVISOR.label());

    private final String label;

    Detail() {
        this("detail");
    }

    Detail(String label) {
        this.label = label;
    }

    @Override
    public String label() {
        return label;
    }
}
