package io.hotfleet.api;

import io.hotfleet.domain.fleet.PatchNight;
import java.time.YearMonth;
import org.jspecify.annotations.Nullable;

/// The figures of a fleet that take too long for a page that polls.
///
/// @param planned false if the fleet is too large, or could not be planned now
/// @param nextNight if the fleet is running and every rollout is approved; null if nothing is planned
/// @param month that of the coming release, which is the last in the plan
/// @param restartsSaved one for each server and month of this year in which it was hotpatched and did not restart
public record FleetOutlook(
        boolean planned, boolean paused, @Nullable PatchNight nextNight, YearMonth month, long restartsSaved) {}
