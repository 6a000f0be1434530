/// Reads Azure subscriptions on a schedule and updates the live fleets that follow them. A service that includes this
/// library provides [io.hotfleet.refresh.FollowedFleets].
@NullMarked
package io.hotfleet.refresh;

import org.jspecify.annotations.NullMarked;
