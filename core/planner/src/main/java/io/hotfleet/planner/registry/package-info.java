/// Changes of a fleet's policy and members, one at a time or as the declaration that `apply` sends.
///
/// `FleetDifference` says what any of them changes, and `LostProtections` what that puts at risk. `Reconciliation`
/// makes a fleet match a declaration, and a preview plans its `ResultingFleet` in memory. Its `ThreeWayMerge`
/// recognises edits made elsewhere by the stored `AppliedValues`. When a named schedule changes, `NamedSchedules` moves
/// the windows that follow it.
@NullMarked
package io.hotfleet.planner.registry;

import org.jspecify.annotations.NullMarked;
