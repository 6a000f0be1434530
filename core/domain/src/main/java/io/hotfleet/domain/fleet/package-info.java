/// The settings of a fleet: its policy, maintenance windows and clustered roles. The fleet file's reader, the
/// planner, the services and the console all use these types.
///
/// `ScheduleText` reads a schedule as people write it. A `Window` resolves its name and zone against the policy into
/// the `MaintenanceWindow` that the engine uses. Freezes belong to the policy, and `FreezeCalendar` gives their times.
/// `Deadlines` gives the times by which updates are due.
@NullMarked
package io.hotfleet.domain.fleet;

import org.jspecify.annotations.NullMarked;
