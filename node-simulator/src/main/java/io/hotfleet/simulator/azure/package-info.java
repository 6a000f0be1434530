/// Fleets that lie in Azure: their machines with facts and resource ids, for the command line. Also the deprecated way
/// of following a subscription, for deployments that still configure it on this service.
package io.hotfleet.simulator.azure;
