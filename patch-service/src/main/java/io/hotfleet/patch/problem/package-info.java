/// A live fleet's list of problems: the engine's, and those that only this service can see.
///
/// The engine's `Problems` derives its part from the units that `CensusJob` reads. `ProblemLists` adds what each
/// `ProblemSource` bean finds, and stores the result. The map, the plan, the metrics and the messages all read that
/// list.
@NullMarked
package io.hotfleet.patch.problem;

import org.jspecify.annotations.NullMarked;
