/// The leader's round: it moves rollouts on, opens rings, and issues and withdraws commands.
///
/// `FleetRound` lists the steps. A round also works out whose fault a failure is. `Outages` and `MachineReview` record
/// in a machine's `Marks` what time and other machines show about it. `Health` turns marks into evidence, and `Blame`
/// decides what counts against the update. `PilotWaits` and `Suspicions` then find what the machines beyond the pilots
/// wait for, which is stored as each rollout's `Clearance`.
package io.hotfleet.planner.round;
