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
    DOWN_AT_END("downAtEnd"),
    /// Minutes in which an application does not serve, summed over the applications.
    APPLICATION_DOWN_MINUTES("applicationDownMinutes"),
    /// Interruptions of a server that does not reconnect by itself, with no restart or script later in that night.
    NOT_RECONNECTED("notReconnected");

    private final String key;

    ScenarioFigure(String key) {
        this.key = key;
    }

    /// A fleet without applications has such a figure only if its scenario sets a limit for it.
    public boolean isOfApplications() {
        return this == APPLICATION_DOWN_MINUTES || this == NOT_RECONNECTED;
    }

    /// Its name in fleet files and verdicts.
    public String key() {
        return key;
    }
}
