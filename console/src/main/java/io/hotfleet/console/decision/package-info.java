/// The decision that a stopped month awaits, with its options side by side.
///
/// `Decision` derives it from a fleet's map, so the polled page needs no further call. Each `Option` is a list of
/// patch-service's idempotent operations, which `DecisionResource` previews as one change and then makes one by one.
/// Nothing is stored in between: if a call fails, the map shows what remains to be decided.
@NullMarked
package io.hotfleet.console.decision;

import org.jspecify.annotations.NullMarked;
