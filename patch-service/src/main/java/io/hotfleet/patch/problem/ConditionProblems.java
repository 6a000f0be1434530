package io.hotfleet.patch.problem;

import io.hotfleet.api.AgentCondition;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The problems that follow from what one machine's agent says about its work.
record ConditionProblems(String machine, Instant now) {
    static final String AUTOMATIC_UPDATES = "AUTOMATIC_UPDATES";

    private static final Duration FAILING_MAX = Duration.ofMinutes(15);
    private static final Duration DRAINED_MAX = Duration.ofHours(4);
    private static final Map<String, ProblemText> REMEDIES = Map.of(
            "DISK_SPACE",
            ProblemText.DO_FREE_SPACE,
            "UPDATE_SERVICE",
            ProblemText.DO_ENABLE_UPDATES,
            "UPDATE_SOURCE",
            ProblemText.DO_REACH_SOURCE,
            "RESTART_PENDING",
            ProblemText.DO_RESTART,
            "CLOCK",
            ProblemText.DO_SET_CLOCK,
            "EXCHANGE",
            ProblemText.DO_ADD_SCRIPT,
            AUTOMATIC_UPDATES,
            ProblemText.DO_STOP_INSTALLER);

    List<Problem> of(AgentCondition condition) {
        List<Problem> found = new ArrayList<>();
        Message step = condition.step() == null
                ? null
                : Message.english(condition.step().name());
        if (condition.step() != null && condition.step().overdue()) {
            found.add(own(
                    ProblemKind.AGENT_STUCK,
                    "OVERDUE",
                    ProblemText.CAUSE_OVERDUE,
                    ProblemText.DO_CHECK_SERVICING,
                    step));
        } else if (hasLasted(condition.failingSince(), FAILING_MAX)) {
            Message error = condition.error() == null
                    ? null
                    : Message.english(condition.error().detail());
            found.add(own(
                    ProblemKind.AGENT_STUCK, "FAILING", ProblemText.CAUSE_RUNS_FAIL, ProblemText.DO_READ_LOG, error));
        }
        if (hasLasted(condition.drainedSince(), DRAINED_MAX)) {
            found.add(own(ProblemKind.DRAINED, "", ProblemText.CAUSE_DRAINED, ProblemText.DO_CHECK_SERVICING, step));
        }
        if (!condition.awaitedRoles().isEmpty()) {
            Message roles = Message.joined(", ", condition.awaitedRoles());
            found.add(own(
                    ProblemKind.ROLE_OFFLINE, "", ProblemText.CAUSE_ROLE_OFFLINE, ProblemText.DO_START_ROLES, roles));
        }
        condition.checks().forEach(failed -> found.add(ofCheck(failed)));
        return found;
    }

    private Problem ofCheck(AgentCondition.DailyCheck failed) {
        Message detail = Message.english(failed.detail());
        if (failed.check().equals("POST_SCRIPT")) {
            return own(
                    ProblemKind.POST_SCRIPT, "", ProblemText.CAUSE_POST_SCRIPT, ProblemText.DO_FIX_POST_SCRIPT, detail);
        }
        // Unknown checks share an entry, so that agents cannot lengthen the list without limit.
        String id = REMEDIES.containsKey(failed.check()) ? failed.check() : "";
        ProblemText remedy = REMEDIES.getOrDefault(id, ProblemText.DO_READ_LOG);
        return own(ProblemKind.NOT_READY, id, ProblemText.CAUSE_NOT_READY, remedy, detail);
    }

    Problem cloned(String detail) {
        return own(ProblemKind.CLONE, "", ProblemText.CAUSE_CLONE, ProblemText.DO_RESET, Message.english(detail));
    }

    private boolean hasLasted(@Nullable Instant since, Duration time) {
        return since != null && !since.plus(time).isAfter(now);
    }

    private Problem own(ProblemKind kind, String id, ProblemText cause, ProblemText remedy, @Nullable Message detail) {
        return Problem.of(kind, id, cause.of(), remedy.of()).on(1, List.of(new Problem.Affected(machine, detail, 0)));
    }
}
