package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.inventory.FactChanges;

/// Something that the fleet file asks for at one minute.
public sealed interface FleetEvent {
    long minute();

    String machine();

    /// The machine cannot be reached from now on.
    ///
    /// @param backMinute when it can again
    /// @param shutdown whether it leaves in order
    record Away(long minute, String machine, long backMinute, boolean shutdown) implements FleetEvent {}

    /// A cluster's witness fails.
    ///
    /// @param machine the cluster's first node
    record WitnessAway(long minute, String machine, long backMinute) implements FleetEvent {}

    /// The machine installs a release by itself.
    ///
    /// @param upgrade whether the release comes with another version of Windows: then it restarts, whatever it has
    record Install(long minute, String machine, Release release, boolean upgrade) implements FleetEvent {}

    /// Facts change, without a restart.
    record Change(long minute, String machine, FactChanges facts) implements FleetEvent {}
}
