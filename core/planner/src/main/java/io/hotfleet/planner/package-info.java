/// The rollout engine. ARCHITECTURE.md lists its packages, and `FleetRound` describes its loop.
/// Nothing here reads a clock or a database; results depend on unit, plan, entitlements and time alone.
///
/// Rehearsals and live fleets both register machines with `Registration`,
/// apply reports with `ReportApplier`, decide with `UnitDecider` and `RelatedMachines`, and compute their summary with
/// `Summarizer`. `LiveState` has two implementations. Add new state to both: `LiveStateContract` specifies them.
///
/// ## Decisions
///
/// - A unit is decided in the minute in which something can happen, never ahead of time. It does fixes, then removals,
///   then installations.
/// - Out-of-band releases of one day are ordered by KB. One that appears on the day of a regular release is contained
///   in it and is not offered.
/// - If a machine reports an update that its current one contains, its restart is counted but its KB and track stay,
///   unless the report shows a removal. A KB that is not in the catalogue makes the track unknown.
/// - The policy `hold` does not apply to baselines or to the cumulative strategy.
/// - An undo stores only a block and the rollout's state. Each removal is derived from those and from the machine's KB,
///   so there is no progress to lose. It needs as long a window as a cumulative update, and goes only to a machine
///   whose last report stated that it can uninstall.
///
/// ## Figures
///
/// - `failed` and `pending` count machines, not attempts. A held machine is pending in every month that it missed.
/// - Only drains and failbacks count as role moves. Roles are assigned to nodes round robin, by name.
/// - `windowOverruns` counts each further window that a cluster needs for the same offer.
/// - A node's position among the votes follows from its name, so positions shift when a node joins or leaves.
package io.hotfleet.planner;
