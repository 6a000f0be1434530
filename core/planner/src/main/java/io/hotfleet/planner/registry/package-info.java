/// Changes of a fleet's policy and members, one at a time or as the declaration that `apply` sends.
///
/// `FleetDifference` compares a declaration with the fleet, and a preview plans its `ResultingFleet` in memory.
/// `DeclarationReview` finds what the change puts at risk, and recognises edits made elsewhere by the stored
/// `AppliedValues`. When a named schedule changes, `NamedSchedules` moves the windows that follow it.
@NullMarked
package io.hotfleet.planner.registry;

import org.jspecify.annotations.NullMarked;
