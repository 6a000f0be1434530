/// Stores the signals that machines send, has the leader judge each update from them, and passes the findings to
/// the rollout engine.
///
/// `SignalIntake` stores observations without the fleet's lock, and notes their arrival in the `SignalBacklog`. The
/// leader's `VerdictJob` passes them through `HealthAnalysis` and stores the `Findings`. The engine's `HealthGate`
/// keeps rings, batches and installations from running ahead of that job.
@NullMarked
package io.hotfleet.patch.health;

import org.jspecify.annotations.NullMarked;
