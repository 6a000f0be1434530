/// The decision that a bad month needs: which options a person has, and carrying one of them out.
///
/// `DecisionRules` derives the options from the rollouts and the problems. `MonthDecisions` reads those from a fleet,
/// and takes all steps of an option in one transaction.
@NullMarked
package io.hotfleet.planner.month;

import org.jspecify.annotations.NullMarked;
