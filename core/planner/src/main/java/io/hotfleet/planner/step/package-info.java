/// Steps: work that outside scripts do before a machine's command, and undo afterwards.
///
/// In a round, `StepGate` withholds each new command that has steps, offers them one after another, and says when the
/// command may be delivered or has to be withdrawn. Beside the rounds, scripts fetch and answer the steps through
/// `StepItems`, and an operator skips one through `StepSkips`. `StepRun` has the states of a step.
@NullMarked
package io.hotfleet.planner.step;

import org.jspecify.annotations.NullMarked;
