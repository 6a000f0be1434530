package io.hotfleet.planner.action;

import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.FreezeStatus;
import io.hotfleet.planner.state.LiveView;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The options of an expedite. See [Steering#expedite(int, int, boolean)].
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
}
