package io.hotfleet.patch.problem;

import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.inventory.FailingTargets;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutDeadline;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.postgres.DataDisk;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The problems that need the service's disk, its message targets or the stored counts of rollouts.
@Singleton
record ServiceProblems(DataDisk disk) implements ProblemSource {
    @Override
    public List<Problem> of(LiveTransaction in, LiveContext context, List<Rollout> rollouts) {
        List<Problem> found = new ArrayList<>(FailingTargets.of(in));
        ofDisk().ifPresent(found::add);
        UpgradeNotice.of(in).ifPresent(found::add);
        for (Rollout rollout : context.policy().hasDeadline() ? rollouts : List.<Rollout>of()) {
            if (!rollout.state().ended() || rollout.isCurrent(context.plan(), in.minute())) {
                context.state()
                        .rollouts()
                        .kept(rollout.key().id())
                        .flatMap(counts -> RolloutDeadline.of(rollout, counts.total(), context.plan(), in.minute()))
                        .filter(deadline -> deadline.missed() || deadline.atRisk())
                        .ifPresent(deadline -> found.add(late(deadline)
                                .in(rollout.key().id())
                                .offering(RolloutActions.of(context, rollout, rollouts)
                                        .usefulExpedite())
                                .despiteExpedites(List.of(rollout), in.known().topology(), in.minute())));
            }
        }
        return found;
    }

    Optional<Problem> ofDisk() {
        return disk.isLow()
                ? Optional.of(Problem.of(
                        ProblemKind.DISK_LOW,
                        "",
                        ProblemText.CAUSE_DISK_LOW.of(disk.freeBytes().orElse(0) >> 20),
                        ProblemText.DO_FREE_SPACE.of()))
                : Optional.empty();
    }

    private static Problem late(RolloutDeadline deadline) {
        return Problem.of(
                        deadline.missed() ? ProblemKind.DEADLINE_PASSED : ProblemKind.DEADLINE_NEAR,
                        deadline.at().toString(),
                        ProblemText.CAUSE_DEADLINE.of(deadline.at()),
                        ProblemText.DO_EXPEDITE.of())
                .from(deadline.missed() ? Minutes.of(deadline.at()) : Minutes.NEVER);
    }
}
