package io.hotfleet.domain.fleet;

import org.jspecify.annotations.NullMarked;

/// The figures of a scenario's verdict. A scenario can set an upper limit for each.
@NullMarked
public enum ScenarioFigure {
    QUORUM_LOSSES("quorumLosses"),
    GROUPS_DOWN("groupsDown"),
    /// Minutes in which a cluster's quorum, pool or availability group is down, summed over the clusters.
    SERVICE_DOWN_MINUTES("serviceDownMinutes"),
    /// The most restarts of one machine, of any cause.
    RESTARTS_PER_MACHINE("restartsPerMachine"),
    /// Restarts that Hotfleet ordered, outside a window or inside a freeze.
    RESTARTS_OUTSIDE_WINDOWS("restartsOutsideWindows"),
    /// Machines that end without the fixes of the scenario's last month.
    NOT_UPDATED("notUpdated"),
    /// Machines that a faulty update harmed.
    HARMED("harmed"),
    /// Machines that are down, or outside their cluster, when the scenario ends.
    DOWN_AT_END("downAtEnd");

    private final String key;

    ScenarioFigure(String key) {
        this.key = key;
    }

    /// Its name in fleet files and verdicts.
    public String key() {
        return key;
    }
}
