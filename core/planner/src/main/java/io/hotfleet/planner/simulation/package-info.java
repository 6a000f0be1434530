/// The machines and the agent of every simulation.
///
/// A `SimulatedSite` gives each machine of a fleet in virtual time a `SimulatedMachine`, which is up or down, and a
/// `SimulatedAgent`, which carries out its commands. Simulations differ in their `WorkDurations` and `Conditions`.
///
/// node-simulator has machines of its own, but takes their decisions from `AgentClusterCheck` and `Supersession`, and
/// their
/// times from `WorkDurations`.
@NullMarked
package io.hotfleet.planner.simulation;

import org.jspecify.annotations.NullMarked;
