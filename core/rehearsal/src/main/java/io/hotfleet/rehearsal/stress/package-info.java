/// Finds the single failure that stops a cluster or group on patch night. Every case is an ordinary scenario in memory.
///
/// 1. `TestBeds` cuts each subject out of the fleet, with the machines that it depends on. A `TestBed` is written as a
///    fleet file and read back, so the evidence is exactly what was run.
/// 2. `PatchNight` runs it without a failure, and finds the `Moment`s in which its state differs.
/// 3. `FailureGrid` runs each `SingleFailure` at each moment. `FaultyTrial` runs the faulty updates.
/// 4. `SubjectTrials` repeats them with each `Remedy`, and `FleetStress` shares the result among subjects that are
/// alike.
@NullMarked
package io.hotfleet.rehearsal.stress;

import org.jspecify.annotations.NullMarked;
