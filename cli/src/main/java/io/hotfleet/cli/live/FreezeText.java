package io.hotfleet.cli.live;

import io.hotfleet.api.RolloutView;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.planner.rollout.FreezeStatus;
import org.jspecify.annotations.NullMarked;

/// What an expedite or an undo says about freezes.
@NullMarked
final class FreezeText {
    private FreezeText() {}

    static void print(RolloutView changed) {
        FreezeStatus freeze = changed.freeze();
        boolean passes = freeze != null && freeze.passesBefore() != null;
        if (freeze != null && freeze.notice() != null) {
            Terminal.line(freeze.notice().words() + (passes ? " with --allow-restarts." : " with --pass-freeze."));
        } else if (passes) {
            Terminal.line(EmergencyText.RISK_PASSES_FREEZE.of() + ".");
        }
    }

    /// Completes the description of an expedite; empty without an exception.
    static String passed(RolloutView rollout) {
        FreezeStatus freeze = rollout.freeze();
        return freeze == null || freeze.passesBefore() == null
                ? ""
                : "; passes the freezes that begin before " + Terminal.time(freeze.passesBefore());
    }

    /// The freeze that keeps its work back; empty if none does.
    static String notice(RolloutView rollout) {
        FreezeStatus freeze = rollout.freeze();
        return freeze == null || freeze.notice() == null
                ? ""
                : freeze.notice().words().toString();
    }
}
