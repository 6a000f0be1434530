package io.hotfleet.console.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Audience;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.RolloutId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NeedTest {
    @Test
    void approvalsOfOneMonthShareALineWhoseButtonApprovesThemAll() {
        List<Need> needs = Need.asNeeds(
                List.of(approval("2026-12", 2022), approval("2026-11", 2019), approval("2026-12", 2025)), "lab");

        assertThat(needs)
                .extracting(Need::rollouts, need -> need.actions().getFirst().kind())
                .containsExactly(tuple(2, "APPROVE_MONTH"), tuple(1, "APPROVE"));
    }

    @Test
    void rolloutsShareALineOnlyIfAHoldDelaysThem() {
        List<Need> needs = Need.asNeeds(
                List.of(held("HOLD", 2016), held("HOLD", 2019), held("BLOCKED", 2022), held("BLOCKED", 2025)), "lab");

        assertThat(needs).extracting(Need::rollouts).containsExactly(2, 1, 1);
    }

    private static FleetProblem approval(String month, int version) {
        String id = month + "-windows-server-" + version;
        return Problem.of(ProblemKind.APPROVAL, "", ProblemText.CAUSE_APPROVAL.of(1), ProblemText.DO_APPROVE.of())
                .offering(Stream.of(ActionKind.APPROVE, ActionKind.APPROVE_MONTH)
                        .map(kind -> kind.with("rollout", id).with("month", month))
                        .toList())
                .in(new RolloutId(id))
                .view(Audience.anyone("lab"), 1);
    }

    private static FleetProblem held(String code, int version) {
        return Problem.of(ProblemKind.HELD, code, Message.verbatim("why"), ProblemText.DO_REMOVE_CAUSE.of())
                .in(new RolloutId("2026-12-windows-server-" + version))
                .view(Audience.anyone("lab"), 1);
    }
}
