package io.hotfleet.patch.monthly;

import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.StepAnswer;
import io.hotfleet.planner.machine.StepRun;
import io.hotfleet.planner.machine.StepSubject;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.report.monthly.MonthlyReport.MonthlyStep;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Reads the steps of a month's delivered commands.
record MonthSteps(LiveTransaction in) {

    List<MonthlyStep> between(int from, int until) {
        Topology topology = in.known().topology();
        List<MonthlyStep> steps = new ArrayList<>();
        for (StepRun run : in.steps().delivered(from, until)) {
            Member member = topology.machine(run.offer().machine());
            StepSubject subject = run.subject();
            if (member != null) {
                steps.add(step(member.name(), run));
            } else if (subject != null) {
                steps.add(step(subject.machine(), run));
            }
        }
        steps.sort(Comparator.comparing(MonthlyStep::machine, NaturalOrder::compare));
        return steps;
    }

    private static MonthlyStep step(String machine, StepRun run) {
        StepAnswer before = Objects.requireNonNullElse(
                run.before(),
                new StepAnswer(StepAnswer.Result.UNANSWERED, "", run.offer().at()));
        Optional<Instant> undone = Optional.ofNullable(run.cleanUp())
                .filter(cleanUp -> run.state() == StepRun.State.CLOSED)
                .map(StepRun.CleanUp::answer)
                .map(answer -> Minutes.instant(answer.at()));
        return new MonthlyStep(
                machine,
                run.offer().step(),
                run.offer().kb(),
                Minutes.instant(before.at()),
                PolicySetting.word(before.result()),
                before.note(),
                run.isFetched() && undone.isEmpty(),
                undone.orElse(null));
    }
}
