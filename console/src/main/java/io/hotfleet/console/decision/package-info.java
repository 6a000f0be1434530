/// The decision that a stopped month awaits, with its options side by side.
///
/// The engine derives it, and a fleet's map contains it, so the polled page needs no further call. `DecisionResource`
/// previews an `Option`, and has patch-service carry it out in one transaction.
@NullMarked
package io.hotfleet.console.decision;

import org.jspecify.annotations.NullMarked;
