/// How the health of a rollout is judged, by patch-service and in memory. It joins the engine's view of the machines
/// with the analysis of their signals.
@NullMarked
package io.hotfleet.rehearsal.health;

import org.jspecify.annotations.NullMarked;
