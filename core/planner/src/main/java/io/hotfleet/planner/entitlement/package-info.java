/// Which machine may be hotpatched at which time, and which gates block the others. Gates are carried by name, because
/// licensing-service may be newer than the service that reads its entitlements.
package io.hotfleet.planner.entitlement;
