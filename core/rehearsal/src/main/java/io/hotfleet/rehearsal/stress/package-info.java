/// Finds the single failure that stops a cluster or group on patch night.
///
/// 1. `TestBeds` cuts each subject out of the fleet, with the machines that it depends on. A `TestBed` is written as a
///    fleet file and read back, so the evidence is exactly what was run.
/// 2. `PatchNight` runs it once without a failure. `NightMoments` finds the times in which its state differs, and
///    `Overlaps` adds those that the whole fleet's night can have.
/// 3. `FailureGrid` judges each `SingleFailure` at each moment, mostly by a `FailureCount`. That gives the verdicts.
/// 4. `RemedySearch` repeats that with each `Remedy`, and the `MoveList` tests the moves of all remedies together.
/// 5. `FaultyTrials` and `FaultyLimit` run the faulty updates.
///
/// `FleetTrials` runs the last three stages, and shares their results among subjects that are alike. `FleetStress` ends
/// after the stage that its caller needs, or in which the time runs out.
@NullMarked
package io.hotfleet.rehearsal.stress;

import org.jspecify.annotations.NullMarked;
