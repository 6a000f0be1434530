/// Which updates the rings and batches have released to a unit.
///
/// `LostReleases` recognises a policy that cannot work. It sorts the units into `Cohort`s, `MonthWalk` follows a
/// release through their windows, and `LayoutSearch` finds windows and soaks that would work. A new rule that delays a
/// healthy rollout belongs in `MonthWalk` too.
package io.hotfleet.planner.ring;
