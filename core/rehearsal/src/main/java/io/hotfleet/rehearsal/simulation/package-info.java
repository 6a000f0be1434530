/// One run of the calendar: a fleet under one strategy, simulated in virtual time from the period's start to its
/// end. A run is sequential and has one thread; runs of one rehearsal share only what does not change.
package io.hotfleet.rehearsal.simulation;
