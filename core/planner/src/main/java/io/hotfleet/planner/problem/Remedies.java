package io.hotfleet.planner.problem;

import io.hotfleet.domain.fleet.Action;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a person can do about a wait or a deferral.
@NullMarked
final class Remedies {
    private static final Map<ProblemText, ActionKind> ACTIONS = Map.of(
            ProblemText.DO_RESTART, ActionKind.RESTART_MACHINES,
            ProblemText.DO_FINISH_RESTART, ActionKind.FINISH_RESTART,
            ProblemText.DO_RESUME_FLEET, ActionKind.RESUME_FLEET,
            ProblemText.DO_REVIEW_RESTORE, ActionKind.RESUME_FLEET,
            ProblemText.DO_LIFT_HOLD, ActionKind.SHOW_HOLDS,
            ProblemText.DO_UNBLOCK, ActionKind.SHOW_BLOCKS);

    private Remedies() {}

    static Message forWait(WaitCode code) {
        ProblemText text =
                switch (code) {
                    case UNHEALTHY, UNHEALTHY_PEER -> ProblemText.DO_BLOCK_OR_ACCEPT;
                    case SUSPECTED_UPDATE -> ProblemText.DO_DECIDE_SUSPECT;
                    case HOLD -> ProblemText.DO_LIFT_HOLD;
                    case FLEET_PAUSED -> ProblemText.DO_RESUME_FLEET;
                    case BLOCKED -> ProblemText.DO_UNBLOCK;
                    case ELIGIBILITY_UNKNOWN -> ProblemText.DO_SUPPLY_FACTS;
                    case HOTPATCH_MISSING -> ProblemText.DO_IMPORT_MONTH;
                    case NODE_DOWN -> ProblemText.DO_START_PEER;
                    case WITNESS_UNKNOWN -> ProblemText.DO_STATE_WITNESS;
                    case NODE_REPORT -> ProblemText.DO_READ_LOG;
                    case NEVER_SEEN -> ProblemText.DO_INSTALL_AGENT;
                    case WINDOW_TOO_SHORT -> ProblemText.DO_LENGTHEN_WINDOW;
                    default -> ProblemText.DO_REMOVE_CAUSE;
                };
        return text.of();
    }

    /// The proposed group because of which a machine waits for its partner; null if it waits for another reason.
    static @Nullable String proposedGroup(Message reason) {
        for (Object argument : reason.arguments()) {
            if (argument instanceof Message why && why.is(WaitText.SAME_PROPOSED_GROUP)) {
                return why.arguments().getFirst().toString();
            }
        }
        return null;
    }

    /// The actions that follow a remedy, and that need no rollout.
    static List<Action> actions(Message remedy) {
        return ACTIONS.entrySet().stream()
                .filter(entry -> remedy.is(entry.getKey()))
                .map(entry -> entry.getValue().action())
                .toList();
    }

    static Message forDeferral(ReportMeaning.@Nullable ReportCode code) {
        ProblemText text =
                switch (code) {
                    case RESTART_PENDING -> ProblemText.DO_RESTART;
                    case WINDOW_ENDED -> ProblemText.DO_FINISH_RESTART;
                    case NOT_OFFERED -> ProblemText.DO_APPROVE_AT_SOURCE;
                    case SOURCE_UNREACHABLE -> ProblemText.DO_REACH_SOURCE;
                    case DISK_FULL -> ProblemText.DO_FREE_SPACE;
                    case SCRIPT_REQUIRED -> ProblemText.DO_ADD_SCRIPT;
                    case GUESTS_UNKNOWN -> ProblemText.DO_LIST_GUESTS;
                    case DRAIN_FAILED -> ProblemText.DO_CHECK_ROLES;
                    case null, default -> ProblemText.DO_READ_LOG;
                };
        return text.of();
    }
}
