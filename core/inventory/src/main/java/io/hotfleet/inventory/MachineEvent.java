package io.hotfleet.inventory;

import java.time.Instant;

/// Something that happens to one machine during the period.
public sealed interface MachineEvent {
    String machine();

    /// The machine installs a KB by itself, outside windows and rings.
    record Install(Instant at, String machine, String kb) implements MachineEvent {}

    /// A client takes another version of Windows 11, with the updates of that day and one restart.
    ///
    /// @param version such as `25H2`
    record Upgrade(Instant at, String machine, String version) implements MachineEvent {}

    /// The machine cannot be reached from `from` (inclusive) to `to` (exclusive).
    record Offline(Instant from, Instant to, String machine) implements MachineEvent {}

    /// Facts change, without a restart.
    record Change(Instant at, String machine, FactChanges facts) implements MachineEvent {}
}
