/// The machines, clusters and units of a fleet, and the state in which they start.
package io.hotfleet.planner.topology;
