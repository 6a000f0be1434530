/// Applies reports, settles rings and decides units, on a `FleetState` that is stored in memory or in PostgreSQL.
package io.hotfleet.planner.scheduler;
