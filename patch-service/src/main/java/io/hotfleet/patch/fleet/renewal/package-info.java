/// Keeps the entitlements of live fleets current: the leader fetches signed lists from licensing-service in the
/// background. Neither decisions nor reports wait for it; they read what it has stored.
@NullMarked
package io.hotfleet.patch.fleet.renewal;

import org.jspecify.annotations.NullMarked;
