package io.hotfleet.inventory.mapping;

/// How the cells of a column are written, where they alone would be ambiguous.
public enum Notation {
    /// The names replace those that the table's tool supplies.
    CHOSEN_NAMES,

    /// `uefi` means that Secure Boot is off, as in a fleet file.
    OWN_TERMS,

    /// The unit of a length that has none.
    MINUTES,
    HOURS,

    /// The zone is yes for UTC, or no.
    UTC_FLAG,

    /// Patch groups, of which some can be left out even if they name no rings.
    PATCH_GROUPS,

    /// A verdict such as "Decommissioned" exempts its row from updates.
    VERDICTS,

    /// "No" exempts its row, as under "Auto patch".
    PERMISSIONS,

    /// "Yes" exempts its row, as under "Excluded", and so does a verdict.
    EXCLUSIONS,

    /// An order that names the servers to wait for, in place of numbers.
    SERVER_NAMES,

    /// The servers that such a cell names wait for that of its row.
    REVERSED,

    /// Remarks that describe another server than that of their row.
    OF_OTHER_SERVER,

    /// Beside the nodes of a cluster, the host is the active node, on which the others do not run.
    ACTIVE_NODE,
    /// Hosts, IP addresses, or dotted names such as domains. Even if the column is not read, two rows with one name
    /// that differ in it may be two servers.
    HOSTS,
    ADDRESSES,
    DOTTED_NAMES
}
