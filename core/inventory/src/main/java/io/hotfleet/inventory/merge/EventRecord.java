package io.hotfleet.inventory.merge;

import io.hotfleet.inventory.MachineEvent;
import io.hotfleet.inventory.document.Location;

/// An event of a fleet file; its machine is looked up when all machines are known.
public record EventRecord(Location place, MachineEvent event) {}
