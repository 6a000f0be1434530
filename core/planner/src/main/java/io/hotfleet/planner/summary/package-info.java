/// The figures of a fleet: restarts, downtime, exposure and quorum. They are computed from the typed rows of a
/// `SummarySource`. Exact seconds and minutes are summed, and each figure is rounded once.
package io.hotfleet.planner.summary;
