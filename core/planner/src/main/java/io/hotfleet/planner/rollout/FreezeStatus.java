package io.hotfleet.planner.rollout;

import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.ring.Expedite;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What freezes mean for a rollout that is expedited or being undone.
///
/// @param passesBefore it passes the freezes that begin before this time; null without an exception
/// @param notice names the freeze that keeps work back; null if none does within a week
@NullMarked
public record FreezeStatus(
        @Nullable Instant passesBefore, @Nullable Text notice) {

    /// Empty if there is nothing to say.
    public static Optional<FreezeStatus> of(Rollout rollout, FleetPlan plan, long minute) {
        Expedite expedite = rollout.rings().expedites();
        if (rollout.removes(plan)) {
            long passed = plan.blocks().freezesPassed(rollout.undoneKb(plan).orElse(null));
            return rollout.state().ended() && passed == 0 ? Optional.empty() : of(plan, minute, passed, passed);
        }
        return expedite == null || rollout.state().ended()
                ? Optional.empty()
                : of(plan, minute, expedite.freezesBefore(), expedite.freezesPassed(true, minute));
    }

    public static Optional<FreezeStatus> of(FleetPlan plan, long minute, long hotpatches, long restarts) {
        Text notice = FreezeCalendar.of(plan.definition().policy())
                .notice(minute, minute + Expedite.FREEZE_MINUTES, hotpatches, restarts)
                .map(Text::of)
                .orElse(null);
        return hotpatches == 0 && notice == null
                ? Optional.empty()
                : Optional.of(new FreezeStatus(hotpatches == 0 ? null : Minutes.instant(hotpatches), notice));
    }

    /// Names the freeze that would keep work back, if hotpatches and restarts pass those before these minutes.
    public static Optional<Message> notice(FleetPlan plan, long minute, long hotpatches, long restarts) {
        return of(plan, minute, hotpatches, restarts)
                .map(status -> status.notice)
                .map(Text::words);
    }
}
