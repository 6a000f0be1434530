package io.hotfleet.patch.fleet;

/// What never changes of a machine.
///
/// @param fleet its fleet's number
public record NamedMachine(int fleet, int number, String name, String product) {}
