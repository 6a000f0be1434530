package io.hotfleet.api;

import io.hotfleet.domain.fleet.PatchNight;
import java.time.YearMonth;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The figures of a fleet that take too long for a page that polls.
///
/// @param planned false if the fleet is too large, or could not be planned now
/// @param nextNight if the fleet is running and every rollout is approved; null if nothing is planned
/// @param nextRestart the first night with a restart, and only the machines that restart in it
/// @param restartsAfterMidnight see [PatchNight#restartsAfterMidnight], for `nextRestart`
/// @param held the machines that have no night for an update that is already released
/// @param month that of the coming release, which is the last in the plan
/// @param restartsSaved one for each server and month of this year in which it was hotpatched and did not restart
/// @param restartsSavedByMachine of the 5,000 present servers that have saved the most
/// @param nextEvening like `nextNight`, but a start before 06:00 belongs to the previous evening
/// @param nextRestartEvening the same for `nextRestart`
public record FleetOutlook(
        boolean planned,
        boolean paused,
        @Nullable PatchNight nextNight,
        @Nullable PatchNight nextRestart,
        int restartsAfterMidnight,
        int held,
        YearMonth month,
        long restartsSaved,
        Map<String, Integer> restartsSavedByMachine,
        @Nullable PatchNight nextEvening,
        @Nullable PatchNight nextRestartEvening) {}
