/// The map of a live fleet, and the counts that keep its cost independent of the size of the fleet.
///
/// The leader's `CensusJob` reads the changed units, has the engine's `ServerStates` and `MachineStates` judge them,
/// and stores the counts of each ring.
///
/// `MapService` reads those counts, or judges a small fleet directly.
@NullMarked
package io.hotfleet.patch.map;

import org.jspecify.annotations.NullMarked;
