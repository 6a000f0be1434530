package io.hotfleet.domain.fleet;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The answers about a table's column that are no fact and no part of a window, as in `--column state=Status`. Each
/// can be given for several headings.
@NullMarked
public enum ColumnUse {
    /// The servers that are not in service are left out.
    STATE("state"),
    ORDER("order"),
    /// The servers, clusters and groups that the row's server needs.
    NEEDS("needs"),
    /// Servers with the same cell are kept apart, and so is a server from those that its cell names.
    NEVER_TOGETHER("neverTogether"),
    /// Free text, in which the names of clusters and of partners count.
    CLUSTER_NOTES("clusterNotes"),
    /// The same, but the nodes of a cluster are only kept apart.
    PARTNER_NOTES("partnerNotes"),
    /// The cluster on which a virtual machine runs, which does not affect its restarts.
    HYPERVISOR("hypervisor"),
    /// The witness of the row's cluster.
    WITNESS("witness"),
    /// The host of a virtual machine.
    RUNS_ON("runsOn"),
    SITE("site"),
    RACK("rack"),
    /// The names have the form `HOST\INSTANCE`.
    INSTANCE("instance"),
    /// The column is read as before, without a question.
    CONFIRM("confirm"),
    IGNORE("ignore"),
    /// Tells test servers from production. Without patch groups, the set-up makes the rings from it.
    ENVIRONMENT("environment"),
    /// The server's application. Servers with the same application and role are also proposed as a group.
    APPLICATION("application"),
    /// Servers that share one load, of which several can restart at a time.
    POOL("pool"),
    /// The Active Directory domain.
    DOMAIN("domain");

    private final String label;

    ColumnUse(String label) {
        this.label = label;
    }

    /// The use with this label, in any case.
    public static Optional<ColumnUse> named(String label) {
        return Stream.of(values())
                .filter(use -> use.label.equalsIgnoreCase(label))
                .findAny();
    }

    /// @param uses those among two meanings of one heading
    static boolean canCombine(List<ColumnUse> uses) {
        if (uses.stream().filter(ColumnUse::onlyDescribes).count() == 1) {
            return !uses.contains(IGNORE);
        }
        return uses.size() == 1
                && EnumSet.of(CLUSTER_NOTES, PARTNER_NOTES, INSTANCE, CONFIRM, SITE)
                        .containsAll(uses);
    }

    /// Whether the column is still reviewed like an unread one, so that this meaning hides no question about it.
    public boolean onlyDescribes() {
        return this == ENVIRONMENT || this == APPLICATION || this == POOL || this == DOMAIN;
    }

    public String label() {
        return label;
    }

    public String of(String heading) {
        return label + "=" + heading;
    }
}
