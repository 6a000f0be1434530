package io.hotfleet.planner.action;

import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.ring.ExpediteGrant;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.FreezeStatus;
import io.hotfleet.planner.state.LiveView;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The options of an expedite.
///
/// @param restartMinutes for how long restarts may begin outside the windows; 0 if they may not
/// @param passFreeze whether its hotpatch passes freezes, and its restarts too for `restartMinutes`
@NullMarked
public record Urgency(int soakMinutes, int restartMinutes, boolean passFreeze) {

    /// As the command's options, for the decision log.
    public String options() {
        return "--soak " + soakMinutes + "m" + (restartMinutes == 0 ? "" : " --allow-restarts")
                + (passFreeze ? " --pass-freeze" : "");
    }

    /// Empty if its soak leaves the time for a health verdict.
    public Optional<Message> unjudged() {
        return soakMinutes < Policy.VERDICT_SOAK.toMinutes()
                ? Optional.of(EmergencyText.RISK_UNJUDGED.of(Policy.VERDICT_SOAK.toHours()))
                : Optional.empty();
    }

    /// Names the freeze that would keep work back.
    public Optional<Message> freeze(LiveView in) {
        long passed = passFreeze ? in.minute() + Expedite.FREEZE_MINUTES : 0;
        return FreezeStatus.of(in.plan(), in.minute(), passed, restartMinutes > 0 ? passed : 0)
                .map(FreezeStatus::notice)
                .map(Text::words);
    }

    /// @throws ActionRefused if Hotfleet cannot bring about what it asks for
    ExpediteGrant grant(LiveView in, @Nullable String fix) {
        if (restartMinutes > 0 && in.policy().installer() == Policy.Installer.EXTERNAL) {
            throw new ActionRefused(
                    ActionRefused.Why.REQUEST_REFUSED,
                    "Another tool installs this fleet's updates, and gets slots only in the maintenance windows. Change the windows instead.");
        }
        return new ExpediteGrant(
                fix,
                soakMinutes,
                restartMinutes == 0 ? 0 : in.minute() + restartMinutes,
                passFreeze ? Steering.freezesBefore(in) : 0,
                null);
    }
}
