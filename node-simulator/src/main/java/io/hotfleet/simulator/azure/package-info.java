/// Fleets that lie in Azure: their machines with facts and resource ids, for the command line.
package io.hotfleet.simulator.azure;
